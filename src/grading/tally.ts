// Counts how a class answered one question, for the gradebook and the in-class review.

import { t } from '../language/translate.ts';
import type { Task } from './assignment.ts';
import type { GradeCell, GradeRow } from './gradebook.ts';
import type { WordedQuestion } from './work-grader.ts';
import { cellFor } from './tables.ts';

/** The id of an option, or null for “Show me the answer”. */
export type ChosenOption = string | null;

export interface TallyLine {
  readonly text: string;
  /** The note shown under the option in the lesson, giving a reason to choose it. */
  readonly note?: string;
  readonly count: number;
  readonly isRight: boolean;
}

/** Each student's best work on a task, so that a student with several submissions counts only once. */
export const bestOn = (rows: readonly GradeRow[], task: Task): NonNullable<GradeCell['best']>[] =>
  rows.flatMap((row) => cellFor(row, task)?.best ?? []);

/**
 * Collects one answer per student, ignoring copied submissions. An answer to an earlier lesson revision counts only if
 * that option still exists and the correct answer is unchanged.
 */
export function answersTo(
  rows: readonly GradeRow[],
  task: Task,
  question: WordedQuestion,
): ChosenOption[] {
  const { id, options, right } = question;
  const given = bestOn(rows, task).flatMap(({ diagnosis }) => {
    if (diagnosis.kind === 'experiment') return diagnosis.answer ?? [];
    if (diagnosis.kind !== 'lesson') return [];
    const answer = diagnosis.answers[id];
    const isSame = diagnosis.earlier?.some((old) => old.id === id && old.right === right) ?? true;
    return answer !== undefined && isSame ? [answer] : [];
  });
  return given.filter((answer) => answer === null || options.some((each) => each.id === answer));
}

/** Counts the answers per option, including “Show me the answer” for lessons. */
export function tallyLines(
  task: Task,
  { options, right }: WordedQuestion,
  answers: readonly ChosenOption[],
): TallyLine[] {
  const unsure = task.kind === 'lesson' ? [{ id: null, text: t('Show me the answer') }] : [];
  return [...options, ...unsure].map(({ id, text }) => ({
    text,
    count: answers.filter((answer) => answer === id).length,
    isRight: id !== null && id === right,
  }));
}

/** Builds the gradebook's tally for a question, with an extra line for students who gave no answer. */
export function tallyOf(
  { rows }: { readonly rows: readonly GradeRow[] },
  task: Task,
  question: WordedQuestion,
): TallyLine[] {
  const answers = answersTo(rows, task, question);
  const assigned = rows.filter((row) => cellFor(row, task) !== undefined);
  const rest = { text: t('No answer'), count: assigned.length - answers.length, isRight: false };
  return [...tallyLines(task, question, answers), rest];
}
