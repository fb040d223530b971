// Builds the gradebook: a row per student, a column per task, and the items that the teacher should review. Every entry
// (a received submission) ends up in exactly one row.

import { canonicalJson } from '../lab/recording/recording-format.ts';
import { inEnglish, t } from '../language/translate.ts';
import { must } from '../base/assert.ts';
import { keyOf, revisionNumber, type Assignment, type Task } from './assignment.ts';
import { Attribution, type UnknownSender } from './attribution.ts';
import { REVIEW_KINDS, REVIEW_ORDER, type ReviewNote, type ReviewKind } from './review-notes.ts';
import {
  creditOf,
  diagnose,
  goalsMet,
  isJudged,
  isRun,
  gradeStatusOf,
  statusWithoutDoubt,
  type Authorship,
  type Diagnosis,
  type OtherSeed,
  type SubmissionProblem,
  type GradeStatus,
} from './diagnosis.ts';
import type { GradeEntry } from './entry.ts';
import { nameWords } from './files/people.ts';
import { readFailure } from './files/read-failure.ts';
import { isFullName, nameKey, resembles, seedFor } from './names.ts';
import { gatherRoster, isSummary, Roster, resolveForwarders, type Student } from './roster.ts';
import { percentOf } from './score-sheet.ts';
import { migrateDecisions, type StoredDecisions } from './stored-decisions.ts';
import { suggestsChange } from './task-change.ts';

export interface GradeCell {
  readonly task: Task;
  /** The student's best hand-in for this task, or null if there is none. */
  best: { readonly diagnosis: Diagnosis; readonly entry: GradeEntry } | null;
  /** The first few other students with an identical run, and their total count. */
  same: { readonly names: readonly string[]; readonly count: number };
  /** The item that flags this cell for the teacher's review, if any. */
  reviewItem: ReviewItem | null;
}

export interface GradeRow {
  readonly name: string;
  /** The assignment revision used to grade this student. The row has a cell for each of its tasks. */
  assignment: Assignment;
  cells: readonly GradeCell[];
  readonly entries: GradeEntry[];
  readonly concerns: ReviewNote[];
  /** Set if the sender's name is not on the roster or matches several students. */
  readonly unknown: UnknownSender | null;
}

export interface ReviewItem {
  readonly kind: ReviewKind;
  /** Counted from 1. */
  number: number;
  readonly concern: ReviewNote;
  readonly rows: readonly GradeRow[];
  /** The affected cells, starting with those of the first row. */
  readonly cells: readonly GradeCell[];
}

/** The result of one submission on one task, whether or not it is the student's best. */
export interface SubmissionResult {
  readonly entry: GradeEntry;
  readonly row: GradeRow;
  /** Null if the submission does not say which task it was meant for. */
  readonly task: Task | null;
  readonly diagnosis: Diagnosis;
}

export interface Gradebook {
  /** The newest assignment revision that has a submission. Students who submitted nothing are listed under it. */
  readonly assignment: Assignment;
  /** The revisions that have hand-ins, newest first. Use `sectionsOf` to get rows that all have the same tasks. */
  readonly revisions: readonly Assignment[];
  readonly roster: Roster;
  readonly rows: readonly GradeRow[];
  /** Hand-ins that the teacher still has to assign to a student. */
  readonly waiting: readonly GradeRow[];
  readonly reviewItems: readonly ReviewItem[];
  /** At least one result per submission, in order of arrival. */
  readonly outcomes: readonly SubmissionResult[];
  /** Maps each submission that the teacher manually assigned to a student to the key of that decision. */
  readonly decidedBy: ReadonlyMap<GradeEntry, string>;
  /** Returns a student's first name if it is unique in the class, and otherwise a label that identifies the student. */
  readonly short: (student: string) => string;
}

export const cellStatus = ({ best }: GradeCell): GradeStatus | 'missing' =>
  best === null ? 'missing' : gradeStatusOf(best.diagnosis);

export const creditIn = ({ best }: GradeCell): number =>
  best === null ? 0 : creditOf(best.diagnosis);

export const hasWorkIn = ({ entries }: GradeRow): boolean =>
  entries.some(({ problem }) => problem === null);

export const hasReadableWork = ({ cells }: GradeRow): boolean =>
  cells.some(({ best }) => best !== null && isJudged(best.diagnosis));

export const solvedIn = ({ cells }: GradeRow): number =>
  cells.filter((cell) => cellStatus(cell) === 'solved').length;

export const scoreIn = ({ cells }: Pick<GradeRow, 'cells'>): number =>
  percentOf(cells.map((cell) => ({ task: cell.task, credit: creditIn(cell) })));

const NO_DUPLICATES: GradeCell['same'] = { names: [], count: 0 };

const emptyCells = ({ tasks }: Assignment): GradeCell[] =>
  tasks.map((task) => ({ task, best: null, same: NO_DUPLICATES, reviewItem: null }));

/** Lists the revisions that these entries were made with, newest first. */
const revisionsIn = (entries: readonly GradeEntry[]): Assignment[] =>
  [...new Set(entries.flatMap(({ gradedBy }) => gradedBy ?? []))].toSorted(
    (a, b) => revisionNumber(b) - revisionNumber(a),
  );

export const isMixed = ({ revisions }: Gradebook): boolean => revisions.length > 1;

/** Splits a gradebook by assignment revision, omitting revisions that have no rows. */
export function sectionsOf(book: Gradebook): Gradebook[] {
  if (!isMixed(book)) return [book];
  return book.revisions.flatMap((assignment) => {
    const rows = book.rows.filter((row) => row.assignment === assignment);
    const waiting = book.waiting.filter((row) => row.assignment === assignment);
    if (rows.length + waiting.length === 0) return [];
    return { ...book, assignment, revisions: [assignment], rows, waiting };
  });
}

export function gradebookOf(
  currentAssignment: Assignment,
  received: readonly GradeEntry[],
  rosterRows: readonly Student[],
  decisions: StoredDecisions = new Map(),
): Gradebook {
  // Drop roster rows that look like a spreadsheet's summary, such as `Total`, unless someone of that name handed in work.
  const summaryRows = rosterRows.filter((row) => isSummary(row) && !hasHandedIn(row, received));
  const people = rosterRows.filter((row) => !summaryRows.includes(row));
  const entries = resolveForwarders(received, people);
  const roster = new Roster(people.length > 0 ? people : gatherRoster(entries));
  const attribution = new Attribution(
    entries,
    roster,
    migrateDecisions(decisions, entries, roster),
  );
  const revisions = revisionsIn(entries);
  const [assignment = currentAssignment] = revisions;
  const newRow = (name: string, unknown: GradeRow['unknown']): GradeRow => ({
    name,
    assignment,
    cells: emptyCells(assignment),
    entries: [],
    concerns: [],
    unknown,
  });
  const rows = new Map([...roster.students.keys()].map((name) => [name, newRow(name, null)]));
  const waiting = new Map<string, GradeRow>();
  for (const entry of entries) {
    const sender = attribution.of(entry);
    if (typeof sender === 'string') {
      rows.get(sender)?.entries.push(entry);
      continue;
    }
    const row = waiting.get(sender.key) ?? newRow(sender.name, sender);
    waiting.set(sender.key, row);
    row.entries.push(entry);
  }
  const all = [...rows.values(), ...waiting.values()];
  const grader = new RowGrader(revisions, { roster, attribution, isGiven: people.length > 0 }, all);
  for (const row of all) grader.fill(row);
  for (const row of rows.values()) noteWaiting(row, waiting.values());
  for (const { name } of summaryRows) grader.flagSummary(name);
  return {
    assignment,
    revisions,
    roster,
    rows: [...rows.values()],
    waiting: [...waiting.values()],
    reviewItems: grader.finish(),
    outcomes: entries.flatMap((entry) => grader.outcomes.get(entry) ?? []),
    decidedBy: attribution.decidedBy,
    short: grader.short,
  };
}

const hasHandedIn = ({ name }: Student, entries: readonly GradeEntry[]): boolean =>
  entries.some(({ owner, by }) => by !== '' && nameKey(owner?.name || by) === nameKey(name));

/**
 * Checks whether an unidentified submission could be this student's. If its name matches nobody, it could be from any
 * student who has not submitted work.
 */
function mayBeFrom(
  { name, entries }: GradeRow,
  { namesakes, suggestion, isStray }: UnknownSender,
): boolean {
  if (namesakes.length > 0) return namesakes.includes(name);
  if (suggestion !== null) return suggestion === name;
  return !isStray && entries.every(({ problem }) => problem !== null);
}

function noteWaiting(row: GradeRow, waiting: Iterable<GradeRow>): void {
  const entries = [...waiting]
    .filter(({ unknown }) => unknown !== null && mayBeFrom(row, unknown))
    .flatMap((each) => each.entries);
  if (entries.length === 0) return;
  const locations = entries.slice(0, NOTE_NAMES_MAX).map(({ path, place }) => ({ path, place }));
  row.concerns.push({ kind: 'waiting', locations, count: entries.length });
}

const WORST_FIRST: readonly GradeStatus[] = [
  'misdirected',
  'unreadable',
  'edited',
  'copied',
  'attempted',
  'solved',
];

/** Ranks work by its status first, and then by its credit, whether it has an answer, and the number of goals met. */
const rankOf = (diagnosis: Diagnosis): number =>
  100 * WORST_FIRST.indexOf(statusWithoutDoubt(diagnosis)) +
  creditOf(diagnosis) +
  Number(diagnosis.kind === 'experiment' && diagnosis.answer !== null) +
  (isRun(diagnosis) ? goalsMet(diagnosis).filter(Boolean).length : 0);

function keepIfBetter(cell: GradeCell, diagnosis: Diagnosis, entry: GradeEntry): void {
  if (cell.best === null || rankOf(diagnosis) > rankOf(cell.best.diagnosis))
    cell.best = { diagnosis, entry };
}

function doubtIn({ task, best }: GradeCell): ReviewNote['kind'] | null {
  if (best === null) return null;
  return best.diagnosis.doubt ?? (suggestsChange(task, best.diagnosis) ? 'maybe-changed' : null);
}

/** The maximum number of names per note. Without a limit, the table would grow quadratically with class size. */
const NOTE_NAMES_MAX = 5;

interface Diagnosed {
  readonly cell: GradeCell;
  readonly diagnosis: Diagnosis;
}

const cellsOf = (found: readonly Diagnosed[]): GradeCell[] => found.map(({ cell }) => cell);

/** Serializes the answers in a submitted task, for comparison between students. Returns null for tasks without answers. */
function contentOf(diagnosis: Diagnosis | undefined): string | null {
  if (diagnosis?.kind === 'rule') return diagnosis.text;
  if (diagnosis?.kind === 'experiment') return canonicalJson([diagnosis.guess, diagnosis.answer]);
  if (diagnosis?.kind === 'puzzle') return canonicalJson([diagnosis.order, diagnosis.fix]);
  const hasAnswers = diagnosis?.kind === 'lesson' && diagnosis.questions > 0;
  return hasAnswers ? canonicalJson(diagnosis.answers) : null;
}

/** A language-independent key for detecting duplicate notes. */
const identityOf = (note: ReviewNote): string =>
  JSON.stringify(note, (field, value: unknown) => {
    // Omit these large objects from the key, because the task ID already identifies them.
    if (field === 'scene' || field === 'experiment' || field === 'puzzle') return undefined;
    return typeof value === 'function' ? inEnglish(value as () => string) : value;
  });

interface ClassInfo {
  readonly roster: Roster;
  readonly attribution: Attribution;
  /** True if the teacher supplied the roster, and false if it was inferred from the submissions. */
  readonly isGiven: boolean;
}

/** Fills each row with the student's best work, and collects the items that the teacher should review. */
class RowGrader {
  readonly short: (student: string) => string;
  readonly outcomes = new Map<GradeEntry, SubmissionResult[]>();
  readonly #revisions: readonly Assignment[];
  readonly #class: ClassInfo;
  readonly #rows: readonly GradeRow[];
  readonly #rowNamed: ReadonlyMap<string, GradeRow>;
  readonly #items: ReviewItem[] = [];
  readonly #noteKeys = new Set<string>();
  readonly #runs = new Map<string, Map<GradeRow, GradeCell>>();
  #studentsBySeed: Map<string, string> | null = null;

  constructor(revisions: readonly Assignment[], students: ClassInfo, rows: readonly GradeRow[]) {
    this.#revisions = revisions;
    this.#class = students;
    this.#rows = rows;
    // Reverse the rows so that a student's row overrides an unassigned submission with the same name.
    this.#rowNamed = new Map(rows.toReversed().map((row) => [row.name, row]));
    const firstNameOf = (name: string) => /^\p{L}+(?= [^,]*$)/u.exec(name)?.[0] ?? name;
    const counts = new Map<string, number>();
    for (const { name } of rows)
      for (const word of new Set(nameWords(name))) counts.set(word, (counts.get(word) ?? 0) + 1);
    const isUnique = (first: string) => counts.get(nameWords(first).join(' ')) === 1;
    this.short = (name) =>
      this.#rowNamed.has(name) && isUnique(firstNameOf(name))
        ? firstNameOf(name)
        : students.roster.labelOf(name);
  }

  fill(row: GradeRow): void {
    const hasWork = hasWorkIn(row);
    const byRevision = revisionsIn(row.entries).map((assignment) => ({
      assignment,
      cells: emptyCells(assignment),
    }));
    for (const entry of row.entries) {
      const authorship = this.#authorship(row, entry);
      const { cells } =
        byRevision.find(({ assignment }) => assignment === entry.gradedBy) ?? byRevision[0] ?? row;
      const diagnosed = cells.flatMap((cell) => {
        const diagnosis = diagnose(entry, cell.task, authorship);
        return diagnosis === null ? [] : [{ cell, diagnosis }];
      });
      this.outcomes.set(entry, outcomesOf(entry, row, diagnosed));
      if (entry.problem === null) this.#recordWork(row, entry, diagnosed, authorship);
      else this.#recordProblem(row, { ...entry, problem: entry.problem }, diagnosed, hasWork);
    }
    this.#keepBest(row, byRevision);
    this.#flagDoubts(row);
    for (const entry of row.entries) this.#noteForwarder(row, entry);
    if (row.unknown === null) return this.#flagSeveral(row);
    const note = waitingNote(row, row.unknown);
    row.concerns.push(note);
    this.#items.push({ kind: 'unknown', number: 0, concern: note, rows: [row], cells: [] });
  }

  flagSummary(name: string): void {
    const concern = { kind: 'summary', name } as const;
    this.#items.push({ kind: 'summary', number: 0, concern, rows: [], cells: [] });
  }

  finish(): ReviewItem[] {
    for (const group of this.#runs.values()) if (group.size > 1) this.#flagIdenticalRuns(group);
    const items = REVIEW_ORDER.flatMap((kind) => this.#items.filter((item) => item.kind === kind));
    for (const [i, item] of items.entries()) {
      item.number = i + 1;
      for (const cell of item.cells)
        if (cell.same.count > 0 || cellStatus(cell) === item.kind) cell.reviewItem ??= item;
    }
    return items;
  }

  /**
   * Keeps the student's best-scoring assignment revision, or the newer one on a tie. Work is never combined across
   * revisions, because their tasks and points differ.
   */
  #keepBest(row: GradeRow, byRevision: readonly Pick<GradeRow, 'assignment' | 'cells'>[]): void {
    const ranked = byRevision.toSorted((a, b) => scoreIn(b) - scoreIn(a));
    const [best = row] = ranked;
    row.assignment = best.assignment;
    row.cells = best.cells;
    if (ranked.length < 2) return;
    const scores = ranked.map((each) => ({
      revision: revisionNumber(each.assignment),
      score: scoreIn(each),
    }));
    this.#addNote(row, { kind: 'revisions', student: row.name, scores });
  }

  /** Flags differing submissions under one name. Without a roster, they could be resubmissions or come from two students. */
  #flagSeveral(row: GradeRow): void {
    const { attribution, isGiven } = this.#class;
    if (isGiven) return;
    if (
      !row.entries.some((entry) => entry.problem === null && attribution.isMatchedByNameOnly(entry))
    )
      return;
    const differs = ({ task }: GradeCell): boolean => {
      const onTask = row.entries.filter(({ marks }) => keyOf(task) in marks);
      return new Set(onTask.map(({ fingerprint }) => fingerprint)).size > 1;
    };
    if (row.cells.some(differs)) this.#addNote(row, { kind: 'several', student: row.name });
  }

  #authorship(row: GradeRow, entry: GradeEntry): Authorship {
    return {
      author: row.unknown === null ? this.#otherSigner(row, entry) : null,
      ownerOfSeed: (task, seed) =>
        (this.#studentsBySeed ??= this.#allSeeds()).get(`${task.id} ${seed}`) ?? null,
    };
  }

  /** Returns the classmate whose name is on this student's submission, or null if there is none. */
  #otherSigner({ name }: GradeRow, { by, owner }: GradeEntry): string | null {
    const { names } = this.#class.roster;
    if (names.find(by).includes(name)) return null;
    const [signer] = names.closest(by);
    if (signer !== undefined) return signer;
    // Without a roster, Loom knows only the students who submitted work, so assume that a different full name is a
    // classmate's.
    const isSenderVerified = owner?.saidBy === 'platform' || owner?.saidBy === 'table';
    const isOther = isFullName(name) && isFullName(by) && !resembles(name, by);
    return !this.#class.isGiven && isSenderVerified && isOther ? by : null;
  }

  /** Adds a note to the row unless it is a duplicate, and queues it for review if its kind needs one. */
  #addNote(row: GradeRow, note: ReviewNote, cells: readonly GradeCell[] = []): void {
    const kind = REVIEW_KINDS[note.kind];
    const identity = `${row.name} ${row.unknown?.key} ${identityOf(note)}`;
    if (this.#noteKeys.has(identity)) return;
    this.#noteKeys.add(identity);
    row.concerns.push(note);
    // Do not queue a review if the sender is unknown, because the teacher has to identify the student first.
    if (kind !== null && row.unknown === null)
      this.#items.push({ kind, number: 0, concern: note, rows: [row], cells });
  }

  #noteForwarder(row: GradeRow, { forwarder, path, place }: GradeEntry): void {
    if (forwarder === undefined) return;
    const senders = this.#class.roster.studentsLike(forwarder);
    if (senders.includes(row.name)) return;
    const sender = forwarder.name || forwarder.email;
    this.#addNote(row, { kind: 'forwarded', location: { path, place }, sender });
    const student = senders.length === 1 ? this.#rowNamed.get(senders[0] ?? '') : undefined;
    if (student !== undefined)
      this.#addNote(student, { kind: 'mailed', student: student.name, author: row.name });
  }

  #recordProblem(
    row: GradeRow,
    entry: GradeEntry & { readonly problem: SubmissionProblem },
    found: readonly Diagnosed[],
    hasWork: boolean,
  ): void {
    const { problem, meantFor, path, place } = entry;
    // If the student also submitted real work, an extra screenshot, empty text or assignment copy needs only a note.
    if (hasWork && ['picture', 'nothing', 'assignment'].includes(problem.kind))
      return this.#addNote(row, { kind: 'aside', location: { path, place }, problem });
    const cells = hasWork && meantFor === null ? [] : cellsOf(found);
    for (const cell of cells) keepIfBetter(cell, problem, entry);
    const kind = gradeStatusOf(problem) === 'misdirected' ? 'misdirected' : 'problem';
    if (row.unknown?.isStray !== true)
      this.#addNote(row, { kind, student: row.name, problem }, cells);
  }

  #recordWork(
    row: GradeRow,
    entry: GradeEntry,
    found: readonly Diagnosed[],
    { author }: Authorship,
  ): void {
    const { name: student } = row;
    const { by: signature, owner } = entry;
    for (const { cell, diagnosis } of found) {
      keepIfBetter(cell, diagnosis, entry);
      if (!isRun(diagnosis) || diagnosis.run === null || diagnosis.kind === 'edited') continue;
      const key = `${keyOf(cell.task)} ${diagnosis.run}`;
      this.#runs.set(key, (this.#runs.get(key) ?? new Map<GradeRow, GradeCell>()).set(row, cell));
    }
    if (author !== null)
      return this.#addNote(row, { kind: 'copied', student, author, signature }, cellsOf(found));
    // Compare the name on the work only with a real name, because it may look nothing like a user name or email address.
    const isComparable = owner !== null && (this.#class.isGiven || student.includes(' '));
    const isKnown = row.unknown !== null || this.#class.roster.names.find(signature).length > 0;
    if (!isKnown && signature !== '' && isComparable)
      this.#addNote(row, { kind: 'other-name', student, signature });
    return this.#flagTasks(row, found);
  }

  #flagTasks(row: GradeRow, found: readonly Diagnosed[]): void {
    for (const status of ['copied', 'edited', 'unreadable'] as const) {
      const affected = found.filter(({ diagnosis }) => gradeStatusOf(diagnosis) === status);
      const diagnosis = affected[0]?.diagnosis;
      if (diagnosis === undefined) continue;
      const cells = cellsOf(affected);
      const where = { student: row.name, tasks: cells.map(({ task }) => task) };
      if (diagnosis.kind === 'other-seed') {
        const other = this.#otherWork(diagnosis, found);
        this.#addNote(row, { ...where, ...other, kind: 'other-seed', run: diagnosis }, cells);
      } else if (status === 'edited') this.#addNote(row, { ...where, kind: 'edited' }, cells);
      else this.#addNote(row, { ...where, kind: 'unreadable-part', diagnosis }, cells);
    }
  }

  /** Flags only the work that counts, because a doubt no longer matters once the student has handed in better work. */
  #flagDoubts(row: GradeRow): void {
    for (const kind of ['task-changed', 'unfair-seed', 'maybe-changed'] as const) {
      const cells = row.cells.filter((cell) => doubtIn(cell) === kind);
      const tasks = cells.map(({ task }) => task);
      if (cells.length > 0) this.#addNote(row, { kind, student: row.name, tasks }, cells);
    }
  }

  /** Summarizes the rules and answers submitted along with a run that uses someone else's seed. */
  #otherWork({ author }: OtherSeed, found: readonly Diagnosed[]) {
    const rest = found.filter(({ diagnosis }) => contentOf(diagnosis) !== null);
    const rules = rest.filter(({ diagnosis }) => diagnosis.kind === 'rule').length;
    const hasTheSame = ({ marks }: GradeEntry) =>
      rest.every(
        ({ cell, diagnosis }) => contentOf(marks[keyOf(cell.task)]) === contentOf(diagnosis),
      );
    const isIdentical = this.#rowNamed.get(author ?? '')?.entries.some(hasTheSame) === true;
    return { rules, hasAnswers: rest.length > rules, isIdentical };
  }

  #allSeeds(): Map<string, string> {
    const seeds = new Map<string, string>();
    const seeded = this.#revisions.flatMap((assignment) =>
      assignment.tasks.flatMap((task) => (task.kind === 'challenge' ? { assignment, task } : [])),
    );
    const signatures = this.#rows.flatMap(({ name, entries }) =>
      entries.map(({ by }) => ({ by, name })),
    );
    const ownNames = this.#rows.map(({ name }) => ({ by: name, name }));
    // Add the students' own names last, so that a seed maps to its owner, not to a classmate who signed with that name.
    for (const { by, name } of [...signatures, ...ownNames])
      for (const { assignment, task } of seeded)
        seeds.set(`${task.id} ${seedFor(assignment, task, by)}`, name);
    return seeds;
  }

  #flagIdenticalRuns(group: ReadonlyMap<GradeRow, GradeCell>): void {
    const rows = [...group.keys()];
    const cells = [...group.values()];
    const names = rows.slice(0, NOTE_NAMES_MAX).map(({ name }) => name);
    for (const [row, cell] of group)
      cell.same = { names: names.filter((name) => name !== row.name), count: rows.length - 1 };
    const { task } = must(cells[0], 'a cell');
    const note = { kind: 'same-run', names, count: rows.length, task } as const;
    this.#items.push({ kind: 'same-run', number: 0, concern: note, rows, cells });
  }
}

function waitingNote(
  { name, entries }: GradeRow,
  { isStray, namesakes }: UnknownSender,
): ReviewNote {
  const { path, place, problem } = must(entries[0], 'a hand-in');
  return isStray && problem !== null
    ? { kind: 'stray', location: { path, place }, problem }
    : { kind: 'unknown', student: name, isShared: namesakes.length > 0 };
}

function outcomesOf(
  entry: GradeEntry,
  row: GradeRow,
  found: readonly Diagnosed[],
): SubmissionResult[] {
  const { problem, meantFor } = entry;
  if (found.length > 0 && (problem === null || meantFor !== null))
    return found.map(({ cell, diagnosis }) => ({ entry, row, task: cell.task, diagnosis }));
  const diagnosis =
    problem ?? readFailure('nothing', () => t('This hand-in has no work on these tasks.'));
  return [{ entry, row, task: null, diagnosis }];
}
