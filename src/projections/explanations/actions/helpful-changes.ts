// Predicts which changes, such as more Regions or more stores, would noticeably raise a cluster's throughput, so that
// the Traffic view suggests only those.

import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import type { Bottleneck } from '../../state/bottleneck.ts';
import type { World } from '../../state/world.ts';
import { balances, evictorOf } from '../../topics/traffic/balancing.ts';
import { capacityOf, type RegionSpread } from '../../topics/traffic/capacity.ts';
import { slowedWaits } from '../../topics/traffic/slow-parts.ts';
import { totalShare, waitsFor } from '../../topics/traffic/wait-shares.ts';
import { missingStores } from '../narrator/cluster-problems.ts';
import { STORES_PER_GROWTH } from './offers.ts';
import { SPLIT_PARTS } from './split-offer.ts';

/** The minimum predicted speedup for a suggestion. It includes a margin, because PD never balances load perfectly. */
const MIN_SPEEDUP = 1.2;
/** If slow links account for more than this fraction of request time, they would become the next bottleneck. */
const MAX_SLOW_LINK_SHARE = 0.15;

export const hasLossyLink = ({ links }: World): boolean =>
  Object.values(links).some(({ lossPerMillion }) => lossPerMillion > 0);

export function helpfulChanges(
  world: World,
  load: Load,
  { stores, regions, done, waits }: Bottleneck,
): Record<'moreRegions' | 'moreStores' | 'moreLeaders' | 'repair', boolean> {
  const { maxReplicas } = world.pd;
  const leaders = stores.filter((store) => evictorOf(world, store) === null).length;
  const current = { regions: regions.length, stores: stores.length, leaders };
  const hasCapacity = (spread: Partial<RegionSpread>): boolean =>
    capacityOf(world, load, { ...current, ...spread }) >= Math.min(load.rate, done * MIN_SPEEDUP);
  // Suggest scaling only in a healthy cluster, because PD's balancers skip Regions with a down replica and may move a
  // Region to a store with a faulty link.
  const isHealthy =
    missingStores(world).length === 0 &&
    !hasLossyLink(world) &&
    totalShare(slowedWaits(world, waitsFor(waits, 'network'))) < MAX_SLOW_LINK_SHARE;
  // With one replica per Region, every store must accept leaders. Otherwise PD could keep picking a store that it
  // cannot move a Region to.
  const canMove = balances(world, 'region') && (maxReplicas !== 1 || leaders === stores.length);
  const canSpread = maxReplicas === 1 ? canMove : balances(world, 'leader');
  // Adding stores helps only if they take over existing replicas, rather than fill in missing ones.
  const canGrow = canMove && (maxReplicas ?? Infinity) <= stores.length;
  const grown = { stores: stores.length + STORES_PER_GROWTH, leaders: leaders + STORES_PER_GROWTH };
  return {
    moreRegions: isHealthy && canSpread && hasCapacity({ regions: SPLIT_PARTS }),
    moreStores: isHealthy && canGrow && hasCapacity(grown),
    moreLeaders: isHealthy && hasCapacity({ leaders: leaders + 1 }),
    repair: trafficOptions(load).keys === 'all' && hasCapacity({}),
  };
}
