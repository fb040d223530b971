// Lists each store's changes of Raft role or status, for the timeline below the odds chart. The role `asking` covers both
// candidates and pre-candidates.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';

export type TimelineRole =
  | 'follower'
  | 'asking'
  | 'leader'
  | 'down'
  | 'paused'
  | 'resumed'
  | 'none';

export interface RoleChange {
  readonly at: Micros;
  readonly node: NodeId;
  /** The Region, or null if the change affects the whole store. */
  readonly region: RegionId | null;
  readonly role: TimelineRole;
}

const ROLES: Readonly<Partial<Record<LoomEvent['type'], TimelineRole>>> = {
  'raftstore/peer-started': 'follower',
  'raftstore/peer-destroyed': 'none',
  'raft/became-follower': 'follower',
  'raft/became-pre-candidate': 'asking',
  'raft/became-candidate': 'asking',
  'raft/became-leader': 'leader',
  'node/booted': 'none',
  'node/killed': 'down',
  'node/panicked': 'down',
  'node/destroyed': 'down',
  'node/paused': 'paused',
  'node/resumed': 'resumed',
};

function regionOf(event: LoomEvent): RegionId | null {
  if (event.type === 'raftstore/peer-started') return event.region.id;
  return 'region' in event && typeof event.region === 'number' ? event.region : null;
}

export const roleChangesIn = (records: readonly JournalRecord[]): RoleChange[] =>
  records.flatMap(({ at, id, event }) => {
    const role = ROLES[event.type];
    if (role === undefined) return [];
    return [{ at, node: 'node' in event ? event.node : id.node, region: regionOf(event), role }];
  });
