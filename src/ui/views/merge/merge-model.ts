// What All Regions draws of a merge: the seam on each store. Pure.

import { inKeyOrder, mergedOn, mergesInSight } from '../../../projections/pd/merge.ts';
import { mapped } from '../../../projections/cluster/region-map.ts';
import type { MergeMark } from '../../../projections/state/timeline.ts';
import type { StableWorld } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';

export interface Seam {
  readonly source: RegionId;
  readonly left: RegionId;
  readonly right: RegionId;
  /** Stores on which it is closed, and those on which the source waits for that, frozen. */
  readonly closed: readonly NodeId[];
  readonly frozen: readonly NodeId[];
  /** Replicas of the source that have left their store to line up. */
  readonly moved: MergeMark['moves'];
}

export const seamsOf = (world: StableWorld): Seam[] =>
  mergesInSight(world).map((mark) => {
    const [left, right] = inKeyOrder(mark);
    const { id: source } = mark.source;
    const replicaOn = (store: NodeId) => world.replicas[store]?.[source];
    return {
      source,
      left: left.id,
      right: right.id,
      closed: mergedOn(world, mark),
      frozen: mapped(mark.target).stores.filter(
        (store) => replicaOn(store)?.mergingInto !== undefined,
      ),
      moved: mark.moves.filter(
        ({ from }) => mark.linedUpAt !== null && replicaOn(from) === undefined,
      ),
    };
  });
