// Rebuilds a lost PD disk from what the stores know. PD must remember that the cluster exists. It must not reuse ids or
// timestamps, so it resumes far above the highest known ones. Stores and Regions then register again through their
// heartbeats. (PD: tools/pd-recover)

import type { DiskImage } from '../disk.ts';
import { eventsOfDisk } from '../mvcc/batch-events.ts';
import type { MvccEvent } from '../mvcc/event.ts';
import { physicalOf } from '../mvcc/timestamp.ts';
import { LAST_FIXED_ID } from '../raftstore/bootstrap.ts';
import { regionStatesOn } from '../raftstore/engines.ts';

/** An upper bound on the number of ids that PD may have allocated but that are not on any store's disk yet. */
const IDS_AHEAD = 1000;
/** The safety margin for timestamps, because the lost PD's clock may have been up to an hour ahead. */
const MS_AHEAD = 3_600_000;

export function recoveredPd(stores: readonly DiskImage[]): DiskImage {
  const regions = stores.flatMap(regionStatesOn).map(({ region }) => region);
  const ids = regions.flatMap(({ id, peers }) => [id, ...peers.map((peer) => peer.id)]);
  const timestamps = stores.flatMap(eventsOfDisk).map(timestampOf);
  const latest = timestamps.reduce((a, b) => Math.max(a, b), 0);
  return {
    meta: [
      ['alloc-id', Math.max(LAST_FIXED_ID, ...ids) + IDS_AHEAD],
      ['bootstrapped', true],
      ['timestamp', physicalOf(latest) + MS_AHEAD],
    ],
  };
}

/** Returns the latest timestamp in the event, or 0 if it has none. */
function timestampOf(event: MvccEvent): number {
  if ('commitTs' in event) return typeof event.commitTs === 'number' ? event.commitTs : 0;
  return 'startTs' in event && typeof event.startTs === 'number' ? event.startTs : 0;
}
