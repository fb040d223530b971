// The length of the lease under which a store may delete replicas. PD and the stores must agree on it.

import { microsOf, type Settings } from '../config.ts';
import type { Micros } from '../ids.ts';

/**
 * PD counts a store toward a majority for this long after its last heartbeat, and other stores trust PD's answer for
 * the same time again. Both periods are over by the time PD shows the store as Disconnected, which is when a recovery
 * may begin.
 */
export const removalLeaseOf = (settings: Settings): Micros =>
  microsOf(settings['pd.max-store-disconnect']) / 2;
