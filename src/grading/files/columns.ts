// Finds the header row in a roster or similar table, and uses it to extract each row's name, email address and ID.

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

const NAME = /^\p{L}[^:/@#]{0,79}$/u;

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
  const [only, ...more] = [...IDENTIFYING, 'other' as const].filter((one) =>
    meanings.includes(one),
  );
  if (only === undefined) return seemsHeader(cells, rows) ? 0.5 : 0;
  // Favor a row with a name heading, because a meeting report may start with a table that has only ID and email headings.
  if (more.length > 0) return more.length + (NAMING.includes(only) ? 1.5 : 1);
  const at = meanings.indexOf(only);
  const heading = cells[at] ?? '';
  // A word that recurs in other rows of its column is a value, such as the role `Student`, rather than a heading.
  const isRole = rows.some((row) => row.cells[at] === heading && row.cells.join() !== cells.join());
  const bare = withoutNotes(heading);
  // These headings can also be people's names, so they count only in the first row and without a note.
  const isName =
    (number !== rows[0]?.number || bare !== heading) &&
    /^(?:ad|adi|nimi|ten|given|last|guest)$/i.test(bare);
  return Number(!isRole && !isName);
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
  const columns = filledColumns(body);
  const headingRoles = headings.map(meaningOf);
  const hasFullNames = (at: number): boolean => mostly(columns[at] ?? [], isFullName);
  const hasNames = (at: number, heading = headings[at] ?? ''): boolean =>
    mentionsName(heading) && !isAboutOthers(heading) && hasFullNames(at);
  const isNamedElsewhere = headingRoles.some((meaning, at) => meaning === null && hasNames(at));
  const meanings = headingRoles.map((meaning, at) => {
    if (meaning !== 'person' && meaning !== 'name') return meaning;
    const isLabel = meaning === 'person' && isNamedElsewhere && !hasFullNames(at);
    return isLabel || areYesOrNo(columns[at] ?? []) ? 'other' : meaning;
  });
  if (NAMING.some((meaning) => meanings.includes(meaning))) return meanings;
  return meanings.map((meaning, at) => (meaning === 'id' && hasNames(at) ? 'person' : meaning));
}

/** Scores a column, to choose among columns with the same meaning. */
function columnScore(
  meaning: ColumnRole | null,
  heading: string,
  cells: readonly string[],
): number {
  if (meaning === null) return new Set(cells).size;
  if (meaning === 'person') return new Set(cells.filter((cell) => NAME.test(cell))).size;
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
  const [first, middle, last, secondLast, named, person] = NAMING.map(
    (meaning) => columnsOf(table, meaning)[0],
  );
  const half = first ?? last;
  const name = named ?? person;
  if (name !== undefined && (first === undefined || last === undefined)) {
    // If there is also a first or last name column, a column called Name holds either the full name or the missing part.
    if (half === undefined || encloses(table, name, half)) return [name];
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
  names: readonly number[] = headedNames(table),
): PersonRow[] {
  const { header, meanings, body } = table;
  const roles = ['name', 'email', 'id', null] as const;
  const [fullNames, emails = [], ids = [], unknown = []] = roles.map((role) =>
    columnsOf(table, role),
  );
  const headings = header?.cells ?? [];
  const byColumn = filledColumns(body);
  const addresses = [...new Set([...emails, ...ids, ...unknown, ...byColumn.keys()])]
    .filter((at) => byColumn[at]?.some((cell) => EMAIL.test(cell)))
    .filter((at) => emails.length === 0 || !isAboutOthers(headings[at] ?? ''));
  const hasHeadings = IDENTIFYING.some((meaning) => meanings.includes(meaning));
  const hasAnswers = hasHeadings ? [] : byColumn.map(areYesOrNo);
  const parts = names.map((column) => meanings[column]);
  const isFamilyLast = parts[0] === 'first' || parts.at(-1) === 'last';
  const main = names.filter((_, i) =>
    parts[i] ? parts[i] !== 'middle' && parts[i] !== 'secondLast' : !parts.includes('name'),
  );
  return body.map((row) => {
    const filled = (columns: readonly number[] = []): string[] =>
      columns.flatMap((column) => row.cells[column] || []);
    const nameCells = filled(names);
    const isReversed = isFamilyLast && EAST_ASIAN.test(nameCells.join(''));
    const joined = isReversed ? nameCells.toReversed().join('') : nameCells.join(' ');
    const name =
      hasHeadings || /\p{L}/u.test(joined)
        ? joined || filled(fullNames)[0]
        : row.cells.find((cell, at) => !hasAnswers[at] && NAME.test(cell));
    const email = filled(addresses).find((cell) => EMAIL.test(cell)) ?? '';
    const person = { name: tidy(name ?? ''), email, id: filled(ids)[0] ?? '' };
    const forms = aliasesOf(person.name, headings[names[0] ?? -1] ?? '');
    const aliases = [hasHeadings ? filled(main).join(' ') : '', ...forms].map(tidy).filter(Boolean);
    return { ...row, person, aliases, ids: filled(ids) };
  });
}
