// Versions and timestamps, from what stores have applied and what PD tells.

import { isInRange, type Bytes, type BytesRange } from '../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { encodeKey } from '../../tikv/mvcc/key.ts';
import type { PdEvent } from '../../tikv/pd/event.ts';
import type { RaftstoreEvent } from '../../tikv/raftstore/event.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import type { RegionTxnEvent } from '../../tikv/txn/message.ts';
import {
  COLLECTED_KEPT,
  isVersion,
  KEYS_KEPT,
  TIMESTAMPS_KEPT,
  VERSIONS_KEPT,
  valueOf,
  type KeyVersions,
  type LockRow,
  type Transactions,
  type WriteRow,
} from '../state/mvcc.ts';
import { foldCollected, foldUnlocked } from './fold-transactions.ts';
import { removeRow, rowOf, setRow } from './keyed-rows.ts';
import { own, type Own } from '../state/copy-on-write.ts';
import type { World } from '../state/world.ts';

/** A store has removed all versions and locks of a range. */
export function foldRangeGone(world: World, at: Micros, node: NodeId, range: BytesRange): void {
  const all = world.transactions.versions[node] ?? [];
  for (const { key, lock } of all)
    if (lock !== null && isInRange(key, range)) foldUnlocked(world, at, key, lock.startTs);
  if (all.length > 0) ownVersions(world)[node] = all.filter(({ key }) => !isInRange(key, range));
}

/** These rows are on the store's disk after all. They replace what it has applied to their keys since. */
export function foldReturned(world: World, node: NodeId, rows: readonly KeyVersions[]): void {
  const returned = new Set(rows.map(({ key }) => key));
  const others = (world.transactions.versions[node] ?? []).filter(({ key }) => !returned.has(key));
  ownVersions(world)[node] = [...rows, ...others].slice(-KEYS_KEPT);
}

/** A store has applied a change of a key's versions. Other events of the chapter change nothing here. */
export function foldVersions(world: World, at: Micros, node: NodeId, event: RegionTxnEvent): void {
  if (event.type === 'mvcc/range-deleted') return foldRangeGone(world, at, node, event);
  if (!CHANGES.includes(event.type) || !('key' in event)) return;
  const { region, key } = event;
  const versions = versionsOf(world, node, key);
  versions.region = region;
  versions.changedAt = at;
  switch (event.type) {
    case 'mvcc/lock-written':
      versions.lock = lockRowOf(event);
      return;
    case 'mvcc/lock-removed':
      if (versions.lock !== null) foldUnlocked(world, at, key, versions.lock.startTs);
      versions.lock = null;
      return;
    case 'mvcc/write-written':
      putRow(versions, 'writes', writeRowOf(event), (each) => each.commitTs);
      return;
    case 'mvcc/write-removed':
      for (const { commitTs, startTs } of versions.writes)
        if (commitTs === event.commitTs) foldCollected(world, at, key, startTs);
      noteCollected(versions, (write) => write.commitTs === event.commitTs);
      versions.writes = versions.writes.filter(({ commitTs }) => commitTs !== event.commitTs);
      return;
    case 'mvcc/value-written':
      putRow(
        versions,
        'values',
        { startTs: event.startTs, value: event.value },
        (each) => each.startTs,
      );
      return;
    case 'mvcc/value-removed':
      noteCollected(versions, (write) => write.startTs === event.startTs);
      versions.values = versions.values.filter(({ startTs }) => startTs !== event.startTs);
      return;
    default:
      return;
  }
}

// These two name each field, because a rest pattern is many times slower, and every replica reports every key.

const lockRowOf = (lock: LockRow): LockRow => ({
  lockType: lock.lockType,
  primary: lock.primary,
  startTs: lock.startTs,
  ttl: lock.ttl,
  forUpdateTs: lock.forUpdateTs,
  minCommitTs: lock.minCommitTs,
  txnSize: lock.txnSize,
  useAsyncCommit: lock.useAsyncCommit,
  secondaries: lock.secondaries,
  rollbackTs: lock.rollbackTs,
  shortValue: lock.shortValue,
});

const writeRowOf = (write: WriteRow): WriteRow => ({
  commitTs: write.commitTs,
  startTs: write.startTs,
  writeType: write.writeType,
  protected: write.protected,
  overlappedRollback: write.overlappedRollback,
  gcFence: write.gcFence,
  shortValue: write.shortValue,
});

/** Only garbage collection removes a Put or a Delete. A long value is noted with whichever of its two records goes first. */
function noteCollected(versions: Own<KeyVersions>, isRemoved: (write: WriteRow) => boolean): void {
  const write = versions.writes.find((each) => isVersion(each) && isRemoved(each));
  if (write === undefined) return;
  const { commitTs, startTs, writeType } = write;
  if (versions.collected.some((each) => each.commitTs === commitTs)) return;
  const value = writeType === 'Put' ? valueOf(versions, write) : null;
  versions.collected = [...versions.collected, { commitTs, startTs, value }]
    .toSorted((a, b) => Number(b.commitTs) - Number(a.commitTs))
    .slice(0, COLLECTED_KEPT);
}

const CHANGES: readonly string[] = [
  'mvcc/lock-written',
  'mvcc/lock-removed',
  'mvcc/write-written',
  'mvcc/write-removed',
  'mvcc/value-written',
  'mvcc/value-removed',
];

/** The rows of a key, made the newest of its store; of too many keys the one that changed first goes. */
function versionsOf(world: World, node: NodeId, key: Bytes): Own<KeyVersions> {
  const all = ownVersions(world);
  const store = all[node] === undefined ? [] : own(world, all, node);
  all[node] = store;
  const found = rowOf(store, key);
  if (found !== undefined) removeRow(store, found);
  const kept = found === undefined ? newVersions(key) : { ...found };
  setRow(store, kept);
  if (store.length > KEYS_KEPT) removeRow(store, store[0]!);
  return kept;
}

const ownVersions = (world: World): Own<Transactions['versions']> =>
  own(world, own(world, world, 'transactions'), 'versions');

const newVersions = (key: Bytes): KeyVersions => ({
  key,
  region: 0,
  lock: null,
  writes: [],
  values: [],
  collected: [],
  dropped: 0,
  changedAt: 0,
});

function putRow<Name extends 'writes' | 'values'>(
  versions: Own<KeyVersions>,
  name: Name,
  row: KeyVersions[Name][number],
  tsOf: (row: KeyVersions[Name][number]) => number | 'max',
): void {
  const rows = versions[name] as KeyVersions[Name][number][];
  const others = rows.filter((each) => tsOf(each) !== tsOf(row));
  const place = others.findIndex((each) => Number(tsOf(each)) < Number(tsOf(row)));
  others.splice(place < 0 ? others.length : place, 0, row);
  if (others.length > VERSIONS_KEPT) {
    others.length = VERSIONS_KEPT;
    if (name === 'writes') versions.dropped += 1;
  }
  versions[name] = others as KeyVersions[Name];
}

/** Timestamps are shown by their place in the order in which PD gave them out. */
export function foldTimestamps(world: World, event: PdEvent): void {
  if (event.type !== 'pd/tso-given') return;
  const given = own(world, own(world, world, 'transactions'), 'given');
  const { timestamp, count } = event;
  const before = world.pd.given - count;
  for (let i = Math.max(0, count - TIMESTAMPS_KEPT); i < count; i++)
    given.push({ timestamp: timestamp - count + 1 + i, n: before + i + 1 });
  while (given.length > TIMESTAMPS_KEPT) given.shift();
}

/**
 * A snapshot has replaced a store's data. It tells no single version, so each key is taken from the replica that has
 * applied most: what that one has beyond the snapshot the store learns from its log in a moment. The Region may have been
 * split since on those replicas, or here while this store had no part in it: only the keys say what is the Region's.
 */
export function foldInstalled(world: World, node: NodeId, region: Region): void {
  const { versions } = world.transactions;
  const isInside = ({ key }: KeyVersions) => regionHolds(region, encodeKey(key));
  const found = new Map<Bytes, Held>();
  for (const [store, all] of Object.entries(versions)) {
    if (store === node) continue;
    for (const rows of all.filter(isInside)) {
      const other = found.get(rows.key);
      if (other === undefined || isAhead(world, { rows, store }, other))
        found.set(rows.key, { rows, store });
    }
  }
  const copied = [...found.values()].map(({ rows }) => ({ ...rows, region: region.id }));
  const kept = (versions[node] ?? []).filter(
    (rows) => rows.region !== region.id && !isInside(rows),
  );
  if (kept.length + copied.length > 0)
    ownVersions(world)[node] = [...kept, ...copied].slice(-KEYS_KEPT);
}

interface Held {
  readonly rows: KeyVersions;
  readonly store: NodeId;
}

/** Of two replicas that hold a key: who has applied a later split, or more of the same Region. */
function isAhead(world: World, a: Held, b: Held): boolean {
  const replicaOf = ({ rows, store }: Held) => world.replicas[store]?.[rows.region];
  const one = replicaOf(a);
  const other = replicaOf(b);
  const later = (one?.described?.epoch.version ?? 0) - (other?.described?.epoch.version ?? 0);
  return later === 0 ? (one?.applied ?? 0) > (other?.applied ?? 0) : later > 0;
}

/** A disk is gone with its versions. */
export function foldDestroyed(world: World, node: NodeId): void {
  delete ownVersions(world)[node];
}

/** A store has no replica of the Region any more, and no data of it. */
export function foldRemoved(world: World, node: NodeId, region: RegionId): void {
  const { versions } = world.transactions;
  const kept = versions[node]?.filter((rows) => rows.region !== region);
  if (kept !== undefined) ownVersions(world)[node] = kept;
}

/** A store has applied a split: the keys of a part are that part's from here on, as far as this store knows. */
export function foldSplitVersions(
  world: World,
  node: NodeId,
  { region, regions, skipped }: Extract<RaftstoreEvent, { type: 'raftstore/region-split' }>,
): void {
  const partOf = (key: Bytes): RegionId => {
    const encoded = encodeKey(key);
    return regions.find((part) => regionHolds(part, encoded))?.id ?? region;
  };
  const all = world.transactions.versions[node] ?? [];
  if (all.some((rows) => rows.region === region))
    ownVersions(world)[node] = all.map((rows) =>
      rows.region === region ? { ...rows, region: partOf(rows.key) } : rows,
    );
  for (const part of skipped) foldRemoved(world, node, part);
}

/** A store has applied CommitMerge: the keys of the source are the target's from here on. */
export function foldMergedVersions(
  world: World,
  node: NodeId,
  { region, source }: Extract<RaftstoreEvent, { type: 'raftstore/region-merged' }>,
): void {
  const all = world.transactions.versions[node] ?? [];
  if (all.some((rows) => rows.region === source.id))
    ownVersions(world)[node] = all.map((rows) =>
      rows.region === source.id ? { ...rows, region } : rows,
    );
}
