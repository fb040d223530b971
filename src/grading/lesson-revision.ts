// Hand-ins name their lesson, so its questions are stored data too. A lesson's revision is a fingerprint of the ids of its
// questions and their options. Rewording a lesson, or changing its steps and pictures, keeps the revision.

import { digestOf } from '../base/hash.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import type { Scene } from '../scenes/scene-format.ts';
import type { LessonWork } from './work.ts';

/** A question without its words, which is all that a grade needs. */
export interface KeyedQuestion {
  /** The id of its step. */
  readonly id: string;
  readonly options: readonly string[];
  readonly right: string;
}

/** The questions of one revision. */
export type AnswerKey = readonly KeyedQuestion[];

type Asked = Omit<KeyedQuestion, 'right'>;

const askedIn = ({ script }: Scene): Asked[] =>
  script.flatMap(({ id, ask }) =>
    ask === null ? [] : [{ id, options: ask.options.map((option) => option.id) }],
  );

/** Eight hexadecimal digits. The order of questions and options decides no grade. */
export function revisionOfQuestions(questions: readonly Asked[]): string {
  const decisive = questions.map(({ id, options }) => [id, options.toSorted()]);
  return digestOf(canonicalJson(Object.fromEntries(decisive))).slice(0, 8);
}

export const lessonRevisionOf = (scene: Scene): string => revisionOfQuestions(askedIn(scene));

/**
 * The one of `keys` that grades this work; null if the lesson as it is does. Work that names no revision was made before
 * lessons had any, so it answers the oldest.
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

const answersTo = (questions: readonly Asked[], answers: Answers): Answers =>
  Object.fromEntries(
    Object.entries(answers).filter(([step, chosen]) =>
      questions.some(
        ({ id, options }) => id === step && (chosen === null || options.includes(chosen)),
      ),
    ),
  );

/**
 * The work after a student has `given` answers in the lesson as it is. Only first answers count, so `kept` ones win.
 *
 * Work stays with its revision while the student can finish it there. Otherwise its first new answer moves it to the
 * current revision, together with its answers to the questions that are still asked.
 */
export function withAnswers(
  kept: LessonWork | null,
  given: Answers,
  scene: Scene,
  keys: readonly AnswerKey[],
): LessonWork {
  const asked = askedIn(scene);
  const before = kept?.answers ?? {};
  const key = kept === null ? null : earlierKeyOf(kept, scene, keys);
  if (kept !== null && key !== null) {
    const isNew = (step: string): boolean => !Object.hasOwn(before, step);
    const canFinish = key
      .filter(({ id }) => isNew(id))
      .every(({ id }) => asked.some((question) => question.id === id));
    if (canFinish || !Object.keys(given).some(isNew)) {
      const added = Object.entries(given).filter(([step]) => key.some(({ id }) => id === step));
      return { ...kept, answers: { ...Object.fromEntries(added), ...before } };
    }
  }
  const answers = { ...given, ...(key === null ? before : answersTo(asked, before)) };
  return { kind: 'lesson', revision: lessonRevisionOf(scene), answers };
}
