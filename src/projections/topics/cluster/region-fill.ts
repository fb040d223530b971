// Says how full a Region is, by the measures of the engine's split check (tikv/raftstore/split-check.ts). Sizes are
// computed from lengths, because the first screen loads this file and does not need the engine's codecs.

import type { Bytes } from '../../../base/bytes.ts';
import { countWhile } from '../../../base/sorted.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionsOverlap, type Bounds } from '../../../tikv/raftstore/region.ts';
import type { RegionState } from '../../state/cluster.ts';
import type { KeyVersions, LockRow, WriteRow } from '../../state/mvcc.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld, World } from '../../state/world.ts';
import { chosenKind } from './chosen-kind.ts';
import { isAtRegionLimit } from './region-limit.ts';

export interface RegionFill {
  readonly count: number;
  readonly limit: number;
  /** `rows` means that MVCC records or the tombstones of deleted raw keys count too. */
  readonly unit: 'keys' | 'rows' | 'bytes';
  /** `count` divided by `limit`. It can exceed 1, because the leader checks only now and then. */
  readonly share: number;
  /** Set if the Region is due to split, but the cluster has as many Regions as it can have. */
  readonly isHeldBack?: true;
  /** Set if the Region is at its limit, but a split would leave all of its rows in the first part, so none is due. */
  readonly hasNoSplitKey?: true;
}

/** Returns the measure that is nearer its limit, or null for an unknown Region. */
export function regionFill(world: World, region: RegionId): RegionFill | null {
  return fillsOf(world).get(region) ?? null;
}

const fillsOf = untilChange((world) => {
  const versions = new Map<NodeId, Map<RegionId, KeyVersions[]>>();
  for (const [store, rows] of Object.entries(world.transactions.versions)) {
    const byRegion = new Map<RegionId, KeyVersions[]>();
    for (const row of rows) {
      if (!byRegion.has(row.region)) byRegion.set(row.region, []);
      byRegion.get(row.region)!.push(row);
    }
    versions.set(store, byRegion);
  }
  const fills = new Map<RegionId, RegionFill>();
  const isAtLimit = isAtRegionLimit(world);
  for (const state of Object.values(world.regions)) {
    const { id } = state.region;
    const store = newestStore(world, id);
    const fill = fillOf(world, state, store, versions.get(store)?.get(id) ?? []);
    const isDue = fill.share >= 1 && !fill.hasNoSplitKey;
    fills.set(id, isAtLimit && isDue ? { ...fill, isHeldBack: true } : fill);
  }
  return fills;
});

/** Returns the store that has applied the most of a Region's log, or an empty id if none has a replica. */
function newestStore({ replicas, nodes }: StableWorld, region: RegionId): NodeId {
  let newest = '';
  let most = -1;
  let newestVersion = 0;
  for (const store in replicas) {
    if (nodes[store]?.status === 'destroyed') continue;
    const { applied = -1, described } = replicas[store]?.[region] ?? {};
    // A split moves a store's rows only once it is on that store's disk, a moment after it is applied.
    const version = described?.epoch.version ?? 0;
    if ((applied - most || version - newestVersion) > 0)
      [newest, most, newestVersion] = [store, applied, version];
  }
  return newest;
}

function fillOf(
  world: StableWorld,
  state: RegionState,
  store: NodeId,
  versions: readonly KeyVersions[],
): RegionFill {
  const { region, data, whole } = state;
  const tombstones = tombstonesIn(world, region);
  let count = data.length + tombstones.length;
  let size = 0;
  // A raw value ends with a flag byte, and a tombstone is only that byte.
  for (const [key, value] of data) size += keySize(key) + value.length + 1;
  for (const key of tombstones) size += keySize(key) + 1;
  for (const row of versions) {
    count += row.writes.length;
    size += versionsSize(row);
  }
  const hasDroppedRows =
    !whole ||
    versions.some(({ dropped }) => dropped > 0) ||
    world.stored[store]?.gaps.some((gap) => regionsOverlap(gap, region));
  for (const report of hasDroppedRows ? reportsOf(world, state) : []) {
    count = Math.max(count, report.count);
    size = Math.max(size, report.size);
  }
  const maxKeys = world.settings['coprocessor.region-max-keys'];
  const maxSize = world.settings['coprocessor.region-max-size'];
  if (size / maxSize > count / maxKeys)
    return { count: size, limit: maxSize, unit: 'bytes', share: size / maxSize };
  const hasOnlyRawKeys = count === 0 ? expectsRawKeys(world) : count === data.length;
  const unit = hasOnlyRawKeys ? 'keys' : 'rows';
  const hasNoSplitKey =
    count >= maxKeys && count <= world.settings['coprocessor.region-split-keys'];
  return {
    count,
    limit: maxKeys,
    unit,
    share: count / maxKeys,
    ...(hasNoSplitKey && { hasNoSplitKey }),
  };
}

/** An empty Region counts in the unit of the keys that it is going to get. */
function expectsRawKeys(world: StableWorld): boolean {
  const { raw, txn } = world.kindsWritten;
  return !txn && (raw || (chosenKind(world) ?? world.dialect.firstKind) === 'raw');
}

function tombstonesIn({ rawTombstones }: StableWorld, { startKey, endKey }: Bounds): Bytes[] {
  const below = (bound: Bytes): number =>
    countWhile(rawTombstones, (key) => boundOf('raw', key) < bound);
  return rawTombstones.slice(below(startKey), endKey === '' ? undefined : below(endKey));
}

/** Returns what the leader told PD. Figures from before a split or a merge describe other keys, so they are left out. */
function reportsOf(
  { pd }: StableWorld,
  { region: { id, epoch }, splitAsked }: RegionState,
): { readonly count: number; readonly size: number }[] {
  const flow = pd.regions[id]?.region.epoch.version === epoch.version ? pd.flow[id] : undefined;
  return [
    ...(flow ? [{ count: flow.approximateKeys, size: flow.approximateSize }] : []),
    ...(splitAsked?.version === epoch.version ? [splitAsked] : []),
  ];
}

const TS_SIZE = 8;

/** A key gets a prefix byte, and is then padded to groups of eight bytes, each with a marker. */
const keySize = (key: Bytes): number => 9 * (((key.length + 1) >> 3) + 1);

const varintSize = (value: PlainTs): number =>
  value === 'max' ? 10 : value < 128 ? 1 : 1 + varintSize(Math.floor(value / 128));

const compactSize = (bytes: Bytes): number => varintSize(2 * bytes.length) + bytes.length;

const shortValueSize = (value: Bytes | null): number => (value === null ? 0 : 2 + value.length);

/** The size of a key's rows in all three column families. */
function versionsSize({ key, lock, writes, values }: KeyVersions): number {
  let size = (writes.length + values.length) * (keySize(key) + TS_SIZE);
  for (const write of writes) size += writeSize(write);
  for (const { value } of values) size += value.length;
  return lock === null ? size : size + keySize(key) + lockSize(lock);
}

/** The length of `encodeWrite`'s result. */
const writeSize = (write: WriteRow): number =>
  1 +
  varintSize(write.startTs) +
  shortValueSize(write.shortValue) +
  Number(write.overlappedRollback) +
  (write.gcFence === null ? 0 : 1 + TS_SIZE) +
  (write.isAutocommit ? 4 : 0);

/** The length of `encodeLock`'s result. */
function lockSize(lock: LockRow): number {
  const { secondaries, rollbackTs } = lock;
  let size = 1 + compactSize(lock.primary) + varintSize(lock.startTs) + varintSize(lock.ttl);
  for (const field of [lock.forUpdateTs, lock.txnSize, lock.minCommitTs])
    if (field !== 0) size += 1 + TS_SIZE;
  if (lock.useAsyncCommit) size += 1 + varintSize(secondaries.length);
  for (const key of secondaries) size += compactSize(key);
  if (rollbackTs.length > 0) size += 2 + TS_SIZE * rollbackTs.length;
  return size + shortValueSize(lock.shortValue);
}
