// The columns of a platform's table that can take an assignment's grades, and the one that is meant.

import { IDENTIFYING } from './files/columns.ts';
import { nameWords } from './files/people.ts';
import type { RosterTable } from './roster.ts';

export interface GradeColumn {
  /** Counted from 0. A new column follows the table's last. */
  readonly at: number;
  readonly heading: string;
  /** The highest grade as the table writes it; empty if the table does not say. */
  readonly maximum: string;
  /** `own` has the assignment's title or is a worksheet's grade. `scale` takes words instead of points. */
  readonly kind: 'own' | 'scale' | 'empty' | 'filled' | 'new';
}

/** The last period or comma is the decimal sign, as it is for Canvas. Anything but a number gives NaN. */
export const numberIn = (cell: string): number =>
  /^\d[\d.,]*$/.test(cell) ? Number(cell.replaceAll(/[.,](?=.*[.,])/g, '').replace(',', '.')) : NaN;

/** Moodle writes a hyphen where there is no grade, and Blackboard a status. */
export const isUngraded = (cell = ''): boolean =>
  /^(?:'?-|needs (?:grading|marking))?$/i.test(cell);

const MOODLE_ACTIVITY = /^[^:]+:(.*)\((?:real|punkte|brut)\)$/i;
/** Moodle writes `Course total (Real)`. An activity with such a word in its title has a colon. */
const TOTAL = /^[^:]*(?:\b(?:totaa?le?|gesamt|summe)\b|总分|合計)[^:]*$/i;
/** A longer number is an ID, or the time of the export. */
const POINTS = /^-?\d{1,4}(?:[.,]\d+)*$/;

/** Platforms write `Week 2 (101)`, `Assignment: Week 2 (Real)` and `Week 2 [Total Pts: 10 Score] |101`. */
function hasTitle(heading: string, title: string): boolean {
  const plain = heading.normalize('NFKC').replace(/\(\d+\)$|\[[^[]*\](?: ?\|\d+)?$/, '');
  const moodle = MOODLE_ACTIVITY.exec(heading)?.[1] ?? heading;
  return [heading, plain, moodle].some(
    (text) => nameWords(text).join() === nameWords(title).join(),
  );
}

/** Why a column cannot take grades. */
export type Unfit = 'person' | 'total' | 'text' | 'worksheet';

export function gradeColumnAt(table: RosterTable, title: string, at: number): GradeColumn | Unfit {
  const { headings, meanings, names, students, pointsRow } = table;
  const cellsAt = (i: number): string[] => students.map(({ columns }) => columns?.[i]?.[1] ?? '');
  const heading = headings[at] ?? '';
  if (names.includes(at) || IDENTIFYING.some((each) => each === meanings[at])) return 'person';
  // A Moodle worksheet has one grade, and the next column has its maximum or its scale.
  const limit = meanings.findIndex((meaning) => meaning === 'maximum' || meaning === 'scale');
  if (at === limit - 1) {
    const kind = meanings[limit] === 'scale' ? 'scale' : 'own';
    return { at, heading, maximum: cellsAt(limit).find(Boolean) ?? '', kind };
  }
  if (limit > 0 && gradeColumnAt(table, title, limit - 1) !== 'person') return 'worksheet';
  const maximum = pointsRow?.cells[at] ?? /\[[^[]*: ?([^\s\]]+)[^[]*\]/.exec(heading)?.[1] ?? '';
  // A computed column has words there: `(read only)` in Canvas, and `up to 100` in Blackboard.
  if (maximum !== '' && Number.isNaN(numberIn(maximum))) return 'total';
  if (hasTitle(heading, title)) return { at, heading, maximum, kind: 'own' };
  const filled = cellsAt(at).filter((cell) => !isUngraded(cell));
  const column: GradeColumn = {
    at,
    heading,
    maximum,
    kind: filled.length > 0 ? 'filled' : 'empty',
  };
  if (isForGrades(table, column)) return column;
  if (meanings[at] === 'group') return 'person';
  if (TOTAL.test(heading)) return 'total';
  return filled.length === 0 || filled.some((cell) => POINTS.test(cell)) ? column : 'text';
}

/** Whether the table itself says that the column is an assignment's. */
const isForGrades = ({ meanings }: RosterTable, { at, heading, maximum }: GradeColumn): boolean =>
  maximum !== '' || meanings[at] === 'grade' || MOODLE_ACTIVITY.test(heading);

export function gradeColumns(table: RosterTable, title: string): GradeColumn[] {
  const { headings } = table;
  const columns = headings
    .map((_, at) => gradeColumnAt(table, title, at))
    .filter((column) => typeof column !== 'string');
  // Canvas would take a second column with this title for the same assignment.
  if (columns.some(({ kind }) => kind === 'own' || kind === 'scale')) return columns;
  return [...columns, { at: headings.length, heading: title, maximum: '100', kind: 'new' }];
}

/** Null if several fit. `earlier` is the heading that the teacher last chose for this assignment. */
export function likelyColumn(
  table: RosterTable,
  columns: readonly GradeColumn[],
  earlier?: string,
): GradeColumn | null {
  const graded = columns.filter(
    (each) => each.kind === 'filled' || (each.kind === 'empty' && isForGrades(table, each)),
  );
  const [column = null, rival] =
    [
      columns.filter(({ heading }) => heading === earlier),
      columns.filter(({ kind }) => kind === 'own' || kind === 'scale'),
      // Among several assignments, an empty column may belong to one that is not due yet.
      graded.filter(({ kind }) => kind === 'empty' && graded.length === 1),
      columns.filter(({ kind }) => kind === 'new'),
    ].find(({ length }) => length > 0) ?? [];
  return rival === undefined ? column : null;
}
