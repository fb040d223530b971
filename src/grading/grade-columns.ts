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
  /** An `own` column has the assignment's title or is a worksheet's grade. A `scale` column takes words instead of points. */
  readonly kind: 'own' | 'scale' | 'empty' | 'filled' | 'new';
  readonly subject: HeadingSubject;
  /** Whether the table itself says that the column is for grades. */
  readonly isForGrades: boolean;
  /** The students' rows that are about this assignment. */
  readonly rows: readonly SheetRow[];
}

/** Treats the last period or comma as the decimal separator, as Canvas does. Returns NaN for anything but a number. */
export const numberIn = (cell: string): number =>
  /^\d[\d.,]*$/.test(cell) ? Number(cell.replaceAll(/[.,](?=.*[.,])/g, '').replace(',', '.')) : NaN;

/** Moodle writes a hyphen where there is no grade, and Blackboard a status. */
export const isUngraded = (cell = ''): boolean =>
  /^(?:'?-|needs (?:grading|marking))?$/i.test(cell);

/** A longer number is an ID, or the time of the export. */
const POINTS = /^-?\d{1,4}(?:[.,]\d+)*$/;

/** The reason that a column cannot hold grades. */
export type UnfitReason = 'person' | 'total' | 'text' | 'worksheet';

/** Some tables have a row for each student and assignment. In any other, all rows count. */
function rowsAbout({ students, meanings }: RosterTable, title: string): SheetRow[] {
  const all = students.flatMap(({ rows = [] }) => rows);
  const titles = meanings.flatMap((meaning, at) => {
    const differ = (rows: readonly SheetRow[] = []): boolean =>
      new Set(filledCells(rows, at)).size > 1;
    return meaning === 'assignment' && students.some(({ rows }) => differ(rows)) ? [at] : [];
  });
  const isTitle = (cell = ''): boolean => readGradeHeading(cell, title).subject === 'title';
  return titles.length === 0
    ? all
    : all.filter(({ cells }) => titles.some((at) => isTitle(cells[at])));
}

/** A worksheet has one grade, and a column with its maximum or its scale. */
const limitsOf = ({ meanings }: RosterTable): number[] =>
  meanings.flatMap((meaning, at) => (meaning === 'maximum' || meaning === 'scale' ? [at] : []));

/** The maximum that another column states for this one, or else for the whole worksheet. All rows that state one must agree. */
function maximumInCells(table: RosterTable, heading: string, rows: readonly SheetRow[]): string {
  const paired = table.headings.flatMap((other, at) => (isMaximumOf(other, heading) ? [at] : []));
  const stated = (paired.length > 0 ? paired : limitsOf(table))
    .flatMap((at) => filledCells(rows, at))
    .filter((cell) => numberIn(cell) > 0);
  const [first = ''] = stated.toSorted();
  return stated.every((cell) => numberIn(cell) === numberIn(first)) ? first : '';
}

/** In French, a grade is a `Note`. Only a `Note maximale` column distinguishes it from the English word. */
function isWorksheetGrade(table: RosterTable, heading: string, subject: HeadingSubject): boolean {
  const isNamedBy = (at: number): boolean =>
    table.meanings[at] === 'scale'
      ? /^not[ae]$/i.test(heading)
      : hasPhrase(table.headings[at] ?? '', heading);
  return limitsOf(table).some((at) => subject === 'grade' || isNamedBy(at));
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
  if (limitsOf(table).includes(at)) return 'worksheet';
  const { subject, isActivity, ...said } = readGradeHeading(heading, title);
  const stated = pointsRow?.cells[at] || said.maximum;
  // A computed column has words there, such as `(read only)` or `up to 100`.
  if (stated !== '' && Number.isNaN(numberIn(stated))) return 'total';
  const maximum = stated || maximumInCells(table, heading, rows);
  const isForGrades = stated !== '' || subject === 'grade' || isActivity;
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

const isOwn = ({ kind }: GradeColumn): boolean => kind === 'own' || kind === 'scale';

/** A worksheet's importer reads only its grade, so no other column can be chosen. Any table may have points. */
const isOnlyChoice = (table: RosterTable, column: GradeColumn | UnfitReason): boolean =>
  typeof column !== 'string' &&
  isOwn(column) &&
  column.subject === 'grade' &&
  limitsOf(table).some((at) => !isInPoints(table.headings[at] ?? ''));

/** Returns, for each column, either its description or the reason that it cannot hold grades. */
export function classifyColumns(table: RosterTable, title: string): (GradeColumn | UnfitReason)[] {
  const rows = rowsAbout(table, title);
  const all = table.headings.map((_, at) => columnAt(table, title, at, rows));
  const isWorksheet = all.some((each) => isOnlyChoice(table, each));
  return all.map((each) =>
    isWorksheet && typeof each !== 'string' && !isOwn(each) ? 'worksheet' : each,
  );
}

export function gradeColumns(table: RosterTable, title: string): GradeColumn[] {
  const columns = classifyColumns(table, title).filter((column) => typeof column !== 'string');
  // A platform would take a second column with this title for the same assignment.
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
function mayBeMeant({ subject, isForGrades, rows, at }: GradeColumn): boolean {
  if (subject === 'longerTitle') return true;
  const isUnassigned = subject === 'grade' || (subject === 'someGrade' && !isForGrades);
  return isUnassigned && rows.some(({ cells }) => isUngraded(cells[at]));
}

/** Returns the column that the headings point to, or several if the teacher has to choose. */
export function candidateColumns(
  table: RosterTable,
  columns: readonly GradeColumn[],
): GradeColumn[] {
  if (columns.some(isOwn)) return columns.filter(isOwn);
  const added = columns.filter(({ kind }) => kind === 'new');
  const existing = columns.filter(({ kind, subject }) => kind !== 'new' && subject !== 'comment');
  if (limitsOf(table).length > 0) return [...existing, ...added];
  const meant = existing.filter(mayBeMeant);
  const [sole, rival] = existing.filter((each) => each.isForGrades || meant.includes(each));
  // Among several assignments, an empty column may belong to one that is not due yet.
  const isAlone =
    rival === undefined &&
    (sole?.subject === 'grade' || existing.every(({ kind }) => kind === 'empty'));
  if (!isAlone || sole?.kind !== 'empty' || !sole.isForGrades) return [...meant, ...added];
  return sole.subject === 'otherNumber' ? [sole, ...added] : [sole];
}

/** Returns null if the choice is ambiguous. `earlier` is the heading that the teacher last chose for this assignment. */
export function likelyColumn(
  table: RosterTable,
  columns: readonly GradeColumn[],
  earlier?: string,
): GradeColumn | null {
  const chosen = columns.filter(({ heading }) => heading === earlier);
  const [column = null, rival] = chosen.length > 0 ? chosen : candidateColumns(table, columns);
  return rival === undefined ? column : null;
}
