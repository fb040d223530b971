// Computes the cluster picture's rows in key order, and each store's replica in each row. A row is usually one Region. A
// Region gets extra rows where it crosses from raw to transactional keys, or where a running store still has a boundary
// inside it.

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
import type { Replica } from '../../state/raft.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld } from '../../state/world.ts';
import { keySpacesOf } from './replica-keys.ts';

export interface RangeRow extends Bounds {
  readonly region: RegionId;
  /** The row's key space. It is set only if the cluster has both raw and transactional keys or boundaries. */
  readonly space: KeySpace | null;
}

export interface ReplicaTable {
  readonly rows: readonly RangeRow[];
  /** For each store, its replica in each row. A replica that has missed a split spans several rows. */
  readonly replicas: ReadonlyMap<NodeId, readonly (Replica | undefined)[]>;
}

const RAW_END = upperBoundOf('raw', '');
const TXN_START = boundOf('txn', '');

/** Returns a store's replicas. A destroyed store has none, unless a view has restored its last disk contents for display. */
export const replicasOn = (world: StableWorld, store: NodeId): Replica[] =>
  world.nodes[store]?.status === 'destroyed' && !(store in world.stored)
    ? []
    : Object.values(world.replicas[store] ?? {});

/** The index of the row that holds an encoded key. */
export const rowAt = (rows: readonly Bounds[], bound: Bytes): number =>
  countWhile(rows, ({ startKey }) => startKey <= bound) - 1;

export const replicaTableOf = untilChange((world): ReplicaTable => {
  const rows = rowsOf(world);
  const firstRows = new Map(rows.map(({ startKey }, i) => [startKey, i]));
  const columnOf = (store: NodeId): (Replica | undefined)[] => {
    const column = rows.map((): Replica | undefined => undefined);
    for (const replica of replicasOn(world, store)) {
      const range = replica.initialized ? replica.described : world.regions[replica.region]?.region;
      if (!range) continue;
      const first = firstRows.get(range.startKey) ?? Math.max(0, rowAt(rows, range.startKey));
      for (let i = first, row = rows[i]; row !== undefined; row = rows[++i]) {
        if (range.endKey !== '' && row.startKey >= range.endKey) break;
        if (priorityOf(replica, row) > priorityOf(column[i], row)) column[i] = replica;
      }
    }
    return column;
  };
  return { rows, replicas: new Map(storesOf(world).map((store) => [store, columnOf(store)])) };
});

/**
 * Ranks the replicas that overlap a row. An initialized one wins, because a new Region's empty replica can exist while
 * the old replica still holds the keys.
 */
const priorityOf = (replica: Replica | undefined, { region }: RangeRow): number =>
  replica === undefined ? -1 : 2 * Number(replica.initialized) + Number(replica.region === region);

function rowsOf(world: StableWorld): RangeRow[] {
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
  return starts.flatMap((startKey, i): RangeRow | [] => {
    const region = regions[rowAt(regions, startKey)];
    if (region === undefined) return [];
    const space = hasBoth ? (startKey < RAW_END ? 'raw' : 'txn') : null;
    return { region: region.id, startKey, endKey: starts[i + 1] ?? '', space };
  });
}

/** Returns a Region's bounds as text. If both key spaces are in use, each bound also names its key space. */
export function endsOf(world: StableWorld, region: Region): Pick<MappedRegion, 'from' | 'to'> {
  const { from, to } = mapped(region);
  return replicaTableOf(world).rows[0]?.space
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

/** Alternative names for a row, from longest to shortest. None of them suggests that the row's end key is included. */
export const rowNames = ({ startKey, endKey }: Bounds): string[] =>
  [40, 9, 7, 5].flatMap((letters, i) => {
    const from = borderText(startKey, letters);
    const to = borderText(endKey, letters);
    const fullName = rangeName({ from, to });
    return from === null ? fullName : [...(i === 0 ? [fullName] : []), t('from {from}', { from })];
  });
