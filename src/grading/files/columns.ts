// Finds the header of a table of people, and reads each row's person from the columns that it names.

import { meaningOf, type Meaning } from './headings.ts';
import { nameWords, type Person } from './people.ts';
import type { Row } from './table.ts';

export interface Table {
  readonly header: Row | null;
  /** What each heading means, if Loom knows it. */
  readonly meanings: readonly (Meaning | null)[];
  /** The rows below the header. */
  readonly body: readonly Row[];
}

export interface PersonRow extends Row {
  readonly person: Person;
  /** The first name and then the last name, without a middle name, a second surname, or an unknown column beside Name. */
  readonly alias: string;
}

export const EMAIL = /^[^\s@]+@[^\s@]+$/;
const NAME = /^\p{L}[^:/@#]{0,79}$/u;

const NAMING: readonly Meaning[] = ['first', 'middle', 'last', 'secondLast', 'name', 'person'];
/** Columns with these meanings say who a row is about. */
export const IDENTIFYING: readonly Meaning[] = [...NAMING, 'email', 'id'];

/** How many rows of titles may stand above the header. */
const TITLES_MAX = 20;

const hasLink = ({ cells }: Row): boolean => cells.some((cell) => /:\/\/|#[a-z]=/.test(cell));

/** How many kinds of columns a row names. A single one may be chance: a role that other rows have too, or somebody's name. */
function headingCount({ cells, number }: Row, rows: readonly Row[]): number {
  if (cells.some((cell) => EMAIL.test(cell))) return 0;
  const meanings = cells.map(meaningOf);
  const [only, ...more] = [...IDENTIFYING, 'other' as const].filter((one) =>
    meanings.includes(one),
  );
  if (only === undefined) return 0;
  if (more.length > 0) return 1 + more.length;
  const at = meanings.indexOf(only);
  const isRole = rows.some(
    (row) => row.cells[at] === cells[at] && row.cells.join() !== cells.join(),
  );
  const isName =
    number !== rows[0]?.number && /^(?:ad|adi|nimi|ten|given|last|guest)$/i.test(cells[at] ?? '');
  return Number(!isRole && !isName);
}

/** The row that names the most columns, above the first link. Null if there is none. */
export function headerOf(rows: readonly Row[]): Row | null {
  let best: Row | null = null;
  let most = 0;
  for (const row of rows.slice(0, TITLES_MAX + 1)) {
    if (hasLink(row)) break;
    const count = headingCount(row, rows);
    if (count > most) {
      best = row;
      most = count;
    }
  }
  return best;
}

export function tableOf(rows: readonly Row[], header = headerOf(rows)): Table {
  const heads = header?.cells.join('\n');
  const body = rows.filter(
    ({ number, cells }) => number > (header?.number ?? 0) && cells.join('\n') !== heads,
  );
  return { header, meanings: header?.cells.map(meaningOf) ?? [], body };
}

/** The columns with a meaning, except those that are empty throughout. */
const columnsOf = ({ meanings, body }: Table, meaning: Meaning): number[] =>
  meanings.flatMap((each, i) =>
    each === meaning && body.some(({ cells }) => cells[i]) ? [i] : [],
  );

/** These scripts write the family name first, and no space after it. */
export const EAST_ASIAN = /^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}]+$/u;

/** Whether most cells of one column hold the cell of another, and more. */
function encloses({ body }: Table, whole: number, part: number): boolean {
  const spaced = (cell = ''): string =>
    ` ${(EAST_ASIAN.test(cell) ? cell.split('') : nameWords(cell)).join(' ')} `;
  const pairs = body
    .filter(({ cells }) => cells[whole] && cells[part])
    .map(({ cells }) => [spaced(cells[whole]), spaced(cells[part])] as const);
  return pairs.filter(([a, b]) => a !== b && a.includes(b)).length > pairs.length / 2;
}

/** The columns that make up a name according to their headings, with the first name first. */
export function headedNames(table: Table): number[] {
  const [first, middle, last, secondLast, named, person] = NAMING.map(
    (meaning) => columnsOf(table, meaning)[0],
  );
  const half = first ?? last;
  const name = named ?? person;
  if (name !== undefined && (first === undefined || last === undefined)) {
    // Beside one half of a name, a column called Name has the whole name or the other half.
    if (half === undefined || encloses(table, name, half)) return [name];
  }
  return [first ?? name, middle, last ?? name, secondLast].filter((column) => column !== undefined);
}

const tidy = (name: string): string => name.normalize('NFC').replace(/\s+/g, ' ').trim();

/** Each row with its person. Without headings or columns to go by, the first cell that looks like a name is one. */
export function peopleOf(table: Table, names: readonly number[] = headedNames(table)): PersonRow[] {
  const { meanings, body } = table;
  const [wholes, emails, ids] = (['name', 'email', 'id'] as const).map((one) =>
    columnsOf(table, one),
  );
  const isHeaded = IDENTIFYING.some((meaning) => meanings.includes(meaning));
  const parts = names.map((column) => meanings[column]);
  const isFamilyLast = parts[0] === 'first' || parts.at(-1) === 'last';
  const main = names.filter((_, i) =>
    parts[i] ? parts[i] !== 'middle' && parts[i] !== 'secondLast' : !parts.includes('name'),
  );
  return body.map((row) => {
    const filled = (columns: readonly number[] = []): string[] =>
      columns.flatMap((column) => row.cells[column] || []);
    const given = filled(names);
    const isReversed = isFamilyLast && EAST_ASIAN.test(given.join(''));
    const joined = isReversed ? given.toReversed().join('') : given.join(' ');
    const name =
      isHeaded || /\p{L}/u.test(joined)
        ? joined || filled(wholes)[0]
        : row.cells.find((cell) => NAME.test(cell));
    const email = [...filled(emails), ...row.cells].find((cell) => EMAIL.test(cell)) ?? '';
    const person = { name: tidy(name ?? ''), email, id: filled(ids)[0] ?? '' };
    return { ...row, person, alias: isHeaded ? tidy(filled(main).join(' ')) : '' };
  });
}
