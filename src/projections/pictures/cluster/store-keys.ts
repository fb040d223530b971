// Looks up the writes that one store has applied, has pending in its log, or has just undone. Results are cached until
// the world changes.

import type { Bytes } from '../../../base/bytes.ts';
import { countWhile } from '../../../base/sorted.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { isAlive } from '../../topics/cluster/selectors.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';
import {
  loggedOnePhaseWrites,
  entriesAfter,
  loggedWrites,
  type LoggedWrite,
} from '../../topics/raft/logged-writes.ts';
import { isVersion, newestValue, type KeyVersions } from '../../state/mvcc.ts';
import type { Replica } from '../../state/raft.ts';
import type { AppliedEntry } from '../../state/recovery.ts';
import { pageOf, rowAt, type StoredRow } from '../../state/stored.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld, World } from '../../state/world.ts';

/** How long a key stays highlighted after a write to it is committed or undone. */
export const FRESH_FOR: Micros = 2_000_000;

/** Like `untilChange`, but caches one result for each subject. */
function forEachUntilChange<Subject, Result>(
  compute: (world: StableWorld, subject: Subject) => Result,
): (world: StableWorld, subject: Subject) => Result {
  const resultsOf = untilChange(() => new Map<Subject, Result>());
  return (world, subject) => {
    const results = resultsOf(world);
    if (!results.has(subject)) results.set(subject, compute(world, subject));
    return results.get(subject)!;
  };
}

const MAX_CACHED = 64;

/** Memoizes by the identity of the inputs. Rows are never mutated, so a result holds for any world with the same rows. */
export function untilInputsChange<Result>(): (
  name: string,
  inputs: readonly unknown[],
  compute: () => Result,
) => Result {
  const cache = new Map<string, { inputs: readonly unknown[]; result: Result }>();
  return (name, inputs, compute) => {
    const known = cache.get(name);
    if (
      known?.inputs.length === inputs.length &&
      known.inputs.every((each, i) => each === inputs[i])
    )
      return known.result;
    if (cache.size > MAX_CACHED) cache.clear();
    const result = compute();
    cache.set(name, { inputs: inputs.slice(), result });
    return result;
  };
}

const sortedRows = untilInputsChange<readonly KeyVersions[]>();

/** A store's transactional rows in key order. */
export const versionsOf = forEachUntilChange(({ transactions }, store: NodeId) => {
  const rows = transactions.versions[store] ?? [];
  return sortedRows(store, rows, () => rows.toSorted((a, b) => (a.key < b.key ? -1 : 1)));
});

export function rowOn(world: World, store: NodeId, { space, key }: MapKey): StoredRow | undefined {
  const pages = world.stored[store]?.raw ?? [];
  const rows = space === 'txn' ? versionsOf(world, store) : (pages[pageOf(pages, key)] ?? []);
  return rowAt<StoredRow>(rows, key);
}

export const valueIn = (row: StoredRow): Bytes | null =>
  'lock' in row ? newestValue(row) : row.value;

/** The value pending under the lock: null for a delete, or undefined if the lock changes nothing. */
export function pendingValueIn({ lock, values }: KeyVersions): Bytes | null | undefined {
  if (lock?.lockType !== 'Put') return lock?.lockType === 'Delete' ? null : undefined;
  return lock.shortValue ?? values.find(({ startTs }) => startTs === lock.startTs)?.value;
}

/** The items of a time-ordered list that are within `span` of its last item. */
function tailOf<Item extends { readonly at: Micros }>(list: readonly Item[], span: Micros): Item[] {
  return list.slice(countWhile(list, ({ at }) => at < list.at(-1)!.at - span));
}

/**
 * The newest write, commit and rollback of each key, as first applied by any store. Used to tell a new change from an old
 * one that a replica is catching up on.
 */
export const recentChangesOf = untilChange(({ recovery }) => {
  const recent = {
    raw: new Map<Bytes, AppliedEntry>(),
    commit: new Map<Bytes, AppliedEntry>(),
    rollback: new Map<Bytes, AppliedEntry>(),
  };
  for (const entry of tailOf(recovery.applied, 2 * FRESH_FOR)) {
    const { content, before } = entry;
    for (const [key] of before) recent.raw.set(key, entry);
    if (content.type === 'txn' && (content.does === 'commit' || content.does === 'rollback'))
      for (const key of content.keys) recent[content.does].set(key, entry);
  }
  return recent;
});

/** Checks whether a store applied an entry soon after the first store did, as opposed to replaying it after a restart. */
export const isFreshChange = (
  world: StableWorld,
  store: NodeId,
  at: Micros,
  first?: AppliedEntry,
): boolean =>
  first !== undefined &&
  at >= first.at &&
  at < first.at + FRESH_FOR &&
  first.at >= (world.nodes[store]?.bootedAt ?? 0);

type BySpace<Item> = Readonly<Record<MapKey['space'], ReadonlyMap<Bytes, Item>>>;

/** The newest write to each key that is in the replica's log but not yet applied. */
export const pendingOn = forEachUntilChange((world, replica: Replica): BySpace<LoggedWrite> => {
  const entries = entriesAfter(world, replica, replica.applied);
  const txn = loggedOnePhaseWrites(entries);
  for (const entry of entries) {
    const { content } = entry;
    if (content.type !== 'txn' || content.does !== 'prewrite') continue;
    // Take the values from the client's write buffer, because the journal lists only a prewrite's keys.
    const owner = world.transactions.list.findLast(({ startTs }) => startTs === content.startTs);
    const keys = new Set(content.keys);
    for (const [key, value] of owner?.buffer ?? [])
      if (keys.has(key) && (txn.get(key)?.entry.index ?? 0) < entry.index)
        txn.set(key, { value, entry });
  }
  return { raw: loggedWrites(world, replica, entries), txn };
});

export interface Undone {
  readonly value: Bytes | null;
  readonly at: Micros;
  /** The write was truncated from the log, and not rolled back. */
  readonly isTruncated?: true;
}

const rolledBackOn = forEachUntilChange((world, store: NodeId) => {
  const undone = new Map<Bytes, Undone>();
  const { rollback } = recentChangesOf(world);
  for (const { before, at } of tailOf(world.stored[store]?.changes ?? [], FRESH_FOR)) {
    if (!('lock' in before) || !isFreshChange(world, store, at, rollback.get(before.key))) continue;
    const value = pendingValueIn(before);
    const row = rowAt(versionsOf(world, store), before.key);
    if (value === undefined || row?.lock !== null) continue;
    const newest = row.writes.find(isVersion)?.startTs;
    const isUnchanged = newest === before.writes.find(isVersion)?.startTs;
    if (isUnchanged && newest !== before.lock?.startTs) undone.set(before.key, { value, at });
  }
  return undone;
});

/** The writes last truncated from the replica's log, and the prewrites that its store recently rolled back. */
export const undoneOn = forEachUntilChange((world, replica: Replica): BySpace<Undone> => {
  const { store, log } = replica;
  if (!isAlive(world, store)) return { raw: new Map(), txn: new Map() };
  const { entries = [], at = 0 } = log.removed ?? {};
  const truncated = (writes: ReadonlyMap<Bytes, LoggedWrite>): [Bytes, Undone][] =>
    [...writes].map(([key, { value }]) => [key, { value, at, isTruncated: true }]);
  return {
    raw: new Map(truncated(loggedWrites(world, replica, entries))),
    txn: new Map([...truncated(loggedOnePhaseWrites(entries)), ...rolledBackOn(world, store)]),
  };
});
