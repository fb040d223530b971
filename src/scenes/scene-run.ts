// Plays a scene step by step. Each step runs do, until, bind and expect, and then shows its highlights and text. The
// player needs only a few calls of a lab, so the command line, the tests and the page all get the same journal. A
// failure is a value that names the step and says what happened instead.

import { bytesOf } from '../base/bytes.ts';
import { must } from '../base/assert.ts';
import type { Value } from '../base/expression.ts';
import { withPds, type ClusterConfig } from '../sim/cluster-config.ts';
import type { Micros } from '../tikv/ids.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import type { Evaluation, PartValue } from '../lab/conditions/evaluation.ts';
import { atCharacter } from '../lab/syntax/field-path.ts';
import { durationOf } from '../lab/syntax/line-args.ts';
import type { RunAnswer, UntilAnswer } from '../lab/verbs/answers.ts';
import { t, paragraph } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { WITHHELD, type Ask, type OtherWorld, type Scene, type Step } from './scene-format.ts';
import { steerLines } from './scene-meaning.ts';
import { plainText, sayText } from './scene-words.ts';

/** What a scene needs of a lab. */
export interface SceneLab {
  run(line: string): MaybeLater<RunAnswer>;
  until(expression: string, options: { readonly within: string }): MaybeLater<UntilAnswer>;
  /** Lets so much time pass. */
  pass(micros: Micros): MaybeLater<void>;
  evaluate(expression: string): MaybeLater<Evaluation>;
  bind(name: string, value: Value): MaybeLater<void>;
  /** Milliseconds of virtual time. */
  now(): MaybeLater<number>;
}

type MaybeLater<T> = T | Promise<T>;

/** A step that succeeded. */
export interface StepDone {
  readonly ok: true;
  readonly id: string;
  /** Milliseconds of virtual time at its end. */
  readonly at: number;
  /** The commands that it gave, as they are recorded. */
  readonly lines: readonly string[];
  readonly bound: Readonly<Record<string, Value>>;
  readonly highlight: readonly string[];
  /** The id of the option that turned out to be the right answer to its question. */
  readonly answer: string | null;
  readonly title: string | null;
  readonly say: string;
}

/** A step that failed: where it ended, why, and what was found instead. */
export interface StepFailed {
  readonly ok: false;
  /** The step's id, or null before the first step. */
  readonly id: string | null;
  /** `do[1]`, `until`, `bind.$term`, `expect[0]`. */
  readonly place: string;
  /** The line or the expression. */
  readonly text: string;
  readonly reason: string;
  /** What the parts of the expression were. */
  readonly values: readonly PartValue[];
  readonly at: number;
}

export type StepAnswer = StepDone | StepFailed;

/** The cluster that a scene is played in. */
export const clusterOf = ({ cluster }: Scene): ClusterConfig => ({
  stores: cluster.stores,
  clients: cluster.clients,
  settings: withPds(cluster.config, cluster.pds),
  ...(cluster.mutations.length === 0
    ? {}
    : { broken: cluster.mutations.map((name) => ruleIdOf(name) ?? name) }),
  ...(cluster.accounts.length === 0 ? {} : { accounts: cluster.accounts.map(bytesOf) }),
});

/** Before anything is steered: the first Region has its replicas. */
function opened({ cluster }: Scene): string {
  const most = cluster.config['replication.max-replicas'];
  const replicas = Math.min(cluster.stores, typeof most === 'number' ? most : cluster.stores);
  // Untranslated: this is an expression.
  return `stores().filter(s => s.regions.includes(1)).length >= ${replicas}`;
}

const OPENS_WITHIN = '10s';

export class SceneRun {
  readonly scene: Scene;
  readonly #lab: SceneLab;
  readonly #bound: Record<string, Value> = {};
  #next = 0;

  constructor(scene: Scene, lab: SceneLab) {
    this.scene = scene;
    this.#lab = lab;
  }

  /** How many steps have succeeded. */
  get done(): number {
    return this.#next;
  }

  /** Brings the cluster to the start of the scene, and applies `steer`. Null on success. */
  async begin(): Promise<StepFailed | null> {
    if (this.scene.start === null) {
      const text = opened(this.scene);
      const answer = await this.#lab.until(text, { within: OPENS_WITHIN });
      if (!answer.met) return this.#untilFailed(null, 'opening', { text, answer });
    }
    for (const [i, steer] of this.scene.steer.entries()) {
      for (const line of steerLines(steer)) {
        const answer = await this.#lab.run(line);
        if (!answer.ok) return this.#lineFailed(null, `steer[${i}]`, { line, answer });
      }
    }
    return null;
  }

  /** The next step. Only after `begin`, and while there is one. */
  async next(): Promise<StepAnswer> {
    const step = must(this.scene.script[this.#next], 'a step');
    const answer = await this.#play(step, step.ask);
    if (answer.ok) this.#next += 1;
    return answer;
  }

  /**
   * Instead of the next step, plays the variant in which another answer to its question is right. `told` is called for
   * each step.
   */
  async other(
    { script }: OtherWorld,
    told: (step: StepAnswer) => void = () => undefined,
  ): Promise<StepAnswer> {
    const ask = this.scene.script[this.#next]?.ask ?? null;
    for (const [i, step] of script.entries()) {
      const isLast = i === script.length - 1;
      const answer = await this.#play(step, isLast ? ask : null);
      told(answer);
      if (!answer.ok || isLast) return answer;
    }
    // Untranslated: this reports a bug in Loom.
    throw new Error('a world without steps');
  }

  async #play(step: Step, ask: Ask | null): Promise<StepAnswer> {
    const given = await this.#give(step);
    if (!Array.isArray(given)) return given;
    const failed =
      (await this.#wait(step)) ?? (await this.#remember(step)) ?? (await this.#expect(step));
    if (failed !== null) return failed;
    const answer = ask === null || ask.answer === WITHHELD ? null : await this.#answerOf(step, ask);
    if (typeof answer === 'object' && answer !== null) return answer;
    return {
      ok: true,
      id: step.id,
      at: await this.#lab.now(),
      lines: given,
      bound: { ...this.#bound },
      highlight: step.highlight.map((ref) => plainText(ref, this.#bound)),
      answer,
      title: step.title === null ? null : sayText(step.title, this.#bound),
      say: sayText(step.say, this.#bound),
    };
  }

  /** What the cluster itself answers to the question. */
  async #answerOf({ id }: Step, { answer: text, options }: Ask): Promise<string | StepFailed> {
    const found = await this.#lab.evaluate(text);
    if (!found.ok) return this.#failed(id, 'ask.answer', { text, reason: found.reason });
    const right = options.find((option) => option.id === found.value);
    if (right !== undefined) return right.id;
    const ids = series(options.map((option) => option.id));
    const reason = t('This is {value}, and the options are {ids}.', {
      value: JSON.stringify(found.value),
      ids,
    });
    return this.#failed(id, 'ask.answer', { text, reason });
  }

  async #give(step: Step): Promise<string[] | StepFailed> {
    const lines: string[] = [];
    for (const [i, line] of step.do.entries()) {
      const answer = await this.#lab.run(line);
      if (!answer.ok) return this.#lineFailed(step.id, `do[${i}]`, { line, answer });
      if (answer.kind === 'command') lines.push(answer.line);
    }
    return lines;
  }

  async #wait({ id, until, within }: Step): Promise<StepFailed | null> {
    if (until === null) return null;
    const passes = durationOf(until);
    if (passes !== null) {
      await this.#lab.pass(passes);
      return null;
    }
    const answer = await this.#lab.until(until, { within });
    return answer.met ? null : this.#untilFailed(id, 'until', { text: until, answer });
  }

  async #remember({ id, bind }: Step): Promise<StepFailed | null> {
    for (const [name, text] of Object.entries(bind)) {
      const found = await this.#lab.evaluate(text);
      if (!found.ok) return this.#failed(id, `bind.${name}`, { text, reason: found.reason });
      this.#bound[name] = found.value;
      await this.#lab.bind(name, found.value);
    }
    return null;
  }

  async #expect({ id, expect }: Step): Promise<StepFailed | null> {
    for (const [i, text] of expect.entries()) {
      const found = await this.#lab.evaluate(text);
      if (!found.ok) return this.#failed(id, `expect[${i}]`, { text, reason: found.reason });
      if (!found.value)
        return this.#failed(id, `expect[${i}]`, {
          text,
          reason: t('This is false.'),
          values: found.parts,
        });
    }
    return null;
  }

  async #untilFailed(
    id: string | null,
    place: string,
    { text, answer }: { text: string; answer: UntilAnswer & { met: false } },
  ): Promise<StepFailed> {
    const found = await this.#lab.evaluate(text);
    const values = found.ok ? found.parts : [];
    return this.#failed(id, place, { text, reason: answer.why, values });
  }

  #lineFailed(
    id: string | null,
    place: string,
    { line, answer }: { line: string; answer: RunAnswer & { ok: false } },
  ): Promise<StepFailed> {
    return this.#failed(id, place, { text: line, reason: atCharacter(answer.reason, answer.from) });
  }

  async #failed(
    id: string | null,
    place: string,
    { text, reason, values = [] }: { text: string; reason: string; values?: readonly PartValue[] },
  ): Promise<StepFailed> {
    return { ok: false, id, place, text, reason, values, at: await this.#lab.now() };
  }
}

/** `Step lead, until: It did not come about within 5.0 s. leader('r1') was 's2'.` */
export function failureWords({ id, place, text, reason, values }: StepFailed): string {
  return paragraph([
    id === null
      ? t('Before the first step, {place}: {text} — {reason}', { place, text, reason })
      : t('Step {id}, {place}: {text} — {reason}', { id, place, text, reason }),
    ...values.map((part) =>
      t('{expression} is {value}.', { expression: part.text, value: part.value }),
    ),
  ]);
}
