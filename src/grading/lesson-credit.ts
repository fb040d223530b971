// Decides which answers to a lesson's questions earn credit. The student's page, SCORM packages and the gradebook all use
// this file, so their scores agree. (homework.md#predictions)

import type { SceneStep } from '../scenes/scene-format.ts';
import type { Assignment, LessonTask } from './assignment.ts';
import type { LessonWork } from './work.ts';

interface GradedQuestion {
  readonly id: string;
  /** The ID of the correct option, or null until the question's step has been played. */
  readonly right: string | null;
}

type Answers = LessonWork['answers'];

const runsCluster = (step: SceneStep): boolean => step.do.length > 0 || step.until !== null;

/**
 * Checks whether a question asks for a prediction, meaning that its step then runs the cluster to reveal the answer.
 * Other questions, including those in case studies and true stories, are about what the student has already seen.
 */
export function isPrediction(
  { id: lesson, scene, isOwn, isCase }: LessonTask,
  question: string,
): boolean {
  // Decide by ID for built-in lessons, because their steps may be rewritten after students have submitted work.
  if (!isOwn) return isCase !== true && !lesson.startsWith('story-');
  const asking = scene.script.filter(({ ask }) => ask !== null);
  const step = asking.find(({ id }) => id === question);
  // A question that has since been removed counts as a prediction only if all of the current questions do.
  return step === undefined ? asking.every(runsCluster) : runsCluster(step);
}

const isRight = ({ id, right }: GradedQuestion, answers: Answers): boolean =>
  right !== null && answers[id] === right;

export const rightAnswers = (questions: readonly GradedQuestion[], answers: Answers): number =>
  questions.filter((question) => isRight(question, answers)).length;

/**
 * Counts the answers that earn credit. If the assignment credits every prediction, right or wrong, then "I don't know"
 * earns credit too, so that a random guess never beats an honest answer.
 */
export function creditedAnswers(
  { predictions }: Pick<Assignment, 'predictions'>,
  task: LessonTask,
  questions: readonly GradedQuestion[],
  answers: Answers,
): number {
  const isPredicted = ({ id }: GradedQuestion): boolean =>
    predictions === 'made' && Object.hasOwn(answers, id) && isPrediction(task, id);
  return questions.filter((question) => isRight(question, answers) || isPredicted(question)).length;
}

/** Lists a lesson's questions, with the correct answers for the steps played so far. */
export const questionsSoFar = (
  { scene }: LessonTask,
  played: readonly { readonly id: string; readonly answer: string | null }[],
): GradedQuestion[] =>
  scene.script
    .filter(({ ask }) => ask !== null)
    .map(({ id }) => ({ id, right: played.find((step) => step.id === id)?.answer ?? null }));
