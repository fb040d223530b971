// Tracks which store holds which key ranges, for the Region invariant checks. A replica that is installing a snapshot
// holds nothing until it has finished.

import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { partOf } from '../../tikv/raftstore/apply.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { RecordId } from '../record-id.ts';
import type { RecordOf } from './record-of.ts';

/** The events in which a store reports a Region's current range and epoch. */
export const REGION_REPORTS = [
  'raftstore/merge-prepared',
  'raftstore/merge-rolled-back',
  'raftstore/region-merged',
  'raftstore/peer-started',
  'raftstore/region-changed',
  'raftstore/region-split',
  'raftstore/snapshot-installed',
] as const;

export const RANGE_EVENTS = [
  ...REGION_REPORTS,
  'raftstore/snapshot-installing',
  'raftstore/peer-destroyed',
  'node/killed',
  'node/panicked',
  'node/destroyed',
] as const;

export type RangeRecord = RecordOf<(typeof RANGE_EVENTS)[number]>;

export interface TrackedRegion {
  readonly region: Region;
  readonly by: RecordId;
}

export class RangeTracker {
  /** The Regions that each store has a replica of. */
  readonly held = new Map<NodeId, Map<RegionId, TrackedRegion>>();

  on(node: NodeId): ReadonlyMap<RegionId, TrackedRegion> {
    return this.held.get(node) ?? new Map();
  }

  /** Processes a record. Returns the Region that its store reported, or null. */
  take({ event, id }: RangeRecord): Region | null {
    switch (event.type) {
      case 'node/killed':
      case 'node/panicked':
      case 'node/destroyed':
        this.held.delete(event.node);
        return null;
      case 'raftstore/peer-destroyed':
      case 'raftstore/snapshot-installing':
        this.held.get(id.node)?.delete(event.region);
        return null;
      default: {
        const region = reportedRegion(event);
        const held = this.held.get(id.node) ?? new Map<RegionId, TrackedRegion>();
        this.held.set(id.node, held.set(region.id, { region, by: id }));
        return region;
      }
    }
  }
}

export function reportedRegion(event: RecordOf<(typeof REGION_REPORTS)[number]>['event']): Region {
  if (event.type === 'raftstore/peer-started') return event.region;
  return event.type === 'raftstore/region-split' ? partOf(event.regions, event.region) : event.to;
}
