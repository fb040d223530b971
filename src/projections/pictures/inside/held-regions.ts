// The Regions that a store has replicas of, each with its keys as that store knows them.

import { compareBytes } from '../../../base/bytes.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { standingOf, type Standing } from '../../topics/raft/replica-status.ts';
import { replicasOn } from '../cluster/rows.ts';
import { mapped, rangeName } from '../../topics/cluster/region-map.ts';

export interface HeldRegion {
  readonly region: RegionId;
  /** It is empty while the replica waits for its first snapshot. */
  readonly keys: string;
  readonly standing: Standing;
}

/** In the order of their keys. */
export const heldRegions = (world: World, store: NodeId): HeldRegion[] =>
  replicasOn(world, store)
    .toSorted((a, b) => compareBytes(a.described?.startKey ?? '', b.described?.startKey ?? ''))
    .map((replica) => ({
      region: replica.region,
      keys: replica.initialized && replica.described ? rangeName(mapped(replica.described)) : '',
      standing: standingOf(world, replica),
    }));
