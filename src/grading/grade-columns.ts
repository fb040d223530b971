// Finds the columns of a learning platform's table that can hold an assignment's grades, and picks the likely one.

import { filledCells } from './files/cells.ts';
import { IDENTIFYING } from './files/columns.ts';
import type { SheetRow } from './files/table.ts';
import {
  hasPhrase,
  isMaximumOf,
  isInPoints,
  readGradeHeading,
  type HeadingSubject,
} from './grade-headings.ts';
import type { RosterTable } from './roster.ts';

export interface GradeColumn {
  /** The zero-based index. A new column comes after the last existing one. */
  readonly at: number;
  readonly heading: string;
  /** The maximum grade as written in the table, or empty if the table has none. */
  readonly maximum: string;
  /**
   * `own`: the heading is the assignment's title, or this is a Moodle grading worksheet's grade column. `scale`: the
   * column takes words instead of points.
   */
  readonly kind: 'own' | 'scale' | 'empty' | 'filled' | 'new';
  /**
   * What the heading refers to. For an assignment called `Lab 3`, that may be its `title`, a `longerTitle` (Lab 3
   * retake), an `otherNumber` (Lab 4), any `grade` (Score), `someGrade` (Exam score), a `comment` or a `total`.
   */
  readonly subject: HeadingSubject;
  /** Whether the table itself says that the column is for grades. */
  readonly isForGrades: boolean;
  /** The student rows that belong to this assignment. */
  readonly rows: readonly SheetRow[];
}

/** Treats the last period or comma as the decimal separator, as Canvas does. Returns NaN for anything but a number. */
export const numberIn = (cell: string): number =>
  /^\d[\d.,]*$/.test(cell) ? Number(cell.replaceAll(/[.,](?=.*[.,])/g, '').replace(',', '.')) : NaN;

/** Checks whether a cell has no grade. Moodle shows a hyphen in that case, and Blackboard shows "Needs Grading". */
export const isUngraded = (cell = ''): boolean =>
  /^(?:'?-|needs (?:grading|marking))?$/i.test(cell);

/** Matches a score of up to four digits. Longer numbers are IDs or export timestamps. */
const POINTS = /^-?\d{1,4}(?:[.,]\d+)*$/;

/** Why a column cannot hold grades. */
export type UnfitReason = 'person' | 'total' | 'text' | 'worksheet';

/** Returns the rows for this assignment if the table has one row per student and assignment, and otherwise all rows. */
function assignmentRows({ students, meanings }: RosterTable, title: string): SheetRow[] {
  const all = students.flatMap(({ rows = [] }) => rows);
  const titleColumns = meanings.flatMap((meaning, at) => {
    const differ = (rows: readonly SheetRow[] = []): boolean =>
      new Set(filledCells(rows, at)).size > 1;
    return meaning === 'assignment' && students.some(({ rows }) => differ(rows)) ? [at] : [];
  });
  const isTitle = (cell = ''): boolean => readGradeHeading(cell, title).subject === 'title';
  return titleColumns.length === 0
    ? all
    : all.filter(({ cells }) => titleColumns.some((at) => isTitle(cells[at])));
}

/** Finds the columns that give the maximum grade or grading scale, as in a Moodle grading worksheet. */
const maximumOrScaleColumns = ({ meanings }: RosterTable): number[] =>
  meanings.flatMap((meaning, at) => (meaning === 'maximum' || meaning === 'scale' ? [at] : []));

/**
 * Reads a column's maximum grade from its companion column, or else from the worksheet's maximum column. Returns an
 * empty string if the rows disagree.
 */
function maximumInCells(table: RosterTable, heading: string, rows: readonly SheetRow[]): string {
  const paired = table.headings.flatMap((other, at) => (isMaximumOf(other, heading) ? [at] : []));
  const stated = (paired.length > 0 ? paired : maximumOrScaleColumns(table))
    .flatMap((at) => filledCells(rows, at))
    .filter((cell) => numberIn(cell) > 0);
  const [first = ''] = stated.toSorted();
  return stated.every((cell) => numberIn(cell) === numberIn(first)) ? first : '';
}

/**
 * Checks whether this is a grading worksheet's grade column. The French heading `Note` (grade) is also an English word,
 * so it needs confirmation from another column, such as `Note maximale`.
 */
function isWorksheetGrade(table: RosterTable, heading: string, subject: HeadingSubject): boolean {
  const isNamedBy = (at: number): boolean =>
    table.meanings[at] === 'scale'
      ? /^not[ae]$/i.test(heading)
      : hasPhrase(table.headings[at] ?? '', heading);
  return maximumOrScaleColumns(table).some((at) => subject === 'grade' || isNamedBy(at));
}

function columnAt(
  table: RosterTable,
  title: string,
  at: number,
  rows: readonly SheetRow[],
): GradeColumn | UnfitReason {
  const { headings, meanings, names, pointsRow } = table;
  const heading = headings[at] ?? '';
  if (names.includes(at) || IDENTIFYING.some((each) => each === meanings[at])) return 'person';
  if (maximumOrScaleColumns(table).includes(at)) return 'worksheet';
  const { subject, isActivity, ...parsed } = readGradeHeading(heading, title);
  const statedMaximum = pointsRow?.cells[at] || parsed.maximum;
  // A non-numeric maximum, such as `(read only)` or `up to 100`, indicates a computed column.
  if (statedMaximum !== '' && Number.isNaN(numberIn(statedMaximum))) return 'total';
  const maximum = statedMaximum || maximumInCells(table, heading, rows);
  const isForGrades = statedMaximum !== '' || subject === 'grade' || isActivity;
  const column = { at, heading, maximum, subject, isForGrades, rows };
  if (subject === 'title') return { ...column, kind: 'own' };
  if (isWorksheetGrade(table, heading, subject))
    return { ...column, subject: 'grade', kind: meanings.includes('scale') ? 'scale' : 'own' };
  const filled = filledCells(rows, at).filter((cell) => !isUngraded(cell));
  const kind = filled.length > 0 ? 'filled' : 'empty';
  if (isForGrades) return { ...column, kind };
  if (meanings[at] === 'group') return 'person';
  if (subject === 'total') return 'total';
  return kind === 'empty' || filled.some((cell) => POINTS.test(cell))
    ? { ...column, kind }
    : 'text';
}

const isAssignmentColumn = ({ kind }: GradeColumn): boolean => kind === 'own' || kind === 'scale';

/**
 * Checks whether this is the grade column of a Moodle grading worksheet, the only column that Moodle imports. A worksheet
 * is recognized by its maximum grade or scale column. "Maximum points" does not count, because any table may have that.
 */
const isOnlyChoice = (table: RosterTable, column: GradeColumn | UnfitReason): boolean =>
  typeof column !== 'string' &&
  isAssignmentColumn(column) &&
  column.subject === 'grade' &&
  maximumOrScaleColumns(table).some((at) => !isInPoints(table.headings[at] ?? ''));

/** Returns each column's description, or the reason it cannot hold grades. */
export function classifyColumns(table: RosterTable, title: string): (GradeColumn | UnfitReason)[] {
  const rows = assignmentRows(table, title);
  const all = table.headings.map((_, at) => columnAt(table, title, at, rows));
  const isWorksheet = all.some((each) => isOnlyChoice(table, each));
  return all.map((each) =>
    isWorksheet && typeof each !== 'string' && !isAssignmentColumn(each) ? 'worksheet' : each,
  );
}

export function gradeColumns(table: RosterTable, title: string): GradeColumn[] {
  const columns = classifyColumns(table, title).filter((column) => typeof column !== 'string');
  // Do not offer a new column if the assignment already has one, because the platform would treat the two as the same.
  if (columns.some((each) => each.subject === 'title' || isOnlyChoice(table, each))) return columns;
  const added: GradeColumn = {
    at: table.headings.length,
    heading: title,
    maximum: '100',
    kind: 'new',
    subject: 'title',
    isForGrades: true,
    rows: table.students.flatMap(({ rows = [] }) => rows),
  };
  return [...columns, added];
}

/** Whether a column that is not clearly this assignment's might still be intended for it. */
function mayBeIntended({ subject, isForGrades, rows, at }: GradeColumn): boolean {
  if (subject === 'longerTitle') return true;
  const isUnassigned = subject === 'grade' || (subject === 'someGrade' && !isForGrades);
  return isUnassigned && rows.some(({ cells }) => isUngraded(cells[at]));
}

/** Returns the most likely grade column according to the headings, or several if the teacher has to choose. */
export function candidateColumns(
  table: RosterTable,
  columns: readonly GradeColumn[],
): GradeColumn[] {
  if (columns.some(isAssignmentColumn)) return columns.filter(isAssignmentColumn);
  const added = columns.filter(({ kind }) => kind === 'new');
  const existing = columns.filter(({ kind, subject }) => kind !== 'new' && subject !== 'comment');
  if (maximumOrScaleColumns(table).length > 0) return [...existing, ...added];
  const plausible = existing.filter(mayBeIntended);
  const [sole, rival] = existing.filter((each) => each.isForGrades || plausible.includes(each));
  // Pick an empty column only if it is the sole candidate, because it could belong to an assignment that is not due yet.
  const hasNoRival =
    rival === undefined &&
    (sole?.subject === 'grade' || existing.every(({ kind }) => kind === 'empty'));
  if (!hasNoRival || sole?.kind !== 'empty' || !sole.isForGrades) return [...plausible, ...added];
  return sole.subject === 'otherNumber' ? [sole, ...added] : [sole];
}

/** Picks the column for the grades, or null if ambiguous. `earlier` is the teacher's last choice for this assignment. */
export function likelyColumn(
  table: RosterTable,
  columns: readonly GradeColumn[],
  earlier?: string,
): GradeColumn | null {
  const chosen = columns.filter(({ heading }) => heading === earlier);
  const [column = null, rival] = chosen.length > 0 ? chosen : candidateColumns(table, columns);
  return rival === undefined ? column : null;
}
