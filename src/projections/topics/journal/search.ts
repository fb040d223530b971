// Searches the journal for the records that traces and explanations need. Each search starts from a given position, so
// it stays fast even in a long history.

import { countWhile } from '../../../base/sorted.ts';
import type { Command } from '../../../sim/command.ts';
import type { Violation } from '../../../sim/judges/judge.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { sameId, type RecordId } from '../../../sim/record-id.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import type { EventType as Type, RecordOf } from '../../../sim/judges/record-of.ts';

export type { RecordOf };

/** An index of the journal records that are still available. Each list is ordered from oldest to newest. */
interface Records {
  ofType(type: string): readonly JournalRecord[];
  /** Returns the record at position `n` in the journal, or null if it is not available. */
  numbered(n: number): JournalRecord | null;
  /** All records from this position on are kept. Earlier ones may have been dropped. */
  readonly completeFrom: number;
}

/** The context of a query: the state at the moment of interest, and the records that led to that state. */
export interface Query {
  readonly world: World;
  readonly records: Records;
  /** The moment of interest, if it is later than the world's last record. Unfinished waits are measured up to it. */
  readonly now?: Micros;
  /** The edition (version) of the engine that the cluster runs. The default is the newest. */
  readonly edition?: number;
  /** The edition that the cluster's history began with. The default is `edition`. */
  readonly firstEdition?: number;
  /** The invariant violations that have been detected, if the caller has them. */
  readonly violations?: readonly Violation[];
}

/** Returns the same context with the world's time advanced to `now`. */
export const atNow = (query: Query): Query =>
  query.now === undefined ? query : { ...query, world: { ...query.world, at: query.now } };

/** A store's replica of a Region. */
export interface ReplicaRef {
  readonly store: NodeId;
  readonly region: RegionId;
}

type ReplicaRecord = { id: { node: NodeId }; event: { region: RegionId } };

/** Returns the replica that a record is about. */
export const replicaOf = ({ id, event }: ReplicaRecord): ReplicaRef => ({
  store: id.node,
  region: event.region,
});

export const isOf =
  ({ store, region }: ReplicaRef) =>
  ({ id, event }: ReplicaRecord): boolean =>
    id.node === store && event.region === region;

/** Returns a predicate that matches records whose event has these field values, optionally only on `node`. */
export function having<const Fields extends object>(fields: Fields, node?: NodeId) {
  const names = Object.keys(fields) as (keyof Fields)[];
  return ({ id, event }: { id: RecordId; event: Record<keyof Fields, unknown> }): boolean =>
    (node ?? id.node) === id.node && names.every((name) => event[name] === fields[name]);
}

type Test<T extends Type> = (record: RecordOf<T>) => boolean;

/** A time interval, inclusive at both ends. */
export interface Interval {
  readonly from: Micros;
  readonly to: Micros;
}

export const instantAt = (at: Micros): Interval => ({ from: at, to: at });

export const present = ({ world }: Query): Interval => instantAt(world.at);

/** The upper bound of a search: either a record (exclusive) or a time (inclusive). */
export type Limit = JournalRecord | Micros;

const listOf = <T extends Type>({ records }: Query, type: T): readonly RecordOf<T>[] =>
  records.ofType(type) as readonly RecordOf<T>[];

const countTo = (list: readonly JournalRecord[], limit: Limit): number =>
  countWhile(list, ({ n, at }) => (typeof limit === 'number' ? at <= limit : n < limit.n));

export function last<T extends Type>(
  query: Query,
  type: T,
  limit: Limit,
  test: Test<T> = () => true,
): RecordOf<T> | null {
  const list = listOf(query, type);
  for (let i = countTo(list, limit) - 1; i >= 0; i--) if (test(list[i]!)) return list[i]!;
  return null;
}

/** Returns the first matching record that follows `after`, up to the world's current time. */
export function next<T extends Type>(
  query: Query,
  type: T,
  after: JournalRecord,
  test: Test<T>,
): RecordOf<T> | null {
  const list = listOf(query, type);
  const end = countTo(list, query.world.at);
  for (let i = countWhile(list, ({ n }) => n <= after.n); i < end; i++)
    if (test(list[i]!)) return list[i]!;
  return null;
}

export const newest = <T extends Type>(query: Query, type: T, test: Test<T>): RecordOf<T> | null =>
  last(query, type, query.world.at, test);

export function during<T extends Type>(
  query: Query,
  type: T,
  { from, to }: Interval,
  test: Test<T> = () => true,
): RecordOf<T>[] {
  const list = listOf(query, type);
  return list.slice(countTo(list, from - 1), countTo(list, to)).filter(test);
}

/** Returns the records of a node being killed, being destroyed or panicking during this span, oldest first. */
export const deathsIn = (query: Query, node: NodeId, span: Interval): JournalRecord[] =>
  (['node/killed', 'node/destroyed', 'node/panicked'] as const)
    .flatMap((type) => during(query, type, span, ({ event }) => event.node === node))
    .toSorted((a, b) => a.n - b.n);

/**
 * Finds a record by its type and id. Each node numbers its records in ascending order, so the backward search can stop
 * at the node's first record with an equal or lower number.
 */
export function withId<T extends Type>(
  query: Query,
  type: T,
  limit: Limit,
  id: RecordId | null,
): RecordOf<T> | null {
  if (id === null) return null;
  const found = last(query, type, limit, (each) => each.id.node === id.node && each.id.n <= id.n);
  return found !== null && sameId(found.id, id) ? found : null;
}

export const lastCommand = (
  query: Query,
  limit: Limit,
  test: (command: Command) => boolean,
): RecordOf<'command/given'> | null =>
  last(query, 'command/given', limit, ({ event }) => test(event.command));

export const latest = <R extends JournalRecord>(records: readonly (R | null)[]): R | null =>
  records.reduce((a, b) => (b !== null && (a === null || b.n > a.n) ? b : a), null);

/** Indexes consecutive records for the functions above. `older` has the last ones of each type that came before them. */
export function recordsOf(
  kept: readonly JournalRecord[],
  older: ReadonlyMap<string, readonly JournalRecord[]> = new Map(),
): Records {
  const byType = new Map([...older].map(([type, records]) => [type, [...records]]));
  for (const record of kept) {
    const list = byType.get(record.event.type);
    if (list === undefined) byType.set(record.event.type, [record]);
    else list.push(record);
  }
  return {
    ofType: (type) => byType.get(type) ?? [],
    numbered: (n) => kept[n - (kept[0]?.n ?? 0)] ?? null,
    completeFrom: kept[0]?.n ?? 0,
  };
}
