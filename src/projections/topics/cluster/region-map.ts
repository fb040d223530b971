// Lists the Regions in key order with their stores, and checks which stores can reach a majority. A value is cached
// only if it depends solely on Region metadata.

import { compareBytes, type Bytes } from '../../../base/bytes.ts';
import { countWhile } from '../../../base/sorted.ts';
import { printable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { decodeBytes, RAW_PREFIX, TXN_PREFIX } from '../../../tikv/mvcc/key.ts';
import { keyOfBound } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds, type Region } from '../../../tikv/raftstore/region.ts';
import { canDecide, isAlive, storesOf } from './selectors.ts';
import { canTalk } from './reach.ts';
import { canServe } from './store-status.ts';
import { linkKey, type StableWorld } from '../../state/world.ts';

export interface MappedRegion {
  readonly id: RegionId;
  readonly region: Region;
  /** The bounds as user keys, or null at the ends of the key space. */
  readonly from: string | null;
  readonly to: string | null;
  /** The stores that should hold the Region, in peer order, and those among them that vote. */
  readonly stores: readonly NodeId[];
  readonly voters: readonly NodeId[];
}

const cache = new WeakMap<Region, MappedRegion>();

/** Returns a Region together with the values derived from its metadata. */
export function mapped(region: Region): MappedRegion {
  const cached = cache.get(region);
  if (cached !== undefined) return cached;
  const result = {
    id: region.id,
    region,
    from: region.startKey === '' ? null : keyText(region.startKey),
    to: region.endKey === '' ? null : keyText(region.endKey),
    stores: region.peers.map(({ storeId }) => storeNode(storeId)),
    voters: region.peers
      .filter(({ role }) => role !== 'Learner')
      .map(({ storeId }) => storeNode(storeId)),
  };
  cache.set(region, result);
  return result;
}

/** Formats a Region's bound as a user key, decoded and without its key space prefix. */
export function keyText(bound: Bytes): string {
  const decoded = decodeBytes(bound);
  if (decoded === null) return printable(bound);
  const prefixed = decoded.startsWith(RAW_PREFIX) || decoded.startsWith(TXN_PREFIX);
  return printable(prefixed ? decoded.slice(1) : decoded);
}

/** Names a range whose ends are already formatted. */
export function rangeName({ from, to }: Pick<MappedRegion, 'from' | 'to'>): string {
  if (from === null) return to === null ? t('all keys') : t('before {to}', { to });
  return to === null ? t('from {from} on', { from }) : t('{from} until {to}', { from, to });
}

/** Prefixes a Region boundary with its key space, so that a mix of raw and transactional boundaries does not look unsorted. */
export function withKeySpace(bound: Bytes, key: string | null): string | null {
  const space = keyOfBound(bound)?.space;
  if (key === null || space === undefined) return key;
  return space === 'raw' ? t('raw {key}', { key }) : t('txn {key}', { key });
}

/** Caches each world's latest map with its input. Region metadata is immutable, so equal references mean the same map. */
const maps = new WeakMap<
  StableWorld,
  { described: readonly Region[]; map: readonly MappedRegion[] }
>();

/** Returns the Regions sorted by start key. */
export function mapRegions(world: StableWorld): readonly MappedRegion[] {
  const metadata = Object.values(world.regions).map(({ region }) => region);
  const cached = maps.get(world);
  const sameLength = cached?.described.length === metadata.length;
  if (sameLength && metadata.every((region, i) => region === cached.described[i]))
    return cached.map;
  const map = metadata.toSorted(byStartKey).map(mapped);
  maps.set(world, { described: metadata, map });
  return map;
}

const byStartKey = (a: Region, b: Region): number => compareBytes(a.startKey, b.startKey);

/** Finds the Region that contains this encoded key, or null. `regions` must be in key order. */
export function regionAt(regions: readonly MappedRegion[], key: Bytes): RegionId | null {
  const found = regions[countWhile(regions, ({ region }) => region.startKey <= key) - 1]?.region;
  return found !== undefined && regionHolds(found, key) ? found.id : null;
}

/** Whether the link from `from` to `to` is open. The opposite direction may be cut. */
export const isLinkOpen = (world: StableWorld, from: NodeId, to: NodeId): boolean =>
  world.links[linkKey(from, to)]?.cut !== true;

/** Whether the link works in both directions and `b` is processing messages, which a paused store does not. */
export const reaches = (world: StableWorld, a: NodeId, b: NodeId): boolean =>
  isAlive(world, a) && (a === b || (world.nodes[b]?.status === 'up' && canTalk(world, a, b)));

/**
 * Groups the stores by connectivity, in numeric order. A partition yields several groups. A one-way cut does not split a
 * group, and a store that is down stays in its group.
 */
export function groupsOf(world: StableWorld): NodeId[][] {
  const groups: NodeId[][] = [];
  const ungrouped = new Set(storesOf(world));
  for (const first of ungrouped) {
    const group = [first];
    ungrouped.delete(first);
    for (const member of group)
      for (const other of ungrouped)
        if (isLinkOpen(world, member, other) || isLinkOpen(world, other, member)) {
          group.push(other);
          ungrouped.delete(other);
        }
    groups.push(storesOf(world).filter((store) => group.includes(store)));
  }
  return groups;
}

/** Checks whether a store and the working voters that it can reach form a majority. */
export const reachesMajority = (world: StableWorld, region: RegionId, store: NodeId): boolean =>
  canDecide(
    world,
    region,
    (voter) => voter === store || (canServe(world, voter) && canTalk(world, store, voter)),
  );

/** Whether the working voters among these stores are a majority. */
export const holdsMajority = (
  world: StableWorld,
  region: RegionId,
  stores: readonly NodeId[],
): boolean => canDecide(world, region, (voter) => stores.includes(voter) && canServe(world, voter));

export function regionKeysWords({ from, to }: Pick<MappedRegion, 'from' | 'to'>): string {
  if (from === null) return to === null ? t('all keys') : t('keys before {to}', { to });
  return to === null ? t('keys from {from} on', { from }) : t('keys {from} to {to}', { from, to });
}
