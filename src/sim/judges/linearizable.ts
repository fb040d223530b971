// Checks whether some order of the operations explains every response. Each operation must take effect between its start
// and its end. Each key is an independent register and is checked separately. The search is Lowe's just-in-time
// linearization ("Testing for linearizability", 2017), a refinement of Wing and Gong's. It processes the starts and ends
// in order, and keeps every state that the key could be in: its value, and which running operations have already taken
// effect. An operation is linearized by the time it ends. If that leaves no valid state, no order explains its response.
// An unfinished operation may take effect at any time or never, and a failed one has no effect. A scan counts as one read
// of each key that it covers; its atomicity is not checked.

import { englishOf, phrase, type Phrase } from '../../base/phrase.ts';
import type { Bytes } from '../../base/bytes.ts';
import { finishSteps, type Steps } from '../../base/steps.ts';
import { printable } from '../../base/printable.ts';
import { Lookahead } from './lookahead.ts';
import type { OperationEntry } from './operation-history.ts';
import { RangeOperations } from './range-operations.ts';
import {
  entriesByKey,
  lastUses,
  registerOps,
  scannedValue,
  type RegisterOp,
  type RegisterStep,
  type RegisterValue,
} from './register.ts';

export type LinearizabilityVerdict =
  | { readonly verdict: 'linearizable' }
  | {
      readonly verdict: 'violated';
      readonly key: Bytes;
      /** The operation whose result no order explains. */
      readonly entry: OperationEntry;
      /** The values that the key could have held while that operation ran. Null means no value. */
      readonly possible: readonly RegisterValue[];
      /** The description of the violation in English, regardless of the UI language. */
      readonly text: string;
      /** The same sentence in a form that the page can translate. */
      readonly says: Phrase;
    }
  /** The search gave up, because there were too many possible orders. */
  | { readonly verdict: 'undecided'; readonly key: Bytes };

/** The maximum number of simultaneous states before the search gives up. */
const STATES_MAX = 100_000;

export interface LinearizabilityOptions {
  /** If false, keys may have held any value before the operation history began. */
  readonly fromEmpty?: boolean;
}

/** Checks every key that the operation history names, in order. */
export const checkLinearizable = (
  operationHistory: readonly OperationEntry[],
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict => finishSteps(checkLinearizableInSteps(operationHistory, options));

export function* checkLinearizableInSteps(
  operationHistory: readonly OperationEntry[],
  options: LinearizabilityOptions,
): Steps<LinearizabilityVerdict> {
  const isRaw = ({ space }: OperationEntry): boolean => space === undefined;
  const raw = yield* checkKeys(operationHistory.filter(isRaw), options);
  if (raw.verdict === 'violated') return raw;
  const txn = yield* checkKeys(
    operationHistory.filter((entry) => !isRaw(entry)),
    options,
  );
  return txn.verdict === 'linearizable' ? raw : txn;
}

/** Checks operations whose keys are all of one kind. */
function* checkKeys(
  operationHistory: readonly OperationEntry[],
  { fromEmpty = true }: LinearizabilityOptions,
): Steps<LinearizabilityVerdict> {
  const byKey = yield* entriesByKey(operationHistory);
  const ranges = new RangeOperations(operationHistory.filter((entry) => 'to' in entry));
  let undecided: LinearizabilityVerdict | null = null;
  for (const key of [...byKey.keys()].toSorted()) {
    const ops = registerOps(key, ranges.joinedWith(key, byKey.get(key) ?? []));
    yield ops.length;
    // Skip a key that was never read, because writes alone are linearizable in any order.
    if (ops.every(({ step }) => step.needs === undefined)) continue;
    const found = yield* checkRegister(ops, fromEmpty ? [null] : initialValues(ops));
    if (found === null) continue;
    if (found === 'too-many') {
      undecided ??= { verdict: 'undecided', key };
      continue;
    }
    const { op, possible } = found;
    const says = explain(key, op, possible);
    return { verdict: 'violated', key, entry: op.entry, possible, text: englishOf(says), says };
  }
  return undecided ?? { verdict: 'linearizable' };
}

/** Lists a register's possible initial values. Only values that a client has seen matter. */
function initialValues(ops: readonly RegisterOp[]): RegisterValue[] {
  const values = new Set<RegisterValue>([null]);
  for (const { step } of ops) if (step.needs !== undefined) values.add(step.needs);
  return [...values];
}

/** One possible state: the value, and the running operations that have taken effect, in ascending order. */
interface State {
  readonly value: RegisterValue;
  readonly done: readonly number[];
}

/** The start or the end of the operation at index `op`. */
interface Moment {
  readonly at: number;
  readonly op: number;
  readonly ends: boolean;
}

/** Null if a valid order exists. Otherwise, the search gave up or found an operation that cannot be linearized. */
type SearchResult =
  | null
  | 'too-many'
  | { readonly op: RegisterOp; readonly possible: RegisterValue[] };

/** Searches with lookahead, which is fast. Lookahead may blame the wrong operation, so a failure is rechecked without it. */
function* checkRegister(
  ops: readonly RegisterOp[],
  initial: readonly RegisterValue[],
): Steps<SearchResult> {
  const decided = yield* searchOrders(ops, initial, Infinity);
  if (decided === null || decided === 'too-many') return decided;
  const blamed = yield* searchOrders(ops, initial, null);
  return blamed === 'too-many' ? yield* bisect(ops, initial) : blamed;
}

/** Finds the first operation that cannot be linearized, by binary search over how much of the history is checked. */
function* bisect(
  ops: readonly RegisterOp[],
  initial: readonly RegisterValue[],
): Steps<SearchResult> {
  let ends = ascending(ops.flatMap(({ end }) => end ?? []));
  let first: SearchResult = 'too-many';
  while (ends.length > 0) {
    const middle = ends.length >> 1;
    const horizon = ends[middle]!;
    const known = ops.filter(({ step, end }) => step.sets !== undefined || end! <= horizon);
    const found = yield* searchOrders(known, initial, horizon);
    first = found ?? first;
    ends = found === null ? ends.slice(middle + 1) : ends.slice(0, middle);
  }
  return first;
}

/** Searches for a valid order. If `horizon` is set, the search uses lookahead and checks the history only up to that time. */
function* searchOrders(
  ops: readonly RegisterOp[],
  initial: readonly RegisterValue[],
  horizon: number | null,
): Steps<SearchResult> {
  const moments: Moment[] = [];
  for (const [op, { call, end }] of ops.entries()) {
    moments.push({ at: call, op, ends: false });
    if (end !== null) moments.push({ at: end, op, ends: true });
  }
  // If one operation starts at the moment another ends, they count as overlapping.
  moments.sort((a, b) => a.at - b.at || Number(a.ends) - Number(b.ends) || a.op - b.op);
  const search = new Search(ops, initial, horizon === null ? null : new Lookahead(ops, horizon));
  for (const { at, op, ends } of moments) {
    if (horizon !== null && at > horizon) break;
    if (!ends) {
      search.begin(op);
      continue;
    }
    const before = yield* search.end(op);
    if (before === 'too-many') return before;
    if (before !== null) return { op: ops[op] as RegisterOp, possible: before };
  }
  return null;
}

class Search {
  readonly #ops: readonly RegisterOp[];
  readonly #uses: ReadonlyMap<RegisterValue, number>;
  readonly #lookahead: Lookahead | null;
  readonly #running = new Set<number>();
  #states = new Map<string, State>();
  /** The end time of the operation that is being processed. */
  #now = 0;

  constructor(
    ops: readonly RegisterOp[],
    initial: readonly RegisterValue[],
    lookahead: Lookahead | null,
  ) {
    this.#ops = ops;
    this.#lookahead = lookahead;
    this.#uses = lastUses(ops);
    for (const [i, value] of initial.entries()) this.#states.set(`${i}`, { value, done: [] });
  }

  begin(op: number): void {
    this.#running.add(op);
  }

  /** Advances the search to the end of `op`. Returns null if `op` can be linearized, or else the key's possible values. */
  *end(op: number): Steps<null | 'too-many' | RegisterValue[]> {
    this.#now = this.#op(op).end ?? this.#now;
    this.#dropIrrelevantOps();
    const next = new Map<string, State>();
    const seen = new Map<string, State>();
    const open: State[] = [];
    const enqueue = (state: State): void => {
      const read = this.#linearizeReads(state);
      const key = this.#keyOf(read);
      if (seen.has(key)) return;
      seen.set(key, read);
      open.push(read);
    };
    for (const state of this.#states.values()) enqueue(state);
    for (let state = open.pop(); state !== undefined; state = open.pop()) {
      if (seen.size > STATES_MAX) return 'too-many';
      yield this.#running.size;
      if (state.done.includes(op)) {
        const { value, done } = state;
        const after = { value, done: done.filter((each) => each !== op) };
        next.set(this.#keyOf(after), after);
        continue;
      }
      if (this.#mustKeepValue(state)) continue;
      for (const other of this.#running)
        if (this.#canGoNext(state, other)) enqueue(this.#linearize(state, other));
    }
    this.#running.delete(op);
    this.#states = next;
    return next.size > 0 ? null : this.#possibleValues(seen.values());
  }

  #op(op: number): RegisterOp {
    return this.#ops[op] as RegisterOp;
  }

  /** Whether an operation that has not ended yet could still have seen this value. */
  #isUsed(value: RegisterValue): boolean {
    return (this.#uses.get(value) ?? -1) >= this.#now;
  }

  /** Returns a key for deduplicating states. Values that no remaining operation reads are treated as equal. */
  #keyOf({ value, done }: State): string {
    if (!this.#isUsed(value)) return done.join();
    return value === null ? `${done.join()} -` : `${done.join()} =${value}`;
  }

  /** Drops operations that never end and that nothing depends on, since their outcome no longer matters. */
  #dropIrrelevantOps(): void {
    const useless = [...this.#running].filter((op) => {
      const { end, step } = this.#op(op);
      return end === null && !(step.sets !== undefined && this.#isUsed(step.sets));
    });
    if (useless.length === 0) return;
    for (const op of useless) this.#running.delete(op);
    const states = [...this.#states.values()];
    this.#states.clear();
    for (const { value, done } of states) {
      const state = { value, done: done.filter((op) => !useless.includes(op)) };
      this.#states.set(this.#keyOf(state), state);
    }
  }

  /** Linearizes every pending read that matches the current value. This is always safe, because reads change nothing. */
  #linearizeReads({ value, done }: State): State {
    const reads: number[] = [];
    for (const op of this.#running) {
      const { step } = this.#op(op);
      if (step.sets === undefined && !done.includes(op) && allows(step, value)) reads.push(op);
    }
    return { value, done: reads.length === 0 ? done : ascending([...done, ...reads]) };
  }

  /** Checks whether the value must not be overwritten yet, because a later operation reads it and no write can restore it. */
  #mustKeepValue({ value, done }: State): boolean {
    if (this.#lookahead?.isAwaited(value, this.#now) !== true) return false;
    return [...this.#running].every((op) => this.#op(op).step.sets !== value || done.includes(op));
  }

  /** Whether the operation can take effect next and is worth trying. */
  #canGoNext({ value, done }: State, op: number): boolean {
    const { step, end } = this.#op(op);
    if (step.sets === undefined || done.includes(op) || !allows(step, value)) return false;
    // Linearize an unanswered write only if a pending operation needs its value.
    if (end === null && !this.#isWanted(step.sets, done, op)) return false;
    return !this.#hasEarlierEquivalent(done, op);
  }

  #isWanted(value: RegisterValue, done: readonly number[], by: number): boolean {
    for (const op of this.#running)
      if (op !== by && this.#op(op).step.needs === value && !done.includes(op)) return true;
    return false;
  }

  /** Checks for a pending operation with the same effect that ends earlier. Trying only that one avoids redundant orders. */
  #hasEarlierEquivalent(done: readonly number[], op: number): boolean {
    const { step, end } = this.#op(op);
    for (const other of this.#running) {
      if (other === op || done.includes(other)) continue;
      const duplicate = this.#op(other);
      if (duplicate.step.sets !== step.sets || duplicate.step.needs !== step.needs) continue;
      if (duplicate.end === end ? other < op : (duplicate.end ?? Infinity) < (end ?? Infinity))
        return true;
    }
    return false;
  }

  /** Linearizes `op`. Pending writes whose values are not needed later go just before it, along with their reads. */
  #linearize({ value, done }: State, op: number): State {
    const { step } = this.#op(op);
    let placed = [...done, op];
    if (step.needs === undefined) {
      for (const other of this.#running) {
        const hidden = this.#op(other).step;
        if (hidden.needs !== undefined || hidden.sets === undefined || other === op) continue;
        if (done.includes(other)) continue;
        if (!this.#isUsed(hidden.sets)) placed.push(other);
        else if (this.#lookahead?.hasAllReaders(hidden.sets, this.#now) === true)
          placed = [...this.#linearizeReads({ value: hidden.sets, done: placed }).done, other];
      }
    }
    return { value: step.sets === undefined ? value : step.sets, done: ascending(placed) };
  }

  /** Returns the values of these states, and those that the running operations could write. */
  #possibleValues(states: Iterable<State>): RegisterValue[] {
    const values = new Set<RegisterValue>();
    for (const { value, done } of states) {
      values.add(value);
      for (const op of this.#running) {
        const { step } = this.#op(op);
        if (step.sets !== undefined && !done.includes(op) && allows(step, value))
          values.add(step.sets);
      }
    }
    return [...values];
  }
}

const ascending = (numbers: number[]): number[] => numbers.toSorted((a, b) => a - b);

const allows = ({ needs, refuses }: RegisterStep, value: RegisterValue): boolean =>
  (needs === undefined || needs === value) && (refuses === undefined || refuses !== value);

const quoted = (value: RegisterValue): Phrase | string =>
  value === null ? phrase('nothing (context: no value)') : `"${printable(value)}"`;

const either = (one: Phrase | string, other: Phrase | string): Phrase =>
  phrase('{one} or {other}', { one, other });

function explain(key: Bytes, { entry }: RegisterOp, possible: readonly RegisterValue[]): Phrase {
  const { client } = entry;
  const [first = '', ...rest] = possible.map(quoted);
  const values = rest.reduce(either, first);
  const could = phrase('At that time {key} could only be {values}.', { key: quoted(key), values });
  switch (entry.operation) {
    case 'get':
      return phrase('{client} read {key} and got {value}. {could}', {
        client,
        key: quoted(key),
        value: quoted(entry.value),
        could,
      });
    case 'scan':
      return phrase('{client} scanned {key} and got {value}. {could}', {
        client,
        key: quoted(key),
        value: quoted(scannedValue(entry, key)),
        could,
      });
    case 'cas':
      return entry.succeeded === true
        ? phrase('{client} swapped {key}, because it was {expected}. {could}', {
            client,
            key: quoted(key),
            expected: quoted(entry.expected),
            could,
          })
        : phrase('{client} did not swap {key}, because it was {found}. {could}', {
            client,
            key: quoted(key),
            found: quoted(entry.found),
            could,
          });
    // Unreachable in practice: these operations have no precondition, so they can always be linearized.
    case 'put':
    case 'delete':
    case 'delete-range':
      return could;
  }
}
