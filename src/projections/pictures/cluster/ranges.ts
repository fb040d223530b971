// Computes the cluster picture's key ranges in order, and each store's replica in them. A range, which is one column,
// is usually one Region. A Region gets extra ranges where it crosses from raw to transactional keys, or where a running
// store still has a boundary inside it.

import type { Bytes } from '../../../base/bytes.ts';
import { cutsAround } from '../../../base/printable.ts';
import { countWhile } from '../../../base/sorted.ts';
import { fittingLength, lengthInLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { boundOf, upperBoundOf, type KeySpace } from '../../../tikv/raftstore/key-space.ts';
import type { Bounds, Region } from '../../../tikv/raftstore/region.ts';
import { isAlive, storesOf } from '../../topics/cluster/selectors.ts';
import {
  keyText,
  mapped,
  mapRegions,
  withKeySpace,
  type MappedRegion,
  rangeName,
} from '../../topics/cluster/region-map.ts';
import { series } from '../../state/format.ts';
import type { Replica } from '../../state/raft.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld } from '../../state/world.ts';
import { keySpacesOf } from './replica-keys.ts';

export interface PictureRange extends Bounds {
  readonly region: RegionId;
  /** The range's key space. It is set only if the cluster has both raw and transactional keys or boundaries. */
  readonly space: KeySpace | null;
}

export interface ReplicaTable {
  readonly ranges: readonly PictureRange[];
  /** For each store, its replica in each range. A replica that has missed a split spans several ranges. */
  readonly replicas: ReadonlyMap<NodeId, readonly (Replica | undefined)[]>;
}

const RAW_END = upperBoundOf('raw', '');
const TXN_START = boundOf('txn', '');

/** Returns a store's replicas. A destroyed store has none, unless a view has restored its last disk contents for display. */
export const replicasOn = (world: StableWorld, store: NodeId): Replica[] =>
  world.nodes[store]?.status === 'destroyed' && !(store in world.stored)
    ? []
    : Object.values(world.replicas[store] ?? {});

/** The index of the range that holds an encoded key. */
export const rangeAt = (ranges: readonly Bounds[], bound: Bytes): number =>
  countWhile(ranges, ({ startKey }) => startKey <= bound) - 1;

export const replicaTableOf = untilChange((world): ReplicaTable => {
  const ranges = rangesOf(world);
  const firstRanges = new Map(ranges.map(({ startKey }, i) => [startKey, i]));
  const replicasByRange = (store: NodeId): (Replica | undefined)[] => {
    const inRange = ranges.map((): Replica | undefined => undefined);
    for (const replica of replicasOn(world, store)) {
      const held = replica.initialized ? replica.described : world.regions[replica.region]?.region;
      if (!held) continue;
      const first = firstRanges.get(held.startKey) ?? Math.max(0, rangeAt(ranges, held.startKey));
      for (let i = first, range = ranges[i]; range !== undefined; range = ranges[++i]) {
        if (held.endKey !== '' && range.startKey >= held.endKey) break;
        if (priorityOf(replica, range) > priorityOf(inRange[i], range)) inRange[i] = replica;
      }
    }
    return inRange;
  };
  return {
    ranges,
    replicas: new Map(storesOf(world).map((store) => [store, replicasByRange(store)])),
  };
});

/**
 * Ranks the replicas that overlap a range. An initialized one wins, because a new Region's empty replica can exist while
 * the old replica still holds the keys.
 */
const priorityOf = (replica: Replica | undefined, { region }: PictureRange): number =>
  replica === undefined ? -1 : 2 * Number(replica.initialized) + Number(replica.region === region);

function rangesOf(world: StableWorld): PictureRange[] {
  const regions = mapRegions(world).map(({ region }) => region);
  const borders = new Set(regions.map(({ startKey }) => startKey));
  if (borders.size === 0) return [];
  for (const store of storesOf(world).filter((each) => isAlive(world, each)))
    for (const { described, initialized } of replicasOn(world, store))
      if (initialized && described !== null) borders.add(described.startKey).add(described.endKey);
  const { raw, txn } = keySpacesOf(world);
  const known = [...borders];
  const hasBoth =
    (raw || known.some((bound) => bound !== '' && bound < RAW_END)) &&
    (txn || known.some((bound) => bound > TXN_START));
  if (hasBoth && !known.some((bound) => bound >= RAW_END && bound <= TXN_START))
    known.push(RAW_END);
  const starts = known.toSorted();
  return starts.flatMap((startKey, i): PictureRange | [] => {
    const region = regions[rangeAt(regions, startKey)];
    if (region === undefined) return [];
    const space = hasBoth ? (startKey < RAW_END ? 'raw' : 'txn') : null;
    return { region: region.id, startKey, endKey: starts[i + 1] ?? '', space };
  });
}

/** Returns a Region's bounds as text. If both key spaces are in use, each bound also names its key space. */
export function endsOf(world: StableWorld, region: Region): Pick<MappedRegion, 'from' | 'to'> {
  const { from, to } = mapped(region);
  return replicaTableOf(world).ranges[0]?.space
    ? { from: withKeySpace(region.startKey, from), to: withKeySpace(region.endKey, to) }
    : { from, to };
}

/** Formats a boundary as a readable key of at most `letters` characters. Returns null at either end of a key space. */
export function borderText(bound: Bytes, letters: number): string | null {
  const isEdge = bound === '' || (bound >= RAW_END && bound <= TXN_START);
  return isEdge ? null : shortKey(keyText(bound), letters) || null;
}

/** Shortens a key by leaving out its middle, because long keys usually differ at the ends. */
export function shortKey(name: string, letters: number): string {
  if (lengthInLetters(name) <= letters) return name;
  const start = fittingLength(name, Math.floor((letters - 1) / 3), 'start');
  const end = name.length - fittingLength(name, Math.max(1, letters - 1 - start), 'end');
  return `${name.slice(0, cutsAround(name, start).before)}…${name.slice(cutsAround(name, end).after)}`;
}

/** Alternative names for a range, from longest to shortest. None of them suggests that the range's end key is included. */
export const rangeNames = ({ startKey, endKey }: Bounds): string[] =>
  [40, 9, 7, 5].flatMap((letters, i) => {
    const from = borderText(startKey, letters);
    const to = borderText(endKey, letters);
    const fullName = rangeName({ from, to });
    return from === null ? fullName : [...(i === 0 ? [fullName] : []), t('from {from}', { from })];
  });

/** Like `rangeNames`, but they also name the kind of keys if the cluster has both kinds. */
export function columnNames(range: PictureRange): string[] {
  const names = rangeNames(range);
  if (range.space === null) return names;
  const kinds = range.space === 'raw' ? [t('raw keys')] : [t('transactional keys'), t('txn keys')];
  const isWhole = [range.startKey, range.endKey].every((bound) => borderText(bound, 9) === null);
  return isWhole ? kinds : [...kinds.map((kind) => series([kind, names[0] ?? ''])), ...names];
}
