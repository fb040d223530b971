// Applies MVCC events to the `World`: the versions and locks that each store has applied, and the timestamps that PD
// has issued.

import { isInRange, type Bytes, type BytesRange } from '../../base/bytes.ts';
import type { EventOfType } from '../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { encodeKey } from '../../tikv/mvcc/key.ts';
import type { PdEvent } from '../../tikv/pd/event.ts';
import { regionHolds } from '../../tikv/raftstore/region.ts';
import {
  COLLECTED_KEPT,
  isVersion,
  TIMESTAMPS_KEPT,
  VERSIONS_KEPT,
  valueOf,
  type KeyVersions,
  type LockRow,
  type WriteRow,
} from '../state/mvcc.ts';
import { foldCollected, foldUnlocked } from './fold-transactions.ts';
import { sharePosition } from './plain-write-positions.ts';
import { rowByKey } from './keyed-rows.ts';
import { noteChange, noVersions, ownStored, ownVersions, storeRow } from './stored-rows.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import type { World } from '../state/world.ts';

/** Stores a row under index `applied + 1`, because a store reports an entry's rows before it reports applying it. */
function applyRow(world: World, node: NodeId, region: RegionId, row: KeyVersions): void {
  const replica = world.replicas[node]?.[region];
  noteChange(world, replica, (replica?.applied ?? 0) + 1, storeRow(world, node, row));
}

/** Removes all of a store's versions and locks in a range. `region` is unset if the deletion bypassed the Raft log. */
export function foldRangeGone(
  world: World,
  at: Micros,
  node: NodeId,
  range: BytesRange & { readonly region?: RegionId },
): void {
  const all = world.transactions.versions[node] ?? [];
  for (const { key, lock } of all.filter((row) => isInRange(row.key, range))) {
    const where = { store: node, region: range.region };
    if (lock !== null) foldUnlocked(world, at, { key, startTs: lock.startTs }, where);
    applyRow(world, node, range.region ?? 0, noVersions(key));
  }
}

/** Restores rows that turned out to still be on disk. They replace any later changes to their keys. */
export function restoreRows(world: World, node: NodeId, rows: readonly KeyVersions[]): void {
  const stored = ownStored(world, node);
  for (const row of rows) storeRow(world, node, row);
  stored.changes = stored.changes.filter(
    ({ at, before }) => !('lock' in before) || at <= (rowByKey(rows, before.key)?.changedAt ?? at),
  );
}

type RowEvent = EventOfType<`mvcc/${'lock' | 'write' | 'value'}-${'written' | 'removed'}`>;

/** Applies a store's change to a key's versions. */
export function foldVersions(world: World, at: Micros, node: NodeId, event: RowEvent): void {
  const { region, key } = event;
  const found = rowByKey(world.transactions.versions[node] ?? [], key);
  const versions: Writable<KeyVersions> = found === undefined ? noVersions(key) : { ...found };
  versions.region = region;
  versions.changedAt = at;
  applyRow(world, node, region, versions);
  switch (event.type) {
    case 'mvcc/lock-written':
      versions.lock = lockRowOf(event);
      return;
    case 'mvcc/lock-removed':
      if (versions.lock !== null)
        foldUnlocked(world, at, { key, startTs: versions.lock.startTs }, { store: node, region });
      versions.lock = null;
      return;
    case 'mvcc/write-written':
      putRow(versions, 'writes', writeRowOf(event), (each) => each.commitTs);
      // A new leader's first write commits just above the leader's own timestamp, if that is the later one.
      if (event.isAutocommit)
        sharePosition(world, (each) => each.isStores && each.timestamp + 1 === event.commitTs);
      return;
    case 'mvcc/write-removed':
      for (const { commitTs, startTs } of versions.writes)
        if (commitTs === event.commitTs) foldCollected(world, at, key, startTs);
      noteCollected(versions, (write) => write.commitTs === event.commitTs);
      versions.writes = versions.writes.filter(({ commitTs }) => commitTs !== event.commitTs);
      return;
    case 'mvcc/value-written': {
      const row = { startTs: event.startTs, value: event.value };
      return putRow(versions, 'values', row, (each) => each.startTs);
    }
    case 'mvcc/value-removed':
      noteCollected(versions, (write) => write.startTs === event.startTs);
      versions.values = versions.values.filter(({ startTs }) => startTs !== event.startTs);
  }
}

// `lockRowOf` and `writeRowOf` copy field by field, because a rest pattern is many times slower and this is a hot path.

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
  ...(write.isAutocommit && { isAutocommit: true }),
});

/**
 * Marks a Put or Delete version as garbage-collected, since only GC removes one. A long value is stored as two rows, so
 * the version is marked as soon as the first is removed.
 */
function noteCollected(
  versions: Writable<KeyVersions>,
  isRemoved: (write: WriteRow) => boolean,
): void {
  const write = versions.writes.find((each) => isVersion(each) && isRemoved(each));
  if (write === undefined) return;
  const { commitTs, startTs, writeType } = write;
  if (versions.collected.some((each) => each.commitTs === commitTs)) return;
  const value = writeType === 'Put' ? valueOf(versions, write) : null;
  versions.collected = [...versions.collected, { commitTs, startTs, value }]
    .toSorted((a, b) => Number(b.commitTs) - Number(a.commitTs))
    .slice(0, COLLECTED_KEPT);
}

/** Inserts or replaces a row, keeping the list sorted newest first and within `VERSIONS_KEPT`. */
function putRow<Name extends 'writes' | 'values'>(
  versions: Writable<KeyVersions>,
  name: Name,
  row: KeyVersions[Name][number],
  tsOf: (row: KeyVersions[Name][number]) => number | 'max',
): void {
  const rows = versions[name] as KeyVersions[Name][number][];
  const others = rows.filter((each) => tsOf(each) !== tsOf(row));
  const index = others.findIndex((each) => Number(tsOf(each)) < Number(tsOf(row)));
  others.splice(index < 0 ? others.length : index, 0, row);
  if (others.length > VERSIONS_KEPT) {
    others.length = VERSIONS_KEPT;
    if (name === 'writes') versions.dropped += 1;
  }
  versions[name] = others as KeyVersions[Name];
}

/** Numbers the timestamps in the order that PD issued them. Loom displays that number instead of the timestamp. */
export function foldTimestamps(world: World, event: PdEvent): void {
  if (event.type !== 'pd/tso-given' || event.isRoutine) return;
  const given = own(world, own(world, world, 'transactions'), 'given');
  const { timestamp, count } = event;
  const before = world.pd.given - count;
  const taker = world.nodes[event.to]?.kind === 'store' && ({ isStores: true } as const);
  for (let i = Math.max(0, count - TIMESTAMPS_KEPT); i < count; i++)
    given.push({ timestamp: timestamp - count + 1 + i, n: before + i + 1, ...taker });
  while (given.length > TIMESTAMPS_KEPT) given.shift();
}

/** Forgets the versions on a destroyed disk. */
export function foldDestroyed(world: World, node: NodeId): void {
  delete ownVersions(world)[node];
}

/**
 * Drops a store's rows for a Region, either permanently or to make way for the snapshot at `index`. Call this while the
 * replica still exists.
 */
export function foldRemoved(
  world: World,
  node: NodeId,
  region: RegionId,
  index = Number.MAX_SAFE_INTEGER,
): void {
  const { [region]: replica, ...rest } = world.replicas[node] ?? {};
  const others = Object.values(rest);
  const rows = world.transactions.versions[node] ?? [];
  for (const row of rows.filter((each) => each.region === region)) {
    // Keep the row if another replica on this store now covers it. A store that lost power may have persisted a split
    // without reporting it.
    const bound = encodeKey(row.key);
    const successor = others.find(({ described }) => described && regionHolds(described, bound));
    if (successor !== undefined) storeRow(world, node, { ...row, region: successor.region });
    else noteChange(world, replica, index, storeRow(world, node, noVersions(row.key)));
  }
}

/** Reassigns a store's rows to the new Regions after it applies a split. */
export function foldSplitVersions(
  world: World,
  node: NodeId,
  { region, regions, skipped }: EventOfType<'raftstore/region-split'>,
): void {
  const partOf = (key: Bytes): RegionId => {
    const encoded = encodeKey(key);
    return regions.find((part) => regionHolds(part, encoded))?.id ?? region;
  };
  reassignRows(world, node, region, partOf);
  for (const part of skipped) foldRemoved(world, node, part);
}

/** Reassigns a store's rows from the source to the target after it applies CommitMerge. */
export function foldMergedVersions(
  world: World,
  node: NodeId,
  { region, source }: EventOfType<'raftstore/region-merged'>,
): void {
  reassignRows(world, node, source.id, () => region);
}

function reassignRows(
  world: World,
  node: NodeId,
  from: RegionId,
  to: (key: Bytes) => RegionId,
): void {
  const all = world.transactions.versions[node] ?? [];
  if (all.some((rows) => rows.region === from))
    ownVersions(world)[node] = all.map((rows) =>
      rows.region === from ? { ...rows, region: to(rows.key) } : rows,
    );
}
