// Writes the grades into the original roster table, so that a learning platform can import it.

import { t } from '../language/translate.ts';
import { listed } from '../projections/state/format.ts';
import { shortList } from './review-notes.ts';
import { rawRows, separatorOf, writeRaw } from './files/table.ts';
import {
  candidateColumns,
  gradeColumns,
  isUngraded,
  numberIn,
  type GradeColumn,
} from './grade-columns.ts';
import { cellStatus, type Gradebook } from './gradebook.ts';
import { columnLabel, columnLabels } from './roster-words.ts';
import type { RosterTable } from './roster.ts';
import { pointsIn } from './tables.ts';

export interface GradeExport {
  /** The CSV has no byte order mark, because Canvas would treat it as part of the first heading. */
  readonly csv: string;
  /** Notes on what was and was not filled in. */
  readonly notes: readonly string[];
  /** Whether the column already had a grade that differs from Loom's. */
  readonly differs: boolean;
}

export const noTableWords = (): string =>
  t(
    'The roster must be your platform’s own table, with its headings: the gradebook’s export, or Moodle’s grading worksheet.',
  );

/** Lists the columns that the teacher has to choose from. */
export function doubtWords(table: RosterTable, columns: readonly GradeColumn[]): string {
  const labels = candidateColumns(table, columns).map(({ at, kind }) =>
    kind === 'new' ? t('a new column') : `“${columnLabel(table, at)}”`,
  );
  return t('Several columns could take the grades: {columns}.', { columns: listed(labels) });
}

/** Explains why the column cannot hold grades with this maximum, or returns null if it can. */
export function columnProblem(
  { kind, heading, rows }: GradeColumn,
  maximum: number,
): string | null {
  if (rows.length === 0)
    return t(
      'This table has rows for several assignments, and none has this assignment’s title. Export only this assignment.',
    );
  if (kind === 'scale')
    return t(
      '“{heading}” uses a scale, and Loom gives points. Set the assignment to points on your platform, and export it again.',
      { heading },
    );
  return maximum > 0
    ? null
    : t('Loom needs the maximum grade of “{heading}”, as a number above 0.', { heading });
}

/**
 * Checks whether a spreadsheet would run the cell as a formula. Plain hyphens and signed numbers are exempt, because they
 * are harmless and importers need them unescaped.
 */
const isFormula = (cell: string): boolean =>
  /^\s*[=+\-@]/.test(cell) && !/^(?:-+|[+-][\d., ]+%?)$/.test(cell.trim());

/** Returns the table's rows with the values from `cellByRow` written into the given column. */
function rowsWith(
  table: RosterTable,
  { at, kind, rows }: GradeColumn,
  cellByRow: ReadonlyMap<number | undefined, string>,
): string[][] {
  const raw = rawRows(table.text);
  // Pad all rows to the same length, because importers require it and workbooks omit trailing empty cells.
  const length = raw.reduce((most, { cells }) => Math.max(most, cells.length), at + 1);
  // Some exports end each line with a `#` cell, so insert a new column before that marker.
  const isMarked = kind === 'new' && rows.every(({ cells }) => cells[at - 1] === '#');
  return raw.map(({ number, cells }) => {
    const padded = Array.from({ length }, (_, i) => cells[i] ?? '');
    const cell = cellByRow.get(number) ?? cells[at] ?? '';
    return padded.toSpliced(at, 1).toSpliced(isMarked ? at - 1 : at, 0, cell);
  });
}

/** Writes the grades into a column of `table` and returns the CSV. `book` must be built from the same table's students. */
export function exportGrades(
  book: Gradebook,
  table: RosterTable,
  column: GradeColumn,
  { maximum, replaces }: { readonly maximum: number; readonly replaces: boolean },
): GradeExport {
  const separator = separatorOf(table.text) === ';' ? ';' : ',';
  const decimalSign = /([.,])\d*$/.exec(column.maximum)?.[1] ?? (separator === ';' ? ',' : '.');
  const format = (points: number): string => `${points}`.replace('.', decimalSign);
  const cellByRow = new Map<number | undefined, string>();
  const differing: string[] = [];
  const missing: string[] = [];
  const doubtful: string[] = [];
  const rowless: string[] = [];
  const rowNumbers = new Set(column.rows.map(({ number }) => number));
  let count = 0;
  for (const row of book.rows) {
    const studentRows =
      book.roster.students.get(row.name)?.rows?.filter(({ number }) => rowNumbers.has(number)) ??
      [];
    const name = book.roster.labelOf(row.name);
    const [earned, possible] = pointsIn(row);
    const grade = Math.min(maximum, Math.round((100 * maximum * earned) / possible) / 100);
    // If a student is listed more than once, fill in every row, because the importer could read any of them.
    const changing = studentRows.filter(({ cells }) => numberIn(cells[column.at] ?? '') !== grade);
    const earlier = new Set(changing.map(({ cells }) => cells[column.at] ?? ''));
    const before = listed([...earlier].filter((cell) => !isUngraded(cell)));
    if (row.entries.every(({ problem }) => problem !== null)) missing.push(name);
    else if (row.cells.some((cell) => cellStatus(cell) === 'doubtful')) doubtful.push(name);
    else if (studentRows.length === 0) rowless.push(name);
    else if (changing.length > 0) {
      if (before) differing.push(differenceWords(name, before, format(grade), replaces));
      if (before && !replaces) continue;
      for (const { number } of changing) cellByRow.set(number, format(grade));
      count++;
    }
  }
  const filled = filledWords(column, count, format(maximum));
  if (column.kind === 'new')
    cellByRow
      .set(table.header?.number, column.heading)
      .set(table.pointsRow?.number, format(maximum));
  const rows = rowsWith(table, column, cellByRow);
  const safe = rows.map((cells) => cells.map((cell) => (isFormula(cell) ? `'${cell}` : cell)));
  const formulas = rows.flat().filter(isFormula).length;
  return {
    csv: writeRaw(safe, separator),
    notes: [
      filled,
      ...otherColumnNotes(table, column),
      ...differing,
      ...warningNotes(book, { missing, doubtful, rowless }, formulas),
    ],
    differs: differing.length > 0,
  };
}

const differenceWords = (name: string, before: string, grade: string, replaces: boolean): string =>
  replaces
    ? t('{name} gets {grade} instead of {before}.', { name, before, grade })
    : t('{name} keeps {before}, which the table already has. Loom’s grade is {grade}.', {
        name,
        before,
        grade,
      });

function otherColumnNotes(table: RosterTable, { kind, heading }: GradeColumn): string[] {
  const existing = kind === 'new' ? gradeColumns(table, heading).slice(0, -1) : [];
  const others = existing.filter(({ subject }) => subject !== 'comment');
  if (others.length === 0) return [];
  const indexes = others.map(({ at }) => at);
  const columns = columnLabels(table, indexes);
  return [t('You can choose an existing column instead: {columns}.', { columns })];
}

function filledWords({ kind, heading }: GradeColumn, count: number, maximum: string): string {
  if (kind === 'new')
    return t(
      'A new column, “{heading}”, gets {count, plural, one {# grade} other {# grades}}, with a maximum of {maximum}.',
      { heading, count, maximum },
    );
  return kind === 'own'
    ? t(
        '“{heading}” gets {count, plural, one {# grade} other {# grades}}, with a maximum of {maximum}.',
        { heading, count, maximum },
      )
    : t(
        '“{heading}” gets {count, plural, one {# grade} other {# grades}}, with a maximum of {maximum}. Its heading is not this assignment’s title, so check that it is the right column.',
        { heading, count, maximum },
      );
}

function warningNotes(
  { waiting }: Gradebook,
  { missing, doubtful, rowless }: Record<'missing' | 'doubtful' | 'rowless', readonly string[]>,
  formulas: number,
): string[] {
  return [
    missing.length > 0 &&
      t('Left unchanged, with no work to grade: {names}.', { names: shortList(missing) }),
    doubtful.length > 0 &&
      t('Left unchanged, with a grade in doubt: {names}.', { names: shortList(doubtful) }),
    rowless.length > 0 &&
      t('Left out, with no row for this assignment: {names}.', { names: shortList(rowless) }),
    waiting.length > 0 &&
      t('Left out until you pick the student: {names}.', {
        names: shortList(waiting.map(({ name }) => name)),
      }),
    formulas > 0 &&
      t(
        '{count, plural, one {# cell looks like a formula, so it gets} other {# cells look like formulas, so each gets}} an apostrophe in front.',
        { count: formulas },
      ),
    t(
      'Use a fresh export as the roster. Importing an old one can undo later changes on your platform.',
    ),
  ].filter((note) => note !== false);
}
