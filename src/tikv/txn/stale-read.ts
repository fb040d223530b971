// Handles stale reads on a store. At or below its safe-ts, any replica serves a read from its own data, without
// contacting the leader. (TiKV: raftstore/src/store/worker/read.rs, check_stale_read_safe; worker/check_leader.rs,
// get_range_safe_ts)

import { tsOf, type PlainTs } from '../mvcc/timestamp.ts';
import { boundsOf } from '../raftstore/key-space.ts';
import type { RequestContext } from '../raftstore/message.ts';
import type { Admission } from '../raftstore/admission.ts';
import { regionsOverlap } from '../raftstore/region.ts';
import { readWithinSafeTs } from '../raftstore/safe-ts-rules.ts';
import type { Store } from '../raftstore/store.ts';
import { holds } from '../rules/decide.ts';
import type { StoreSafeTsRequest } from './request.ts';

/**
 * Admits or rejects a stale read. Returns null if the timestamp is above the safe-ts but this replica is a leader with
 * a valid lease, and can serve an ordinary read instead. Unlike in TiKV, such a read raises max_ts. Otherwise a later
 * async commit could get a timestamp below the read's, and change what the read should have returned.
 */
export function admitStaleRead(
  store: Store,
  context: RequestContext,
  version: PlainTs,
  broken: { readonly rules: readonly string[] },
): Admission | null {
  const admission = store.admit(context, true);
  if (!admission.ok) return admission;
  const { regionId, readProgress, reads, isLeader } = admission.peer;
  const { safeTs } = readProgress;
  const readTs = tsOf(version);
  if (holds(readWithinSafeTs, { readTs, safeTs }, broken.rules)) return admission;
  if (isLeader && !context.isUnchecked && reads.mayReadLocally()) return null;
  return { ok: false, error: { type: 'DataIsNotReady', regionId, safeTs } };
}

/** Returns the lowest safe-ts, ignoring replicas that have none. The result is 0 if no replica has one. */
export function lowestSafeTs(all: readonly number[]): number {
  const known = all.filter((ts) => ts > 0);
  return known.length === 0 ? 0 : Math.min(...known);
}

export function storeSafeTs(store: Store, { startKey, endKey }: StoreSafeTsRequest): number {
  const range = boundsOf('txn', { from: startKey, to: endKey });
  const replicas = store.replicas().filter(({ region }) => regionsOverlap(region, range));
  return lowestSafeTs(replicas.map(({ readProgress }) => readProgress.safeTs));
}
