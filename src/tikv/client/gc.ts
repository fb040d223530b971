// One round of garbage collection, which one client runs for the whole cluster. It gets a safe point from PD, resolves
// every older lock, waits until all clients know the safe point, and then deletes the old versions.
// (client-go: tikv/gc.go; TiDB: pkg/store/gcworker)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { decodeKey, encodeKey, TXN_RANGE } from '../mvcc/key.ts';
import { composeTs } from '../mvcc/timestamp.ts';
import { safePointBehindReaders } from '../pd/gc-rules.ts';
import { decide } from '../rules/decide.ts';
import { resolvedBeforeGc } from '../txn/protocol-rules.ts';
import { GC_LIFE_TIME, SAFE_POINT_GOOD_FOR } from './limits.ts';
import { LOCKED, settleForGc } from './lock-resolver.ts';
import type { Calls } from './region-request.ts';
import { recall, type Part } from './wait.ts';

/** Locks that one call asks for. (client-go: GCScanLockLimit) */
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
    // An explicit safe point is used as given. Otherwise it stays behind the open readers, which PD knows.
    behindReaders:
      wanted === null &&
      !decide(safePointBehindReaders, { safePoint: target, oldestReader: 0 }, calls.broken).holds,
  });
  const safePoint = granted.txnSafePoint;
  // Before anybody has looked, there may be one.
  if (!decide(resolvedBeforeGc, { locksLeft: 1 }, calls.broken).holds)
    yield* everyRegion((region) => settleRegion(calls.anew(), region, safePoint));
  // Reads that began without knowing of it have ended by then, or will ask, even if both clocks drift by a tenth.
  const { goodFor } = (yield* recall()).heard;
  yield { type: 'rest', ms: Math.max(2 * SAFE_POINT_GOOD_FOR, Math.ceil(1.3 * goodFor)) };
  yield* calls.gcState({ type: 'advance-gc-safe-point', target: safePoint });
  let deleted = 0;
  yield* everyRegion(function* ({ startKey }) {
    const request = { type: 'gc', safePoint, keys: null, scanKey: null } as const;
    const { response, region } = yield* calls.anew().send(encodeKey(startKey), request);
    assert(response.type === 'gc', 'a collection is answered as one');
    deleted += response.deleted as number;
    return behind(region.endKey);
  });
  return { safePoint, deleted };
}

interface From {
  readonly startKey: Bytes;
}

/** `visit` says where the next one begins; null: there is none. */
function* everyRegion(visit: (from: From) => Part<Bytes | null>): Part<void> {
  for (let startKey: Bytes | null = ''; startKey !== null;) startKey = yield* visit({ startKey });
}

/** Settles the locks up to the safe point, alive or not. */
function* settleRegion(calls: Calls, { startKey }: From, safePoint: number): Part<Bytes | null> {
  for (let scanKey = startKey; ;) {
    const { response, region } = yield* calls.send(encodeKey(scanKey), {
      type: 'scan-lock',
      maxTs: safePoint,
      startKey: scanKey,
      endKey: null,
      limit: LOCKS_MAX,
    });
    if (response.type === 'refused') {
      // A prewrite is just under way there.
      yield* calls.backOff('txnLock', LOCKED);
      continue;
    }
    assert(response.type === 'scan-lock', 'a scan of locks is answered as one');
    yield* settleForGc(calls.anew(), response.locks);
    const last = response.locks.at(-1);
    if (response.locks.length < LOCKS_MAX || last === undefined) return behind(region.endKey);
    scanKey = last.key;
  }
}

function behind(endKey: Bytes): Bytes | null {
  return endKey === '' || endKey >= TXN_RANGE.to ? null : decodeKey(endKey, 'write');
}
