// Stores a student's best work so far on each task of an assignment, with the progress that the student's page computed.

import { readBody, writeBody } from '../lab/recording/link-body.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { keyOf, pointsOf, type Assignment, type Task } from './assignment.ts';
import { creditedAnswers, questionsSoFar } from './lesson-credit.ts';
import { readWork, workData, type TaskWork, type StudentWork } from './work.ts';

/** Progress on a task, measured in goals met, puzzle parts solved or answers credited. Grading recomputes it. */
export type TaskProgress = readonly [reached: number, total: number];

export interface ScoreSheet {
  readonly work: StudentWork;
  /** The progress on each task, by task key. */
  readonly standings: Readonly<Record<string, TaskProgress>>;
  /** The assignment's `predictions` option at the time that progress was computed. */
  readonly predictions?: 'made';
  /** The score that the learning platform recorded for another revision of the assignment. The higher score counts. */
  readonly earlierScore?: number;
}

export const emptySheet = ({ id, revision, predictions }: Assignment, by: string): ScoreSheet => ({
  work: { assignment: id, ...(revision && { revision }), by, tasks: {} },
  standings: {},
  ...(predictions && { predictions }),
});

export const isSolved = (progress: TaskProgress | undefined): boolean =>
  progress !== undefined && progress[0] >= progress[1];

/**
 * Records work on a task unless better work is already saved. Work on a different lesson revision always replaces the
 * saved work, because the two cannot be compared.
 */
export function withWork(
  sheet: ScoreSheet,
  key: string,
  work: TaskWork,
  progress: TaskProgress,
): ScoreSheet {
  const before = sheet.standings[key];
  const saved = sheet.work.tasks[key];
  const isOtherRevision =
    saved?.kind === 'lesson' && work.kind === 'lesson' && saved.revision !== work.revision;
  // Work on an experiment or puzzle is cumulative, so the new version always replaces the saved one.
  const replaces = isOtherRevision || saved?.kind === 'experiment' || saved?.kind === 'puzzle';
  if (before !== undefined && before[0] > progress[0] && !replaces) return sheet;
  return {
    ...sheet,
    work: { ...sheet.work, tasks: { ...sheet.work.tasks, [key]: work } },
    standings: { ...sheet.standings, [key]: progress },
  };
}

/**
 * Adapts a stored sheet to the current assignment, keeping all work. If predictions are now scored differently, lessons
 * keep only the credit for answering, until the page plays them and restores the credit for correct answers.
 */
export function fittedSheet(assignment: Assignment, sheet: ScoreSheet): ScoreSheet {
  const { work, earlierScore } = sheet;
  const standings = { ...sheet.standings };
  for (const task of sheet.predictions === assignment.predictions ? [] : assignment.tasks) {
    const saved = work.tasks[keyOf(task)];
    if (task.kind !== 'lesson' || task.answers === 'hidden' || saved?.kind !== 'lesson') continue;
    const questions = questionsSoFar(task, []);
    if (questions.length === 0) continue;
    standings[keyOf(task)] = [
      creditedAnswers(assignment, task, questions, saved.answers),
      questions.length,
    ];
  }
  const empty = emptySheet(assignment, work.by);
  return {
    ...empty,
    ...(earlierScore && { earlierScore }),
    work: { ...empty.work, tasks: work.tasks },
    standings,
  };
}

/** Computes a percentage from per-task credits (0 to 1), weighted by points. Only full credit is shown as 100. */
export function percentOf(
  credits: readonly { readonly task: Task; readonly credit: number }[],
): number {
  const possible = credits.reduce((sum, { task }) => sum + pointsOf(task), 0);
  const earned = credits.reduce((sum, { task, credit }) => sum + pointsOf(task) * credit, 0);
  return Math.min(earned < possible ? 99 : 100, Math.round((100 * earned) / possible));
}

/** Returns the overall score. Lessons and puzzles earn partial credit, while other tasks count only when solved. */
export function scoreOf(
  { tasks }: Assignment,
  { standings, earlierScore = 0 }: ScoreSheet,
): number {
  const credits = tasks.map((task) => {
    const [reached, total] = standings[keyOf(task)] ?? [0, 1];
    const hasPartialCredit = task.kind === 'lesson' || task.kind === 'puzzle';
    return { task, credit: hasPartialCredit ? reached / total : Number(reached >= total) };
  });
  return Math.max(earlierScore, percentOf(credits));
}

export const writeSheet = ({ work, ...rest }: ScoreSheet): string =>
  canonicalJson({ ...workData(work), ...rest });

const isProgress = (value: unknown): value is TaskProgress =>
  Array.isArray(value) && value.length === 2 && value.every(Number.isInteger) && value[1] > 0;

export function readSheet(data: unknown): ScoreSheet | null {
  const read = readWork(data);
  if (!read.ok) return null;
  const { standings, predictions, earlierScore } = data as Record<string, unknown>;
  const valid = Object.entries(standings ?? {}).filter((pair): pair is [string, TaskProgress] =>
    isProgress(pair[1]),
  );
  return {
    work: read.work,
    standings: Object.fromEntries(valid),
    ...(predictions === 'made' && { predictions }),
    ...(typeof earlierScore === 'number' && { earlierScore }),
  };
}

/** Packs a sheet into at most `maxLength` characters by dropping work, longest runs first. Progress is never dropped. */
export function packSheet(sheet: ScoreSheet, maxLength: number): string {
  // Runs count as larger than any other work, so that they are dropped first.
  const size = (work: TaskWork) =>
    canonicalJson(work).length + (work.kind === 'challenge' ? 1e9 : 0);
  const saved = Object.entries(sheet.work.tasks).toSorted(([, a], [, b]) => size(a) - size(b));
  for (; ; saved.pop()) {
    const work = { ...sheet.work, tasks: Object.fromEntries(saved) };
    const packed = writeBody(writeSheet({ ...sheet, work }));
    if (packed.length <= maxLength || saved.length === 0) return packed;
  }
}

/** Unpacks a score sheet, using this browser's full copy (`local`) to restore any runs that `packSheet` dropped. */
export function unpackSheet(packed: string, local: ScoreSheet | null): ScoreSheet | null {
  const read = readBody(packed, 'sheet');
  const sheet = read.ok ? readSheet(read.content) : null;
  if (sheet === null || local === null) return sheet;
  const restorable = Object.entries(local.work.tasks).filter(
    ([key]) => key in sheet.standings && local.standings[key]?.[0] === sheet.standings[key]?.[0],
  );
  const tasks = { ...Object.fromEntries(restorable), ...sheet.work.tasks };
  return { ...sheet, work: { ...sheet.work, tasks } };
}
