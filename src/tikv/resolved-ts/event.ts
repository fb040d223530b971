// The events that report the result of a resolved-ts round for each Region that a store leads.

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId, StoreId } from '../ids.ts';

export interface OldestLock {
  readonly key: Bytes;
  readonly startTs: number;
  /** True if the lock's prewrite is not applied yet. Such a lock holds back every Region that its store leads. */
  readonly isInMemory: boolean;
}

export type Stall =
  /**
   * `new-leader` means that the leader has applied no entry of its term. `changed` means that the leader or epoch changed
   * during the round.
   */
  | { readonly type: 'new-leader' | 'merging' | 'recovering' | 'changed' }
  /** Too few voters confirmed the leader before the next round. The others disagreed or did not answer. */
  | {
      readonly type: 'unconfirmed';
      readonly disagreed: readonly StoreId[];
      readonly silent: readonly StoreId[];
    };

export type ResolvedTsEvent =
  /**
   * A leader promised that any replica that has applied entry `index` has every commit up to `ts`. `lock` is the lock, if
   * any, that held `ts` below PD’s timestamp.
   */
  | {
      readonly type: 'resolved-ts/resolved';
      readonly region: RegionId;
      readonly index: number;
      readonly ts: number;
      readonly lock: OldestLock | null;
    }
  /** A leader could not resolve a timestamp in this round. */
  | { readonly type: 'resolved-ts/stalled'; readonly region: RegionId; readonly why: Stall };
