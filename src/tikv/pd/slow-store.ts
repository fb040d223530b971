// Chooses the store whose leaders evict-slow-store-scheduler moves away. It picks at most one, and none while several are
// slow, because a single disk is then unlikely to be the cause. (PD: schedulers/evict_slow_store.go)

import type { Micros, StoreId } from '../ids.ts';
import { isMember, type KnownStore } from './stores.ts';

export const EVICT_SLOW_STORE = 'evict-slow-store-scheduler';

/**
 * The slow scores at which a store counts as healthy, counts as slow, and is evicted. (PD: slowStoreRecoverThreshold,
 * slowStoreThreshold, slowStoreEvictThreshold)
 */
export const SLOW_SCORE = { well: 1, slow: 80, evicted: 100 } as const;

/** How long an evicted store has to be healthy before it may lead again. (PD: recovery-duration) */
const RECOVERY_DURATION: Micros = 15_000_000;

export interface Eviction {
  /** The evicted store, if there is one. */
  readonly stores: readonly StoreId[];
  /** When the store became healthy again. */
  readonly wellSince?: Micros;
}

/** A store that has not reported a score counts as healthy. */
const scoreOf = ({ stats }: KnownStore): number => stats?.slowScore ?? SLOW_SCORE.well;

export function nextEviction(before: Eviction, all: readonly KnownStore[], now: Micros): Eviction {
  const evicted = all.find(({ id }) => before.stores.includes(id));
  if (evicted === undefined) {
    const [slow, ...others] = all.filter((s) => isMember(s) && scoreOf(s) >= SLOW_SCORE.slow);
    const isAlone = slow !== undefined && others.length === 0;
    return { stores: isAlone && scoreOf(slow) >= SLOW_SCORE.evicted ? [slow.id] : [] };
  }
  if (evicted.membership === 'Removed') return { stores: [] };
  if (scoreOf(evicted) > SLOW_SCORE.well) return { stores: before.stores };
  const { stores, wellSince = now } = before;
  return now - wellSince >= RECOVERY_DURATION ? { stores: [] } : { stores, wellSince };
}
