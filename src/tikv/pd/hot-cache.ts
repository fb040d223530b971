// Decides which Regions are hot. The merge checker, the schedulers and the `hot` commands all rely on this. (PD:
// pkg/statistics/hot_peer_cache.go, utils/constant.go)
//
// Follower reads and stale reads count at the store that serves them. Loom judges a Region as a whole, by the mean of
// five heartbeats. The real PD judges each replica by a median, and also by CPU.

import type { Settings } from '../config.ts';

export type FlowKind = 'write' | 'read';

export const FLOW_KINDS: readonly FlowKind[] = ['write', 'read'];

/** The write or read load per second. For writes, `queries` is 0, because the key rate is always at least as high. */
export interface FlowLoad {
  readonly bytes: number;
  readonly keys: number;
  readonly queries: number;
}

const DIMENSIONS: readonly (keyof FlowLoad)[] = ['bytes', 'keys', 'queries'];

/**
 * The lowest rates that count as hot. The real PD uses 1 KiB and 32 for writes, and 8 KiB and 128 for reads, but Loom's
 * stores are far slower. (MinHotThresholds)
 */
const MIN_HOT_THRESHOLDS: Readonly<Record<FlowKind, FlowLoad>> = {
  write: { bytes: 128, keys: 4, queries: 4 },
  read: { bytes: 256, keys: 4, queries: 4 },
};
/** Once a store has this many hot Regions, the least busy of them sets the threshold. (TopNN) */
export const TOP_N = 60;
const HOT_THRESHOLD_RATIO = 0.8;
/** A Region leaves the cache after this many cold intervals in a row. (HotRegionAntiCount) */
const ANTI_COUNT = 2;

/** A Region's entry in the cache, for one kind of flow. */
export interface Heat {
  /** Rises with each hot interval, and falls with each cold one. */
  readonly degree: number;
  /** How many more cold intervals the entry survives, so that a short pause does not make a Region cold. */
  readonly antiCount: number;
}

export const COLD: Heat = { degree: 0, antiCount: 0 };

export const isHot = ({ degree }: Heat, settings: Settings): boolean =>
  degree >= settings['schedule.hot-region-cache-hits-threshold'];

/**
 * Returns the rates at which an interval counts as hot, given the loads in the store's cache. The thresholds do not
 * depend on the average load, so equally busy Regions can all be hot. (calcHotThresholds)
 */
export function hotThresholds(
  kind: FlowKind,
  cached: readonly FlowLoad[],
  settings: Settings,
): FlowLoad {
  const thresholds = { ...MIN_HOT_THRESHOLDS[kind] };
  // Keep the hot threshold well below the load-split threshold, as it is in TiKV. Otherwise the halves of a load split
  // would not count as hot, and would be merged again.
  const splitsAt = settings['split.qps-threshold'];
  if (kind === 'read' && splitsAt > 0) thresholds.keys = Math.min(thresholds.keys, splitsAt / 4);
  if (cached.length < TOP_N) return thresholds;
  for (const dimension of DIMENSIONS) {
    const last = cached.map((load) => load[dimension]).toSorted((a, b) => b - a)[TOP_N - 1]!;
    thresholds[dimension] = Math.max(thresholds[dimension], HOT_THRESHOLD_RATIO * last);
  }
  return thresholds;
}

/** Updates a Region's heat from one interval's load, which is hot if any dimension reaches its threshold. (updateHotPeerStat) */
export function nextHeat({ degree, antiCount }: Heat, load: FlowLoad, thresholds: FlowLoad): Heat {
  if (!DIMENSIONS.some((dimension) => load[dimension] >= thresholds[dimension]))
    return antiCount > 1 ? { degree: degree - 1, antiCount: antiCount - 1 } : COLD;
  return { degree: degree + 1, antiCount: ANTI_COUNT };
}

const BYTES_MIN_BY_AVERAGE: Readonly<Record<FlowKind, number>> = { write: 48, read: 128 };

/**
 * Updates a Region's heat when `pd/hot-peer-cache` is off. To stay hot, its byte rate must be twice the average in every
 * interval.
 */
export function nextHeatByAverage(
  { degree }: Heat,
  kind: FlowKind,
  { bytes, total, regions }: { bytes: number; total: number; regions: number },
): Heat {
  const standsOut = regions === 1 || bytes >= 2 * Math.floor(total / regions);
  return bytes >= BYTES_MIN_BY_AVERAGE[kind] && standsOut
    ? { degree: degree + 1, antiCount: 1 }
    : COLD;
}
