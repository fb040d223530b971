// Builds the initial `World` for a cluster restored from saved disks. The journal records only changes, so without
// this, the data already on those disks would be missing from every view.

import type { Bytes } from '../../base/bytes.ts';
import { countWhile } from '../../base/sorted.ts';
import { bytesOn, type DiskImage } from '../../tikv/disk.ts';
import { parseNodeId, type NodeId } from '../../tikv/ids.ts';
import { eventsOfDisk } from '../../tikv/mvcc/batch-events.ts';
import { afterVersions, encodeKey, truncateTs, TXN_RANGE } from '../../tikv/mvcc/key.ts';
import { regionStatesOn, type RaftApplyState } from '../../tikv/raftstore/engines.ts';
import { decodeRawKey, decodeRawValue } from '../../tikv/raftstore/raw-codec.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import { setTombstone } from './fold-data.ts';
import { foldVersions } from './fold-mvcc.ts';
import { addGap, storeRow } from './stored-rows.ts';
import { own } from '../state/copy-on-write.ts';
import { KEYS_KEPT } from '../state/mvcc.ts';
import { TXN_KEYS } from '../state/stored.ts';
import { newWorld, type World } from '../state/world.ts';

export function worldOnDisks(disks: readonly (readonly [NodeId, DiskImage])[] = []): World {
  const world = newWorld();
  for (const [node, disk] of disks) {
    if (parseNodeId(node)?.kind !== 'store') continue;
    const regions = regionStatesOn(disk).filter(
      ({ state }) => state === 'Normal' || state === 'Merging',
    );
    const rows = bytesOn(disk, 'cf_default');
    for (const { state, region } of regions) {
      const held = rowsBetween(rows, region.startKey, region.endKey);
      const data = rawPairs(held);
      for (const [key, value] of data) storeRow(world, node, { key, value, changedAt: 0 });
      if (state === 'Normal') rememberData(world, disk, region, { held, data });
    }
    const events = eventsOfDisk(shownPart(disk));
    for (const event of events) {
      const owner = regions.find(({ region }) => regionHolds(region, encodeKey(event.key)))?.region;
      if (owner !== undefined) foldVersions(world, 0, node, { ...event, region: owner.id });
    }
    if (new Set(events.map(({ key }) => key)).size >= KEYS_KEPT) addGap(world, node, TXN_KEYS);
  }
  return world;
}

type Rows = readonly (readonly [Bytes, Bytes])[];

/** Returns the rows with keys in `[from, to)`. An empty `to` means that the range is unbounded. */
function rowsBetween(rows: Rows, from: Bytes, to: Bytes): Rows {
  const below = (bound: Bytes): number => countWhile(rows, ([key]) => key < bound);
  return rows.slice(below(from), to === '' ? rows.length : below(to));
}

/** Trims a disk image to as many transactional keys as a `World` keeps: locked keys first, then the highest keys. */
function shownPart(disk: DiskImage): DiskImage {
  const locks = bytesOn(disk, 'cf_lock').slice(-KEYS_KEPT);
  const writes = bytesOn(disk, 'cf_write');
  const values = rowsBetween(bytesOn(disk, 'cf_default'), TXN_RANGE.from, TXN_RANGE.to);
  const keys = new Set(locks.map(([key]) => key));
  for (const rows of [writes, values])
    for (let i = rows.length - 1; i >= 0 && keys.size < KEYS_KEPT; i--)
      keys.add(truncateTs(rows[i]![0]));
  const shown = (rows: Rows): Rows =>
    [...keys].toSorted().flatMap((key) => rowsBetween(rows, key, afterVersions(key)));
  return { cf_default: shown(values), cf_lock: locks, cf_write: shown(writes) };
}

const rawPairs = (rows: Rows): Rows =>
  rows.flatMap(([engineKey, stored]) => {
    const key = decodeRawKey(engineKey);
    const value = decodeRawValue(stored);
    return key === null || value === null ? [] : [[key, value] as const];
  });

/** Records a Region's data, unless a replica with a higher applied index has already supplied it. */
function rememberData(
  world: World,
  disk: DiskImage,
  region: Region,
  { held, data }: { readonly held: Rows; readonly data: Rows },
): void {
  const state = disk.apply_state?.find(([id]) => id === region.id)?.[1];
  const applied = (state as unknown as RaftApplyState | undefined)?.appliedIndex ?? 0;
  if (applied <= (world.regions[region.id]?.applied ?? 0)) return;
  own(world, world, 'regions')[region.id] = { region, applied, data, whole: true };
  for (const [engineKey, stored] of held) {
    const key = decodeRawKey(engineKey);
    if (key !== null) setTombstone(world, key, decodeRawValue(stored) === null);
  }
}
