// Shares each Region's leader within a PD group, so that the next PD leader can route and schedule before any heartbeat
// arrives. The real PD streams this to its followers outside etcd. Loom stores it like any other row. (PD: pkg/syncer)
//
// Loom's followers get Regions through the group's log. The real PD has a separate Region syncer.

import type { Plain } from '../../base/plain.ts';
import { putOp, type DiskKey, type DiskOp } from '../disk.ts';
import type { RegionId } from '../ids.ts';
import type { PdEvent } from './event.ts';
import type { RegionBeat } from './regions.ts';

type SyncedLeader = Pick<RegionBeat, 'leader' | 'term'>;

const rowName = (region: RegionId): string => `region-leader/${region}`;

/** Returns the writes that share this event with the other members. */
export function syncOps(event: PdEvent): DiskOp[] {
  if (event.type === 'pd/regions-replaced')
    return event.regions.map((id) => ({ type: 'delete', store: 'meta', key: rowName(id) }));
  if (event.type !== 'pd/region-learned') return [];
  const row: SyncedLeader = { leader: event.leader, term: event.term };
  return [putOp('meta', rowName(event.region.id), row)];
}

/** Reads a Region's leader as shared within the PD group. A standalone PD has no such rows, and waits for heartbeats. */
export const syncedLeader = (rows: ReadonlyMap<DiskKey, Plain>, region: RegionId): SyncedLeader =>
  (rows.get(rowName(region)) as unknown as SyncedLeader | undefined) ?? { leader: null, term: 0 };
