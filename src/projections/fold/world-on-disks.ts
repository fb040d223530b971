// The world of a history that begins with disks, before its first record: what they hold, as if it had just been applied.
// The journal tells of changes only. Without this, everything that was written earlier would be missing from every view.

import { bytesOn, type DiskImage } from '../../tikv/disk.ts';
import { parseNodeId, type NodeId } from '../../tikv/ids.ts';
import { eventsOfDisk } from '../../tikv/mvcc/batch-events.ts';
import { encodeKey } from '../../tikv/mvcc/key.ts';
import { regionStatesOn, type RaftApplyState } from '../../tikv/raftstore/engines.ts';
import { decodeRawKey, decodeRawValue } from '../../tikv/raftstore/raw-codec.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import { foldVersions } from './fold-mvcc.ts';
import { own } from '../state/copy-on-write.ts';
import { newWorld, type World } from '../state/world.ts';

export function worldOnDisks(disks: readonly (readonly [NodeId, DiskImage])[]): World {
  const world = newWorld();
  for (const [node, disk] of disks) {
    if (parseNodeId(node)?.kind !== 'store') continue;
    const regions = regionsOn(disk);
    for (const region of regions) rememberData(world, disk, region);
    for (const event of eventsOfDisk(disk)) {
      const home = regions.find((each) => regionHolds(each, encodeKey(event.key)));
      if (home !== undefined) foldVersions(world, 0, node, { ...event, region: home.id });
    }
  }
  return world;
}

const regionsOn = (disk: DiskImage): Region[] =>
  regionStatesOn(disk).flatMap(({ state, region }) => (state === 'Normal' ? [region] : []));

/** Of all replicas, the one that has applied most says what the Region holds. */
function rememberData(world: World, disk: DiskImage, region: Region): void {
  const state = disk.apply_state?.find(([id]) => id === region.id)?.[1];
  const applied = (state as unknown as RaftApplyState | undefined)?.appliedIndex ?? 0;
  if (applied <= (world.regions[region.id]?.applied ?? 0)) return;
  const data: [string, string][] = [];
  for (const [engineKey, stored] of bytesOn(disk, 'cf_default')) {
    if (!regionHolds(region, engineKey)) continue;
    const key = decodeRawKey(engineKey);
    const value = decodeRawValue(stored);
    if (key !== null && value !== null) data.push([key, value]);
  }
  own(world, world, 'regions')[region.id] = { region, applied, data, whole: true };
}
