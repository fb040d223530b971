// Computes a lesson's revision, a fingerprint of its question and option ids, which stored hand-ins depend on. Changing a
// lesson's wording, steps or pictures does not change its revision.

import { digestOf } from '../base/hash.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import type { Scene } from '../scenes/scene-format.ts';
import type { LessonWork } from './work.ts';

/** A question without its text, which grading does not need. */
export interface KeyedQuestion {
  /** The ID of the lesson step that asks the question. */
  readonly id: string;
  readonly options: readonly string[];
  readonly right: string;
}

/** The questions and correct answers of one lesson revision. */
export type AnswerKey = readonly KeyedQuestion[];

type QuestionIds = Omit<KeyedQuestion, 'right'>;

const questionIdsIn = ({ script }: Scene): QuestionIds[] =>
  script.flatMap(({ id, ask }) =>
    ask === null ? [] : [{ id, options: ask.options.map((option) => option.id) }],
  );

/** Returns eight hexadecimal digits. The order of questions and options is ignored, because it does not affect grades. */
export function revisionOfQuestions(questions: readonly QuestionIds[]): string {
  const optionsById = questions.map(({ id, options }) => [id, options.toSorted()]);
  return digestOf(canonicalJson(Object.fromEntries(optionsById))).slice(0, 8);
}

export const lessonRevisionOf = (scene: Scene): string => revisionOfQuestions(questionIdsIn(scene));

/**
 * Returns the older answer key that applies to this work, or null if the current lesson applies. Work saved before
 * revisions existed uses the oldest key.
 */
export function earlierKeyOf(
  { revision }: LessonWork,
  scene: Scene,
  keys: readonly AnswerKey[],
): AnswerKey | null {
  const key = keys.find((each) => revision === undefined || revisionOfQuestions(each) === revision);
  return key === undefined || revisionOfQuestions(key) === lessonRevisionOf(scene) ? null : key;
}

type Answers = LessonWork['answers'];

const answersTo = (questions: readonly QuestionIds[], answers: Answers): Answers =>
  Object.fromEntries(
    Object.entries(answers).filter(([step, chosen]) =>
      questions.some(
        ({ id, options }) => id === step && (chosen === null || options.includes(chosen)),
      ),
    ),
  );

/**
 * Merges new answers into the saved work. Only first answers count, so saved ones win. The work stays on its lesson
 * revision as long as the student can still finish that revision. Otherwise, the first new answer migrates it to the
 * current one, keeping the answers to questions that still exist.
 */
export function withAnswers(
  saved: LessonWork | null,
  given: Answers,
  scene: Scene,
  keys: readonly AnswerKey[],
): LessonWork {
  const questions = questionIdsIn(scene);
  const before = saved?.answers ?? {};
  const key = saved === null ? null : earlierKeyOf(saved, scene, keys);
  if (saved !== null && key !== null) {
    const isNew = (step: string): boolean => !Object.hasOwn(before, step);
    const canFinish = key
      .filter(({ id }) => isNew(id))
      .every(({ id }) => questions.some((question) => question.id === id));
    if (canFinish || !Object.keys(given).some(isNew)) {
      const added = Object.entries(given).filter(([step]) => key.some(({ id }) => id === step));
      return { ...saved, answers: { ...Object.fromEntries(added), ...before } };
    }
  }
  const answers = { ...given, ...(key === null ? before : answersTo(questions, before)) };
  return { kind: 'lesson', revision: lessonRevisionOf(scene), answers };
}
