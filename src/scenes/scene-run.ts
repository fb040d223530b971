// Plays a scene (a lesson or challenge) step by step. Each step runs its `setup`, `do`, `until`, `bind` and `expect`
// fields, and returns its highlights and texts. It depends only on the small `SceneLab` interface, so the command line,
// the tests and the page all get the same journal. Failures are returned rather than thrown.

import { bytesOf } from '../base/bytes.ts';
import { must } from '../base/assert.ts';
import type { Value } from '../base/expression.ts';
import { inLine, lineFailure, withValues } from '../lab/script-runs/in-line.ts';
import { argumentsOf, storyLineOf, type StoryLine } from '../lab/syntax/story-line.ts';
import type { FieldPath } from '../lab/syntax/field-path.ts';
import { durationOf } from '../lab/syntax/read-duration.ts';
import type { RunAnswer } from '../lab/verbs/answers.ts';
import { withPds, type ClusterConfig } from '../sim/cluster-config.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import {
  linesWait,
  tellsStories,
  WITHHELD,
  type SceneQuestion,
  type AlternativeRun,
  type Scene,
  type SceneStep,
} from './scene-format.ts';
import { SceneLines, type SceneLineOptions } from './scene-lines.ts';
import { steerLines } from './steer-lines.ts';
import { authoredTexts, narratedTexts, plainText, type StepTexts } from './scene-words.ts';
import { blocksOf, resolvedRef, type LineBlock } from './step-lines.ts';
import { lineAt, sourceLinesOf } from './story-source.ts';
import {
  bindValues,
  checkExpectation,
  checkExpectations,
  lineProblem,
  waitFor,
  type SceneLab,
  type StepProblem,
} from './step-parts.ts';

export interface StepDone {
  readonly ok: true;
  readonly id: string;
  /** The virtual time at which the step ended, in milliseconds. */
  readonly at: number;
  /** The console commands that the step ran, as they were recorded. */
  readonly lines: readonly string[];
  /** The values of the variables bound so far, such as `$term`. */
  readonly bound: Readonly<Record<string, Value>>;
  readonly highlight: readonly string[];
  /** The id of the right answer to the step's question, or null if there is no question or its answer is hidden. */
  readonly answer: string | null;
  /** The step's unrendered texts. `stepWords` renders them for display, because the language can change later. */
  readonly texts: StepTexts;
}

export interface StepFailed extends StepProblem {
  readonly ok: false;
  /** The id of the failed step, or null if the scene failed before its first step. */
  readonly id: string | null;
  readonly at: number;
  /** The line that failed, if the scene was read from a script. */
  readonly line?: number;
}

export type SceneStepResult = StepDone | StepFailed;

/** Converts a scene's `cluster` field to the simulator's configuration. */
export const clusterOf = ({ cluster }: Pick<Scene, 'cluster'>): ClusterConfig => ({
  stores: cluster.stores,
  clients: cluster.clients,
  settings: withPds(cluster.config, cluster.pds),
  ...(cluster.mutations.length > 0 && {
    broken: cluster.mutations.map((name) => ruleIdOf(name) ?? name),
  }),
  ...(cluster.accounts.length > 0 && { accounts: cluster.accounts.map(bytesOf) }),
});

/** Returns the condition that a scene waits for before it starts: the first Region has all its replicas. */
function readyCondition({ cluster }: Scene): string {
  const maxReplicas = cluster.config['replication.max-replicas'];
  const replicas = Math.min(
    cluster.stores,
    typeof maxReplicas === 'number' ? maxReplicas : Infinity,
  );
  // Untranslated: this is an expression.
  return `stores().filter(s => s.regions.includes(1)).length >= ${replicas}`;
}

const OPENS_WITHIN = '10s';

/** One of a scene's console lines. `id` is its step's, or null for the scene's own setup. */
export type PlacedLine = Pick<StepFailed, 'id' | 'place' | 'text'>;

/** What a step's `do` has produced so far. */
interface PlayedLines {
  readonly commands: string[];
  pointed: readonly string[];
}

export class SceneRun {
  readonly scene: Scene;
  readonly lines: SceneLines;
  /** The operations that a line waited for, but that were blocked or held when the scene went on. */
  readonly leftOpen = new Map<number, PlacedLine>();
  readonly #lab: SceneLab;
  readonly #bound: Record<string, Value> = {};
  #next = 0;

  constructor(scene: Scene, lab: SceneLab) {
    this.scene = scene;
    this.#lab = lab;
    this.lines = new SceneLines(lab, linesWait(scene));
  }

  /** The values of the variables bound so far. */
  get bound(): Readonly<Record<string, Value>> {
    return this.#bound;
  }

  /** How many steps have succeeded. */
  get done(): number {
    return this.#next;
  }

  /**
   * Waits until the cluster is ready for the first step, and applies the scene's `steer` settings, such as fixed
   * election timeouts, and its `setup`. Returns the failure, or null on success.
   */
  async begin(): Promise<StepFailed | null> {
    const { start, steer: steering, setup = [], script } = this.scene;
    // A first step with `until` may want to show the first election.
    const awaitsLeader = start === null && (setup.length > 0 || script[0]?.until === null);
    // With nothing to steer, begin exactly as a script does, so that a script and its lesson have one journal.
    const beginsAsScript = awaitsLeader && linesWait(this.scene) && steering.length === 0;
    if (start === null && !beginsAsScript) {
      const problem = await waitFor(this.#lab, readyCondition(this.scene), OPENS_WITHIN);
      if (problem !== null) return this.#failed(null, { ...problem, place: 'opening' });
    }
    for (const [i, steer] of steering.entries()) {
      for (const line of steerLines(steer)) {
        const answer = await this.#lab.run(line);
        if (!answer.ok) return this.#failed(null, lineProblem(`steer[${i}]`, line, answer));
      }
    }
    // The first election comes after `steer`, which may decide it.
    if (awaitsLeader) await this.lines.ready();
    return this.#setUp(null, setup);
  }

  /** Runs hidden setup lines. `id` is the id of their step, or null for the scene's own setup. */
  async #setUp(id: string | null, lines: readonly string[] = []): Promise<StepFailed | null> {
    for (const [i, line] of lines.entries()) {
      const place = `setup[${i}]`;
      const setup = id === null ? 'opening' : 'step';
      const answer = await this.#runLine({ id, place, text: line }, { setup });
      if (!answer.ok) return this.#failed(id, lineProblem(place, line, answer));
    }
    return null;
  }

  #runLine(line: PlacedLine, options: SceneLineOptions): Promise<RunAnswer> {
    return this.lines.run(line.text, {
      ...options,
      onOpen: (ops) => {
        for (const op of ops) this.leftOpen.set(op, line);
      },
    });
  }

  /** Plays the next step. Call it only after `begin`, and only while steps remain. */
  async next(): Promise<SceneStepResult> {
    const step = must(this.scene.script[this.#next], 'a step');
    const result = await this.#play(step, step.ask);
    if (result.ok) this.#next += 1;
    return result;
  }

  /**
   * Plays an alternative script in place of the next step, to show a run in which one of the wrong answers would be
   * right. `onStep` is called with the result of each of the script's steps.
   */
  async other(
    { script }: AlternativeRun,
    onStep: (step: SceneStepResult) => void = () => undefined,
  ): Promise<SceneStepResult> {
    const ask = this.scene.script[this.#next]?.ask ?? null;
    for (const [i, step] of script.entries()) {
      const isLast = i === script.length - 1;
      const result = await this.#play(step, isLast ? ask : null);
      onStep(result);
      if (!result.ok || isLast) return result;
    }
    // Untranslated: this reports a bug in Loom.
    throw new Error('a world without steps');
  }

  async #play(step: SceneStep, ask: SceneQuestion | null): Promise<SceneStepResult> {
    const played: PlayedLines = { commands: [], pointed: [] };
    let failure = step.setup ? await this.#unseen(() => this.#setUp(step.id, step.setup)) : null;
    for (const block of blocksOf(step.do)) {
      const work = (): Promise<StepFailed | null> => this.#runBlock(step, block, played);
      failure ??= await (block.isHidden ? this.#unseen(work) : work());
    }
    if (failure !== null) return failure;
    const problem =
      (await waitFor(this.#lab, step.until, step.within)) ??
      (await bindValues(this.#lab, step.bind, this.#bound)) ??
      (await checkExpectations(this.#lab, step.expect));
    if (problem !== null) return this.#failed(step.id, problem);
    const answer = ask === null || ask.answer === WITHHELD ? null : await this.#answerOf(step, ask);
    if (typeof answer === 'object' && answer !== null) return answer;
    return {
      ok: true,
      id: step.id,
      at: await this.#lab.now(),
      lines: played.commands,
      bound: { ...this.#bound },
      highlight: [...step.highlight.map((ref) => plainText(ref, this.#bound)), ...played.pointed],
      answer,
      texts: await this.#textsOf(step),
    };
  }

  #unseen<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.#lab.unseen?.(work) ?? work();
  }

  async #textsOf(step: SceneStep): Promise<StepTexts> {
    if (step.say !== null) return authoredTexts(step);
    return narratedTexts(step, await this.#lab.headline(this.#nameOf(step)));
  }

  /** Returns what `step` gave, with Loom's own headline in the present language. An author's texts need no such help. */
  async reworded(step: SceneStep | undefined, done: StepDone): Promise<StepDone> {
    const headline = step?.say === null && (await this.#lab.headlineAgain?.(this.#nameOf(step)));
    return step && headline ? { ...done, texts: narratedTexts(step, headline) } : done;
  }

  /** The steps of alternative runs share a name, because only the one that was played last is ever shown. */
  #nameOf(step: SceneStep): string {
    const place = this.scene.script.indexOf(step);
    return place < 0 ? 'other' : String(place);
  }

  /** Evaluates the question's `answer` against the cluster, and returns the id of the right option. */
  async #answerOf(
    { id }: SceneStep,
    { answer: text, options }: SceneQuestion,
  ): Promise<string | StepFailed> {
    const found = await this.#lab.evaluate(text);
    const fail = (reason: string) =>
      this.#failed(id, { place: 'ask.answer', values: [], text, reason });
    if (!found.ok) return fail(found.reason);
    const optionId = typeof found.value === 'object' ? null : String(found.value);
    const ids = options.map((option) => option.id);
    if (optionId !== null && ids.includes(optionId)) return optionId;
    const value = JSON.stringify(found.value);
    return fail(t('This is {value}, and the options are {ids}.', { value, ids: series(ids) }));
  }

  async #runBlock(
    step: SceneStep,
    { isHidden, lines }: LineBlock,
    played: PlayedLines,
  ): Promise<StepFailed | null> {
    const within = must(durationOf(step.within), 'a duration');
    const options: SceneLineOptions = isHidden
      ? { within, setup: 'step' }
      : { within, isRacing: step.until !== null, isWatched: tellsStories(this.scene) };
    for (const { text, index } of lines) {
      const place = `do[${index}]`;
      const story = storyLineOf(text);
      if (story !== null) {
        const problem = await this.#tell(story, played);
        if (problem === null) continue;
        return this.#failed(step.id, { ...problem, place, text });
      }
      const answer = await this.#runLine({ id: step.id, place, text }, options);
      if (!answer.ok) return this.#failed(step.id, lineProblem(place, text, answer));
      if (answer.kind === 'command' && !isHidden) played.commands.push(answer.line);
    }
    return null;
  }

  /** Runs an `expect` or a `point` line. */
  async #tell(
    story: StoryLine,
    played: PlayedLines,
  ): Promise<Pick<StepProblem, 'reason' | 'values'> | null> {
    if (story.word === 'expect') return checkExpectation(this.#lab, story.rest);
    played.pointed = await Promise.all(
      argumentsOf(story).map((ref) => resolvedRef(this.#lab, ref)),
    );
    const unknown = played.pointed.find((ref) => ref.includes('{'));
    if (unknown === undefined) return null;
    return { reason: t('{thing} names nothing at this moment.', { thing: unknown }), values: [] };
  }

  async #failed(
    id: string | null,
    { place, text, reason, values }: StepProblem,
  ): Promise<StepFailed> {
    const failed = { ok: false, id, place, text, reason, values } as const;
    return { ...withLine(this.scene, failed), at: await this.#lab.now() };
  }
}

/** Returns the path of the field in which a step failed. */
export function pathOf({ script }: Scene, failed: Pick<StepFailed, 'id' | 'place'>): FieldPath {
  const field = (failed.place.match(/[\w$]+/g) ?? []).map((part) =>
    /^\d+$/.test(part) ? Number(part) : part,
  );
  const step = failed.id === null ? [] : ['script', script.findIndex(({ id }) => id === failed.id)];
  return [...step, ...field];
}

/** If the scene was read from a script, adds the line's number, and quotes the line as it is written there. */
export function withLine<Failure extends PlacedLine>(scene: Scene, failed: Failure): Failure {
  const line = lineAt(sourceLinesOf(scene), pathOf(scene, failed));
  if (line === null) return failed;
  // Untranslated: this is a line of a script.
  const text = failed.place.startsWith('expect') ? `expect ${failed.text}` : failed.text;
  return { ...failed, line, text };
}

/**
 * Describes a failed step, as in:
 * `Step lead, until: leader('r1') == 's1' — This did not happen within 5.0 s. leader('r1') is 's2'.`
 */
export function failureWords(failure: StepProblem & Pick<StepFailed, 'id' | 'line'>): string {
  const { id, line, place, text, reason, values } = failure;
  const inLesson =
    id === null
      ? t('Before the first step, {place}: {text} — {reason}', { place, text, reason })
      : t('Step {id}, {place}: {text} — {reason}', { id, place, text, reason });
  return withValues(
    line === undefined ? inLesson : inLine(line, lineFailure(text, reason)),
    values,
  );
}
