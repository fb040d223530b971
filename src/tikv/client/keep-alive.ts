// Sends heartbeats that extend the TTL of a transaction's primary lock, which keeps all of its locks alive. (client-go:
// txnkv/transaction/2pc.go ttlManager, keepAlive)

import type { Bytes } from '../../base/bytes.ts';
import { microsOf } from '../config.ts';
import type { Micros } from '../ids.ts';
import { encodeKey } from '../mvcc/key.ts';
import { physicalOf } from '../mvcc/timestamp.ts';
import { isOn } from '../rules/decide.ts';
import { HEARTBEAT_FAILURES_MAX, MANAGED_LOCK_TTL, MAX_TXN_TTL } from './limits.ts';
import type { Calls } from './region-request.ts';
import { steadyHeartbeats } from './rules.ts';
import { clock, isKept, Ended, inBackground, type Part } from './wait.ts';

const INTERVAL_MS = MANAGED_LOCK_TTL / 2;

interface HeartbeatTarget {
  readonly startTs: number;
  readonly primary: Bytes;
  /** Identifies this heartbeat loop, which stops once the open transaction no longer refers to it. */
  readonly heartbeat: number;
}

/** Starts the heartbeats in the background. */
export function* keepAlive(calls: Calls, target: HeartbeatTarget): Part<void> {
  const { startTs, heartbeat } = target;
  yield { type: 'note', startTs, change: { heartbeat } };
  yield* inBackground(beat(calls, target));
}

/**
 * Waits for the next tick after `last`, and returns its time. If ticks were missed during a slow heartbeat, it
 * immediately returns the latest one, so that the missed heartbeats are not sent in a burst.
 */
function* nextTick(last: Micros): Part<Micros> {
  const interval = microsOf(INTERVAL_MS);
  const elapsed = (yield* clock()) - last;
  if (elapsed >= interval) return last + elapsed - (elapsed % interval);
  yield { type: 'rest', ms: Math.ceil((interval - elapsed) / 1000) };
  return last + interval;
}

function* beat(calls: Calls, { startTs, primary, heartbeat }: HeartbeatTarget): Part<void> {
  let tick = yield* clock();
  for (let failures = 0; failures <= HEARTBEAT_FAILURES_MAX;) {
    if (isOn(steadyHeartbeats, calls.broken)) tick = yield* nextTick(tick);
    else yield { type: 'rest', ms: INTERVAL_MS };
    if (!(yield* isKept(startTs, heartbeat))) return;
    const now = yield* calls.anew().timestamp();
    const age = physicalOf(now) - physicalOf(startTs);
    if (age > MAX_TXN_TTL) return;
    const adviseTtl = age + MANAGED_LOCK_TTL;
    const request = { type: 'txn-heart-beat', primary, startTs, adviseTtl } as const;
    try {
      const { response } = yield* calls.anew().send(encodeKey(primary), request);
      // A refusal means that the lock is gone.
      if (response.type === 'refused') return;
      failures = 0;
    } catch (end) {
      if (!(end instanceof Ended)) throw end;
      failures += 1;
    }
  }
}
