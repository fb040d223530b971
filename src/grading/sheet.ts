// A student's sheet: the best work so far on each task, and what the student's own page made of it.

import { readBody, writeBody } from '../lab/recording/link-body.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { keyOf, pointsOf, type Assignment, type Task } from './assignment.ts';
import { readWork, WORK_FORMAT, type LessonWork, type TaskWork, type Work } from './work.ts';

/** How far a task is: goals that were met, or right answers. A teacher's Loom works it out again. */
export type Standing = readonly [reached: number, of: number];

export interface Sheet {
  readonly work: Work;
  readonly standings: Readonly<Record<string, Standing>>;
}

export const emptySheet = ({ id, revision }: Assignment, by: string): Sheet => ({
  work: { assignment: id, ...(revision && { revision }), by, tasks: {} },
  standings: {},
});

export const isSolved = (standing: Standing | undefined): boolean =>
  standing !== undefined && standing[0] >= standing[1];

/** The same sheet if it has better work on this task already. Answers to different revisions cannot be compared. */
export function withWork(sheet: Sheet, key: string, work: TaskWork, standing: Standing): Sheet {
  const before = sheet.standings[key];
  const kept = sheet.work.tasks[key];
  const hasMoved =
    kept?.kind === 'lesson' && work.kind === 'lesson' && kept.revision !== work.revision;
  // Work on an experiment already holds the first guess and answer, so it replaces what was kept.
  const replaces = hasMoved || kept?.kind === 'experiment';
  if (before !== undefined && before[0] > standing[0] && !replaces) return sheet;
  return {
    work: { ...sheet.work, tasks: { ...sheet.work.tasks, [key]: work } },
    standings: { ...sheet.standings, [key]: standing },
  };
}

/** The student's page and the gradebook both count with this, so that they agree. */
export const rightAnswers = (
  questions: readonly { readonly id: string; readonly right: string | null }[],
  answers: LessonWork['answers'],
): number => questions.filter(({ id, right }) => right !== null && answers[id] === right).length;

/** Each task weighs its points. A credit is from 0 to 1, and only full credit for every task makes 100. */
export function percentOf(
  credits: readonly { readonly task: Task; readonly credit: number }[],
): number {
  const possible = credits.reduce((sum, { task }) => sum + pointsOf(task), 0);
  const earned = credits.reduce((sum, { task, credit }) => sum + pointsOf(task) * credit, 0);
  return Math.min(earned < possible ? 99 : 100, Math.round((100 * earned) / possible));
}

/** A lesson earns a share for each right answer. Any other task counts only once it is solved. */
export const scoreOf = ({ tasks }: Assignment, { standings }: Sheet): number =>
  percentOf(
    tasks.map((task) => {
      const [reached, of] = standings[keyOf(task)] ?? [0, 1];
      return { task, credit: task.kind === 'lesson' ? reached / of : Number(reached >= of) };
    }),
  );

export const writeSheet = ({ work, standings }: Sheet): string =>
  canonicalJson({ format: WORK_FORMAT, ...work, standings });

const isStanding = (value: unknown): value is Standing =>
  Array.isArray(value) && value.length === 2 && value.every(Number.isInteger) && value[1] > 0;

export function readSheet(data: unknown): Sheet | null {
  const read = readWork(data);
  if (!read.ok) return null;
  const given = Object.entries((data as { readonly standings?: object }).standings ?? {});
  return { work: read.work, standings: Object.fromEntries(given.filter(([, s]) => isStanding(s))) };
}

/** Packs a sheet into so many characters. The longest runs are left out first, and the standings never. */
export function packSheet(sheet: Sheet, longest: number): string {
  const size = (work: TaskWork) =>
    canonicalJson(work).length + (work.kind === 'challenge' ? 1e9 : 0);
  const kept = Object.entries(sheet.work.tasks).toSorted(([, a], [, b]) => size(a) - size(b));
  for (; ; kept.pop()) {
    const work = { ...sheet.work, tasks: Object.fromEntries(kept) };
    const packed = writeBody(writeSheet({ ...sheet, work }));
    if (packed.length <= longest || kept.length === 0) return packed;
  }
}

/** `local` is this browser's copy, which has the runs that did not fit. */
export function unpackSheet(packed: string, local: Sheet | null): Sheet | null {
  const read = readBody(packed, 'sheet');
  const sheet = read.ok ? readSheet(read.content) : null;
  if (sheet === null || local === null) return sheet;
  const left = Object.entries(local.work.tasks).filter(
    ([key]) => key in sheet.standings && local.standings[key]?.[0] === sheet.standings[key]?.[0],
  );
  const tasks = { ...Object.fromEntries(left), ...sheet.work.tasks };
  return { ...sheet, work: { ...sheet.work, tasks } };
}
