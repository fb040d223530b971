// Builds the cluster diagram's overview without clients, PD or zones. It is a separate file so that the start page does
// not have to load those parts.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { isAlive } from '../../topics/cluster/selectors.ts';
import { replicaStatus, type ReplicaStatus } from '../../topics/raft/replica-status.ts';
import type { World } from '../../state/world.ts';
import { storeGroupsOf, type StoreGroups } from './store-groups.ts';
import type { ClientCard, ReplicaMove, PdCard, RegionRemark, SendersCard } from './parts.ts';
import { regionRemarks } from './remarks.ts';
import { lockedRegions } from './replica-keys.ts';
import { replicaTableOf, type PictureRange } from './ranges.ts';
import type { TrafficPicture } from './traffic-picture.ts';
import type { TopicName } from '../views/view-row.ts';

export interface Overview extends StoreGroups {
  readonly topic?: TopicName;
  readonly traffic?: TrafficPicture;
  /** Whether a transaction is the subject, in which case keys get more room than logs. */
  readonly isAboutTransaction?: boolean;
  readonly clients: readonly ClientCard[];
  readonly senders?: SendersCard | undefined;
  readonly pd: PdCard | null;
  readonly moves?: readonly ReplicaMove[];
  readonly ranges: readonly PictureRange[];
  readonly remarks: Readonly<Record<RegionId, RegionRemark>>;
  /** For each store, the status of its replica in each range. */
  readonly stripes: Readonly<Record<NodeId, readonly (ReplicaStatus | null)[]>>;
  /** For each store, the Regions in which it holds a lock. */
  readonly locked: Readonly<Record<NodeId, readonly RegionId[]>>;
  /** The encoded keys that clients are working with. */
  readonly inUse: readonly Bytes[];
}

export function storesOverview(world: World, now: Micros): Overview {
  const { ranges, replicas } = replicaTableOf(world);
  const stripes = [...replicas].map(([store, held]) => {
    const isUp = isAlive(world, store);
    return [store, held.map((replica) => (replica ? replicaStatus(replica, isUp) : null))];
  });
  return {
    ...storeGroupsOf(world, now),
    clients: [],
    pd: null,
    ranges,
    remarks: Object.fromEntries(regionRemarks(world, now)),
    stripes: Object.fromEntries(stripes),
    locked: Object.fromEntries([...lockedRegions(world)].map(([store, ids]) => [store, [...ids]])),
    inUse: [],
  };
}
