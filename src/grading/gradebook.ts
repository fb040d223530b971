// The gradebook: students by tasks, and the things that need a teacher's look. Every entry ends up in exactly one row.

import type { Person } from './files/people.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { capital, commas, listed } from '../projections/state/format.ts';
import { keyOf, type Assignment, type Task } from './assignment.ts';
import { PROBLEMS, type Entry, type Problem } from './entry.ts';
import { unreadable, type Mark, type MarkState } from './marks.ts';
import { nameKey, seedFor } from './names.ts';
import { gatherRoster, Roster, settleMail, stemOf } from './roster.ts';
import { percentOf } from './sheet.ts';

export interface Marked extends Entry {
  /** By `keyOf` each task. */
  readonly marks: Readonly<Record<string, Mark>>;
}

export interface Cell {
  readonly task: Task;
  /** The best of the student's hand-ins; null: missing. */
  best: { readonly mark: Mark; readonly entry: Marked } | null;
  /** Who else has this run. */
  same: readonly string[];
  look: Look | null;
}

export interface Row {
  readonly name: string;
  readonly cells: readonly Cell[];
  readonly entries: Marked[];
  readonly notes: string[];
  /** Set if the name is not on the roster. A decision names the row by `key`. */
  readonly unknown: { readonly key: string; readonly suggestion: string | null } | null;
}

export interface Look {
  readonly kind: 'same-run' | 'copied' | 'edited' | 'unreadable' | 'other-name' | 'unknown';
  /** Counted from 1. */
  number: number;
  readonly title: string;
  readonly text: string;
  readonly rows: readonly Row[];
  /** Those of the first row come first. */
  readonly cells: readonly Cell[];
}

export interface Gradebook {
  readonly assignment: Assignment;
  readonly rows: readonly Row[];
  /** Hand-ins whose names are not on the roster. */
  readonly waiting: readonly Row[];
  readonly looks: readonly Look[];
  /** A first name, where no other student has it. */
  readonly short: (student: string) => string;
}

export const solvedIn = ({ cells }: Row): number =>
  cells.filter(({ best }) => best?.mark.state === 'solved').length;

export const scoreIn = ({ cells }: Row): number =>
  percentOf(cells.map(({ best }) => best?.mark.credit ?? 0));

/** `decisions`: for the key of an unknown name, the student whom the teacher chose. */
export function gradebookOf(
  assignment: Assignment,
  received: readonly Marked[],
  people: readonly Person[],
  decisions: ReadonlyMap<string, string> = new Map(),
): Gradebook {
  const entries = settleMail(received, people);
  const roster = new Roster(people.length > 0 ? people : gatherRoster(entries));
  const newRow = (name: string, unknown: Row['unknown']): Row => {
    const cells = assignment.tasks.map((task) => ({ task, best: null, same: [], look: null }));
    return { name, cells, entries: [], notes: [], unknown };
  };
  const rows = new Map([...roster.students.keys()].map((name) => [name, newRow(name, null)]));
  const waiting = new Map<string, Row>();
  for (const entry of entries) {
    const { owner, by, source } = entry;
    const given = owner?.name || by || owner?.email || '';
    const key = given === '' ? source : `${nameKey(given)} ${owner?.id ?? ''}`;
    let row = rows.get(roster.whose(entry) ?? decisions.get(key) ?? '') ?? waiting.get(key);
    if (row === undefined) {
      const name = given || stemOf(source) || source;
      const suggestion = roster.names.suggest(name) ?? roster.names.find(by)[0] ?? null;
      waiting.set(key, (row = newRow(name, { key, suggestion })));
    }
    row.entries.push(entry);
  }
  const all = [...rows.values(), ...waiting.values()];
  const checker = new Checker(assignment, roster, all);
  for (const row of all) checker.fill(row, people.length > 0);
  return {
    assignment,
    rows: [...rows.values()],
    waiting: [...waiting.values()],
    looks: checker.finish(),
    short: checker.short,
  };
}

const WORST_FIRST: readonly MarkState[] = ['unreadable', 'edited', 'copied', 'attempted', 'solved'];

const worth = ({ state, credit, grade }: Mark): number =>
  100 * WORST_FIRST.indexOf(state) + credit + (grade?.goals.filter(Boolean).length ?? 0);

const LOOK_ORDER: readonly Look['kind'][] = [
  'same-run',
  'copied',
  'edited',
  'unreadable',
  'other-name',
  'unknown',
];

/** Naming everyone in every row would make the table grow with the square of the class. */
const NAMED_MAX = 3;

/** `Ann, Bo, Cy and 4 more`. `count` is the length of the whole list. */
export const someOf = (names: readonly string[], count = names.length): string[] =>
  count > NAMED_MAX + 1
    ? [...names.slice(0, NAMED_MAX), `${commas(count - NAMED_MAX)} more`]
    : [...names];

const titlesOf = (cells: readonly Cell[]): string =>
  listed(someOf(cells.map(({ task }) => `“${task.title}”`)));

interface CellMark {
  readonly cell: Cell;
  readonly mark: Mark;
}

const contentOf = (mark: Mark | undefined): string =>
  canonicalJson(mark?.text ?? mark?.answers ?? null);

class Checker {
  readonly short: (student: string) => string;
  readonly #assignment: Assignment;
  readonly #roster: Roster;
  readonly #rows: readonly Row[];
  readonly #rowNamed: ReadonlyMap<string, Row>;
  readonly #looks: Look[] = [];
  readonly #runs = new Map<string, Map<Row, Cell>>();
  #seeds: Map<string, string> | null = null;

  constructor(assignment: Assignment, roster: Roster, rows: readonly Row[]) {
    this.#assignment = assignment;
    this.#roster = roster;
    this.#rows = rows;
    this.#rowNamed = new Map(rows.map((row) => [row.name, row]));
    const firstOf = (name: string) => /^\p{L}+(?= [^,]*$)/u.exec(name)?.[0] ?? name;
    const counts = new Map<string, number>();
    for (const { name } of rows) counts.set(firstOf(name), (counts.get(firstOf(name)) ?? 0) + 1);
    this.short = (name) => (counts.get(firstOf(name)) === 1 ? firstOf(name) : name);
  }

  fill(row: Row, hasRoster: boolean): void {
    const hasWork = row.entries.some(({ problem }) => problem === null);
    for (const entry of row.entries)
      if (entry.problem === null) this.#takeWork(row, entry, hasRoster);
      else this.#takeProblem(row, entry, entry.problem, hasWork);
    for (const entry of row.entries) this.#noteForwarder(row, entry);
    if (row.unknown === null) return;
    const isShared = this.#roster.names.find(row.name).length > 1;
    const title = isShared ? `Which “${row.name}” is this?` : `Who is “${row.name}”?`;
    row.notes.push(isShared ? 'Several students have this name.' : 'Not on the roster.');
    const text = 'Pick the student below the table.';
    this.#looks.push({ kind: 'unknown', number: 0, title, text, rows: [row], cells: [] });
  }

  finish(): Look[] {
    for (const group of this.#runs.values()) if (group.size > 1) this.#flagSame(group);
    const looks = LOOK_ORDER.flatMap((kind) => this.#looks.filter((look) => look.kind === kind));
    for (const [i, look] of looks.entries()) {
      look.number = i + 1;
      for (const cell of look.cells)
        if (cell.same.length > 0 || cell.best?.mark.state === look.kind) cell.look ??= look;
    }
    return looks;
  }

  #raise(row: Row, kind: Look['kind'], cells: readonly Cell[], [title, text]: [string, string]) {
    const note = `${title}. ${text}`;
    if (row.notes.includes(note)) return;
    row.notes.push(note);
    // An unknown name is settled first.
    if (row.unknown === null)
      this.#looks.push({ kind, number: 0, title, text, rows: [row], cells });
  }

  #noteForwarder(row: Row, { forwarder, source }: Marked): void {
    if (forwarder === undefined) return;
    const senders = this.#roster.studentsLike(forwarder);
    if (senders.includes(row.name)) return;
    row.notes.push(`${source} was sent by ${forwarder.name || forwarder.email}.`);
    const sender = senders.length === 1 ? this.#rowNamed.get(senders[0] ?? '') : undefined;
    if (sender === undefined) return;
    const signer = this.short(row.name);
    const title = `${this.short(sender.name)} mailed ${signer}’s work`;
    this.#raise(sender, 'copied', [], [title, `It is in the row of ${signer}.`]);
  }

  #takeProblem(row: Row, entry: Marked, { kind, reason, task }: Problem, hasWork: boolean): void {
    const [words, says] = PROBLEMS[kind];
    // A screenshot, an empty text or the assignment beside a hand-in is worth a note, but nobody's time.
    if (hasWork && (kind === 'picture' || kind === 'nothing' || kind === 'assignment'))
      return void row.notes.push(`${entry.source}: ${reason}`);
    const cells = row.cells.filter((cell) =>
      task === null ? !hasWork : keyOf(cell.task) === task,
    );
    for (const cell of cells) offer(cell, unreadable(words, reason), entry);
    return this.#raise(row, 'unreadable', cells, [`${this.short(row.name)}${says}`, reason]);
  }

  #takeWork(row: Row, entry: Marked, hasRoster: boolean): void {
    const name = this.short(row.name);
    const signed = row.unknown === null ? this.#roster.names.find(entry.by) : [row.name];
    const author = signed.includes(row.name) ? undefined : signed[0];
    const marked = row.cells.flatMap((cell) => {
      const mark = entry.marks[keyOf(cell.task)];
      return mark === undefined ? [] : [{ cell, mark }];
    });
    if (author !== undefined) {
      const note = `The hand-in has the name ${entry.by} on it, so it does not count.`;
      const words = `from ${this.short(author)}`;
      for (const { cell } of marked)
        offer(cell, { state: 'copied', words, note, credit: 0 }, entry);
      const cells = marked.map(({ cell }) => cell);
      this.#raise(row, 'copied', cells, [`${name} handed in ${this.short(author)}’s work`, note]);
      return;
    }
    // A user name or a mail address says nothing about how a student signs.
    const isComparable = entry.owner !== null && (hasRoster || row.name.includes(' '));
    if (signed.length === 0 && entry.by !== '' && isComparable)
      this.#raise(
        row,
        'other-name',
        [],
        [
          `${name} signed as “${entry.by}”`,
          'It counts. The seeds follow from that name, so check that it is theirs.',
        ],
      );
    for (const { cell, mark } of marked) {
      const from = this.#ownerOfSeed(cell.task, mark);
      offer(
        cell,
        from === undefined ? mark : { ...mark, words: `from ${this.short(from)}` },
        entry,
      );
      const run = mark.state === 'edited' ? null : (mark.grade?.run ?? null);
      const key = `${keyOf(cell.task)} ${run}`;
      if (run !== null)
        this.#runs.set(key, (this.#runs.get(key) ?? new Map<Row, Cell>()).set(row, cell));
    }
    this.#raiseMarks(row, marked);
  }

  #raiseMarks(row: Row, marked: readonly CellMark[]): void {
    const name = this.short(row.name);
    for (const state of ['copied', 'edited', 'unreadable'] as const) {
      const found = marked.filter(({ mark }) => mark.state === state);
      const [first] = found;
      if (first === undefined) continue;
      const cells = found.map(({ cell }) => cell);
      const from = this.#ownerOfSeed(first.cell.task, first.mark);
      const { task } = first.cell;
      const made =
        task.kind === 'challenge' && first.mark.seed === task.scene.seed
          ? 'outside the assignment'
          : `under ${from === undefined ? 'another' : `${this.short(from)}’s`} name`;
      const lost = cells.length === 1 ? 'That run does not count.' : 'Those runs do not count.';
      const [title = '', text] = {
        copied: [`${name}’s run was made ${made}`, lost + this.#restWords(marked, from)],
        edited: [`${name}’s run was edited`, lost],
        unreadable: [`Part of ${name}’s hand-in cannot be read`, first.mark.note],
      }[state];
      this.#raise(row, state, cells, [title, `In ${titlesOf(cells)}. ${text}`]);
    }
  }

  /** What becomes of the rules and answers beside a run that was made under the name of `from`. */
  #restWords(marked: readonly CellMark[], from: string | undefined): string {
    const rest = marked.filter(({ mark }) => mark.text !== undefined || mark.answers !== undefined);
    if (rest.length === 0) return '';
    const { length: rules } = rest.filter(({ mark }) => mark.text !== undefined);
    const parts = [
      ...(rules === 0 ? [] : [rules === 1 ? 'rule' : 'rules']),
      ...(rules === rest.length ? [] : ['answers']),
    ];
    const [counts, theyAre] =
      rest.length === 1 && rules === 1 ? ['counts', 'it is'] : ['count', 'they are'];
    const words = ` The ${listed(parts)} still ${counts}, because Loom cannot tell whose ${theyAre}.`;
    const isSame = ({ marks }: Marked) =>
      rest.every(({ cell, mark }) => contentOf(marks[keyOf(cell.task)]) === contentOf(mark));
    return from !== undefined && this.#rowNamed.get(from)?.entries.some(isSame)
      ? `${words} ${capital(theyAre)} identical to ${this.short(from)}’s.`
      : words;
  }

  #ownerOfSeed(task: Task, { seed }: Mark): string | undefined {
    if (seed === undefined) return undefined;
    this.#seeds ??= this.#allSeeds();
    return this.#seeds.get(`${task.id} ${seed}`);
  }

  #allSeeds(): Map<string, string> {
    const seeds = new Map<string, string>();
    const tasks = this.#assignment.tasks.filter((task) => task.kind === 'challenge');
    const signatures = this.#rows.flatMap(({ name, entries }) =>
      entries.map(({ by }) => [by, name] as const),
    );
    // A student's own name comes last, so that it wins over a classmate who signed with it.
    for (const [by, name] of [...signatures, ...this.#rows.map((row) => [row.name, row.name])])
      for (const task of tasks)
        seeds.set(`${task.id} ${seedFor(this.#assignment, task, by ?? '')}`, name ?? '');
    return seeds;
  }

  #flagSame(group: ReadonlyMap<Row, Cell>): void {
    const rows = [...group.keys()];
    const cells = [...group.values()];
    const first = rows.slice(0, NAMED_MAX + 2).map(({ name }) => name);
    for (const [row, cell] of group)
      cell.same = someOf(
        first.filter((name) => name !== row.name),
        rows.length - 1,
      );
    this.#looks.push({
      kind: 'same-run',
      number: 0,
      rows,
      cells,
      title: `${listed(someOf(first.map(this.short), rows.length))} have the same run`,
      text: `Same actions at the same instants in ${titlesOf(cells.slice(0, 1))}. Loom can’t tell who made it.`,
    });
  }
}

function offer(cell: Cell, mark: Mark, entry: Marked): void {
  if (cell.best === null || worth(mark) > worth(cell.best.mark)) cell.best = { mark, entry };
}
