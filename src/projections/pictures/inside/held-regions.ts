// Lists the Regions that have a replica on a store, each with its key range as that store knows it.

import { compareBytes } from '../../../base/bytes.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { detailedStatusOf, type DetailedStatus } from '../../topics/raft/replica-status.ts';
import { replicasOn } from '../cluster/ranges.ts';
import { mapped, rangeName } from '../../topics/cluster/region-map.ts';

export interface HeldRegion {
  readonly region: RegionId;
  /** The Region's key range as text. Empty while the replica waits for its first snapshot. */
  readonly keys: string;
  readonly status: DetailedStatus;
}

/** Returns the store's Regions in key order. */
export const heldRegions = (world: World, store: NodeId): HeldRegion[] =>
  replicasOn(world, store)
    .toSorted((a, b) => compareBytes(a.described?.startKey ?? '', b.described?.startKey ?? ''))
    .map((replica) => ({
      region: replica.region,
      keys: replica.initialized && replica.described ? rangeName(mapped(replica.described)) : '',
      status: detailedStatusOf(world, replica),
    }));
