// Finds the header row in a roster or similar table, and uses it to extract each row's name, email address and ID.
// A column's role, or meaning, says what it holds. `first`, `middle`, `last` and `secondLast` are parts of a name, and
// `name` is a full name. `person` is an ambiguous heading, such as `Student`, whose column may or may not hold names.
// These six are the `NAMING` roles. `other` is a known heading that identifies nobody, and null is an unknown heading.

import { areYesOrNo, EAST_ASIAN, EMAIL, filledColumns, isFullName, mostly } from './cells.ts';
import {
  isAboutOthers,
  meaningOf,
  mentionsName,
  NAMING,
  withoutNotes,
  type ColumnRole,
} from './headings.ts';
import { nameWords, type Person } from './people.ts';
import type { SheetRow } from './table.ts';

export interface PeopleTable {
  readonly header: SheetRow | null;
  /** The meaning of each heading, if Loom recognizes it and the cells are consistent with it. */
  readonly meanings: readonly (ColumnRole | null)[];
  /** The rows below the header. */
  readonly body: readonly SheetRow[];
}

export interface PersonRow extends SheetRow {
  readonly person: Person;
  /** Shorter forms of the name, such as the first and last name without the middle name. */
  readonly aliases: readonly string[];
  /** The person's ID from each column that has one. */
  readonly ids: readonly string[];
}

const LOOKS_LIKE_NAME = /^\p{L}[^:/@#]{0,79}$/u;

/** The column roles that identify a person. */
export const IDENTIFYING: readonly ColumnRole[] = [...NAMING, 'email', 'id'];

/** The maximum number of title rows above the header. */
const TITLES_MAX = 20;

const hasLink = ({ cells }: SheetRow): boolean => cells.some((cell) => /:\/\/|#[a-z]=/.test(cell));

/** Matches the word “name” in several languages. It indicates a heading, because no person's name contains it. */
const NAME_WORD = /\b(?:name|naam|nombre)\b|姓名|名称|昵称/i;

/** Detects a weak header candidate: a row that spans the table and has a heading such as `Name on badge`. */
function seemsHeader(cells: readonly string[], rows: readonly SheetRow[]): boolean {
  const width = cells.filter(Boolean).length;
  return (
    width > 1 &&
    cells.some((cell) => NAME_WORD.test(cell) && !isAboutOthers(cell)) &&
    rows.every((row) => row.cells.filter(Boolean).length <= width)
  );
}

/** Scores a row as a header by the kinds of headings in it. A single match may be a coincidence, such as a person's name. */
function headerScore({ cells, number }: SheetRow, rows: readonly SheetRow[]): number {
  if (cells.some((cell) => EMAIL.test(cell))) return 0;
  const meanings = cells.map(meaningOf);
  const [firstRole, ...otherRoles] = [...IDENTIFYING, 'other' as const].filter((role) =>
    meanings.includes(role),
  );
  if (firstRole === undefined) return seemsHeader(cells, rows) ? 0.5 : 0;
  // Favor a row with a name heading, because a meeting report may start with a table that has only ID and email headings.
  if (otherRoles.length > 0) return otherRoles.length + (NAMING.includes(firstRole) ? 1.5 : 1);
  const at = meanings.indexOf(firstRole);
  const heading = cells[at] ?? '';
  // A word that recurs in other rows of its column is a value, such as the role `Student`, rather than a heading.
  const isValue = rows.some(
    (row) => row.cells[at] === heading && row.cells.join() !== cells.join(),
  );
  const bareHeading = withoutNotes(heading);
  // These headings can also be people's names, so they count only in the first row and without a note.
  const mayBePersonsName =
    (number !== rows[0]?.number || bareHeading !== heading) &&
    /^(?:ad|adi|nimi|ten|given|last|guest)$/i.test(bareHeading);
  return Number(!isValue && !mayBePersonsName);
}

/** Finds the header: the row with the most recognized headings above the first row with a link. Null if there is none. */
export function headerOf(rows: readonly SheetRow[]): SheetRow | null {
  let best: SheetRow | null = null;
  let bestScore = 0;
  for (const row of rows.slice(0, TITLES_MAX + 1)) {
    if (hasLink(row)) break;
    const score = headerScore(row, rows);
    if (score > bestScore) {
      best = row;
      bestScore = score;
    }
  }
  return best;
}

export function peopleTableOf(rows: readonly SheetRow[], header = headerOf(rows)): PeopleTable {
  const headerText = header?.cells.join('\n');
  const body = rows.filter(
    ({ number, cells }) => number > (header?.number ?? 0) && cells.join('\n') !== headerText,
  );
  return { header, meanings: meaningsOf(header?.cells ?? [], body), body };
}

/**
 * Determines each column's role, using its cells if the heading is ambiguous: `Guest` may hold Yes and No, and
 * `User name` may hold full names.
 */
function meaningsOf(headings: readonly string[], body: readonly SheetRow[]): (ColumnRole | null)[] {
  const byColumn = filledColumns(body);
  const headingRoles = headings.map(meaningOf);
  const hasFullNames = (at: number): boolean => mostly(byColumn[at] ?? [], isFullName);
  const isNameColumn = (at: number, heading = headings[at] ?? ''): boolean =>
    mentionsName(heading) && !isAboutOthers(heading) && hasFullNames(at);
  const hasOtherNames = headingRoles.some((meaning, at) => meaning === null && isNameColumn(at));
  const meanings = headingRoles.map((meaning, at) => {
    if (meaning !== 'person' && meaning !== 'name') return meaning;
    const holdsNoNames = meaning === 'person' && hasOtherNames && !hasFullNames(at);
    return holdsNoNames || areYesOrNo(byColumn[at] ?? []) ? 'other' : meaning;
  });
  // If no column holds names, accept an ID column, such as `User name`, whose cells turn out to be full names.
  if (NAMING.some((meaning) => meanings.includes(meaning))) return meanings;
  return meanings.map((meaning, at) => (meaning === 'id' && isNameColumn(at) ? 'person' : meaning));
}

/** Scores a column, to choose among columns with the same meaning. */
function columnScore(
  meaning: ColumnRole | null,
  heading: string,
  cells: readonly string[],
): number {
  if (meaning === null) return new Set(cells).size;
  if (meaning === 'person') return new Set(cells.filter((cell) => LOOKS_LIKE_NAME.test(cell))).size;
  // Rank an email or ID column low if every row has the same value, which must be the host's or the meeting's.
  if (meaning === 'email' || meaning === 'id') return Number(new Set(cells).size > 1);
  // Rank display names lower, because people make them up.
  return Number(!/display/i.test(heading));
}

/** Returns the nonempty columns with this meaning, best first. Ties go to the shortest heading, regardless of position. */
function columnsOf({ header, meanings, body }: PeopleTable, meaning: ColumnRole | null): number[] {
  if (!meanings.includes(meaning)) return [];
  return filledColumns(body)
    .map((cells, at) => ({ cells, at, heading: header?.cells[at] ?? '' }))
    .filter(({ cells, at }) => meanings[at] === meaning && cells.length > 0)
    .map(({ cells, at, heading }) => ({
      at,
      score: columnScore(meaning, heading, cells),
      length: heading.length,
      text: [heading, ...cells].join(),
    }))
    .toSorted((a, b) => b.score - a.score || a.length - b.length || (a.text < b.text ? -1 : 1))
    .map(({ at }) => at);
}

/** Whether most cells in column `whole` strictly contain the corresponding cell in column `part`. */
function encloses({ body }: PeopleTable, whole: number, part: number): boolean {
  const spaced = (cell = ''): string =>
    ` ${(EAST_ASIAN.test(cell) ? cell.split('') : nameWords(cell)).join(' ')} `;
  const pairs = body
    .filter(({ cells }) => cells[whole] && cells[part])
    .map(({ cells }) => [spaced(cells[whole]), spaced(cells[part])] as const);
  return pairs.filter(([a, b]) => a !== b && a.includes(b)).length > pairs.length / 2;
}

/** Returns the columns that make up a person's name according to their headings, starting with the first name. */
export function headedNames(table: PeopleTable): number[] {
  const [first, middle, last, secondLast, fullName, ambiguous] = NAMING.map(
    (meaning) => columnsOf(table, meaning)[0],
  );
  const firstOrLast = first ?? last;
  const name = fullName ?? ambiguous;
  if (name !== undefined && (first === undefined || last === undefined)) {
    // If there is also a first or last name column, a column called Name holds either the full name or the missing part.
    if (firstOrLast === undefined || encloses(table, name, firstOrLast)) return [name];
  }
  return [first ?? name, middle, last ?? name, secondLast].filter((column) => column !== undefined);
}

const tidy = (name: string): string => name.normalize('NFC').replace(/\s+/g, ' ').trim();

/** Returns the alternative forms of a name with a note in parentheses: a role, as in `Bo Kim (Guest)`, or a second name. */
function aliasesOf(name: string, heading: string): string[] {
  const [, main, note = ''] = /^([^(]+)\(([^(]+)\)$/.exec(name.normalize('NFKC')) ?? [];
  if (main === undefined) return [];
  if (/^(?:guest|external|unverified|host|gast|extern|来宾|外部)$/i.test(note)) return [main];
  return mentionsName(heading.split(/[(（]/)[1] ?? '') ? [main, note] : [];
}

/** Identifies the person in each row. Without usable headings or columns, it takes the first cell that looks like a name. */
export function peopleOf(
  table: PeopleTable,
  nameColumns: readonly number[] = headedNames(table),
): PersonRow[] {
  const { header, meanings, body } = table;
  const roles = ['name', 'email', 'id', null] as const;
  const [fullNameColumns, emailColumns = [], idColumns = [], unknownColumns = []] = roles.map(
    (role) => columnsOf(table, role),
  );
  const headings = header?.cells ?? [];
  const byColumn = filledColumns(body);
  // Look for addresses in every column, most likely first. Skip one such as `Host email` if there is an email column.
  const addressColumns = [
    ...new Set([...emailColumns, ...idColumns, ...unknownColumns, ...byColumn.keys()]),
  ]
    .filter((at) => byColumn[at]?.some((cell) => EMAIL.test(cell)))
    .filter((at) => emailColumns.length === 0 || !isAboutOthers(headings[at] ?? ''));
  const hasHeadings = IDENTIFYING.some((meaning) => meanings.includes(meaning));
  const isYesNoColumn = hasHeadings ? [] : byColumn.map(areYesOrNo);
  const partRoles = nameColumns.map((column) => meanings[column]);
  const endsWithFamilyName = partRoles[0] === 'first' || partRoles.at(-1) === 'last';
  // These columns form an alias without the middle name and second surname. A column without a role is part of it
  // only if no column has the full name.
  const aliasParts = nameColumns.filter((_, i) =>
    partRoles[i]
      ? partRoles[i] !== 'middle' && partRoles[i] !== 'secondLast'
      : !partRoles.includes('name'),
  );
  return body.map((row) => {
    const cellsIn = (columns: readonly number[] = []): string[] =>
      columns.flatMap((column) => row.cells[column] || []);
    const nameCells = cellsIn(nameColumns);
    // East Asian names are written with the family name first, and without a space.
    const putsFamilyNameFirst = endsWithFamilyName && EAST_ASIAN.test(nameCells.join(''));
    const joinedName = putsFamilyNameFirst ? nameCells.toReversed().join('') : nameCells.join(' ');
    const name =
      hasHeadings || /\p{L}/u.test(joinedName)
        ? joinedName || cellsIn(fullNameColumns)[0]
        : row.cells.find((cell, at) => !isYesNoColumn[at] && LOOKS_LIKE_NAME.test(cell));
    const email = cellsIn(addressColumns).find((cell) => EMAIL.test(cell)) ?? '';
    const person = { name: tidy(name ?? ''), email, id: cellsIn(idColumns)[0] ?? '' };
    const forms = aliasesOf(person.name, headings[nameColumns[0] ?? -1] ?? '');
    const aliases = [hasHeadings ? cellsIn(aliasParts).join(' ') : '', ...forms]
      .map(tidy)
      .filter(Boolean);
    return { ...row, person, aliases, ids: cellsIn(idColumns) };
  });
}
