// Holds a bounded number of the newest journal records, for conditions and history queries. Records are counted by type
// and scanned only once per predicate.

import { isTrue } from '../../base/expression-interpreter.ts';
import type { PredicateArg, Value } from '../../base/expression.ts';
import { countWhile } from '../../base/sorted.ts';
import { RecordBuffer, weightOf } from '../../sim/record-buffer.ts';
import type { JournalRecord } from '../../sim/record.ts';

/** The weight of the consecutive recent records to retain. An ordinary record weighs 1. */
const KEPT = 50_000;
/** The combined weight of the per-type lists. The heaviest list is trimmed first, so rare types are retained longer. */
export const KEPT_BY_TYPE = 150_000;

/** A journal record as exposed to conditions: the event's fields, plus its number `n`, time `t` (ms) and `node`. */
export type EventView = { readonly [field: string]: Value };

interface TypeRecords {
  /** The total count, including discarded records. */
  total: number;
  readonly kept: RecordBuffer;
}

/** A predicate's cached result for the first `seen` records of one event type. */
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
  #newest = new RecordBuffer();
  readonly #byType = new Map<string, TypeRecords>();
  /** Cached predicate results, keyed by the predicate's syntax tree node and then by event type. */
  #scans = new WeakMap<object, Map<string, Scan>>();
  #total = 0;
  #totalWeight = 0;
  #keptByType = 0;
  #completeFrom = 0;

  /** Returns the record counts, overall and per type. */
  save() {
    const totals = [...this.#byType].map(([type, { total }]) => [type, total] as const);
    return { total: this.#total, totalWeight: this.#totalWeight, totals };
  }

  /** Restores the counts, but not the records, into an empty `JournalTail`. */
  load({ total, totalWeight, totals }: ReturnType<JournalTail['save']>): void {
    this.#total = total;
    this.#totalWeight = totalWeight;
    this.#completeFrom = total;
    for (const [type, ofType] of totals)
      this.#byType.set(type, { total: ofType, kept: new RecordBuffer() });
  }

  /** Refills the records after `load`, by copying whatever another `JournalTail` of the same journal still retains. */
  recall(other: JournalTail): void {
    this.#newest = other.#newest.before(this.#total);
    this.#completeFrom = Math.min(this.#total, other.#completeFrom);
    for (const [type, { total }] of this.#byType) {
      const kept = other.#byType.get(type)?.kept.before(this.#total) ?? new RecordBuffer();
      this.#byType.set(type, { total, kept });
      this.#keptByType += kept.weight;
    }
  }

  clear(): void {
    this.#newest = new RecordBuffer();
    this.#byType.clear();
    this.#scans = new WeakMap();
    this.#total = 0;
    this.#totalWeight = 0;
    this.#keptByType = 0;
    this.#completeFrom = 0;
  }

  take(record: JournalRecord): void {
    this.#total = record.n + 1;
    const weight = weightOf(record);
    this.#totalWeight += weight;
    this.#newest.push(record, weight);
    if (this.#newest.weight > KEPT * 1.25) this.#newest.drop(this.#newest.weight - KEPT);
    const { type } = record.event;
    let ofType = this.#byType.get(type);
    if (ofType === undefined)
      this.#byType.set(type, (ofType = { total: 0, kept: new RecordBuffer() }));
    ofType.total += 1;
    ofType.kept.push(record, weight);
    this.#keptByType += weight;
    while (this.#keptByType > KEPT_BY_TYPE) this.#shortenHeaviest();
  }

  #shortenHeaviest(): void {
    const { kept } = [...this.#byType.values()].reduce((a, b) =>
      b.kept.weight > a.kept.weight ? b : a,
    );
    const before = kept.weight;
    const dropped = kept.drop(Math.ceil(before / 5));
    this.#keptByType -= before - kept.weight;
    this.#completeFrom = Math.max(this.#completeFrom, (dropped.at(-1)?.n ?? -1) + 1);
  }

  /** The record number from which the per-type lists are complete. */
  get completeFrom(): number {
    return this.#completeFrom;
  }

  /** The total number of records, including discarded ones. */
  get total(): number {
    return this.#total;
  }

  /** The weight of all records, including discarded ones. */
  get totalWeight(): number {
    return this.#totalWeight;
  }

  types(): string[] {
    return [...this.#byType.keys()];
  }

  /** Returns the retained records from number `n` onward. */
  since(n: number): readonly JournalRecord[] {
    return this.#newest.records.slice(Math.max(0, n - this.first));
  }

  /** The number of the oldest record that `since` can return. */
  get first(): number {
    return this.#newest.records[0]?.n ?? this.#total;
  }

  /** Returns the retained records of a type, oldest first. */
  ofType(type: string): readonly JournalRecord[] {
    return this.#byType.get(type)?.kept.records ?? [];
  }

  numbered(n: number): JournalRecord | null {
    const recent = this.#newest.records[n - this.first];
    if (recent !== undefined) return recent;
    for (const { kept } of this.#byType.values()) {
      const found = kept.records[countWhile(kept.records, (record) => record.n < n)];
      if (found?.n === n) return found;
    }
    return null;
  }

  /** Counts the events of a type that match, and returns the first and last. With no predicate, discarded events count too. */
  matches(type: string, predicate: PredicateArg | null): Matches {
    const ofType = this.#byType.get(type);
    if (ofType === undefined) return { count: 0, first: null, last: null };
    const { records } = ofType.kept;
    if (predicate === null)
      return {
        count: ofType.total,
        first: viewOf(records[0]),
        last: viewOf(records.at(-1)),
      };
    const scan = predicate.closed ? this.#scanOf(predicate, type) : newScan();
    const firstUnscanned = Math.max(0, records.length - (ofType.total - scan.seen));
    for (const record of records.slice(firstUnscanned)) {
      const view = viewOf(record);
      if (!isTrue(predicate.closed ? predicate.testAlone(view) : predicate.test(view))) continue;
      scan.count += 1;
      scan.first ??= record;
      scan.last = record;
    }
    scan.seen = ofType.total;
    return { count: scan.count, first: viewOf(scan.first), last: viewOf(scan.last) };
  }

  /** Returns the cached scan for a `closed` predicate, which depends only on the event, so that each is tested once. */
  #scanOf(predicate: PredicateArg, type: string): Scan {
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
  // An event's own `node` field overrides the node that recorded it.
  return { node: id.node, ...event, n, t: at / 1000 } as unknown as EventView;
}
