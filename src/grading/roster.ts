// Builds the class roster from pasted names, a table or the hand-ins themselves, and matches hand-ins to students.

import { inEnglish } from '../language/translate.ts';
import { compareBytes } from '../base/bytes.ts';
import { normalizeLines } from '../lab/files/line-ends.ts';
import {
  headerOf,
  peopleOf,
  peopleTableOf,
  type PersonRow,
  type PeopleTable,
} from './files/columns.ts';
import { meaningOf } from './files/headings.ts';
import { nameWords, type Person } from './files/people.ts';
import { readTable, separatorOf, type SheetRow } from './files/table.ts';
import { locationWords, type Location } from './files/location.ts';
import type { GradeEntry } from './entry.ts';
import { nameKey, NameIndex, orderedKey } from './names.ts';
import { guessHeader, nameColumnsOf, type NameColumns } from './roster-guess.ts';
import { byPerson, withoutRepeatedSections } from './roster-repeats.ts';

/** Matches the non-student rows that Canvas adds to a class table. */
const NON_STUDENT =
  /^(?:points possible|student, test|test student|teststudent|estudiante de prueba|prueba, estudiante de|étudiant test|test, étudiant|测试学生)$/i;

/** Matches the summary rows at the end of a spreadsheet. */
// Untranslated: this is a pattern.
const SUMMARY =
  /^(?:(?:grand |sub ?|class |overall |group )?(?:totals?|sum|average|avg|mean|median|count)|(?:total |number of )?(?:students|participants)|summe|gesamt|mittelwert|durchschnitt|moyenne|promedio|合计|总计|合計|平均)$/;

export interface Student extends Person {
  /** The cells of the student's first row in the roster, each with its column's heading. */
  readonly columns?: readonly (readonly [heading: string, cell: string])[];
  /** All of the student's rows, if the roster is a table. */
  readonly rows?: readonly SheetRow[];
  /** Whether the roster has this student more than once. */
  readonly isRepeated?: boolean;
  /** Alternative forms of the name that the student may use on a submission. */
  readonly aliases?: readonly string[];
  /** All IDs found in the student's roster rows. */
  readonly ids?: readonly string[];
}

/** The teacher's explicit layout choices for a roster table. Loom infers the rest. */
export interface RosterLayout {
  readonly nameColumns?: readonly number[] | undefined;
  readonly hasHeader?: boolean | undefined;
}

export interface RosterTable extends PeopleTable, NameColumns {
  /** Whether the presence of a header had to be guessed. */
  readonly isHeaderGuess: boolean;
  /** The roster as it was pasted or saved. */
  readonly text: string;
  /** A heading for every column, even if the table has no header. */
  readonly headings: readonly string[];
  readonly students: Student[];
  /** For each row that is neither the header nor a student, its name or first nonempty cell. */
  readonly leftOut: readonly string[];
  /** The row in which Canvas and Google Classroom list each assignment's maximum points. */
  readonly pointsRow: SheetRow | null;
}

/** Checks whether a row looks like a summary, such as `Total`, rather than a student. */
export function isSummary({ name, email, columns }: Student): boolean {
  const withoutNumbers = (text: string): string => nameWords(text.replaceAll(/\d/g, '')).join(' ');
  const label = withoutNumbers(name) || withoutNumbers(columns?.[0]?.[1] ?? '');
  return !email.includes('@') && SUMMARY.test(label);
}

/** Parses a roster, given as one name per line, a list of email recipients, or a table with a header, IDs or emails. */
export const readRoster = (saved: string, layout: RosterLayout = {}): Student[] =>
  rosterTable(saved, layout)?.students ??
  byPerson(parseList(cleaned(saved)).map((person) => ({ person })))
    .map(([{ person }, repeat]) => ({ ...person, isRepeated: repeat !== undefined }))
    .filter(({ name }) => name !== '' && !NON_STUDENT.test(name));

const cleaned = (saved: string): string =>
  normalizeLines(saved).replaceAll(/[\u00AD\u200B\u200E\u200F\u202A-\u202E\u2060\uFEFF]/g, '');

/** Detects a line with two cells: it has a tab, or a separator next to an email or number, which no name would contain. */
const TWO_CELLS = /\S\t\S|\S[\t;,] *\S+@|@\S+[;,] *[^\s;,]|(?:^|[;,])\d+[;,] *\S|[;,] *\d+$/m;

/** Checks whether text looks like a table. In a plain list of names, any comma would be quoted or followed by a space. */
export const seemsTable = (text: string): boolean =>
  text.trim().includes('\n') &&
  /,\S|[;|\t] *\S/.test(text) &&
  !/<\S+@\S+>/.test(text) &&
  readTable(text).some(({ cells }) => cells.length > 1);

function isTable(text: string, rows: readonly SheetRow[]): boolean {
  if (headerOf(rows) !== null) return true;
  const isWide = seemsTable(text) && rows.every(({ cells }) => cells.filter(Boolean).length > 2);
  return !/<\S+@\S+>/.test(text) && (isWide || TWO_CELLS.test(text));
}

/**
 * Chooses the CSV separator for exports. Semicolons in a roster mean that the teacher's spreadsheet expects them. Tabs
 * only mean that the cells were pasted.
 */
export const rosterSeparator = (saved: string, layout: RosterLayout = {}): ',' | ';' =>
  rosterTable(saved, layout) !== null && separatorOf(saved) === ';' ? ';' : ',';

const firstText = ({ cells }: SheetRow): string => cells.find(Boolean) ?? '';

const isPointsLabel = (cell: string): boolean =>
  ['points', 'maximum'].includes(meaningOf(cell) ?? '');

/** Filters out label rows such as `Points` or `Date`. A real student with such a name would have an email address or ID. */
function isStudent({ person: { name, email, id } }: PersonRow): boolean {
  if (name === '') return email !== '';
  const isLabel = email === '' && id === '' && (isPointsLabel(name) || meaningOf(name) === 'date');
  return !isLabel && !NON_STUDENT.test(name);
}

/** Parses the roster as a table. Returns null for a plain list, unless the teacher has specified name columns or a header. */
export function rosterTable(text: string, layout: RosterLayout = {}): RosterTable | null {
  const isForced = layout.hasHeader === true || (layout.nameColumns?.length ?? 0) > 0;
  return isForced || isTable(cleaned(text), readTable(cleaned(text)))
    ? asTable(text, layout)
    : null;
}

/** Reads any roster as a table, even one that looks like a list. */
export function asTable(text: string, { nameColumns, hasHeader }: RosterLayout): RosterTable {
  const rows = readTable(cleaned(text));
  const recognizedHeader = headerOf(rows);
  const headerRow = recognizedHeader ?? guessHeader(rows) ?? (hasHeader ? (rows[0] ?? null) : null);
  const table = peopleTableOf(rows, hasHeader === false ? null : headerRow);
  const isHeaderGuess = hasHeader === undefined && recognizedHeader === null;
  const header = table.header?.cells ?? [];
  const width = [header, ...table.body.map(({ cells }) => cells)].reduce(
    (widest, cells) => Math.max(widest, cells.findLastIndex((cell) => cell !== '') + 1),
    0,
  );
  // Untranslated: programs find the columns by these names.
  const headings = Array.from({ length: width }, (_, i) => header[i] || `column ${i + 1}`);
  const { names, isGuess } = nameColumns
    ? { names: nameColumns, isGuess: false }
    : nameColumnsOf(table, width);
  const people = peopleOf(table, names);
  const counted = new Set(withoutRepeatedSections(people, table.header, names).filter(isStudent));
  const students = byPerson([...counted]).map((ownRows): Student => {
    const [{ person, aliases, cells }] = ownRows;
    return {
      ...person,
      name: person.name || person.email,
      aliases,
      ids: ownRows.flatMap(({ ids }) => ids),
      rows: ownRows,
      isRepeated: ownRows.length > 1,
      columns: headings.map((heading, i) => [heading, cells[i] ?? '']),
    };
  });
  const studentNames = new Set(students.map(({ name }) => name));
  const others = people.filter((row) => !counted.has(row) && !studentNames.has(row.person.name));
  const titleRows = rows.filter(({ number }) => number < (table.header?.number ?? 0));
  const leftOut = [
    ...titleRows.map(firstText),
    ...others.map((row) => row.person.name || firstText(row)),
  ];
  const pointsRow = others.find(({ cells }) => cells.some(isPointsLabel)) ?? null;
  return { ...table, text, headings, names, isGuess, isHeaderGuess, students, leftOut, pointsRow };
}

/** Parses a plain list of people. A comma separates entries only after an email address, since names may contain commas. */
function parseList(text: string): Student[] {
  const isOneLine = !text.trim().includes('\n');
  return text.split(isOneLine ? /;|(?<=@\S{1,200}>),/ : /\n|(?<=@\S{1,200}>)[;,]/).map((item) => {
    const email = /<(\S+@\S+)>/.exec(item)?.[1] ?? '';
    const name = item
      .replace(`<${email}>`, '')
      .replaceAll(/\s+/g, ' ')
      .replace(/^ ?(?:\d+[.)]|[-–•*]) /, '')
      .replace(/[;, ]+$/, '');
    const columns = email === '' ? [] : [['email', email] as const];
    return { name: unquoted(name.trim()) || email, email, id: '', columns };
  });
}

const unquoted = (line: string): string =>
  /^"(?:[^"]|"")*"$/.test(line) ? line.slice(1, -1).replaceAll('""', '"') : line;

function isSpellingOf(one: string, other: string): boolean {
  const names = new NameIndex();
  names.add(one);
  return names.find(other).length > 0;
}

/** Returns the ID or email address that distinguishes senders with the same name, or an empty string. */
export const accountOf = (owner: Person | null): string =>
  owner === null ? '' : owner.id || owner.email.toLowerCase();

/** Lists everyone who submitted work. The sender reported by a platform takes priority over the name in the submission. */
export function gatherRoster(entries: readonly GradeEntry[]): Person[] {
  const people = new Map<string, Person>();
  for (const { owner, by } of entries) {
    if (owner === null) continue;
    const account = accountOf(owner);
    const key = account === '' ? orderedKey(owner.name) : `${nameKey(owner.name)} ${account}`;
    if (by !== '' && isSpellingOf(by, owner.name)) people.set(key, { ...owner, name: by });
    else if (!people.has(key))
      people.set(key, { ...owner, name: owner.name || owner.email || owner.id });
  }
  const known = new Set([...people.values()].map(({ name }) => orderedKey(name)));
  for (const { owner, by } of entries)
    if (owner === null && by !== '' && !known.has(orderedKey(by))) {
      known.add(orderedKey(by));
      people.set(`by:${by}`, { name: by, email: '', id: '' });
    }
  const sortKey = ({ name }: Person) => name.normalize('NFKD').toLowerCase();
  return [...people.values()].toSorted((a, b) => compareBytes(sortKey(a), sortKey(b)));
}

/** Marks an email's sender as a forwarder rather than the author, if they are not a student or sent several people's work. */
export function resolveForwarders(
  entries: readonly GradeEntry[],
  people: readonly Person[],
): readonly GradeEntry[] {
  const addressOf = ({ email, name }: Person) => (email || name).toLowerCase();
  const signers = new Map<string, Set<string>>();
  for (const { owner, by } of entries)
    if (owner?.saidBy === 'mail' && by !== '') {
      const address = addressOf(owner);
      signers.set(address, (signers.get(address) ?? new Set<string>()).add(nameKey(by)));
    }
  if (signers.size === 0) return entries;
  const roster = new Roster(people.length > 0 ? people : gatherRoster(entries));
  return entries.map((entry) => {
    const { owner, by, relabeledBy = null } = entry;
    if (owner?.saidBy !== 'mail' || by === '') return entry;
    const sender = roster.studentsLike(owner);
    const isSendersWork = roster.names.find(by).some((student) => sender.includes(student));
    const hasOneSigner = sender.length > 0 && signers.get(addressOf(owner))?.size === 1;
    return isSendersWork || hasOneSigner
      ? entry
      : { ...entry, owner: relabeledBy, forwarder: owner };
  });
}

/** Returns a student's email address and all of their IDs, including ID-like cells under unrecognized headings. */
function handlesOf({ id, ids = [], email, columns = [] }: Student): string[] {
  const cells = columns.map(([, cell]) => cell);
  return [id, email, ...ids, ...cells.filter((cell) => /^[a-z]*\d{4,}[a-z]*$/i.test(cell))];
}

/** Returns every roster value for a student, with IDs and the email address first. */
const identifiersOf = (student: Student): string[] =>
  [...handlesOf(student), ...(student.columns ?? []).map(([, cell]) => cell)].filter(Boolean);

export class Roster {
  /** Students who share a name get distinct keys: `Ann Lee`, `Ann Lee (2)`. */
  readonly students = new Map<string, Student>();
  readonly names = new NameIndex();
  readonly #byEmail = new Map<string, string>();
  readonly #byId = new Map<string, string>();

  constructor(people: readonly Student[]) {
    for (const person of people) {
      let student = person.name;
      for (let n = 2; this.students.has(student); n++) student = `${person.name} (${n})`;
      this.students.set(student, person);
      for (const name of new Set([person.name, ...(person.aliases ?? [])])) {
        this.names.add(name, student);
        for (const handle of handlesOf(person)) this.names.addHandle(name, handle, student);
      }
      if (person.email !== '') this.#byEmail.set(person.email.toLowerCase(), student);
      // If two students have the same ID in different columns, the student whose primary ID it is takes precedence.
      for (const id of person.ids ?? []) if (!this.#byId.has(id)) this.#byId.set(id, student);
      if (person.id !== '') this.#byId.set(person.id, student);
    }
  }

  /** Looks up a student by row name, label, email address or ID. */
  named(handle: string): string | null {
    if (this.students.has(handle)) return handle;
    const known = this.#byEmail.get(handle.toLowerCase()) ?? this.#byId.get(handle);
    const hasLabel = (student: string): boolean => this.labelOf(student) === handle;
    return known ?? only(this.names.fitting(handle.replace(/ \(.*\)$/, '')).filter(hasLabel));
  }

  /**
   * Returns a stable identifier that `named` accepts. Students who share a name get their email or ID, because a suffix
   * such as `(2)` depends on roster order.
   */
  handleOf(student: string): string {
    const { name = '', email = '', id = '' } = this.students.get(student) ?? {};
    if (this.names.find(name).length < 2) return student;
    return [email, id].find((handle) => this.named(handle) === student) ?? student;
  }

  /** Adds a distinguishing detail to a shared name, as in `Ann Lee (1002)`, if the roster has one. */
  labelOf(student: string): string {
    const person = this.students.get(student);
    if (person === undefined) return student;
    const others = this.names
      .find(person.name)
      .flatMap((each) => (each === student ? [] : (this.students.get(each) ?? [])))
      .filter(({ name }) => name === person.name)
      .map(identifiersOf);
    if (others.length === 0) return student;
    const detail = identifiersOf(person).find((each) =>
      others.every((details) => !details.includes(each)),
    );
    return detail === undefined ? student : `${person.name} (${detail})`;
  }

  /** Finds a student by email address, or by name and ID together. */
  withAccount({ name, email, id }: Person): string | null {
    const byId = this.names.find(name).find((student) => student === this.#byId.get(id));
    return this.#byEmail.get(email.toLowerCase()) ?? byId ?? null;
  }

  /** Finds students by email address, or else by name, which may match several. */
  studentsLike({ name, email }: Person): string[] {
    const student = this.#byEmail.get(email.toLowerCase());
    return student === undefined ? this.names.closest(name) : [student];
  }

  /** Returns who sent the entry, or null if unsure. `owner` is the reported sender, and `by` is the name in the work. */
  senderOf({ owner, by, path, place, forwarder }: GradeEntry): string | null {
    const signer = only(this.names.closest(by));
    if (owner === null) {
      if (forwarder !== undefined) return signer;
      // Ignore the file name if the file holds several submissions, because it then does not identify this sender.
      if (place.length > 0) return signer;
      if (by === '') return only(this.names.find(stemOf(path)));
      const isFile = signer !== null && /\.\w+$/.test(path);
      return (isFile ? this.names.inFileName(stemOf(path), by) : null) ?? signer;
    }
    const namesakes = this.names.closest(owner.name);
    const byId = this.#byId.get(owner.id) ?? null;
    // Do not trust a numeric ID from a folder name on its own, because Moodle renumbers folders for each assignment.
    const isIdSure = owner.saidBy === 'table' || !/^\d+$/.test(owner.id);
    const known = this.withAccount(owner) ?? only(namesakes) ?? (isIdSure ? byId : null);
    if (known !== null) return known;
    // If several students have the sender's name, an ID or email address in the submission's name field may identify one.
    if (namesakes.length > 0)
      return namesakes.find((each) => each === only(this.names.find(by))) ?? null;
    // Use the name in the submission only if it matches the sender's, so that an outsider who submits a student's link is
    // not merged into that student's row.
    const isNameless = owner.name === '' || owner.name === owner.id;
    return isNameless || this.names.suggest(owner.name) === signer ? signer : null;
  }
}

export const only = ([first, second]: readonly string[]): string | null =>
  second === undefined ? (first ?? null) : null;

const stemOf = (path: string): string => path.replace(/^.*\//, '').replace(/(?:\.loom)?\.\w+$/, '');

/** Derives a name for an unnamed submission from its path, such as `mia-park.txt` or `Mia Park/link.txt`. */
export function nameOfLocation({ path, place }: Location): string {
  const parts = path.split('/').filter((part) => part !== '');
  const stem = stemOf(parts.at(-1) ?? '');
  const isGeneric = /^(?:online ?text|text|link|run|hand-?in|submission|index)$/i.test(stem);
  const name = isGeneric ? (parts.at(-2) ?? stem) : stem;
  return inEnglish(() => locationWords({ path: name || path, place }));
}
