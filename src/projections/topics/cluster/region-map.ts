// The Regions as a map of the keyspace: in the order of their keys, who holds each, and which of them ask for attention.
// Everything is derived on the spot; only what follows from a Region's description alone is kept beside it.

import { compareBytes, type Bytes } from '../../../base/bytes.ts';
import { countWhile } from '../../../base/sorted.ts';
import { printable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { decodeBytes, RAW_PREFIX, TXN_PREFIX } from '../../../tikv/mvcc/key.ts';
import { keyOfBound } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds, type Region } from '../../../tikv/raftstore/region.ts';
import { canDecide, isAlive, storesOf } from './questions.ts';
import { canTalk } from './reach.ts';
import { canServe } from './store-status.ts';
import { linkKey, type StableWorld } from '../../state/world.ts';

export interface MappedRegion {
  readonly id: RegionId;
  readonly region: Region;
  /** The bounds as people write them; null at the ends of the keyspace. */
  readonly from: string | null;
  readonly to: string | null;
  /** Stores that are to hold it, in the order of its peers; and those of them that vote. */
  readonly stores: readonly NodeId[];
  readonly voters: readonly NodeId[];
}

const known = new WeakMap<Region, MappedRegion>();

/** A Region with what follows from its description. */
export function mapped(region: Region): MappedRegion {
  const old = known.get(region);
  if (old !== undefined) return old;
  const made = {
    id: region.id,
    region,
    from: region.startKey === '' ? null : keyText(region.startKey),
    to: region.endKey === '' ? null : keyText(region.endKey),
    stores: region.peers.map(({ storeId }) => storeNode(storeId)),
    voters: region.peers
      .filter(({ role }) => role !== 'Learner')
      .map(({ storeId }) => storeNode(storeId)),
  };
  known.set(region, made);
  return made;
}

/** A bound of a Region, as people write the key: without encoding and without the prefix of its key space. */
export function keyText(bound: Bytes): string {
  const plain = decodeBytes(bound) ?? bound;
  const prefixed = plain.startsWith(RAW_PREFIX) || plain.startsWith(TXN_PREFIX);
  return printable(prefixed && decodeBytes(bound) !== null ? plain.slice(1) : plain);
}

/** The whole name of a range whose ends are already in words. */
export function rangeName({ from, to }: Pick<MappedRegion, 'from' | 'to'>): string {
  if (from === null) return to === null ? t('all keys') : t('before {to}', { to });
  return to === null ? t('from {from} on', { from }) : t('{from} until {to}', { from, to });
}

/** Where both kinds of keys exist, a border needs its kind, or the borders would seem out of order. */
export function withKind(bound: Bytes, key: string | null): string | null {
  const space = keyOfBound(bound)?.space;
  if (key === null || space === undefined) return key;
  return space === 'raw' ? t('raw {key}', { key }) : t('txn {key}', { key });
}

/** Each world's newest map and its input. A description is replaced, never mutated, so equal references mean the same map. */
const maps = new WeakMap<
  StableWorld,
  { described: readonly Region[]; map: readonly MappedRegion[] }
>();

/** In the order of their first keys. */
export function mapRegions(world: StableWorld): readonly MappedRegion[] {
  const described = Object.values(world.regions).map(({ region }) => region);
  const kept = maps.get(world);
  const sameLength = kept?.described.length === described.length;
  if (sameLength && described.every((region, i) => region === kept.described[i])) return kept.map;
  const map = described.toSorted(byStartKey).map(mapped);
  maps.set(world, { described, map });
  return map;
}

const byStartKey = (a: Region, b: Region): number => compareBytes(a.startKey, b.startKey);

/** Of Regions in the order of their keys, the one that holds this encoded key; null: none does. */
export function regionAt(regions: readonly MappedRegion[], key: Bytes): RegionId | null {
  const found = regions[countWhile(regions, ({ region }) => region.startKey <= key) - 1]?.region;
  return found !== undefined && regionHolds(found, key) ? found.id : null;
}

export const passes = (world: StableWorld, from: NodeId, to: NodeId): boolean =>
  world.links[linkKey(from, to)]?.cut !== true;

/** True where both can talk both ways, and `b` takes in what it hears: a paused store does not. */
export const reaches = (world: StableWorld, a: NodeId, b: NodeId): boolean =>
  isAlive(world, a) &&
  (a === b || (world.nodes[b]?.status === 'up' && passes(world, a, b) && passes(world, b, a)));

/**
 * The stores in groups that hear each other, each group and the stores in it by number: more than one where the network
 * is torn. A link that is cut one way only tears nothing, and a store that is down stays where it is.
 */
export function groupsOf(world: StableWorld): NodeId[][] {
  const groups: NodeId[][] = [];
  const left = new Set(storesOf(world));
  for (const first of left) {
    const group = [first];
    left.delete(first);
    for (const member of group)
      for (const other of left)
        if (passes(world, member, other) || passes(world, other, member)) {
          group.push(other);
          left.delete(other);
        }
    groups.push(storesOf(world).filter((store) => group.includes(store)));
  }
  return groups;
}

/** Whether this store and the working voters that it can talk to are a majority. */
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
