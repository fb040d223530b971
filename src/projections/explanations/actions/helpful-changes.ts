// Predicts which changes to a cluster would let it serve clearly more of its load.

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

/** A change must promise this many times the current rate, because PD never spreads the work perfectly. */
const GAIN = 1.2;
/** If slow links already take this share of the time, they would be the next bottleneck. */
const ON_SLOW_LINKS = 0.15;

export const hasLossyLink = ({ links }: World): boolean =>
  Object.values(links).some(({ lossPerMillion }) => lossPerMillion > 0);

export function helpfulChanges(
  world: World,
  load: Load,
  { stores, regions, done, waits }: Bottleneck,
): Record<'moreRegions' | 'moreStores' | 'moreLeaders' | 'repair', boolean> {
  const { maxReplicas } = world.pd;
  const leaders = stores.filter((store) => evictorOf(world, store) === null).length;
  const today = { regions: regions.length, stores: stores.length, leaders };
  const hasCapacity = (spread: Partial<RegionSpread>): boolean =>
    capacityOf(world, load, { ...today, ...spread }) >= Math.min(load.rate, done * GAIN);
  // PD's balancers leave a Region alone while one of its replicas is down, and may move it behind a faulty link.
  const isHealthy =
    missingStores(world).length === 0 &&
    !hasLossyLink(world) &&
    totalShare(slowedWaits(world, waitsFor(waits, 'network'))) < ON_SLOW_LINKS;
  // A Region's only replica can move only to a store that may lead it, and PD keeps trying the emptiest one.
  const canMove = balances(world, 'region') && (maxReplicas !== 1 || leaders === stores.length);
  const canSpread = maxReplicas === 1 ? canMove : balances(world, 'leader');
  // New stores must take Regions over, and not just get another copy of each.
  const canGrow = canMove && (maxReplicas ?? Infinity) <= stores.length;
  const grown = { stores: stores.length + STORES_PER_GROWTH, leaders: leaders + STORES_PER_GROWTH };
  return {
    moreRegions: isHealthy && canSpread && hasCapacity({ regions: SPLIT_PARTS }),
    moreStores: isHealthy && canGrow && hasCapacity(grown),
    moreLeaders: isHealthy && hasCapacity({ leaders: leaders + 1 }),
    repair: trafficOptions(load).keys === 'all' && hasCapacity({}),
  };
}
