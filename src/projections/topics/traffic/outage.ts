// Finds the Regions and stores at which workload requests are stuck right now. An outage must be reported immediately, so
// it is not measured over several seconds.

import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { StableWorld } from '../../state/world.ts';
import { isAlive, leaderOf, storesOf, termSpans } from '../cluster/selectors.ts';
import { canTalk } from '../cluster/reach.ts';
import { mapRegions, reachesMajority } from '../cluster/region-map.ts';
import { canServe, storeStatus } from '../cluster/store-status.ts';

/** Returns the Regions where workload requests are stuck. The brief gap during a leader transfer does not count. */
export function stalledRegions(world: StableWorld): RegionId[] {
  return mapRegions(world).flatMap(({ id, voters }) => {
    const leader =
      leaderOf(world, id)?.store ??
      termSpans(world, id).findLast((each) => each.leader !== null)?.leader;
    const isStalled = Object.values(world.clients).some(
      ({ node, open }) =>
        open.some(({ op, region }) => isLoadOp(op) && region === id) &&
        !(leader ? [leader] : voters).some(
          (store) =>
            canServe(world, store) &&
            canTalk(world, node, store) &&
            reachesMajority(world, id, store),
        ),
    );
    return isStalled ? id : [];
  });
}

/** Returns the paused or cut-off stores that clients are waiting on. Calls to dead stores fail at once instead. */
export const silentStores = (world: StableWorld): NodeId[] =>
  storesOf(world).filter(
    (store) =>
      isAlive(world, store) &&
      Object.values(world.clients).some(
        ({ node, open }) =>
          (!isWorking(world, store) || !canTalk(world, node, store)) &&
          open.some(({ op, to, waiting }) => isLoadOp(op) && to === store && waiting === null),
      ),
  );

export const isWorking = (world: StableWorld, store: NodeId): boolean =>
  ['running', 'retiring'].includes(storeStatus(world, store).kind);
