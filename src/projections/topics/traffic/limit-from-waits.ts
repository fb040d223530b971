// Identifies the workloads' bottleneck from where their requests waited. The stores' counters are used only to see what a
// saturated CPU was doing, and whether another store could have taken some of that work.

import { trafficOptions } from '../../../tikv/client/traffic.ts';
import type { Load } from '../../../tikv/client/load.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { RateLimit, TrafficReading, StoreShare, WaitShare } from '../../state/bottleneck.ts';
import type { ReplicaCounts } from '../../state/traffic.ts';
import type { StableWorld } from '../../state/world.ts';
import { leaderOf } from '../cluster/selectors.ts';
import { mapRegions } from '../cluster/region-map.ts';
import { trafficLoad } from './loads.ts';
import { measureTraffic } from './measure.ts';
import { SLOWED, slowedWaits, slowParts } from './slow-parts.ts';
import { ranked, totalShare, waitsAt, waitsFor } from './wait-shares.ts';

/**
 * A CPU or latch counts as the bottleneck once requests spend this share of their time queuing for it, even if another
 * wait is longer. Both serve one request at a time, so shortening the other waits would only lengthen the queue.
 */
export const QUEUED = 0.2;
/** A CPU that is busy for this share of the time is nearly full. */
export const NEARLY_FULL = 0.8;
/** A Region is hot if it causes `MOSTLY` of its store's work, or gets `NEARLY_ALL` of the requests. */
const MOSTLY = 0.8;
const NEARLY_ALL = 0.9;

export function limitFromWaits(world: StableWorld, reading: TrafficReading): RateLimit {
  const { waits, full } = reading;
  const queued = waitsAt(waitsFor(waits, 'busy', 'cpu', 'room'), ...full);
  const latched = waitsFor(waits, 'latch');
  // With many keys, writes contend for a latch only because something else is slow.
  if (keyPatternOf(world) === 'one' && totalShare(latched) >= Math.max(QUEUED, totalShare(queued)))
    return { type: 'latch', ...mainPlace(latched) };
  if (totalShare(queued) >= QUEUED) return processorLimit(world, reading, queued);

  const refused = waitsFor(waits, 'room');
  if (totalShare(refused) >= Math.max(SLOWED, totalShare(slowedWaits(world, waits))))
    return { type: 'short-queue', store: mainPlace(refused).store };
  const faults = slowParts(world, waits);
  if (faults !== null) return { type: 'slowed', ...faults };
  const travel = totalShare(waitsFor(waits, 'network', 'disk'));
  return { type: travel > 0.5 && reading.skipped > 0 ? 'round-trips' : 'unexplained' };
}

/** Returns which keys the `load traffic` workload uses, or `all` if other workloads are running too. */
export function keyPatternOf(world: StableWorld): Required<Load>['keys'] {
  const load = trafficLoad(world)?.load;
  return load?.rate === world.traffic.demand.rate ? trafficOptions(load).keys : 'all';
}

/** Returns the store that accounts for most of these waits, and the Region with the most waits on that store. */
function mainPlace(waits: readonly WaitShare[]): { store: NodeId; region: RegionId } {
  const store = ranked(waits, ({ nodes }) => nodes[0])[0]?.key ?? '';
  return { store, region: ranked(waitsAt(waits, store), ({ region }) => region)[0]?.key ?? 0 };
}

export function shareOf(
  world: StableWorld,
  { regions }: TrafficReading,
  store: NodeId,
): StoreShare {
  const hosted = mapRegions(world).filter(
    ({ id, stores }) => regions.includes(id) && stores.includes(store),
  );
  const led = hosted.filter(({ id }) => leaderOf(world, id)?.store === store);
  return { store, leads: led.length, holds: hosted.length };
}

/** Returns a replica's CPU work in requests. Replicating an entry costs half as much as serving a request. */
const workOf = (counts?: ReplicaCounts): number =>
  (counts?.served ?? 0) + (counts?.copied ?? 0) / 2;

function processorLimit(
  world: StableWorld,
  reading: TrafficReading,
  queued: readonly WaitShare[],
): RateLimit {
  const { regions, stores } = reading;
  const measured = measureTraffic(world, reading.seconds).stores;
  const total = (amountAt: (store: NodeId) => number | undefined): number =>
    stores.reduce((sum, store) => sum + (amountAt(store) ?? 0), 0);
  const busy = (store: NodeId): number => measured[store]?.busy ?? 0;
  const served = total((each) => measured[each]?.served);
  const { store, region } = mainPlace(queued);
  const servedBy = (each: NodeId): number => measured[each]?.replicas[region]?.served ?? 0;
  const keys = keyPatternOf(world);
  const isLeader = leaderOf(world, region)?.store === store;

  // Trust the key pattern over the counters. With ascending keys, each split moves the load to a new Region, so no single
  // Region's count stands out.
  if (keys !== 'all' || total(servedBy) >= served * NEARLY_ALL) {
    const servers = stores.filter((each) => servedBy(each) > 0);
    const isShared = servers.length > 1;
    if (isShared && servers.every((each) => busy(each) >= NEARLY_FULL))
      return { type: 'replicas-full', region };
    // With reads spread over the replicas and no writes, the leader has no reason to be busier than its followers.
    if (isLeader && isShared && total((each) => measured[each]?.copied) === 0)
      return { type: 'unexplained' };
    const hot = keys === 'all' && regions.length > 1 ? 'hot-region' : HOT_SPOT_BY_KEYS[keys];
    if (isLeader) return { type: isShared ? 'leader-writes' : hot, store, region };
  }
  const [least] = stores.toSorted((a, b) => busy(a) - busy(b));
  if (least === undefined || busy(least) >= NEARLY_FULL) {
    const isCopied =
      stores.every((each) => shareOf(world, reading, each).holds === regions.length) &&
      total((each) => measured[each]?.copied) >= served / 2;
    return { type: isCopied ? 'copying' : 'all-full' };
  }
  if (isLeader && workOf(measured[store]?.replicas[region]) >= workOf(measured[store]) * MOSTLY)
    return { type: 'hot-region', store, region };
  return {
    type: 'uneven',
    most: shareOf(world, reading, store),
    least: shareOf(world, reading, least),
  };
}

const HOT_SPOT_BY_KEYS = { all: 'one-leader', growing: 'last-region', one: 'one-key' } as const;
