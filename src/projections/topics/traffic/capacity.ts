// Predicts a cluster's throughput if PD spread its Regions evenly, so that Loom suggests only steps that can help.

import { trafficOptions } from '../../../tikv/client/traffic.ts';
import type { Load } from '../../../tikv/client/load.ts';
import type { StableWorld } from '../../state/world.ts';

export interface RegionSpread {
  /** How many Regions share the load equally. */
  readonly regions: number;
  readonly stores: number;
  /** The number of stores that are allowed to hold leaders. */
  readonly leaders: number;
}

/** Returns the request rate, per second, at which the busiest store's CPU would be saturated. */
export function capacityOf(
  { settings, pd }: StableWorld,
  load: Load,
  spread: RegionSpread,
): number {
  const { regions, stores, leaders } = spread;
  const { reads, path } = trafficOptions(load);
  const replicas = Math.min(stores, pd.maxReplicas ?? stores);
  // A Region cannot be divided among stores, so the busiest store gets more than an equal share.
  const leaderShare = Math.ceil(regions / leaders) / regions;
  const replicaShare = Math.max(leaderShare, Math.ceil((regions * replicas) / stores) / regions);
  const perWrite = leaderShare + (replicaShare - leaderShare) / 2;
  const perRead = path === 'any' ? replicaShare / replicas : leaderShare;
  const work = (perRead * reads + perWrite * (100 - reads)) / 100;
  return 1000 / settings['cpu.request-time'] / work;
}
