// Defines the removal lease: how long a store may delete replicas after PD has confirmed that their keys have a live
// majority. PD and the stores must agree on its length.

import { microsOf, type Settings } from '../config.ts';
import type { Micros } from '../ids.ts';

/**
 * Returns the lease length, which is half the time that PD waits before marking a silent store Disconnected. PD counts a
 * store toward a majority for one lease length after its last heartbeat. A store that PD tells about this majority may
 * then delete replicas for another lease length. So the deletions stop by the time a recovery can declare the silent
 * store failed.
 */
export const removalLeaseOf = (settings: Settings): Micros =>
  microsOf(settings['pd.max-store-disconnect']) / 2;
