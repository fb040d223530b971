// Looks up the workloads that are currently running.

import type { Load } from '../../../tikv/client/load.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { StableWorld } from '../../state/world.ts';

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
