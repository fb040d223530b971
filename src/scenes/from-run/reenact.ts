// Builds a lesson's steps by re-enacting a user's recorded run, one segment (an action and its effects) at a time. Each
// action is tried on copies of a new cluster, with more and more timing adjustments, until its outcome matches the run.

import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import type { Refused } from '../../lab/verbs/refusals.ts';
import { hasLoad } from '../../projections/topics/cluster/selectors.ts';
import { t } from '../../language/translate.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { StepSource } from '../scene-format.ts';
import { STEPS_MAX } from '../scene-reader.ts';
import { waitFor } from '../step-parts.ts';
import { newLeaders, unreportedOutcomes } from './side-notes.ts';
import {
  actionLines,
  isTimedOpening,
  messageWaits,
  setupLines,
  timedLines,
} from './segment-lines.ts';
import { isReload, type RunSegment } from './segments.ts';
import type { LessonDryRun } from './dry-run.ts';
import { CLOSE_ENOUGH, distance, fingerprintOf, type Fingerprint } from './fingerprint.ts';
import { handoverLines, adjustments } from './adjustments.ts';
import { actionStep, openingStep, outcomeStep, pauseStep, restingStep } from './step-texts.ts';
import { findStops } from './stops.ts';
import { waitLine } from './waits.ts';

/** The lesson so far, and its cluster after the last step. */
export interface LessonDraft {
  readonly rehearsal: LessonDryRun;
  /** The hidden console lines that run before the lesson's first step. */
  readonly setup: readonly string[];
  readonly script: readonly StepSource[];
  /** The run's hash at the end of the last step. */
  readonly hash: string;
  /** Hidden lines that have run since the last step and belong to the next one. */
  readonly pending: readonly string[];
  /** Sentences for the next step that explain what the pending lines changed. */
  readonly asides: readonly string[];
  /** How much of the user's pause after the last action was left out of the lesson. */
  readonly skipped: Micros;
  /** How far the lesson's cluster state differs from the original run at the same point. Zero is an exact match. */
  readonly distance: number;
}

export interface LessonProgress {
  /** The number of the action that is being tried, counted from 1. */
  readonly action: number;
  readonly count: number;
  /** Whether the search has backtracked because the lesson ended differently from the run. */
  readonly isAgain: boolean;
}

export type OnProgress = (progress: LessonProgress) => Promise<void>;

/** The maximum tries per action. `few` applies after a close match or an earlier mismatch, and under a workload. */
const TRIES = { most: 24, few: 3 } as const;
/** The maximum number of extra steps per action, each pausing at a notable event (a turning point). */
const TURNS_MAX = 3;
const SEARCH_ROUNDS = 6;
/** The search stops retrying after simulating this many records, which can take half a minute. */
const RECORDS_MAX = 600_000;

export class Reenactment {
  readonly #segments: readonly RunSegment[];
  readonly #isAboutSteps: boolean;
  readonly #onProgress: OnProgress | undefined;
  #simulatedRecords = 0;
  #round = 0;

  /** `isAboutSteps` means that the lesson shows the table of transaction steps rather than the stores. */
  constructor(segments: readonly RunSegment[], isAboutSteps: boolean, onProgress?: OnProgress) {
    this.#isAboutSteps = isAboutSteps;
    this.#segments = segments;
    this.#onProgress = onProgress;
  }

  /** Returns the draft that ends most like the run. Each round backtracks further, in case the mismatch began earlier. */
  async search(dryRun: LessonDryRun): Promise<Read<LessonDraft>> {
    const empty = {
      rehearsal: dryRun,
      setup: [],
      script: [],
      hash: '',
      pending: [],
      asides: [],
      skipped: 0,
      distance: 0,
    };
    let best = await this.#playRest([empty]);
    while (distanceOf(best.end) > CLOSE_ENOUGH && this.#hasBudget) {
      if (++this.#round === SEARCH_ROUNDS) break;
      const lastMatch = best.drafts.findLastIndex((draft) => draft.distance <= CLOSE_ENOUGH);
      const kept = best.drafts.slice(0, Math.max(1, lastMatch + 1 - this.#round));
      const again = await this.#playRest(kept);
      if (distanceOf(again.end) < distanceOf(best.end)) best = again;
    }
    const { end } = best;
    if (!end.ok || end.pending.length === 0) return end;
    // Drop the trailing hidden lines: no later step needs them, and a closing step would have nothing to say.
    if (this.#isAboutSteps && end.asides.length === 0) return end;
    const hash = end.rehearsal.lab.hash();
    const closing = { ...restingStep('end', end.rehearsal, end.asides), setup: end.pending };
    return { ...end, script: [...end.script, closing], hash, pending: [], asides: [] };
  }

  get #hasBudget(): boolean {
    return this.#simulatedRecords < RECORDS_MAX;
  }

  /** Whether to hide Region and leader changes. Transaction lessons show them only if the author caused them. */
  #hidesHousekeeping({ commands, isByHand }: RunSegment): boolean {
    const onlyRequests = commands.every((each) => each.command.type === 'request');
    return this.#isAboutSteps && (isByHand || onlyRequests || commands.some(isReload));
  }

  /** Plays the remaining segments, appending to `drafts`, which holds the draft from before each segment. */
  async #playRest(
    drafts: LessonDraft[],
  ): Promise<{ drafts: LessonDraft[]; end: Read<LessonDraft> }> {
    let end: Read<LessonDraft> = { ...(drafts.at(-1) as LessonDraft), ok: true };
    const count = this.#segments.length - 1;
    for (const segment of this.#segments.slice(drafts.length - 1)) {
      const action = drafts.length - 1;
      if (action > 0) await this.#onProgress?.({ action, count, isAgain: this.#round > 0 });
      end = await this.#bestTry(end, segment);
      if (!end.ok) break;
      const isSilent = this.#hidesHousekeeping(segment);
      end = { ...(await transferLeaders(end, segment.outcome, isSilent)), ok: true };
      drafts.push(end);
    }
    return { drafts, end };
  }

  async #bestTry(draft: LessonDraft, segment: RunSegment): Promise<Read<LessonDraft>> {
    const { world } = draft.rehearsal.lab;
    const makeCopy = await draft.rehearsal.freeze();
    const tried = new Set<string>();
    let best: Read<LessonDraft> = refuse('');
    for (const adjustment of adjustments(world, segment.outcome, draft.skipped, this.#round)) {
      if (tried.has(adjustment.join())) continue;
      tried.add(adjustment.join());
      const attempt: Attempt = { copy: makeCopy, adjustment, toBeat: distanceOf(best) };
      const next: Read<LessonDraft> | null = await this.#try(draft, segment, attempt);
      if (next !== null && (tried.size === 1 || distanceOf(next) < distanceOf(best))) best = next;
      const mismatch = distanceOf(best);
      const needsFew = mismatch <= Math.max(CLOSE_ENOUGH, draft.distance) || hasLoad(world);
      const isExhausted = tried.size >= (needsFew ? TRIES.few : TRIES.most);
      const isDone = mismatch <= (hasLoad(world) ? CLOSE_ENOUGH : 0);
      if (isDone || isExhausted || (best.ok && !this.#hasBudget)) break;
    }
    return best;
  }

  /**
   * Tries one timing adjustment: one copy of the cluster runs ahead to find where the lesson should pause, and a second
   * builds the steps. Returns null if the result cannot beat the best attempt so far.
   */
  async #try(
    draft: LessonDraft,
    segment: RunSegment,
    { copy: makeCopy, adjustment, toBeat }: Attempt,
  ): Promise<Read<LessonDraft> | null> {
    const isOpening = draft.script.length === 0;
    const probe = await makeCopy();
    const lines = await act(probe, segment, adjustment, isOpening);
    if (!lines.ok) return lines;
    const segmentsLeft = this.#segments.length - this.#segments.indexOf(segment);
    // Do not pause midway through a transaction statement, because the table shows it as a single row.
    const isOneStep = isOpening || (this.#isAboutSteps && isStatement(segment));
    const maxExtraStops = isOneStep
      ? 0
      : Math.min(TURNS_MAX, STEPS_MAX - draft.script.length - segmentsLeft - 1);
    const found = await findStops(probe, segment, maxExtraStops);
    this.#simulatedRecords += probe.lab.world.records - draft.rehearsal.lab.world.records;
    if (found.distance >= toBeat) return null;
    const dryRun = await makeCopy();
    const { lab } = dryRun;
    await act(dryRun, segment, adjustment, isOpening);
    const began = lab.conductor.now;
    const steps: StepSource[] = [];
    const buildLaterStep = segment.isByHand ? pauseStep : outcomeStep;
    let reportedAt = draft.rehearsal.lab.conductor.now;
    // Never hide a bank transfer's intermediate steps. The author caused them, even if the fingerprint is the same.
    const mayHide =
      this.#hidesHousekeeping(segment) && (segment.isByHand || segment.commands.some(isReload));
    let pending: string[] = [];
    let hash = draft.hash;
    for (const { until, within, isHousekeeping } of found.stops) {
      if (mayHide && isHousekeeping && until !== null && steps.length > 0) {
        const line = waitLine(until, within);
        const answer = await lab.runSetup(line, false);
        if (!answer.ok) return unrepeatable(line, answer.reason);
        pending.push(line);
        continue;
      }
      const problem = await waitFor(lab, until, within);
      if (problem !== null) return unrepeatable(problem.text, problem.reason);
      const wait = {
        ...(pending.length > 0 && { setup: pending }),
        ...(until !== null && { until, within }),
      };
      pending = [];
      hash = lab.hash();
      const outcomes = unreportedOutcomes(dryRun, reportedAt);
      reportedAt = lab.conductor.now;
      if (isOpening)
        steps.push({
          ...openingStep(dryRun, outcomes, this.#isAboutSteps, this.#segments[1]),
          ...wait,
        });
      else if (steps.length > 0) steps.push({ ...buildLaterStep(dryRun, outcomes), ...wait });
      else {
        const setup = [...draft.pending, ...lines.setup];
        steps.push({
          ...actionStep(dryRun, segment, lines.do, [...outcomes, ...draft.asides]),
          ...(setup.length > 0 && { setup }),
          ...wait,
        });
      }
    }
    return {
      ok: true,
      rehearsal: dryRun,
      setup: isOpening ? lines.setup : draft.setup,
      script: [...draft.script, ...steps],
      hash,
      pending,
      asides: [],
      skipped: segment.lasted - (lab.conductor.now - began),
      distance: distance(fingerprintOf(dryRun), segment.outcome),
    };
  }
}

interface Attempt {
  readonly copy: () => Promise<LessonDryRun>;
  readonly adjustment: readonly string[];
  readonly toBeat: number;
}

const isStatement = ({ commands, isByHand }: RunSegment): boolean =>
  !isByHand &&
  commands.every(({ command }) => command.type === 'request' && command.request.type !== 'move');

const distanceOf = (draft: Read<LessonDraft>): number => (draft.ok ? draft.distance : Infinity);

const unrepeatable = (line: string, reason: string): Refused =>
  refuse(
    t('A lesson cannot repeat “{line}”: {reason} Undo that action, or share a link instead.', {
      line,
      reason,
    }),
  );

/** Runs the console lines for one recorded action and returns them, split into hidden `setup` and visible `do` lines. */
async function act(
  { lab }: LessonDryRun,
  segment: RunSegment,
  adjustment: readonly string[],
  isOpening: boolean,
): Promise<Read<ReturnType<typeof actionLines>>> {
  const runAll = async (lines: readonly string[], isSetup: boolean): Promise<Refused | null> => {
    for (const line of lines) {
      const answer = await (isSetup ? lab.runSetup(line, isOpening) : lab.run(line));
      if (!answer.ok) return unrepeatable(line, answer.reason);
    }
    return null;
  };
  const { unseen: automatic, commands, lasted } = segment;
  const end = commands[0]?.at ?? (automatic.at(-1)?.at ?? 0) + lasted;
  const linesOf = isOpening && isTimedOpening(segment) ? timedLines : setupLines;
  const leadingLines = [
    ...adjustment,
    ...linesOf(automatic, end, lab.world),
    ...messageWaits(segment),
  ];
  const refused = await runAll(leadingLines, true);
  if (refused !== null) return refused;
  const lines = actionLines(segment, lab.world);
  const failure = (await runAll(lines.setup, true)) ?? (await runAll(lines.do, false));
  return failure ?? { ok: true, setup: [...leadingLines, ...lines.setup], do: lines.do };
}

/** Transfers any leaders that are still on the wrong stores, if that brings the lesson closer to the run. */
async function transferLeaders(
  draft: LessonDraft,
  outcome: Fingerprint,
  isSilent: boolean,
): Promise<LessonDraft> {
  const lines = handoverLines(draft.rehearsal.lab.world, outcome);
  if (lines.length === 0) return draft;
  const copy = await draft.rehearsal.freeze();
  const dryRun = await copy();
  for (const line of lines) if (!(await dryRun.lab.runSetup(line, false)).ok) return draft;
  const mismatch = distance(fingerprintOf(dryRun), outcome);
  if (mismatch >= draft.distance) return draft;
  const { world, conductor } = draft.rehearsal.lab;
  const asides = [
    ...unreportedOutcomes(dryRun, conductor.now),
    ...(isSilent ? [] : newLeaders(world, dryRun.lab.world)),
  ];
  return {
    ...draft,
    rehearsal: dryRun,
    pending: [...draft.pending, ...lines],
    asides,
    distance: mismatch,
  };
}
