// Runs the parts of a step that scenes and experiments share. Each function returns a problem, or null on success.

import type { Value } from '../base/expression.ts';
import type { Evaluation, PartValue } from '../lab/conditions/evaluation.ts';
import type { LineWait, LineWaitAnswer } from '../lab/script-runs/line-wait.ts';
import { atCharacter } from '../lab/syntax/field-path.ts';
import { durationOf } from '../lab/syntax/read-duration.ts';
import type { RunAnswer, UnmetKind, UntilAnswer } from '../lab/verbs/answers.ts';
import { t } from '../language/translate.ts';
import type { Wording } from '../projections/explanations/narrator/narration.ts';
import type { Micros } from '../tikv/ids.ts';

/** The cluster operations needed to play a scene (a lesson or challenge). */
export interface SceneLab {
  run(line: string): MaybePromise<RunAnswer>;
  runSetup(line: string, isOpening: boolean): MaybePromise<RunAnswer>;
  until(
    expression: string,
    options: { readonly within: string | number },
  ): MaybePromise<UntilAnswer>;
  awaitLine(wait: LineWait): MaybePromise<LineWaitAnswer>;
  /** Advances virtual time by `micros`. */
  pass(micros: Micros): MaybePromise<void>;
  evaluate(expression: string): MaybePromise<Evaluation>;
  bind(name: string, value: Value): MaybePromise<void>;
  /** Returns the current virtual time in milliseconds. */
  now(): MaybePromise<number>;
  /** Returns what Loom itself says about the cluster now, at the end of the step with this name. */
  headline(step: string): MaybePromise<Wording>;
  /** Words that step's headline again, in the present language. A lab without a viewer needs no such method. */
  headlineAgain?(step: string): Promise<Wording | null>;
  /** Runs work that a viewer must not see. A lab without a viewer needs no such method. */
  unseen?<Result>(work: () => Promise<Result>): Promise<Result>;
}

type MaybePromise<T> = T | Promise<T>;

export interface StepProblem {
  /** The step's field that has the problem, such as `do[1]`, `until` or `bind.$term`. */
  readonly place: string;
  /** The line or expression in that field. */
  readonly text: string;
  readonly reason: string;
  /** The values of the subexpressions, if the expression was false. */
  readonly values: readonly PartValue[];
}

export const lineProblem = (
  place: string,
  text: string,
  { reason, from }: RunAnswer & { ok: false },
): StepProblem => ({ place, text, reason: atCharacter(reason, from), values: [] });

/** Waits for `until`, which is a duration or a condition. Returns a problem if the condition is not met in time. */
export async function waitFor(
  lab: SceneLab,
  until: string | null,
  within: string,
): Promise<(StepProblem & { readonly kind: UnmetKind }) | null> {
  if (until === null) return null;
  const duration = durationOf(until);
  if (duration !== null) {
    await lab.pass(duration);
    return null;
  }
  const answer = await lab.until(until, { within });
  if (answer.met) return null;
  const found = await lab.evaluate(until);
  const values = found.ok ? found.parts : [];
  return { kind: answer.kind, place: 'until', text: until, reason: answer.why, values };
}

/** Evaluates each binding and stores its value in both the lab and `bound`. */
export async function bindValues(
  lab: SceneLab,
  bind: Readonly<Record<string, string>>,
  bound: Record<string, Value>,
): Promise<StepProblem | null> {
  for (const [name, text] of Object.entries(bind)) {
    const found = await lab.evaluate(text);
    if (!found.ok) return { place: `bind.${name}`, text, reason: found.reason, values: [] };
    bound[name] = found.value;
    await lab.bind(name, found.value);
  }
  return null;
}

export async function checkExpectations(
  lab: SceneLab,
  expect: readonly string[],
): Promise<StepProblem | null> {
  for (const [i, text] of expect.entries()) {
    const problem = await checkExpectation(lab, text);
    if (problem !== null) return { ...problem, place: `expect[${i}]`, text };
  }
  return null;
}

export async function checkExpectation(
  lab: SceneLab,
  condition: string,
): Promise<Pick<StepProblem, 'reason' | 'values'> | null> {
  const found = await lab.evaluate(condition);
  if (!found.ok) return { reason: found.reason, values: [] };
  return found.value ? null : { reason: t('This is false.'), values: found.parts };
}
