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

/** Platforms write `Week 2 (101)`, `Assignment: Week 2 (Real)` and `Week 2 [Total Pts: 10 Score] |101`. */
function hasTitle(heading: string, title: string): boolean {
  const plain = heading.normalize('NFKC').replace(/\(\d+\)$|\[[^[]*\](?: ?\|\d+)?$/, '');
  const moodle = /^[^:]+:(.*)\((?:real|punkte|brut)\)$/i.exec(heading)?.[1] ?? heading;
  return [heading, plain, moodle].some(
    (text) => nameWords(text).join() === nameWords(title).join(),
  );
}

export function gradeColumns(table: RosterTable, title: string): GradeColumn[] {
  const { headings, meanings, names, students, pointsRow } = table;
  const cellsAt = (at: number): string[] => students.map(({ columns }) => columns?.[at]?.[1] ?? '');
  // A Moodle worksheet has one grade, and the next column has its maximum or its scale.
  const limit = meanings.findIndex((meaning) => meaning === 'maximum' || meaning === 'scale');
  const columns = headings.flatMap((heading, at): GradeColumn[] => {
    const meaning = meanings[at];
    if (names.includes(at) || IDENTIFYING.some((each) => each === meaning)) return [];
    if (at === limit - 1) {
      const kind = meanings[limit] === 'scale' ? 'scale' : 'own';
      return [{ at, heading, maximum: cellsAt(limit).find(Boolean) ?? '', kind }];
    }
    const maximum = pointsRow?.cells[at] ?? /\[[^[]*: ?([^\s\]]+)[^[]*\]/.exec(heading)?.[1] ?? '';
    // A computed column has words there: `(read only)` in Canvas, and `up to 100` in Blackboard.
    if (maximum !== '' && Number.isNaN(numberIn(maximum))) return [];
    if (hasTitle(heading, title)) return [{ at, heading, maximum, kind: 'own' }];
    const open = cellsAt(at).filter((cell) => isUngraded(cell)).length;
    if (open === 0) return [];
    return [{ at, heading, maximum, kind: open === students.length ? 'empty' : 'filled' }];
  });
  const worksheet = columns.filter(({ at }) => at === limit - 1);
  if (worksheet.length > 0) return worksheet;
  // Canvas would take a second column with this title for the same assignment.
  if (columns.some(({ kind }) => kind === 'own')) return columns;
  return [...columns, { at: headings.length, heading: title, maximum: '100', kind: 'new' }];
}

/** The assignment's own column, or else the only empty one for grades, or else a new one. Null if several fit. */
export function likelyColumn(
  { meanings }: RosterTable,
  columns: readonly GradeColumn[],
): GradeColumn | null {
  const isForGrades = ({ at, maximum }: GradeColumn): boolean =>
    maximum !== '' || meanings[at] === 'grade';
  const [column = null, rival] =
    [
      columns.filter(({ kind }) => kind === 'own' || kind === 'scale'),
      columns.filter((each) => each.kind === 'empty' && isForGrades(each)),
      columns.filter(({ kind }) => kind === 'new'),
    ].find(({ length }) => length > 0) ?? [];
  return rival === undefined ? column : null;
}
