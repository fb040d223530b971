// The world of a history that begins with disks, before its first record: what they hold, as if it had just been applied.
// The journal tells of changes only. Without this, everything that was written earlier would be missing from every view.

import type { Bytes } from '../../base/bytes.ts';
import { countWhile } from '../../base/sorted.ts';
import { bytesOn, type DiskImage } from '../../tikv/disk.ts';
import { parseNodeId, type NodeId } from '../../tikv/ids.ts';
import { eventsOfDisk } from '../../tikv/mvcc/batch-events.ts';
import { afterVersions, encodeKey, truncateTs, TXN_RANGE } from '../../tikv/mvcc/key.ts';
import { regionStatesOn, type RaftApplyState } from '../../tikv/raftstore/engines.ts';
import { decodeRawKey, decodeRawValue } from '../../tikv/raftstore/raw-codec.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import { foldVersions } from './fold-mvcc.ts';
import { own } from '../state/copy-on-write.ts';
import { KEYS_KEPT } from '../state/mvcc.ts';
import { newWorld, type World } from '../state/world.ts';

export function worldOnDisks(disks: readonly (readonly [NodeId, DiskImage])[]): World {
  const world = newWorld();
  for (const [node, disk] of disks) {
    if (parseNodeId(node)?.kind !== 'store') continue;
    const regions = regionsOn(disk);
    const rows = bytesOn(disk, 'cf_default');
    for (const region of regions) rememberData(world, disk, region, rows);
    for (const event of eventsOfDisk(shownPart(disk))) {
      const home = regions.find((each) => regionHolds(each, encodeKey(event.key)));
      if (home !== undefined) foldVersions(world, 0, node, { ...event, region: home.id });
    }
  }
  return world;
}

type Rows = readonly (readonly [Bytes, Bytes])[];

/** An empty `to` means no end. */
function rowsBetween(rows: Rows, from: Bytes, to: Bytes): Rows {
  const below = (bound: Bytes): number => countWhile(rows, ([key]) => key < bound);
  return rows.slice(below(from), to === '' ? rows.length : below(to));
}

/** The rows of as many transactional keys as a world keeps: the locked ones first, and then the last ones. */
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

const regionsOn = (disk: DiskImage): Region[] =>
  regionStatesOn(disk).flatMap(({ state, region }) => (state === 'Normal' ? [region] : []));

/** Of all replicas, the one that has applied most says what the Region holds. */
function rememberData(world: World, disk: DiskImage, region: Region, rows: Rows): void {
  const state = disk.apply_state?.find(([id]) => id === region.id)?.[1];
  const applied = (state as unknown as RaftApplyState | undefined)?.appliedIndex ?? 0;
  if (applied <= (world.regions[region.id]?.applied ?? 0)) return;
  const data: [string, string][] = [];
  for (const [engineKey, stored] of rowsBetween(rows, region.startKey, region.endKey)) {
    const key = decodeRawKey(engineKey);
    const value = decodeRawValue(stored);
    if (key !== null && value !== null) data.push([key, value]);
  }
  own(world, world, 'regions')[region.id] = { region, applied, data, whole: true };
}
