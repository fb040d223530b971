// Regions whose operator PD gave up because it was stuck. PD remembers them for a while, so that it plans differently the
// next time, tries less and less often, and does not let them keep other Regions waiting. (PD has nothing like it.)

import type { Micros, RegionId, StoreId } from '../ids.ts';

/** A Region that has had no stuck operator for this many times PD's patience starts with a clean record. */
export const FORGOTTEN_AFTER = 10;
/** The pause before the next try grows up to this many times PD's patience. */
const PAUSE_MAX = 3;

export interface Setback {
  /** The description of the last operator that was canceled. */
  readonly desc: string;
  readonly times: number;
  /** The stores that did not take a replica or the leadership, the latest last. */
  readonly stores: readonly StoreId[];
  readonly pausedUntil: Micros;
  readonly forgottenAt: Micros;
}

/** The first setback is followed by a new plan at once. `store`: the target of the step that was stuck, if it had one. */
export function nextSetback(
  before: Setback | undefined,
  { desc, store }: { readonly desc: string; readonly store: StoreId | null },
  { now, patience }: { readonly now: Micros; readonly patience: Micros },
): Setback {
  const { times = 0, stores = [] } = before ?? {};
  return {
    desc,
    times: times + 1,
    stores: store === null ? stores : [...stores.filter((each) => each !== store), store],
    pausedUntil: now + Math.min(times, PAUSE_MAX) * patience,
    forgottenAt: now + FORGOTTEN_AFTER * patience,
  };
}

export type Setbacks = ReadonlyMap<RegionId, Setback>;
