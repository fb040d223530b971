// The class: read from pasted names or a table, or else gathered from the hand-ins. It says whose each hand-in is.

import { inEnglish } from '../language/translate.ts';
import { plainLines } from '../lab/files/decode.ts';
import { headerOf, peopleOf, type Person } from './files/people.ts';
import { readTable } from './files/table.ts';
import { locationWords, type Location } from './files/place.ts';
import type { Entry } from './entry.ts';
import { nameKey, Names } from './names.ts';

/** Canvas puts these rows into the table of a class. */
const NOBODY = /^(?:points possible|student, test|test student)$/i;

/** One name on each line, the recipients of a mail, or a table with a header, with numbers or with mail addresses. */
export function readRoster(saved: string): Person[] {
  const text = plainLines(saved).replaceAll(
    /[\u00AD\u200B\u200E\u200F\u202A-\u202E\u2060\uFEFF]/g,
    '',
  );
  const rows = readTable(text);
  const isTable =
    headerOf(rows) !== null ||
    (!/<\S+@\S+>/.test(text) && /\S[\t;,] *\S+@|\S\t\S|^\d+[;,] *\S|[;,] *\d+$/m.test(text));
  const people = isTable ? peopleOf(rows).map(({ person }) => person) : listed(text);
  return people
    .map((person) => ({ ...person, name: person.name || person.email }))
    .filter(({ name }) => name !== '' && !NOBODY.test(name));
}

/** A comma may be part of a name, so it parts two people only after an address. */
function listed(text: string): Person[] {
  const isOneLine = !text.trim().includes('\n');
  return text.split(isOneLine ? /;|(?<=@\S{1,200}>),/ : /\n|(?<=@\S{1,200}>)[;,]/).map((item) => {
    const email = /<(\S+@\S+)>/.exec(item)?.[1] ?? '';
    const name = item
      .replace(`<${email}>`, '')
      .replaceAll(/\s+/g, ' ')
      .replace(/^ ?(?:\d+[.)]|[-–•*]) /, '')
      .replace(/[;, ]+$/, '');
    return { name: unquoted(name.trim()), email, id: '' };
  });
}

const unquoted = (line: string): string =>
  /^"(?:[^"]|"")*"$/.test(line) ? line.slice(1, -1).replaceAll('""', '"') : line;

function isSpellingOf(one: string, other: string): boolean {
  const names = new Names();
  names.add(one);
  return names.find(other).length > 0;
}

/** Everybody who handed something in. A platform's word for who that was comes before the name on the hand-in. */
export function gatherRoster(entries: readonly Entry[]): Person[] {
  const people = new Map<string, Person>();
  for (const { owner, by } of entries) {
    if (owner === null) continue;
    const key = `${nameKey(owner.name)} ${owner.id || owner.email}`;
    if (by !== '' && isSpellingOf(by, owner.name)) people.set(key, { ...owner, name: by });
    else if (!people.has(key))
      people.set(key, { ...owner, name: owner.name || owner.email || owner.id });
  }
  const known = new Set([...people.values()].map(({ name }) => nameKey(name)));
  for (const { owner, by } of entries)
    if (owner === null && by !== '' && !known.has(nameKey(by))) {
      known.add(nameKey(by));
      people.set(`by:${by}`, { name: by, email: '', id: '' });
    }
  const order = ({ name }: Person) => name.normalize('NFKD').toLowerCase();
  return [...people.values()].toSorted((a, b) =>
    order(a) < order(b) ? -1 : Number(order(a) > order(b)),
  );
}

/** Takes signed hand-ins away from a mail's sender who is no student, or who sent those of several people. */
export function settleMail(entries: readonly Entry[], people: readonly Person[]): readonly Entry[] {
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
    const isOwn = roster.names.find(by).some((student) => sender.includes(student));
    const isOnly = sender.length > 0 && signers.get(addressOf(owner))?.size === 1;
    return isOwn || isOnly ? entry : { ...entry, owner: relabeledBy, forwarder: owner };
  });
}

export class Roster {
  /** Students who share a name are told apart: `Ann Lee`, `Ann Lee (2)`. */
  readonly students = new Map<string, Person>();
  readonly names = new Names();
  readonly #byEmail = new Map<string, string>();
  readonly #byId = new Map<string, string>();

  constructor(people: readonly Person[]) {
    for (const person of people) {
      let student = person.name;
      for (let n = 2; this.students.has(student); n++) student = `${person.name} (${n})`;
      this.students.set(student, person);
      this.names.add(person.name, student);
      if (person.email !== '') this.#byEmail.set(person.email.toLowerCase(), student);
      if (person.id !== '') this.#byId.set(person.id, student);
    }
  }

  /** By mail address, or else by name, which students may share. */
  studentsLike({ name, email }: Person): string[] {
    const student = this.#byEmail.get(email.toLowerCase());
    return student === undefined ? this.names.find(name) : [student];
  }

  /** Null if it is nobody's for certain. */
  whose({ owner, by, path, place, forwarder }: Entry): string | null {
    const signed = only(this.names.find(by));
    if (owner === null) {
      if (forwarder !== undefined) return signed;
      // A file with several hand-ins is a collection, and its name is not that of their sender.
      if (place.length > 0) return signed;
      if (by === '') return only(this.names.find(stemOf(path)));
      const isFile = signed !== null && /\.\w+$/.test(path);
      return (isFile ? this.names.inFileName(stemOf(path), by) : null) ?? signed;
    }
    const named = this.names.find(owner.name);
    const byId = this.#byId.get(owner.id);
    // Moodle renumbers its folders for each assignment, so a platform's number alone proves nothing.
    const isIdSure = owner.saidBy === 'table' || !/^\d+$/.test(owner.id);
    const known =
      this.#byEmail.get(owner.email.toLowerCase()) ??
      only(named) ??
      (byId !== undefined && (isIdSure || named.includes(byId)) ? byId : null);
    if (known !== null || named.length > 0) return known;
    // A stranger who hands in a student's link must not vanish into that student's row.
    const isNameless = owner.name === '' || owner.name === owner.id;
    return isNameless || this.names.suggest(owner.name) === signed ? signed : null;
  }
}

const only = ([first, second]: readonly string[]): string | null =>
  second === undefined ? (first ?? null) : null;

const stemOf = (path: string): string => path.replace(/^.*\//, '').replace(/(?:\.loom)?\.\w+$/, '');

/** A name for a hand-in that has none: `mia-park.txt` is Mia's, and so is `Mia Park/link.txt`. */
export function nameOfLocation({ path, place }: Location): string {
  const parts = path.split('/').filter((part) => part !== '');
  const stem = stemOf(parts.at(-1) ?? '');
  const isAnybodys = /^(?:online ?text|text|link|run|hand-?in|submission|index)$/i.test(stem);
  const name = isAnybodys ? (parts.at(-2) ?? stem) : stem;
  return inEnglish(() => locationWords({ path: name || path, place }));
}
