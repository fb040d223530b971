// Decides which answers to a lesson earn credit. The student's page, a SCORM package and the gradebook all count with
// this file, so they agree. (homework.md#predictions)

import type { SceneStep } from '../scenes/scene-format.ts';
import type { Assignment, LessonTask } from './assignment.ts';
import type { LessonWork } from './work.ts';

interface GradedQuestion {
  readonly id: string;
  /** The right option is null until the question's step has been played. */
  readonly right: string | null;
}

type Answers = LessonWork['answers'];

const runsCluster = (step: SceneStep): boolean => step.do.length > 0 || step.until !== null;

/**
 * A prediction is asked before its evidence exists, so its step goes on to run the cluster. A question whose step runs
 * nothing is about what the student has already seen, and so is the question of a case or a true story.
 */
export function isPrediction(
  { id: lesson, scene, isOwn, isCase }: LessonTask,
  question: string,
): boolean {
  // Built-in lessons get rewritten after work has been handed in, so a grade must not depend on their steps.
  if (!isOwn) return isCase !== true && !lesson.startsWith('story-');
  const asking = scene.script.filter(({ ask }) => ask !== null);
  const step = asking.find(({ id }) => id === question);
  // A question that only an earlier revision of the lesson asked is treated like the ones that replaced it.
  return step === undefined ? asking.every(runsCluster) : runsCluster(step);
}

const isRight = ({ id, right }: GradedQuestion, answers: Answers): boolean =>
  right !== null && answers[id] === right;

export const rightAnswers = (questions: readonly GradedQuestion[], answers: Answers): number =>
  questions.filter((question) => isRight(question, answers)).length;

/** "I don't know" counts as a prediction, because otherwise a random click would pay better than an honest answer. */
export function creditedAnswers(
  { predictions }: Pick<Assignment, 'predictions'>,
  task: LessonTask,
  questions: readonly GradedQuestion[],
  answers: Answers,
): number {
  const isMade = ({ id }: GradedQuestion): boolean =>
    predictions === 'made' && Object.hasOwn(answers, id) && isPrediction(task, id);
  return questions.filter((question) => isRight(question, answers) || isMade(question)).length;
}

/** Lists a lesson's questions, with the right answers of the steps that have been played so far. */
export const questionsSoFar = (
  { scene }: LessonTask,
  played: readonly { readonly id: string; readonly answer: string | null }[],
): GradedQuestion[] =>
  scene.script
    .filter(({ ask }) => ask !== null)
    .map(({ id }) => ({ id, right: played.find((step) => step.id === id)?.answer ?? null }));
