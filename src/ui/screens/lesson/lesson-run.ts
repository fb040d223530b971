// What one run through a lesson has earned. Only a first answer counts, and only if it came before the lesson showed the
// right one.

import type { SceneState } from '../../state/lesson/scene-store.ts';

export interface LessonRun {
  /** By the id of the step. Null means “show me”, and false that the run passed the question without asking it. */
  readonly first: Readonly<Record<string, string | null | false>>;
  /** The run has been at an earlier step than the last, so a link did not just open its end. */
  readonly hasWalked: boolean;
}

export const NEW_RUN: LessonRun = { first: {}, hasWalked: false };

export type RunState = Pick<SceneState, 'steps' | 'answers' | 'phase'> & {
  readonly scene: NonNullable<SceneState['scene']>;
};

/** The run after the lesson was in this state. It is the same object if nothing is new. */
export function runAfter(run: LessonRun, { scene, steps, answers, phase }: RunState): LessonRun {
  const added = scene.script.flatMap(({ id, ask }, i): [string, string | null | false][] => {
    if (ask === null || Object.hasOwn(run.first, id)) return [];
    if (Object.hasOwn(answers, id)) return [[id, answers[id] ?? null]];
    return i < steps.length ? [[id, false]] : [];
  });
  const hasWalked = run.hasWalked || (phase === 'standing' && steps.length < scene.script.length);
  if (added.length === 0 && hasWalked === run.hasWalked) return run;
  return { first: { ...run.first, ...Object.fromEntries(added) }, hasWalked };
}

export const hasReachedEnd = (run: LessonRun, { scene, steps, phase }: RunState): boolean =>
  phase === 'standing' &&
  steps.length === scene.script.length &&
  (run.hasWalked || steps.length === 1);

/** How many first answers were wrong. It is null unless the run has asked every question and shown its right answer. */
export function missesOf({ first }: LessonRun, { scene, steps }: RunState): number | null {
  const asked = scene.script.filter(({ ask }) => ask !== null).length;
  const judged = steps.filter(({ id, answer }) => answer !== null && first[id] !== false);
  if (asked === 0 || judged.length < asked) return null;
  return judged.filter(({ id, answer }) => first[id] !== answer).length;
}
