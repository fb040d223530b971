// One round of garbage collection, which one client runs for the whole cluster. It gets a safe point from PD, resolves
// every older lock, waits until all clients know the safe point, and then deletes the old versions.
// (client-go: tikv/gc.go; TiDB: pkg/store/gcworker)
//
// A client fetches the safe point when it needs it, and polls only while stale reads are on. client-go always polls.

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { encodeKey } from '../mvcc/key.ts';
import { composeTs } from '../mvcc/timestamp.ts';
import { safePointBehindReaders } from '../pd/gc-rules.ts';
import { holds } from '../rules/decide.ts';
import { resolvedBeforeGc } from '../txn/protocol-rules.ts';
import { GC_LIFE_TIME, SAFE_POINT_GOOD_FOR } from './limits.ts';
import { LOCKED, resolveLocksForGc } from './lock-resolver.ts';
import type { Calls } from './region-request.ts';
import { recall, type Part } from './wait.ts';
import { nextStartKey } from './snapshot.ts';

/** Each request asks for at most this many locks. (client-go: GCScanLockLimit) */
const LOCKS_MAX = 1024;

export function* collectGarbage(
  calls: Calls,
  wanted: number | null,
): Part<{ readonly safePoint: number; readonly deleted: number }> {
  const now = yield* calls.timestamp();
  const target = wanted ?? Math.max(0, now - composeTs(GC_LIFE_TIME, 0));
  const granted = yield* calls.gcState({
    type: 'advance-txn-safe-point',
    target: Math.min(target, now),
    // Unless the user chose the safe point, it must stay behind all active readers, which only PD knows. So evaluate
    // the safety rule for the worst case, a reader at timestamp 0. If the rule forbids passing that reader, have PD
    // check the real ones.
    behindReaders:
      wanted === null &&
      !holds(safePointBehindReaders, { safePoint: target, oldestReader: 0 }, calls.broken),
  });
  const safePoint = granted.txnSafePoint;
  // Resolve the old locks unless the safety rule is disabled. Nothing is scanned yet, so assume that one lock is left.
  if (!holds(resolvedBeforeGc, { locksLeft: 1 }, calls.broken))
    yield* everyRegion((startKey) => resolveRegion(calls.anew(), startKey, safePoint));
  // Other clients may have cached the old safe point. This pause lets their caches expire, even if their clocks run 10%
  // slow and this client's clock runs 10% fast.
  const { goodFor } = (yield* recall()).heard;
  yield { type: 'rest', ms: Math.max(2 * SAFE_POINT_GOOD_FOR, Math.ceil(1.3 * goodFor)) };
  yield* calls.gcState({ type: 'advance-gc-safe-point', target: safePoint });
  let deleted = 0;
  yield* everyRegion(function* (startKey) {
    const request = { type: 'gc', safePoint, keys: null, scanKey: null } as const;
    const { response, region } = yield* calls.anew().send(encodeKey(startKey), request);
    assert(response.type === 'gc', 'a collection is answered as one');
    deleted += response.deleted as number;
    return nextStartKey(region.endKey);
  });
  return { safePoint, deleted };
}

/** Visits the Regions in key order. `visit` returns the next Region's start key, or null after the last one. */
function* everyRegion(visit: (startKey: Bytes) => Part<Bytes | null>): Part<void> {
  for (let startKey: Bytes | null = ''; startKey !== null;) startKey = yield* visit(startKey);
}

/** Resolves a Region's locks up to the safe point, even unexpired ones. Returns the next Region's start key. */
function* resolveRegion(calls: Calls, startKey: Bytes, safePoint: number): Part<Bytes | null> {
  for (let scanKey = startKey; ;) {
    const { response, region } = yield* calls.send(encodeKey(scanKey), {
      type: 'scan-lock',
      maxTs: safePoint,
      startKey: scanKey,
      endKey: null,
      limit: LOCKS_MAX,
    });
    if (response.type === 'refused') {
      // A prewrite's lock is still only in memory, so the scan has to wait until it is written.
      yield* calls.backOff('txnLock', LOCKED);
      continue;
    }
    assert(response.type === 'scan-lock', 'a scan of locks is answered as one');
    yield* resolveLocksForGc(calls.anew(), response.locks);
    const last = response.locks.at(-1);
    if (response.locks.length < LOCKS_MAX || last === undefined) return nextStartKey(region.endKey);
    scanKey = last.key;
  }
}
