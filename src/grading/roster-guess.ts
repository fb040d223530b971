// Guesses from a roster's cells what its headings do not say: which row is the header, and which columns have the names.

import { EAST_ASIAN, EMAIL, headedNames, type Table } from './files/columns.ts';
import { nameWords } from './files/people.ts';
import type { Row } from './files/table.ts';

export interface NameColumns {
  /** These count from 0, and are in the order in which their cells are joined. */
  readonly names: readonly number[];
  readonly isGuess: boolean;
}

const WORDS = /^\p{L}[^\d:/@#]{0,79}$/u;

/** The first row is a header if it has words above a column of addresses or numbers, and has none of those itself. */
export function guessHeader(rows: readonly Row[]): Row | null {
  const [first, ...rest] = rows.filter(({ cells }) => cells.filter(Boolean).length > 1);
  const isData = (cell = ''): boolean => EMAIL.test(cell) || /^[a-z]?\d+$/i.test(cell);
  if (first === undefined || first.cells.some((cell) => isData(cell))) return null;
  const isHeading = (cell: string, column: number): boolean =>
    WORDS.test(cell) && rest.filter(({ cells }) => isData(cells[column])).length > rest.length / 2;
  return first.cells.some(isHeading) ? first : null;
}

/** The share of a column's filled cells that pass a test. */
function shareOf(
  { body }: Table,
  column: number,
  test: (cell: string, row: Row) => boolean,
): number {
  const filled = body.filter(({ cells }) => cells[column]);
  return filled.filter((row) => test(row.cells[column] ?? '', row)).length / (filled.length || 1);
}

const isWhole = (cell: string): boolean =>
  /[\s,]/.test(cell) || (cell.length > 1 && EAST_ASIAN.test(cell));

function isInAddress(cell: string, { cells }: Row): boolean {
  const [user = ''] = cells.find((each) => EMAIL.test(each))?.split('@') ?? [];
  return nameWords(cell).some((word) => word.length > 1 && user.toLowerCase().includes(word));
}

/** Names differ from row to row, have several words, and often recur in the email address. */
function likeness(table: Table, column: number): number {
  const distinct = new Set(table.body.flatMap(({ cells }) => cells[column] || [])).size;
  const variety = distinct / table.body.length;
  return 3 * variety + shareOf(table, column, isWhole) + shareOf(table, column, isInAddress);
}

const ABOUT_NAMES = /name|naam|nom|apellid|姓|名/i;

/** It is a guess unless the headings settle it, and leave no column that may hold another part of the name. */
export function nameColumnsOf(table: Table, width: number): NameColumns {
  const { header, meanings } = table;
  const headed = headedNames(table).filter(
    (column) =>
      meanings[column] !== 'person' || shareOf(table, column, (cell) => /\p{L}/u.test(cell)) > 0,
  );
  const spare = Array.from({ length: width }, (_, column) => column)
    .filter((column) => !headed.includes(column))
    .filter((column) => shareOf(table, column, (cell) => WORDS.test(cell)) >= 0.5);
  const unknown = spare
    .filter((column) => !meanings[column])
    .toSorted((a, b) => likeness(table, b) - likeness(table, a));
  const main = headed[0] ?? unknown[0];
  if (main === undefined)
    return { names: headedNames(table), isGuess: !meanings.includes('email') };
  const kinds = headed.map((column) => meanings[column]);
  const halves = kinds.filter((kind) => kind !== 'middle' && kind !== 'secondLast');
  const isOneWord = shareOf(table, main, isWhole) < 0.5;
  const isSaidWhole = kinds.length === 1 && (kinds[0] === 'name' || kinds[0] === 'person');
  const mayBePart = (column: number): boolean => {
    const meaning = meanings[column];
    if (!meaning) return ABOUT_NAMES.test(header?.cells[column] ?? '');
    const isBeside = table.body.some(({ cells }) => cells[column] && cells[main]);
    return isBeside && ['middle', 'secondLast', ...kinds].includes(meaning);
  };
  if (halves.length > 1) return { names: headed, isGuess: spare.some(mayBePart) };
  // A column that is just called Name may hold only surnames, even if they have several words.
  const mayBeHalf = isOneWord || !isSaidWhole || /^(?:name|naam)$/i.test(header?.cells[main] ?? '');
  const isGuess = spare.some(mayBePart) || (unknown.length > 0 && mayBeHalf);
  const neighbor = unknown.find((column) => Math.abs(column - main) === 1);
  const names = headed.length > 0 ? headed : [main];
  if (isSaidWhole || !isOneWord || neighbor === undefined) return { names, isGuess };
  const isBefore = headed.length > 0 ? kinds[0] !== 'first' : neighbor < main;
  return { names: isBefore ? [neighbor, ...names] : [...names, neighbor], isGuess };
}
