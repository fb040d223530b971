// Tracks the Regions whose operator PD canceled because it was stuck. For a while, PD avoids the stores that caused the
// problem, retries less and less often, and does not let these Regions hold up others. (The real PD has no equivalent.)

import type { Micros, RegionId, StoreId } from '../ids.ts';

/** A Region's record is cleared once no operator has gotten stuck for this many times the stall timeout. */
export const FORGOTTEN_AFTER = 10;
/** The longest pause before a retry, as a multiple of the stall timeout. */
const PAUSE_MAX = 3;

export interface StallRecord {
  /** The description of the last operator that was canceled. */
  readonly desc: string;
  readonly times: number;
  /** The stores that failed to take a replica or the leadership, most recent last. */
  readonly stores: readonly StoreId[];
  readonly pausedUntil: Micros;
  readonly forgottenAt: Micros;
}

/** Records a stuck operator. The first time, PD replans without a pause. `store` is the stuck step's target, if any. */
export function nextStall(
  before: StallRecord | undefined,
  { desc, store }: { readonly desc: string; readonly store: StoreId | null },
  { now, patience }: { readonly now: Micros; readonly patience: Micros },
): StallRecord {
  const { times = 0, stores = [] } = before ?? {};
  return {
    desc,
    times: times + 1,
    stores: store === null ? stores : [...stores.filter((each) => each !== store), store],
    pausedUntil: now + Math.min(times, PAUSE_MAX) * patience,
    forgottenAt: now + FORGOTTEN_AFTER * patience,
  };
}

export type StallRecords = ReadonlyMap<RegionId, StallRecord>;
