// A request's deadline on a store. It is checked when the request reaches the front of the processor's queue or of either
// kind of latch. Once a write has been proposed, the deadline no longer applies. (TiKV:
// components/tikv_util/src/deadline.rs)
//
// In Loom the store works out the deadline from the client's timeout, and checks it when the request's turn comes at
// the processor or a latch. In TiKV the request carries it, only writes leave a reserve for the answer, more stages
// check it, and raw reads have none.

import type { Micros } from '../ids.ts';
import { holds } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import type { RegionError } from './message.ts';
import { deadlineExceeded } from './rules.ts';

/** A request's time limit, measured from its arrival on the store's own clock, so that clock skew does not matter. */
export interface Deadline {
  readonly arrivedAt: Micros;
  readonly maxExecutionDuration: Micros;
}

/** The error for an expired request. The request was not executed, so the client may retry even a raw write. */
export const DEADLINE_EXCEEDED: RegionError = {
  type: 'ServerIsBusy',
  reason: 'deadline is exceeded',
  backoffMs: 0,
};

/** The error for a request that expired while waiting for a latch. TiKV does not distinguish it from `DEADLINE_EXCEEDED`. */
export const EXPIRED_AT_LATCH: RegionError = {
  type: 'ServerIsBusy',
  reason: 'deadline is exceeded behind a latch',
  backoffMs: 0,
};

export const isExpiredAt = (
  at: Micros,
  { arrivedAt, maxExecutionDuration }: Deadline,
  broken: Broken,
): boolean => holds(deadlineExceeded, { elapsed: at - arrivedAt, maxExecutionDuration }, broken);
