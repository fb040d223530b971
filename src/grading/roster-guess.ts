// Guesses from a roster's cells which row is the header and which columns hold the names, when the headings are unclear.

import { areYesOrNo, EMAIL, filledCells, isFullName } from './files/cells.ts';
import { headedNames, type PeopleTable } from './files/columns.ts';
import { isAboutOthers, mentionsName } from './files/headings.ts';
import { nameWords } from './files/people.ts';
import type { SheetRow } from './files/table.ts';

export interface NameColumns {
  /** Zero-based column indexes, in the order in which their cells are joined. */
  readonly names: readonly number[];
  readonly isGuess: boolean;
}

const LOOKS_LIKE_WORDS = /^\p{L}[^\d:/@#]{0,79}$/u;
const DATE = /^\d+[/.-]\d+[/.-]\d/;

/**
 * Treats the first row as a header if it has a word above a column of emails, numbers or dates, and contains no email or
 * number itself.
 */
export function guessHeader(rows: readonly SheetRow[]): SheetRow | null {
  const [first, ...rest] = rows.filter(({ cells }) => cells.filter(Boolean).length > 1);
  const isData = (cell = ''): boolean => EMAIL.test(cell) || /^[a-z]?\d+$/i.test(cell);
  if (first === undefined || first.cells.some((cell) => isData(cell))) return null;
  const isHeading = (cell: string, column: number): boolean =>
    LOOKS_LIKE_WORDS.test(cell) &&
    rest.filter(({ cells }) => isData(cells[column]) || DATE.test(cells[column] ?? '')).length >
      rest.length / 2;
  return first.cells.some(isHeading) ? first : null;
}

/** The share of a column's filled cells that pass a test. */
function shareOf(
  { body }: PeopleTable,
  column: number,
  test: (cell: string, row: SheetRow) => boolean,
): number {
  const filled = body.filter(({ cells }) => cells[column]);
  return filled.filter((row) => test(row.cells[column] ?? '', row)).length / (filled.length || 1);
}

const hasWords = (table: PeopleTable, column: number): boolean =>
  shareOf(table, column, (cell) => LOOKS_LIKE_WORDS.test(cell)) >= 0.5 &&
  !areYesOrNo(filledCells(table.body, column));

function appearsInEmail(cell: string, { cells }: SheetRow): boolean {
  const users = cells.filter((each) => EMAIL.test(each)).map((each) => each.split('@')[0]);
  const text = users.join().toLowerCase();
  return nameWords(cell).some((word) => word.length > 1 && text.includes(word));
}

/** Returns 1 for a heading such as `Name on badge`, -1 for one such as `Meeting name`, and 0 otherwise. */
function headingHint({ header }: PeopleTable, column: number): number {
  const heading = header?.cells[column] ?? '';
  return isAboutOthers(heading) ? -1 : Number(mentionsName(heading));
}

/** The number of distinct values in a column, relative to the number of rows. */
const variety = ({ body }: PeopleTable, column: number): number =>
  new Set(filledCells(body, column)).size / body.length;

/** Scores how likely a column is to hold names. Names vary by row, have several words and often appear in the email address. */
const nameScore = (table: PeopleTable, column: number): number =>
  0.75 * headingHint(table, column) +
  3 * variety(table, column) +
  shareOf(table, column, isFullName) +
  shareOf(table, column, appearsInEmail);

/** Returns the columns on one side of `main` that may hold more parts of the name, nearest first. */
function partsBeside(
  table: PeopleTable,
  main: number,
  step: 1 | -1,
  fits: (column: number) => boolean,
): number[] {
  const { body, meanings } = table;
  const parts: number[] = [];
  const sparseColumns: number[] = [];
  for (let at = main + step; !meanings[at] && sparseColumns.length < 3; at += step) {
    // A mostly empty column may hold middle names or particles such as "van". Include it only between two name columns.
    if (body.filter(({ cells }) => cells[at]).length <= body.length / 2) sparseColumns.push(at);
    else if (!hasWords(table, at) || !fits(at)) break;
    else if (parts.length > 0 && shareOf(table, at, isFullName) >= 0.5) break;
    else parts.push(...sparseColumns.splice(0).filter((each) => hasWords(table, each)), at);
  }
  return parts;
}

/** Finds the columns with the rest of the name in column `main`: by headings, emails or variety, or else by position. */
function otherParts(table: PeopleTable, main: number, unrecognized: readonly number[]): number[] {
  const others = unrecognized.filter((column) => column !== main).toSorted((a, b) => a - b);
  const full = others.filter((at) => filledCells(table.body, at).length > table.body.length / 2);
  const withClue = full.filter(
    (at) =>
      headingHint(table, at) >= Math.min(0, headingHint(table, main)) &&
      (headingHint(table, at) > 0 || shareOf(table, at, appearsInEmail) > 0.5),
  );
  const varied = full.filter((at) => variety(table, at) > 0.5 && headingHint(table, at) >= 0);
  const parts = withClue.length > 0 || varied.length > 1 ? withClue : varied;
  const isParticle = (at: number): boolean =>
    shareOf(table, at, (cell) => /^[a-z]{2,3}(?: [a-z]{2,3})?$/.test(cell)) === 1;
  if (table.header !== null && parts.length > 0)
    return others.filter((at) => parts.includes(at) || isParticle(at));
  const neighbor = unrecognized.find((column) => Math.abs(column - main) === 1);
  // A column with few distinct values is probably a team or role. Accept it only next to the name, where it may hold
  // common surnames.
  const fits = (column: number): boolean => variety(table, column) > 0.5 || column === neighbor;
  return [...partsBeside(table, main, -1, fits).toReversed(), ...partsBeside(table, main, 1, fits)];
}

/**
 * Finds the name columns. The result is marked as a guess unless the headings are conclusive and no other column could
 * hold part of the name.
 */
export function nameColumnsOf(table: PeopleTable, width: number): NameColumns {
  const { header, meanings } = table;
  const byHeading = headedNames(table).filter(
    (column) => shareOf(table, column, (cell) => /\p{L}/u.test(cell)) > 0,
  );
  const textColumns = Array.from({ length: width }, (_, column) => column)
    .filter((column) => !byHeading.includes(column))
    .filter((column) => hasWords(table, column));
  const unrecognized = textColumns
    .filter((column) => !meanings[column])
    .toSorted((a, b) => nameScore(table, b) - nameScore(table, a));
  const main = byHeading[0] ?? unrecognized[0];
  if (main === undefined)
    return { names: headedNames(table), isGuess: !meanings.includes('email') };
  const kinds = byHeading.map((column) => meanings[column]);
  const mainRoles = kinds.filter((kind) => kind !== 'middle' && kind !== 'secondLast');
  const isOneWord = shareOf(table, main, isFullName) < 0.5;
  // The role `name` is a heading such as `Full name`, and `person` is one such as `Student`.
  const isWholeName = kinds.length === 1 && (kinds[0] === 'name' || kinds[0] === 'person');
  const mayBePart = (column: number): boolean => {
    const meaning = meanings[column];
    if (!meaning) return headingHint(table, column) > 0;
    const sharesRowWithName = table.body.some(({ cells }) => cells[column] && cells[main]);
    return sharesRowWithName && ['middle', 'secondLast', ...kinds].includes(meaning);
  };
  if (mainRoles.length > 1) return { names: byHeading, isGuess: textColumns.some(mayBePart) };
  // A column that is just called Name may hold only surnames, even if they have several words.
  const mayBeHalf = isOneWord || !isWholeName || /^(?:name|naam)$/i.test(header?.cells[main] ?? '');
  const isGuess = textColumns.some(mayBePart) || (unrecognized.length > 0 && mayBeHalf);
  const names = byHeading.length > 0 ? byHeading : [main];
  if (isWholeName || !isOneWord) return { names, isGuess };
  const parts = otherParts(table, main, unrecognized);
  if (kinds[0] === 'first') return { names: [...names, ...parts], isGuess };
  if (kinds.includes('last')) return { names: [...parts, ...names], isGuess };
  return { names: [...names, ...parts].toSorted((a, b) => a - b), isGuess };
}
