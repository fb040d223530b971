// Builds the modified workload that a control or the headline's suggested step requests.

import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';

/** The load runs until it is stopped, and omits default options to keep its console command short. */
export function changedLoad(load: Load, change: Partial<Load>): Load {
  const { reads, keys, path } = trafficOptions({ ...load, ...change });
  return {
    kind: 'traffic',
    rate: change.rate ?? load.rate,
    duration: null,
    ...(reads > 0 && { reads }),
    ...(keys !== 'all' && { keys }),
    ...(reads > 0 && path !== 'leader' && { path }),
  };
}
