// Tracks the answers in one run through a lesson. Only a first answer counts, and only if it came before the lesson
// revealed the right one.

import type { SceneState } from '../../state/lesson/scene-store.ts';

export interface LessonRun {
  /** First answers by step id. Null means “Show me the answer”, and false means that the question was skipped. */
  readonly first: Readonly<Record<string, string | null | false>>;
  /** Whether the reader has visited an earlier step, rather than just following a link to the last one. */
  readonly hasWalked: boolean;
  /** The ids of the steps whose action the reader performed, which stay theirs when the lesson is replayed. */
  readonly acted?: readonly string[] | undefined;
  /** Set once the reader has reached the end, even if they then go back. */
  readonly isFinished?: true;
}

export const NEW_RUN: LessonRun = { first: {}, hasWalked: false };

export type RunState = Pick<SceneState, 'steps' | 'answers' | 'phase'> & {
  readonly scene: NonNullable<SceneState['scene']>;
};

/** Updates the run from the lesson's state. Returns the same object if nothing changed. */
export function runAfter(run: LessonRun, { scene, steps, answers, phase }: RunState): LessonRun {
  const added = scene.script.flatMap(({ id, ask }, i): [string, string | null | false][] => {
    if (ask === null || Object.hasOwn(run.first, id)) return [];
    if (Object.hasOwn(answers, id)) return [[id, answers[id] ?? null]];
    return i < steps.length ? [[id, false]] : [];
  });
  const hasWalked = run.hasWalked || (phase === 'standing' && steps.length < scene.script.length);
  if (added.length === 0 && hasWalked === run.hasWalked) return run;
  return { ...run, first: { ...run.first, ...Object.fromEntries(added) }, hasWalked };
}

export const hasReachedEnd = (run: LessonRun, { scene, steps, phase }: RunState): boolean =>
  phase === 'standing' &&
  steps.length === scene.script.length &&
  (run.hasWalked || steps.length === 1);

/** The number of wrong first answers, or null unless every question was asked and its answer revealed. */
export function missesOf({ first }: LessonRun, { scene, steps }: RunState): number | null {
  const questionCount = scene.script.filter(({ ask }) => ask !== null).length;
  const revealed = steps.filter(({ id, answer }) => answer !== null && first[id] !== false);
  if (questionCount === 0 || revealed.length < questionCount) return null;
  return revealed.filter(({ id, answer }) => first[id] !== answer).length;
}
