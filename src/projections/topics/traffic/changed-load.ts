// Builds a modified workload when the user adjusts a traffic control or accepts a suggested change.

import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';

/** Applies `change`, and makes the workload run until stopped. Default options are omitted to keep the command short. */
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
