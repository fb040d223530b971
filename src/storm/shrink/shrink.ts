// Shrinks a reproduction (a failing recording) by trying one edit after another and keeping those that preserve the
// failure. Work is measured in runs and records, never in real time, so the result is the same on every machine. Any edit
// shifts the random delays of all later messages, so a removal that does not work at first may work after another edit.
// The passes therefore repeat until a whole round finds nothing.

import { below, between, chance, newRng } from '../../base/rng.ts';
import { clusterProblem } from '../../lab/recording/recording-format.ts';
import type { Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import { sameHarm, tryRecording, type Reproduction, type HarmDetector } from './harm.ts';
import {
  changesRule,
  endingAt,
  recordingEnd,
  groupsOf,
  shiftedEarlier,
  simplerCommands,
  replaced,
  retimed,
  smallerClusters,
  timeOf,
  withAllRules,
  without,
} from './edits.ts';

export interface ShrinkCost {
  readonly runs: number;
  readonly records: number;
}

export interface ShrinkOptions {
  /** Detects the failure to preserve. Defaults to the one in the original reproduction. */
  readonly target?: HarmDetector;
  readonly limit?: Partial<ShrinkCost>;
  /** Called after each run, and may yield to the event loop. Returning `stop` ends shrinking with the best result so far. */
  readonly onProgress?: (
    best: Reproduction,
    done: ShrinkCost,
  ) => void | 'stop' | Promise<void | 'stop'>;
}

export interface ShrinkResult extends Reproduction, ShrinkCost {
  /** False if the shrinker stopped before it ran out of edits to try. */
  readonly isFinished: boolean;
}

export const SHRINK_LIMIT: ShrinkCost = { runs: 2000, records: 20_000_000 };

/** A reproduction of at most this many commands is short enough to follow. */
export const SHORT_LENGTH = 12;

/** The extra time given to an edited run, because the failure may now appear later, for example after another election. */
const SLACK: Micros = 3_000_000;
/** The shrinker tries removing every pair of commands only if there are at most this many commands. */
const PAIRS_MAX = 16;
/** The number of unsuccessful random perturbations before the shrinker gives up, and how far they move commands. */
const PERTURBATIONS = 200;
const NUDGE: Micros = 300_000;
/** The units to which command times are rounded. The coarsest one that preserves the failure is used. */
const TIME_UNITS: readonly Micros[] = [100_000, 10_000, 1000];
/** Pauses longer than this are shortened first, because few failures depend on them. */
const LONG_PAUSE: Micros = 30_000_000;
const IDLE_MIN: Micros = 200_000;

export const shrink = (
  reproduction: Reproduction,
  options: ShrinkOptions = {},
): Promise<ShrinkResult> => new Shrinker(reproduction, options).run();

class Shrinker {
  #best: Reproduction;
  readonly #target: HarmDetector;
  readonly #limit: ShrinkCost;
  readonly #onProgress: ShrinkOptions['onProgress'];
  readonly #done = { runs: 0, records: 0 };
  #isStopped = false;
  /** Whether a disabled rule causes the failure. If so, every shrunken version must also pass with that rule enabled. */
  #blamesRule = false;
  #bestRecordCount = Infinity;

  constructor(
    reproduction: Reproduction,
    { target = sameHarm(reproduction.harm), limit, onProgress }: ShrinkOptions,
  ) {
    this.#best = reproduction;
    this.#target = target;
    this.#limit = { ...SHRINK_LIMIT, ...limit };
    this.#onProgress = onProgress;
  }

  get #current(): Recording {
    return this.#best.recording;
  }

  get #size(): number {
    return this.#current.commands.length;
  }

  get #isOutOfBudget(): boolean {
    const done = this.#done;
    const limit = this.#limit;
    return this.#isStopped || done.runs >= limit.runs || done.records >= limit.records;
  }

  async run(): Promise<ShrinkResult> {
    const { cluster, commands } = this.#current;
    const hasRuleOff = cluster.broken?.length || commands.some((c) => changesRule(c.command));
    if (hasRuleOff && this.#best.harm.id !== 'condition')
      this.#blamesRule = await this.#needsRuleOff(this.#current);
    await this.#cutLongPauses();
    for (let before = null; before !== this.#best && !this.#isOutOfBudget;) {
      before = this.#best;
      await this.#dropGroups();
      await this.#dropChunks();
      await this.#simplifyCluster();
      await this.#shortenIdleTime();
      await this.#simplifyCommands();
      if (before === this.#best) await this.#dropPairs();
      if (before === this.#best) await this.#perturb();
    }
    const isFinished = !this.#isOutOfBudget;
    await this.#roundTimes();
    return { ...this.#best, ...this.#done, isFinished };
  }

  async #play(recording: Recording) {
    // An edit can set off a flood of messages, so runs much longer than the best one are cut off.
    const trial = await tryRecording(recording, this.#target, 2 * this.#bestRecordCount + 50_000);
    this.#done.runs += 1;
    this.#done.records += trial.records;
    if ((await this.#onProgress?.(this.#best, { ...this.#done })) === 'stop')
      this.#isStopped = true;
    return trial;
  }

  async #needsRuleOff(recording: Recording): Promise<boolean> {
    const control = withAllRules(endingAt(recording, recordingEnd(recording) + 1));
    return (await this.#play(control)).reproduction === null;
  }

  /** Runs the candidate, and adopts it if it still fails before `until`. */
  async #try(candidate: Recording, until = recordingEnd(candidate) + SLACK): Promise<boolean> {
    if (this.#isOutOfBudget) return false;
    const last = candidate.commands.at(-1)?.at ?? 0;
    const { reproduction, records } = await this.#play(endingAt(candidate, Math.max(last, until)));
    if (reproduction === null) return false;
    if (this.#blamesRule && !(await this.#needsRuleOff(reproduction.recording))) return false;
    this.#best = reproduction;
    this.#bestRecordCount = records;
    return true;
  }

  /** Shortens very long pauses. This pass comes first, so that later runs need not simulate them. */
  async #cutLongPauses(): Promise<void> {
    let shortened = this.#current;
    for (let index = 0; index < this.#size; index++) {
      const pause = timeOf(shortened, index) - timeOf(shortened, index - 1);
      if (pause > LONG_PAUSE) shortened = shiftedEarlier(shortened, index, pause - LONG_PAUSE / 3);
    }
    if (shortened !== this.#current) await this.#try(shortened);
  }

  /** Tries removing all commands of one kind, node or key at once, starting with the largest group. */
  async #dropGroups(): Promise<void> {
    const sizes = new Map<string, number>();
    for (const { command } of this.#current.commands)
      for (const group of groupsOf(command)) sizes.set(group, (sizes.get(group) ?? 0) + 1);
    for (const [group] of [...sizes].toSorted(([, a], [, b]) => b - a)) {
      if (this.#isOutOfBudget) return;
      const rest = without(this.#current, ({ command }) => groupsOf(command).includes(group));
      if (rest.commands.length < this.#size - 1) await this.#try(rest);
    }
  }

  /** Tries removing halves, then quarters, down to single commands. For a long chunk, it first tries removing its time too. */
  async #dropChunks(): Promise<void> {
    for (let size = Math.ceil(this.#size / 2); size >= 1; size = Math.floor(size / 2)) {
      // Work backward, so that each removal leaves the earlier part of the run unchanged.
      for (
        let to = this.#size;
        to > 0 && !this.#isOutOfBudget;
        to = Math.min(to - size, this.#size)
      ) {
        const from = Math.max(0, to - size);
        const rest = without(this.#current, (_, index) => index >= from && index < to);
        const duration = timeOf(this.#current, to) - timeOf(this.#current, from);
        const isLong = size > 1 && duration >= 1_000_000;
        if (!isLong || !(await this.#try(shiftedEarlier(rest, from, duration))))
          await this.#try(rest);
      }
    }
  }

  async #dropPairs(): Promise<void> {
    if (this.#size > PAIRS_MAX) return;
    for (let gap = 1; gap < this.#size; gap++)
      for (let first = 0; first + gap < this.#size; first++)
        if (await this.#try(without(this.#current, (_, i) => i === first || i === first + gap)))
          return;
  }

  /** Removes a random command and shifts others in time, because many commands matter only for their effect on timing. */
  async #perturb(): Promise<void> {
    const rng = newRng(this.#done.runs, 'shake');
    for (
      let left = PERTURBATIONS;
      left > 0 && this.#size > SHORT_LENGTH && !this.#isOutOfBudget;
      left--
    ) {
      const gone = below(rng, this.#size);
      const moved = Math.min(this.#size - 2, between(rng, Math.max(0, gone - 2), gone + 2));
      const by = between(rng, 0, 2 * NUDGE) - NUDGE;
      const lastMoved = chance(rng, 500_000) ? moved : Infinity;
      const rest = without(this.#current, (_, index) => index === gone);
      const shaken = retimed(rest, (at, i) => (i >= moved && i <= lastMoved ? at + by : at));
      if (await this.#try(shaken)) left = PERTURBATIONS;
    }
  }

  async #simplifyCluster(): Promise<void> {
    for (let tried = 0; !this.#isOutOfBudget;) {
      const candidate = smallerClusters(this.#current)[tried];
      if (candidate === undefined) return;
      if (clusterProblem(candidate.cluster) !== null || !(await this.#try(candidate))) tried += 1;
    }
  }

  async #simplifyCommands(): Promise<void> {
    for (let index = 0, tried = 0; !this.#isOutOfBudget;) {
      const timed = this.#current.commands[index];
      if (timed === undefined) return;
      const command = simplerCommands(timed.command)[tried];
      if (command === undefined) {
        index += 1;
        tried = 0;
      } else if (!(await this.#try(replaced(this.#current, index, command)))) tried += 1;
    }
  }

  /** Shortens the pause before each command, trying the largest cut first. */
  async #shortenIdleTime(): Promise<void> {
    for (let index = 0; index < this.#size && !this.#isOutOfBudget; index++) {
      const pause = timeOf(this.#current, index) - timeOf(this.#current, index - 1);
      const kept = [IDLE_MIN / 2, 2_500_000, pause / 2].filter((left) => pause - left >= IDLE_MIN);
      for (const left of kept.toSorted((a, b) => a - b)) {
        const sooner = shiftedEarlier(this.#current, index, Math.floor(pause - left));
        // Require the whole reproduction to get shorter, or shrinking would never terminate.
        const until = Math.min(recordingEnd(sooner) + SLACK, recordingEnd(this.#current) - 1);
        if (await this.#try(sooner, until)) break;
      }
    }
  }

  /** Rounds the command times where possible, because `2.500` is easier to read and type than `2.473`. */
  async #roundTimes(): Promise<void> {
    for (let index = 0; index < this.#size && !this.#isOutOfBudget; index++) {
      const at = timeOf(this.#current, index);
      for (const unit of TIME_UNITS) {
        const round = Math.round(at / unit) * unit;
        if (round === at) break;
        if (round < timeOf(this.#current, index - 1)) continue;
        if (await this.#try(retimed(this.#current, (time, i) => (i === index ? round : time))))
          break;
      }
    }
  }
}
