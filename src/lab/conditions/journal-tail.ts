// The newest records, for conditions and for looking back: bounded, counted by type, and scanned once for each predicate.

import { isTrue } from '../../base/expression-interpreter.ts';
import type { Predicate, Value } from '../../base/expression.ts';
import { countWhile } from '../../base/sorted.ts';
import type { JournalRecord } from '../../sim/record.ts';

/** The newest records, without a gap. */
const KEPT = 50_000;
/** In the lists by type, together. The longest list gives way, so types that come seldom are kept longer than the bulk. */
export const KEPT_BY_TYPE = 150_000;

/** A record as conditions see it: the event's own fields, and `n`, `t` (ms), `node`. */
export type EventView = { readonly [field: string]: Value };

interface OfType {
  /** How many there were in all. */
  total: number;
  /** The newest, oldest first. */
  readonly kept: JournalRecord[];
}

/** What is known of one predicate after the first `seen` records of its type. */
interface Scan {
  seen: number;
  count: number;
  first: JournalRecord | null;
  last: JournalRecord | null;
}

export interface Matches {
  readonly count: number;
  readonly first: EventView | null;
  readonly last: EventView | null;
}

export class JournalTail {
  #newest: JournalRecord[] = [];
  readonly #byType = new Map<string, OfType>();
  /** By the place of the predicate in its expression, then by type. */
  #scans = new WeakMap<object, Map<string, Scan>>();
  #total = 0;
  #keptByType = 0;
  #wholeFrom = 0;

  /** How many records there were, in all and of each type. */
  save() {
    const totals = [...this.#byType].map(([type, { total }]) => [type, total] as const);
    return { total: this.#total, totals };
  }

  /** For a tail that has taken nothing yet: the records before are counted, and not kept. */
  load({ total, totals }: ReturnType<JournalTail['save']>): void {
    this.#total = total;
    this.#wholeFrom = total;
    for (const [type, ofType] of totals) this.#byType.set(type, { total: ofType, kept: [] });
  }

  /** After `load`, takes over what another tail of the same journal still keeps of the records before. */
  recall(other: JournalTail): void {
    const before = (records: readonly JournalRecord[]): JournalRecord[] =>
      records.slice(
        0,
        countWhile(records, ({ n }) => n < this.#total),
      );
    this.#newest = before(other.#newest);
    this.#wholeFrom = Math.min(this.#total, other.#wholeFrom);
    for (const [type, { total }] of this.#byType) {
      const kept = before(other.ofType(type));
      this.#byType.set(type, { total, kept });
      this.#keptByType += kept.length;
    }
  }

  clear(): void {
    this.#newest = [];
    this.#byType.clear();
    this.#scans = new WeakMap();
    this.#total = 0;
    this.#keptByType = 0;
    this.#wholeFrom = 0;
  }

  take(record: JournalRecord): void {
    this.#total = record.n + 1;
    this.#newest.push(record);
    // Cut in pieces: taking one from the front each time would move all the others.
    if (this.#newest.length > KEPT * 1.25) this.#newest.splice(0, this.#newest.length - KEPT);
    const { type } = record.event;
    let ofType = this.#byType.get(type);
    if (ofType === undefined) this.#byType.set(type, (ofType = { total: 0, kept: [] }));
    ofType.total += 1;
    ofType.kept.push(record);
    if (++this.#keptByType > KEPT_BY_TYPE) this.#shortenLongest();
  }

  #shortenLongest(): void {
    const { kept } = [...this.#byType.values()].reduce((a, b) =>
      b.kept.length > a.kept.length ? b : a,
    );
    const dropped = kept.splice(0, Math.ceil(kept.length / 5));
    this.#keptByType -= dropped.length;
    this.#wholeFrom = Math.max(this.#wholeFrom, (dropped.at(-1)?.n ?? -1) + 1);
  }

  /** From this record on, the lists by type lack nothing. */
  get wholeFrom(): number {
    return this.#wholeFrom;
  }

  /** How many records there were in all. */
  get total(): number {
    return this.#total;
  }

  /** The types that have come so far. */
  types(): string[] {
    return [...this.#byType.keys()];
  }

  /** Records from number `n` on, as far as they are kept. */
  since(n: number): readonly JournalRecord[] {
    const first = this.#newest[0]?.n ?? 0;
    return this.#newest.slice(Math.max(0, n - first));
  }

  get first(): number {
    return this.#newest[0]?.n ?? this.#total;
  }

  /** The kept records of a type, oldest first. */
  ofType(type: string): readonly JournalRecord[] {
    return this.#byType.get(type)?.kept ?? [];
  }

  numbered(n: number): JournalRecord | null {
    const recent = this.#newest[n - this.first];
    if (recent !== undefined) return recent;
    for (const { kept } of this.#byType.values()) {
      const found = kept[countWhile(kept, (record) => record.n < n)];
      if (found?.n === n) return found;
    }
    return null;
  }

  /** The events of a type that match. Without a predicate, this covers all that ever happened. */
  matches(type: string, predicate: Predicate | null): Matches {
    const ofType = this.#byType.get(type);
    if (ofType === undefined) return { count: 0, first: null, last: null };
    if (predicate === null)
      return {
        count: ofType.total,
        first: viewOf(ofType.kept[0]),
        last: viewOf(ofType.kept.at(-1)),
      };
    const scan = predicate.closed ? this.#scanOf(predicate, type) : newScan();
    const from = Math.max(0, ofType.kept.length - (ofType.total - scan.seen));
    for (const record of ofType.kept.slice(from)) {
      const view = viewOf(record);
      if (!isTrue(predicate.closed ? predicate.testAlone(view) : predicate.test(view))) continue;
      scan.count += 1;
      scan.first ??= record;
      scan.last = record;
    }
    scan.seen = ofType.total;
    return { count: scan.count, first: viewOf(scan.first), last: viewOf(scan.last) };
  }

  /** A predicate whose value depends on the event alone is asked once for each event. */
  #scanOf(predicate: Predicate, type: string): Scan {
    const scans = this.#scans.get(predicate.site) ?? new Map<string, Scan>();
    this.#scans.set(predicate.site, scans);
    const scan = scans.get(type) ?? newScan();
    scans.set(type, scan);
    return scan;
  }
}

const newScan = (): Scan => ({ seen: 0, count: 0, first: null, last: null });

export function viewOf(record: JournalRecord): EventView;
export function viewOf(record: JournalRecord | null | undefined): EventView | null;
export function viewOf(record: JournalRecord | null | undefined): EventView | null {
  if (record === null || record === undefined) return null;
  const { n, at, id, event } = record;
  // An event may have a `node` of its own; then that is the one meant.
  return { node: id.node, ...event, n, t: at / 1000 } as unknown as EventView;
}
