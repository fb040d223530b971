// Stores students' worksheets in this browser, task by task, and merges what two tabs did on the same task.

import { keyOf, storageNameOf, type Assignment } from '../../../grading/assignment.ts';
import { nameKey } from '../../../grading/names.ts';
import { HALVES } from '../../../grading/puzzle-work.ts';
import { filterSheet } from '../../../grading/rename.ts';
import {
  emptySheet,
  fittedSheet,
  readSheet,
  writeSheet,
  type ScoreSheet,
  type TaskProgress,
} from '../../../grading/score-sheet.ts';
import type { TaskWork } from '../../../grading/work.ts';
import { t } from '../../../language/translate.ts';
import { storedRecords } from '../../platform/stored-records.ts';
import { parseJson } from '../../platform/web-storage.ts';

/** A worksheet as one sheet for each task, by task key. Each says under which scoring its progress was computed. */
export type TaskSheets = Readonly<Partial<Record<string, ScoreSheet>>>;

export function byTask(sheet: ScoreSheet): TaskSheets {
  const keys = Object.keys({ ...sheet.standings, ...sheet.work.tasks });
  return Object.fromEntries(keys.map((key) => [key, filterSheet(sheet, (each) => each === key)]));
}

const partsOf = (tasks: TaskSheets): ScoreSheet[] =>
  Object.values(tasks).filter((part) => part !== undefined);

const joined = (sheet: ScoreSheet, part: ScoreSheet): ScoreSheet => ({
  ...sheet,
  work: { ...sheet.work, tasks: { ...sheet.work.tasks, ...part.work.tasks } },
  standings: { ...sheet.standings, ...part.standings },
});

/** Adds these tasks to a worksheet, in place of its own work on them. */
export const withTasks = (
  assignment: Assignment,
  sheet: ScoreSheet,
  tasks: TaskSheets,
): ScoreSheet =>
  partsOf(tasks)
    .map((part) => fittedSheet(assignment, part))
    .reduce(joined, sheet);

/** Combines two versions of one task, as if the student had done both in one tab. */
function mergedTask(key: string, older: ScoreSheet, newer: ScoreSheet): ScoreSheet {
  const first = older.work.tasks[key];
  const second = newer.work.tasks[key];
  const [firstReached = 0] = older.standings[key] ?? [];
  const [secondReached = 0] = newer.standings[key] ?? [];
  const better = firstReached > secondReached ? older : newer;
  if (first === undefined || second === undefined) return better;
  if (first.kind === 'damaged' || second.kind === 'damaged') return better;
  if (first.revision !== second.revision) return newer;
  const replaced = (sheet: ScoreSheet, work: TaskWork, progress?: TaskProgress): ScoreSheet => ({
    ...sheet,
    work: { ...sheet.work, tasks: { [key]: work } },
    ...(progress && { standings: { [key]: progress } }),
  });
  if (first.kind === 'lesson' && second.kind === 'lesson') {
    // Only first answers count. The progress may now be too low, which the task list corrects when it grades them.
    const agree = Object.entries(first.answers).every(
      ([step, answer]) => !Object.hasOwn(second.answers, step) || second.answers[step] === answer,
    );
    const answers = { ...second.answers, ...first.answers };
    return replaced(agree ? better : older, { ...second, answers });
  }
  if (first.kind === 'experiment' && second.kind === 'experiment')
    return first.answer === null ? replaced(newer, { ...second, guess: first.guess }) : older;
  if (first.kind === 'puzzle' && second.kind === 'puzzle') {
    const work = { ...second, order: second.order ?? first.order, fix: second.fix ?? first.fix };
    const added = Number(work.order !== second.order) + Number(work.fix !== second.fix);
    return replaced(newer, work, [secondReached + added, HALVES]);
  }
  return better;
}

export function mergedTasks(older: TaskSheets, newer: TaskSheets): TaskSheets {
  const merged = Object.entries(newer).map(([key, part]) => {
    const before = older[key];
    return [key, before && part ? mergedTask(key, before, part) : part] as const;
  });
  return { ...older, ...Object.fromEntries(merged) };
}

export const storedSheets = storedRecords<TaskSheets>('sheet', {
  read(text, name) {
    const sheet = readSheet(parseJson(text));
    return sheet === null
      ? { ok: false, name, reason: t('It has an unknown form.') }
      : { ok: true, value: byTask(sheet) };
  },
  write: (tasks) => writeSheet(partsOf(tasks).reduce(joined)),
  merge: mergedTasks,
});

/** `student` is as in `ownerOf`. */
export const sheetName = (assignment: Assignment, student: string): string =>
  `${storageNameOf(assignment)}.${student}`;

/** The worksheet of the student who signs in under this name. */
export const sheetOf = (assignment: Assignment, by: string): ScoreSheet =>
  withTasks(
    assignment,
    emptySheet(assignment, by),
    storedSheets.get(sheetName(assignment, nameKey(by))) ?? {},
  );

/** The names that students have signed in with. A learning platform's learners are not among them. */
export function namesWithWork(assignment: Assignment): string[] {
  const keys = assignment.tasks.map(keyOf);
  return [...storedSheets.use.getState()]
    .flatMap(([name, tasks]) => {
      const by = partsOf(tasks).findLast(({ work }) => keys.some((key) => key in work.tasks))?.work
        .by;
      return by !== undefined && name === sheetName(assignment, nameKey(by)) ? [by] : [];
    })
    .toSorted();
}
