// Defines the removal lease: how long a store may delete replicas after PD has confirmed that their keys have a live
// majority. PD and the stores must agree on its length.

import { microsOf, type Settings } from '../config.ts';
import type { Micros } from '../ids.ts';

/**
 * Returns the length of the lease, which is half the time after which PD shows a silent store as Disconnected. PD
 * counts a store toward a majority for one lease after its last heartbeat. A store that hears of this majority may then
 * delete replicas for one more lease. So the deletions stop by the time a recovery can declare the silent store failed.
 */
export const removalLeaseOf = (settings: Settings): Micros =>
  microsOf(settings['pd.max-store-disconnect']) / 2;
