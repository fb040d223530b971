// Lists the keys in a range, and the state of each key on each replica, for the cluster picture.

import type { Bytes } from '../../../base/bytes.ts';
import { countWhile } from '../../../base/sorted.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds, regionsOverlap, type Bounds } from '../../../tikv/raftstore/region.ts';
import { isAlive, leaderOf, replicasOf } from '../../topics/cluster/selectors.ts';
import { mapRegions, regionAt } from '../../topics/cluster/region-map.ts';
import type { Writable } from '../../state/copy-on-write.ts';
import { isVersion, type KeyVersions } from '../../state/mvcc.ts';
import type { Replica } from '../../state/raft.ts';
import { writesIn } from '../../state/recovery.ts';
import { SETUP_TXN } from '../../state/samples.ts';
import { rawRowsIn, rowAt, rowsIn, spaceOf, TXN_KEYS, type StoredRow } from '../../state/stored.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld, World } from '../../state/world.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';
import { isSetupEntry } from '../../topics/raft/setup-entry.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import type { ReplicaKey, ListedKey } from './parts.ts';
import {
  FRESH_FOR,
  isFreshChange,
  recentChangesOf,
  pendingOn,
  rowOn,
  undoneOn,
  untilInputsChange,
  valueIn,
  versionsOf,
  pendingValueIn,
} from './store-keys.ts';

/** A replica that has data, and whose key range is known. */
type ReplicaWithData = Replica & { readonly described: Bounds };

/** Checks whether a replica has data to show. A store whose disk was destroyed has no entry in `stored`. */
const hasData = (world: StableWorld, replica: Replica): replica is ReplicaWithData =>
  replica.initialized && replica.described !== null && replica.store in world.stored;

const replicasByStore = untilChange((world) =>
  Object.values(world.replicas).map((replicas) => Object.values(replicas)),
);

const replicasWithDataIn = (world: World, range: Bounds): ReplicaWithData[] =>
  replicasByStore(world).flatMap((replicas) =>
    replicas.filter(
      (each): each is ReplicaWithData =>
        regionsOverlap(each.described ?? range, range) && hasData(world, each),
    ),
  );

/** Whether a replica's data is unknown because it restarted at an index older than the changes that `World` retains. */
const isUnknown = ({ stored }: World, { store, region, applied }: Replica): boolean =>
  applied < (stored[store]?.forgotten[region] ?? 0);

/**
 * Checks whether a downed store may have lost a write to this key. A store can apply an entry before persisting it, and
 * only the restart reveals what survived.
 */
export const mayBeLost = (
  world: World,
  { store, peer, applied, disk }: Replica,
  name: MapKey,
): boolean =>
  applied > disk.lastIndex &&
  !isAlive(world, store) &&
  world.stored[store]!.changes.some(
    (each) =>
      each.peer === peer &&
      each.index > disk.lastIndex &&
      each.before.key === name.key &&
      spaceOf(each.before) === name.space,
  );

const lockIn = (row: StoredRow | undefined): KeyVersions['lock'] =>
  row && 'lock' in row ? row.lock : null;

const isPresent = (row: StoredRow): boolean => lockIn(row) !== null || valueIn(row) !== null;

type Listed = Writable<ListedKey>;

const newListed = (space: MapKey['space'], key: Bytes): Listed => ({
  space,
  key,
  bound: boundOf(space, key),
  isLocked: false,
  isChanging: false,
  changedAt: 0,
});

/** One replica's rows in one key space, in key order. */
interface Column {
  readonly rows: readonly StoredRow[];
  readonly range: Bounds;
  readonly isRunning: boolean;
}

const appliedKeys = untilInputsChange<readonly ListedKey[]>();

/** Lists, in key order, every key in the range that is applied, locked, pending or just undone on some replica. */
export function keysIn(world: World, range: Bounds): readonly ListedKey[] {
  const holders = replicasWithDataIn(world, range);
  const [raw = [], txn = []] = (['raw', 'txn'] as const).map((space) => {
    const columns = holders.map(({ store, described }): Column => {
      const rows: StoredRow[] =
        space === 'raw'
          ? rawRowsIn(world.stored[store]!.raw, range)
          : rowsIn(versionsOf(world, store), range);
      return { rows: rowsIn(rows, described), range: described, isRunning: isAlive(world, store) };
    });
    const inputs = ([] as unknown[]).concat(...columns.flatMap((each) => Object.values(each)));
    return appliedKeys(`${space} ${range.startKey}`, inputs, () => mergeColumns(columns));
  });
  // `converted` lists the sample keys that were changed from raw to transactional. List each only as transactional.
  const { converted } = world.samples;
  const listed = raw.filter(({ key }) => !converted.includes(key)).concat(txn);
  for (const holder of holders) {
    const add = (listing: Listed, addsIfMissing: boolean): void => {
      const { bound } = listing;
      if (listing.space === 'raw' && converted.includes(listing.key)) return;
      if (!regionHolds(range, bound) || !regionHolds(holder.described, bound)) return;
      const place = countWhile(listed, (each) => each.bound < bound);
      const known = listed[place];
      if (known?.bound === bound)
        listed[place] = {
          ...known,
          isChanging: known.isChanging || listing.isChanging,
          changedAt: Math.max(known.changedAt, listing.changedAt),
        };
      else if (addsIfMissing) listed.splice(place, 0, listing);
    };
    for (const key of converted) {
      const row = rowOn(world, holder.store, { space: 'raw', key });
      if (row !== undefined) add({ ...newListed('txn', key), changedAt: row.changedAt }, true);
    }
    for (const space of ['raw', 'txn'] as const) {
      for (const [key, { value }] of pendingOn(world, holder)[space])
        add({ ...newListed(space, key), isChanging: true }, value !== null);
      for (const [key, { at }] of undoneOn(world, holder)[space])
        if (world.at < at + FRESH_FOR) add({ ...newListed(space, key), changedAt: at }, true);
    }
  }
  return listed;
}

/** Merges the replicas' sorted rows in one pass, which avoids building a map and sorting thousands of keys. */
function mergeColumns(columns: readonly Column[]): ListedKey[] {
  const listed: ListedKey[] = [];
  const cursors = columns.map((column) => ({ column, place: 0 }));
  for (;;) {
    let first: StoredRow | undefined;
    for (const { column, place } of cursors) {
      const row = column.rows[place];
      if (row !== undefined && (first === undefined || row.key < first.key)) first = row;
    }
    if (first === undefined) return listed;
    const key = newListed(spaceOf(first), first.key);
    let exists = false;
    let previousValue: Bytes | null | undefined;
    for (const cursor of cursors) {
      const { rows, range, isRunning } = cursor.column;
      const row = rows[cursor.place]?.key === first.key ? rows[cursor.place++] : undefined;
      const value = row === undefined ? null : valueIn(row);
      exists ||= value !== null;
      key.isLocked ||= lockIn(row) !== null;
      key.changedAt = Math.max(key.changedAt, row?.changedAt ?? 0);
      if (!isRunning || (row === undefined && !regionHolds(range, key.bound))) continue;
      key.isChanging ||= previousValue !== undefined && previousValue !== value;
      previousValue = value;
    }
    if (exists || key.isLocked) listed.push(key);
  }
}

/** Returns false if keys in this range may have been dropped to keep the `World` within its size limits. */
export const isListComplete = (world: World, range: Bounds): boolean =>
  !replicasWithDataIn(world, range).some(
    (holder) =>
      isUnknown(world, holder) ||
      holder.log.firstKept > holder.applied + 1 ||
      world.stored[holder.store]!.gaps.some((gap) => regionsOverlap(gap, range)),
  );

/**
 * Returns a key's state on a replica. A sample key that was converted from raw to transactional appears as one key: it
 * shows the raw value until it has a version, and the conversion is not highlighted.
 */
export function replicaKey(world: World, replica: Replica, name: MapKey, now: Micros): ReplicaKey {
  const current = replicaKeyInSpace(world, replica, name, now);
  const { space, key } = name;
  if (space === 'raw' || !world.samples.converted.includes(key)) return current;
  const isSetup = (startTs: number | 'max'): boolean => txnOf(world, startTs)?.name === SETUP_TXN;
  const version = rowAt(versionsOf(world, replica.store), key)?.writes.find(isVersion);
  if (version !== undefined) {
    const change = current.state === 'committed' ? version : current.lock;
    return change && isSetup(change.startTs) ? { state: 'applied', value: current.value } : current;
  }
  const { value } = replicaKeyInSpace(world, replica, { space: 'raw', key }, now);
  return value === null ? current : { state: 'applied', value };
}

/** Checks whether the replica covers the key, and its data for that key is still retained. */
export const isKeyKnown = (world: World, replica: Replica, name: MapKey): boolean =>
  hasData(world, replica) &&
  regionHolds(replica.described, boundOf(name.space, name.key)) &&
  replicaKeyInSpace(world, replica, name, world.at).state !== 'not-kept';

/** Returns a key's state in one key space. `lock` and `next` are set if known, even if the value is not retained. */
function replicaKeyInSpace(world: World, replica: Replica, name: MapKey, now: Micros): ReplicaKey {
  const { space, key } = name;
  const { store } = replica;
  const bound = boundOf(space, key);
  if (!hasData(world, replica) || !regionHolds(replica.described, bound))
    return { state: 'absent', value: null };
  if (isUnknown(world, replica) || mayBeLost(world, replica, name))
    return { state: 'not-kept', value: null };
  const row = rowOn(world, store, name);
  const value = row === undefined ? null : valueIn(row);
  const versions = row && 'lock' in row ? row : undefined;
  const isValueKnown =
    value !== null ||
    versions?.writes.find(isVersion)?.writeType === 'Delete' ||
    !(versions?.dropped || world.stored[store]!.gaps.some((gap) => regionHolds(gap, bound)));
  if (versions?.lock) {
    const next = pendingValueIn(versions);
    const { startTs, primary } = versions.lock;
    const lock = { startTs: Number(startTs), isPrimary: primary === key };
    const state = isValueKnown ? 'locked' : 'not-kept';
    return { state, value, lock, ...(next !== undefined && { next }) };
  }
  if (!isValueKnown) return { state: 'not-kept', value };
  const pending = pendingOn(world, replica)[space].get(key);
  if (pending !== undefined) {
    const persisted = Math.min(replica.persistedIndex, replica.disk.lastIndex);
    const state = pending.entry.index > persisted ? 'memory' : 'disk';
    if (state === 'disk' || isAlive(world, store)) return { state, value, next: pending.value };
  }
  const isFresh =
    row !== undefined &&
    value !== null &&
    isAlive(world, store) &&
    isJustCommitted(world, store, row, now);
  const undone = undoneOn(world, replica)[space].get(key);
  // If a newer write has replaced the undone one, show the newer write instead.
  const isReplaced = isFresh && undone?.isTruncated && row.changedAt >= undone.at;
  if (undone !== undefined && now < undone.at + FRESH_FOR && undone.value !== value && !isReplaced)
    return { state: 'undone', value, next: undone.value };
  return { state: value === null ? 'absent' : isFresh ? 'committed' : 'applied', value };
}

function isJustCommitted(world: World, store: NodeId, row: StoredRow, now: Micros): boolean {
  const { key, changedAt } = row;
  const isRecent = now < changedAt + FRESH_FOR;
  const first = isRecent
    ? recentChangesOf(world)['lock' in row ? 'commit' : 'raw'].get(key)
    : undefined;
  const content = isFreshChange(world, store, changedAt, first) ? first?.content : undefined;
  if (!('lock' in row))
    return (
      first !== undefined &&
      content !== undefined &&
      !isSetupEntry(world, first.region.id, first) &&
      writesIn(content).findLast(([each]) => each === key)?.[1] === row.value
    );
  const { startTs, commitTs } = row.writes.find(isVersion)!;
  if (content?.type === 'txn' && content.plain && isSetupEntry(world, first!.region.id, first!))
    return false;
  if (
    !(content?.type === 'txn' && content.startTs === startTs) &&
    !unfinishedTxns(world).has(startTs)
  )
    return false;
  // Don't highlight a commit that is superseded on some store, either by a newer version or by the lock of a transaction
  // past its commit point.
  return !Object.keys(world.stored).some((other) => {
    const otherRow = rowAt(versionsOf(world, other), key);
    if (otherRow === undefined) return false;
    const owner =
      pendingValueIn(otherRow) === undefined
        ? undefined
        : world.transactions.list.findLast((txn) => txn.startTs === otherRow.lock?.startTs);
    return (
      Number(otherRow.writes.find(isVersion)?.commitTs) > Number(commitTs) ||
      (owner !== undefined &&
        owner.committedAt !== null &&
        (owner.commitTs ?? Infinity) > Number(commitTs) &&
        owner.startTs !== startTs)
    );
  });
}

/** Each store's locks, with the Region that currently contains the key. */
const locksOf = untilChange((world) => {
  const map = mapRegions(world);
  return Object.entries(world.transactions.versions).map(([store, rows]) => ({
    store,
    locks: rows
      .filter(({ lock }) => lock !== null)
      .flatMap(({ key, lock }) => {
        const region = regionAt(map, boundOf('txn', key));
        return region === null ? [] : { region, key, startTs: lock!.startTs };
      }),
  }));
});

/** The transactions that still have a lock on a Region's leader or, if there is none, on its most up-to-date replica. */
const unfinishedTxns = untilChange((world) => {
  const isAuthoritative = (store: NodeId, region: RegionId): boolean => {
    const leader = leaderOf(world, region);
    if (leader !== null) return leader.store === store;
    const applied = world.replicas[store]?.[region]?.applied ?? 0;
    return replicasOf(world, region).every(
      (other) => other.applied <= applied || !isAlive(world, other.store),
    );
  };
  const found = new Set<number | 'max'>();
  for (const { store, locks } of locksOf(world))
    for (const { region, startTs } of locks)
      if (!found.has(startTs) && isAuthoritative(store, region)) found.add(startTs);
  return found;
});

/** For each store, the Regions in which it holds a lock. */
export const lockedRegions = untilChange(
  (world): ReadonlyMap<NodeId, ReadonlySet<RegionId>> =>
    new Map(
      locksOf(world).map(({ store, locks }) => [store, new Set(locks.map(({ region }) => region))]),
    ),
);

export const lockedKeysOn = (world: World, store: NodeId, range: Bounds): Bytes[] =>
  (locksOf(world).find((each) => each.store === store)?.locks ?? [])
    .map(({ key }) => key)
    .filter((key) => regionHolds(range, boundOf('txn', key)));

/** Checks whether some replica's log holds a value in this key space that it has yet to apply. */
const hasPending = (world: StableWorld, space: MapKey['space']): boolean =>
  replicasByStore(world).some((replicas) =>
    replicas.some(
      (replica) =>
        replica.log.lastIndex > replica.applied &&
        hasData(world, replica) &&
        [...pendingOn(world, replica)[space]].some(
          ([key, { value }]) => value !== null && !world.samples.converted.includes(key),
        ),
    ),
  );

/**
 * Which kinds of keys exist. A converted sample key counts as transactional, even on a lagging store. A key that is only
 * in a log counts too, because it already has a tile.
 */
export const keySpacesOf = untilChange((world): { raw: boolean; txn: boolean } => ({
  raw:
    Object.entries(world.stored).some(
      ([store, { raw }]) =>
        raw.length > 0 &&
        Object.values(world.replicas[store] ?? {}).some(
          ({ described }) =>
            described &&
            described.startKey < TXN_KEYS.startKey &&
            rawRowsIn(raw, described).some(({ key }) => !world.samples.converted.includes(key)),
        ),
    ) || hasPending(world, 'raw'),
  txn:
    world.samples.converted.length > 0 ||
    Object.values(world.transactions.versions).some((rows) => rows.some(isPresent)) ||
    hasPending(world, 'txn'),
}));
