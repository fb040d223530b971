// Parses a schedule's text into start values and steps. Handles only the syntax; the caller checks the meaning.

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import type { SourceSpan } from '../../base/expression.ts';
import { clipped } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import type { PastedText } from './pasted-text.ts';
import { isChange, nameOfTxn, PIECE_MAX, type ScheduleStep } from './schedule.ts';
import * as spelled from './spellings.ts';
import { replaceNames, unquoted, valueOfLiteral } from './step-values.ts';

export interface SchedulePieces {
  readonly start: (SourceSpan & { readonly key: Bytes; readonly value: Bytes })[];
  readonly steps: (SourceSpan & { readonly step: ScheduleStep })[];
  /** Whether the text had unlock steps. They are dropped, because TiKV holds a lock until its transaction ends. */
  hasUnlocks?: true;
}

/** Thrown to abort parsing. `place` is a range in the normalized text. */
export class BadSchedule extends Error {
  readonly place: SourceSpan;

  constructor({ from, to }: SourceSpan, reason: string) {
    super(reason);
    this.place = { from, to };
  }
}

export const readPieces = (text: PastedText): SchedulePieces => new PieceReader(text).all();

const QUOTED_MAX = 30;
/** Matches the keys that can be used as names in an expression. */
const NAME = /^[\p{L}_][\p{L}\p{N}_]*$/u;

class PieceReader {
  readonly #plain: string;
  /** `#plain` with quoted characters replaced by underscores. Patterns match this text, so they skip quoted strings. */
  readonly #masked: string;
  readonly #pieces: SchedulePieces = { start: [], steps: [] };
  #at = 0;
  /** The transaction named by the last label such as `T1:`. */
  #labeledTxn: number | null = null;
  /** Where each transaction's label, such as `T1:`, first appears. */
  readonly #owners = new Map<number, SourceSpan>();
  /** Whether the steps so far are an interleaved schedule, as opposed to separate listings of each transaction. */
  #isSchedule = false;
  #hasScheduleName = false;
  readonly #header: RegExpExecArray | null;
  /** The values computed but not yet written, keyed by transaction and variable name. */
  readonly #variables = new Map<string, string>();
  /** The variables that have not been used yet, keyed like `#variables`. */
  readonly #unused = new Map<string, SourceSpan>();

  constructor({ plain, masked }: PastedText) {
    this.#plain = plain;
    this.#masked = masked;
    this.#header = spelled.HEADER.exec(masked);
  }

  all(): SchedulePieces {
    while (this.#at < this.#masked.length) {
      if (this.#at === this.#header?.index) this.#at += this.#header[0].length;
      else if (!this.#take(spelled.LIST_MARK) && !this.#take(spelled.SEPARATOR)) this.#piece();
    }
    this.#checkColumns();
    this.#checkVariables();
    return { ...this.#pieces, steps: this.#inRowOrder() };
  }

  #take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#masked);
    this.#at += found?.[0].length ?? 0;
    return found;
  }

  #spanSince(from: number): SourceSpan {
    return { from, to: this.#at };
  }

  #textAt({ from, to }: SourceSpan): string {
    return this.#plain.slice(from, to);
  }

  #bytesAt(place: SourceSpan): Bytes {
    const text = this.#textAt(place);
    return text.startsWith("'") ? unquoted(text) : bytesOf(text);
  }

  #piece(): void {
    const from = this.#at;
    const owner = this.#take(spelled.OWNER);
    if (owner !== null) {
      this.#labeledTxn = Number(owner[1] ?? owner.at(-1));
      // A lowercase `t1` labels a point in time, not a transaction.
      if (owner[0].startsWith('T') && !this.#owners.has(this.#labeledTxn))
        this.#owners.set(this.#labeledTxn, this.#spanSince(from));
      return;
    }
    // Try each parser from the same position, because one that fails may already have consumed some input.
    for (const read of [() => this.#step(), () => this.#label(), () => this.#assignment()]) {
      this.#at = from;
      if (read()) return;
    }
    const [word = ''] = /^\S*/.exec(this.#masked.slice(from)) ?? [];
    const place = { from, to: from + word.length };
    throw new BadSchedule(
      place,
      t('`{word}` is not a step. Write steps such as r1(x), w2(x=5), c1 and a2.', {
        word: clipped(this.#textAt(place), QUOTED_MAX),
      }),
    );
  }

  #label(): boolean {
    const from = this.#at;
    if (!this.#take(spelled.LABEL)) return false;
    if (this.#isSchedule)
      throw new BadSchedule(
        this.#spanSince(from),
        t(
          'A second schedule seems to begin here. Keep only one, and write its steps as in r1(x) w2(x) c1 c2.',
        ),
      );
    // Discard the steps so far, because textbook exercises list each transaction separately before giving the schedule.
    this.#pieces.steps.length = 0;
    for (const known of [this.#owners, this.#variables, this.#unused]) known.clear();
    this.#labeledTxn = null;
    this.#hasScheduleName = spelled.SCHEDULE_NAME.test(this.#textAt(this.#spanSince(from)));
    return true;
  }

  #assignment(): boolean {
    const from = this.#at;
    const found = this.#take(spelled.ASSIGNMENT);
    if (found === null) return false;
    const [, name = '', colon] = found;
    const valueFrom = this.#at;
    const lastTxn = this.#pieces.steps.at(-1)?.step.txn ?? null;
    const txn = lastTxn === null ? null : (this.#txnAt(from) ?? (colon ? lastTxn : null));
    if (txn !== null) {
      this.#take(spelled.COMPUTATION);
      this.#variables.set(`${txn} ${name}`, this.#expression(txn, this.#spanSince(valueFrom)));
      this.#unused.set(`${txn} ${name}`, this.#spanSince(from));
      return true;
    }
    const hasValue = this.#take(spelled.START_VALUE) !== null;
    if (!hasValue || /[+*/]|-\d/.test(this.#masked.slice(this.#at, this.#at + 2)))
      throw new BadSchedule(
        this.#spanSince(from),
        t('A start value is a number or a text, as in x=100. Compute in a write: w1(x=x-30).'),
      );
    const key = this.#bytesAt({ from, to: from + name.length });
    const place = this.#spanSince(valueFrom);
    const value = valueOfLiteral(this.#textAt(place)) ?? this.#bytesAt(place);
    this.#pieces.start.push({ ...this.#spanSince(from), key, value });
    return true;
  }

  /** Returns the transaction that the step at `at` belongs to, based on its table column or else the last `T1:` label. */
  #txnAt(at: number): number | null {
    if (this.#header === null || at < this.#header.index) return this.#labeledTxn;
    const [header] = this.#header;
    const line = this.#lineBefore(at);
    const columnOf = (before: string): number =>
      /[\t|]/.test(header.trim()) ? before.split(/[\t|]/).length : before.length;
    const distanceTo = ({ index }: RegExpExecArray): number =>
      Math.abs(columnOf(header.slice(0, index)) - columnOf(line));
    const names = [...header.matchAll(spelled.HEADER_NAMES)];
    return Number(names.toSorted((a, b) => distanceTo(a) - distanceTo(b))[0]?.[1]);
  }

  /**
   * Sorts the steps by column if the text has one row per transaction, with time running to the right, as in some
   * textbooks. Rows that begin in the same column are treated as a plain list.
   */
  #inRowOrder(): SchedulePieces['steps'] {
    const { steps } = this.#pieces;
    const before = ({ from }: SourceSpan): string => this.#lineBefore(from);
    const rows = [
      ...new Map(steps.toReversed().map((at) => [at.from - before(at).length, at])).values(),
    ];
    const hasCells = rows.every((first) => /[\t|]/.test(before(first)));
    const columnOf = (at: SourceSpan): number =>
      (hasCells ? before(at).split(/[\t|]/) : before(at)).length;
    const isLeftOf = (a: SourceSpan, b: SourceSpan): boolean =>
      columnOf(a) + (hasCells ? 1 : a.to - a.from) <= columnOf(b);
    const isTimeline =
      this.#header === null &&
      rows.length === this.#owners.size &&
      rows.length === new Set(rows.map(({ step }) => step.txn)).size &&
      rows.every((a) => /^\W*T[^:]*\d/.test(before(a))) &&
      rows.every((a) => rows.every((b) => a === b || isLeftOf(a, b) || isLeftOf(b, a)));
    return isTimeline && rows.length > 1
      ? steps.toSorted((a, b) => columnOf(a) - columnOf(b))
      : steps;
  }

  #lineBefore(at: number): string {
    return this.#masked.slice(this.#masked.lastIndexOf('\n', at) + 1, at);
  }

  /** Rejects a table with an empty column, as when text copied from a PDF loses its spacing or has a split header. */
  #checkColumns(): void {
    const { 0: header = '', index: from = 0 } = this.#header ?? {};
    const columns = [...header.matchAll(spelled.HEADER_NAMES)].map(
      ([, txn]) => [Number(txn), { from, to: from + header.length }] as const,
    );
    const isNumbered = this.#pieces.steps.every(({ from: at }) =>
      /^\p{L}+[_{ ]*\d/u.test(this.#masked.slice(at, at + QUOTED_MAX)),
    );
    for (const [txn, place] of this.#header !== null || isNumbered ? columns : this.#owners)
      if (!this.#pieces.steps.some(({ step }) => step.txn === txn))
        throw new BadSchedule(
          place,
          t('The column of {name} is empty. Give each step its number, as in r1(x) w2(x).', {
            name: nameOfTxn(txn),
          }),
        );
  }

  /** Rejects an unused variable that is named after a key. It was probably meant as a write, or as a read's second key. */
  #checkVariables(): void {
    const keyed = this.#pieces.steps.flatMap(({ step }) => ('key' in step ? step : []));
    for (const [variable, place] of this.#unused) {
      const [txn = '', name = ''] = variable.split(' ');
      if (keyed.some(({ key }) => key === bytesOf(name)) || keyed.every((at) => at.txn !== +txn))
        throw new BadSchedule(
          place,
          t('{word} is not read or written here. Give it a step, as in r1(y) or w1(x=x-30).', {
            word: clipped(name, QUOTED_MAX),
          }),
        );
    }
  }

  /** Parses a step such as `r1(x)`, `read(T1, x)` or `commit T1`. Returns false if there is none at this position. */
  #step(): boolean {
    const from = this.#at;
    const [, verb = '', number] = this.#take(spelled.STEP_HEAD) ?? [];
    const does = spelled.VERBS[verb.toLowerCase()];
    if (does === undefined) return false;
    const known = number ?? this.#txnAt(from);
    const isBare = does === null || does === 'begin' || does === 'commit' || does === 'rollback';
    const keyFrom = this.#at;
    const hasBrackets = !isBare && this.#take(spelled.OPENING) !== null;
    if (!isBare && !hasBrackets && (verb.length < 4 || !this.#take(spelled.BARE_KEY))) return false;
    // If the step's transaction is already known, the 1 in `w(1, 10)` is a key rather than a transaction number.
    const mayNameTxn = known === null || this.#masked[this.#at] === 'T';
    const txnMatch = isBare
      ? (this.#take(spelled.OWNER_IN_BRACKETS) ??
        (known === null && this.#take(spelled.OWNER_AFTER)))
      : hasBrackets && mayNameTxn && number === undefined && this.#take(spelled.OWNER_BEFORE_KEY);
    const inside = hasBrackets ? this.#toClosingBracket(from) : this.#spanSince(keyFrom);
    const place = this.#spanSince(from);
    const txnNumber = (txnMatch ? txnMatch[1] : undefined) ?? known;
    if (txnNumber === null)
      throw new BadSchedule(
        place,
        t('This step names no transaction. Add its number, as in r1(x) or c1.'),
      );
    if (does === 'unlock') this.#pieces.hasUnlocks = true;
    if (does === 'unlock' || does === null) return true;
    const txn = Number(txnNumber);
    // In textbooks, `S1(A)` means a shared lock rather than a scan.
    const isShared = verb === 'S' && NAME.test(this.#textAt(inside));
    const step = isBare
      ? { txn, does }
      : this.#keyedStep({ txn, does: isShared ? 'lock' : does }, inside, place);
    const { steps } = this.#pieces;
    this.#isSchedule ||=
      this.#labeledTxn === null ||
      this.#hasScheduleName ||
      (steps.at(-1)?.step.txn !== txn && steps.some((each) => each.step.txn === txn));
    steps.push({ ...place, step });
    return true;
  }

  /** Returns what is inside the brackets, and moves past them. */
  #toClosingBracket(stepFrom: number): SourceSpan {
    const from = this.#at;
    let depth = 1;
    for (const { 0: bracket, index } of this.#masked.slice(from).matchAll(/[()[\]]/g)) {
      depth += '(['.includes(bracket) ? 1 : -1;
      if (depth > 0) continue;
      this.#at = from + index + 1;
      return { from, to: from + index };
    }
    throw new BadSchedule(
      this.#spanSince(stepFrom),
      t('This step’s closing bracket is missing. Write it as in r1(x).'),
    );
  }

  #keyedStep(
    { txn, does }: { txn: number; does: Extract<ScheduleStep, { key: Bytes }>['does'] | 'scan' },
    inside: SourceSpan,
    place: SourceSpan,
  ): ScheduleStep {
    const masked = this.#masked.slice(inside.from, inside.to);
    if (does === 'scan') return { txn, does, ...this.#range(masked, inside.from, place) };
    spelled.KEY_AND_SIGN.lastIndex = 0;
    const [head = '', name = '', sign] = spelled.KEY_AND_SIGN.exec(masked) ?? [];
    const keyFrom = inside.from + head.indexOf(name);
    const key = this.#bytesAt({ from: keyFrom, to: keyFrom + name.length });
    const ifAt = masked.slice(head.length).search(/(?<![\p{L}\p{N}_])if(?![\p{L}\p{N}_])/u);
    const rest = { from: inside.from + head.length, to: inside.to };
    const given = ifAt < 0 ? rest : { from: rest.from, to: rest.from + ifAt };
    const isReading = does === 'read' || does === 'lock';
    const isCompound = /^[+\-*/]=$/.test(sign ?? '');
    if (
      key === '' ||
      (isCompound && (isReading || !NAME.test(name))) ||
      (sign === undefined) !== (this.#textAt(given).trim() === '') ||
      (isReading && ifAt >= 0) ||
      (does === 'delete' && sign !== undefined)
    )
      throw new BadSchedule(
        place,
        t(
          "A step has one key, and a write may add a value and a condition: r1(x), w1(x=5), w1(x=0 if y==1). Put an unusual key in quotes: r1('my key').",
        ),
      );
    if (isReading) {
      this.#variables.delete(`${txn} ${name}`);
      if (sign !== undefined) this.#noteRead(txn, key, given, place);
      return { txn, does, key };
    }
    const written = sign === undefined ? undefined : this.#expression(txn, given);
    const value = isCompound
      ? `${name}${sign?.[0]}${grouped(written ?? '')}`
      : (written ?? (does === 'delete' ? undefined : this.#use(txn, name)));
    const condition = ifAt < 0 ? undefined : this.#expression(txn, { ...rest, from: given.to + 2 });
    return {
      txn,
      does,
      key,
      ...(value !== undefined && { value }),
      ...(condition !== undefined && { condition }),
    };
  }

  #range(masked: string, offset: number, place: SourceSpan): { from: Bytes; to: Bytes } {
    const found = spelled.RANGE.exec(masked)?.indices;
    const [from = '', to = ''] = [found?.[1], found?.[2]].map(
      (at) => at && this.#bytesAt({ from: offset + at[0], to: offset + at[1] }),
    );
    if (found !== undefined && (to === '' || from < to)) return { from, to };
    throw new BadSchedule(
      place,
      t('A scan goes from one key to just before a later one, as in s1(a..m). s1(..) scans all.'),
    );
  }

  /** Handles a read's second argument: an initial value, as in `r1[x=50]`, or a variable name, as in `READ(A,t)`. */
  #noteRead(txn: number, key: Bytes, given: SourceSpan, place: SourceSpan): void {
    const text = this.#textAt(given).trim();
    const value = valueOfLiteral(text);
    const { start, steps } = this.#pieces;
    if (value === null) {
      if (!NAME.test(text) || !NAME.test(textOf(key)))
        throw new BadSchedule(place, t('A read takes only its key, as in r1(x).'));
      this.#variables.set(`${txn} ${text}`, textOf(key));
      if (text !== textOf(key)) this.#unused.set(`${txn} ${text}`, place);
    } else if (
      !start.some((each) => each.key === key) &&
      !steps.some(({ step }) => isChange(step) && step.key === key)
    )
      start.push({ ...place, key, value });
  }

  #use(txn: number, name: string): string | undefined {
    this.#unused.delete(`${txn} ${name}`);
    return this.#variables.get(`${txn} ${name}`);
  }

  /** Returns the expression at `place`, with the transaction's variables replaced by their definitions. */
  #expression(txn: number, place: SourceSpan): string {
    const text = this.#textAt(place)
      .trim()
      .replace(/('(?:[^'\\]|\\.)*')|\s+/gs, (_, kept?: string) => kept ?? ' ');
    const filled = replaceNames(text, (name) => {
      const known = this.#use(txn, name);
      if (known === undefined) return name;
      return name === text ? known : grouped(known);
    });
    if (filled !== '' && filled.length <= PIECE_MAX) return filled;
    throw new BadSchedule(
      { ...place, from: Math.min(place.from, place.to - 1) },
      t('An expression has 1 to {most} characters, as in w1(x=x+10).', { most: PIECE_MAX }),
    );
  }
}

const grouped = (expression: string): string =>
  /^[\p{L}\p{N}_.]+$/u.test(expression) ? expression : `(${expression})`;
