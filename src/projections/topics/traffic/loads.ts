// Looks up the workloads that are currently running.

import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { SECOND, type Micros, type NodeId } from '../../../tikv/ids.ts';
import type { StableWorld, World } from '../../state/world.ts';
import { requestsOf } from '../requests/requests.ts';
import { measureTraffic, type TrafficMeasure } from './measure.ts';

/** At or above this rate, in operations per second, there are too many messages to follow on screen. */
export const HEAVY_RATE = 30;

export interface TrafficLoad {
  readonly client: NodeId;
  readonly load: Load;
  readonly since: Micros;
}

/** Returns the first running `load traffic` workload of any client, or null if there is none. */
export function trafficLoad({ clients }: StableWorld): TrafficLoad | null {
  for (const { node, load } of Object.values(clients))
    if (load?.load.kind === 'traffic') return { client: node, ...load };
  return null;
}

export const isHeavy = (world: StableWorld): boolean =>
  world.traffic.demand.rate >= HEAVY_RATE || trafficLoad(world) !== null;

/** Whether the cluster has more messages than anyone can follow at real speed. */
export const isBusy = (world: StableWorld): boolean => isHeavy(world) || requestsOf(world) !== null;

export const hasOnlyRequests = (world: StableWorld): boolean =>
  world.traffic.demand.rate === requestsOf(world)?.rate;

export const MEASURED_SECONDS = { least: 3, most: 5 };

/**
 * Measures the last few seconds of Requests. Those before the last fault or change are left out, as they would show work
 * that no longer gets done. Returns null until there are enough seconds to tell.
 */
function measureRequests(world: World): TrafficMeasure | null {
  const requests = requestsOf(world);
  if (requests === null) return null;
  const since = Math.max(requests.since, world.timeline.faults.at(-1)?.at ?? 0);
  const seconds = world.traffic.current.second - Math.ceil(since / SECOND);
  if (seconds < MEASURED_SECONDS.least) return null;
  return measureTraffic(world, Math.min(seconds, MEASURED_SECONDS.most));
}

const toTenths = (rate: number): number => Math.round(10 * rate) / 10;

/** Returns how many requests were done per second lately, or null if that is not known yet. */
export function requestsDone(world: World): number | null {
  const measure = measureRequests(world);
  return measure && toTenths(measure.done);
}

export const typicalRequestTime = (world: World): Micros | null =>
  measureRequests(world)?.median ?? null;

/** Returns how many transfers per second lately had to start over after a conflict, or null if that is not known yet. */
export function requestsRetried(world: World): number | null {
  const measure = measureRequests(world);
  if (measure === null) return null;
  const end = world.traffic.current.second * SECOND;
  const start = end - measure.seconds * SECOND;
  const losers = world.transactions.list.filter(
    ({ conflict, lastOp }) =>
      conflict !== null && conflict.at >= start && conflict.at < end && isLoadOp(lastOp),
  );
  return toTenths(losers.length / measure.seconds);
}
