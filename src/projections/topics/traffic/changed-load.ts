// The load that a control or the headline's step asks for.

import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';

/** It runs until it is stopped, and has no default among its options, so that its console line is short. */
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
