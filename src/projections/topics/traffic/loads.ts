// Looks up the workloads that are currently running.

import type { Load } from '../../../tikv/client/load.ts';
import { SECOND, type Micros, type NodeId } from '../../../tikv/ids.ts';
import type { StableWorld } from '../../state/world.ts';
import { requestsOf } from '../requests/requests.ts';
import { measureTraffic } from './measure.ts';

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

const MEASURED_SECONDS = { least: 3, most: 5 };

/** Returns how many requests were done per second lately, or null until this load has run long enough to tell. */
export function requestsDone(world: StableWorld): number | null {
  const requests = requestsOf(world);
  if (requests === null) return null;
  const seconds = world.traffic.current.second - Math.ceil(requests.since / SECOND);
  if (seconds < MEASURED_SECONDS.least) return null;
  return Math.round(10 * measureTraffic(world, Math.min(seconds, MEASURED_SECONDS.most)).done) / 10;
}
