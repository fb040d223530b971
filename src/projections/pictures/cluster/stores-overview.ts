// Builds the cluster diagram's overview without clients, PD or zones. It is a separate file so that the start page does
// not have to load those parts.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { hasManyRegions, isAlive } from '../../topics/cluster/selectors.ts';
import { replicaStatus, type ReplicaStatus } from '../../topics/raft/replica-status.ts';
import type { World } from '../../state/world.ts';
import { alarmsOf } from '../../topics/status/alarms.ts';
import { columnsOf, type StoreColumns } from './columns.ts';
import type { ClientCard, ReplicaMove, PdCard, RegionRemark, Remark } from './parts.ts';
import { regionRemarks } from './remarks.ts';
import { lockedRegions } from './replica-keys.ts';
import { replicaTableOf, type RangeRow } from './rows.ts';
import type { TrafficPicture } from './traffic-picture.ts';
import type { TopicName } from '../views/view-row.ts';

export interface Overview extends StoreColumns {
  /** Whether the picture shows the whole cluster, one Region of several, or the only Region. */
  readonly scope: 'cluster' | 'one-region' | 'only-region';
  readonly topic?: TopicName;
  readonly traffic?: TrafficPicture;
  /** The stores that get narrower columns than the rest. */
  readonly minor?: readonly NodeId[];
  readonly clients: readonly ClientCard[];
  readonly pd: PdCard | null;
  readonly moves?: readonly ReplicaMove[];
  readonly rows: readonly RangeRow[];
  readonly remarks: Readonly<Record<RegionId, RegionRemark>>;
  /** For each store, the status of its replica in each row. */
  readonly stripes: Readonly<Record<NodeId, readonly (ReplicaStatus | null)[]>>;
  /** For each store, the label to show on each collapsed row, such as a key count. */
  readonly amounts?: Readonly<Record<NodeId, readonly Remark[]>>;
  /** For each store, the Regions in which it holds a lock. */
  readonly locked: Readonly<Record<NodeId, readonly RegionId[]>>;
  /** The encoded keys that clients are working with. */
  readonly inUse: readonly Bytes[];
  /** The Regions in which something is happening, most urgent first. */
  readonly eventful: readonly RegionId[];
}

const EVENTFUL: readonly RegionRemark['kind'][] = ['frozen', 'splitting', 'moving', 'hot', 'new'];

/** If `only` is set, the overview contains just that Region's rows. */
export function storesOverview(world: World, now: Micros, only: RegionId | null): Overview {
  const table = replicaTableOf(world);
  const shown = <T>(list: readonly T[]): readonly T[] =>
    only === null ? list : list.filter((_, i) => table.rows[i]?.region === only);
  const stripes = [...table.replicas].map(([store, column]) => {
    const isUp = isAlive(world, store);
    return [store, shown(column).map((replica) => (replica ? replicaStatus(replica, isUp) : null))];
  });
  const remarks = [...regionRemarks(world, now)];
  const eventful = [
    ...alarmsOf(world, now).map(({ region }) => region),
    ...EVENTFUL.flatMap((kind) => remarks.filter(([, it]) => it.kind === kind).map(([id]) => id)),
  ];
  return {
    ...columnsOf(world, now, only),
    scope: only === null ? 'cluster' : hasManyRegions(world) ? 'one-region' : 'only-region',
    clients: [],
    pd: null,
    rows: shown(table.rows),
    remarks: Object.fromEntries(remarks),
    stripes: Object.fromEntries(stripes),
    locked: Object.fromEntries([...lockedRegions(world)].map(([store, ids]) => [store, [...ids]])),
    inUse: [],
    eventful: [...new Set(eventful)],
  };
}
