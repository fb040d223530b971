// Heartbeats: while its client lives, a transaction renews the lifetime of its primary's lock, and with that of all its locks.
// (client-go: txnkv/transaction/2pc.go ttlManager, keepAlive)

import type { Bytes } from '../../base/bytes.ts';
import { encodeKey } from '../mvcc/key.ts';
import { physicalOf } from '../mvcc/timestamp.ts';
import { HEARTBEAT_FAILURES_MAX, MANAGED_LOCK_TTL, MAX_TXN_TTL } from './limits.ts';
import type { Calls } from './region-request.ts';
import { isKept, Ended, inBackground, type Part } from './wait.ts';

interface Kept {
  readonly startTs: number;
  readonly primary: Bytes;
  /** Another one, or none, in the open transaction ends this one. */
  readonly heartbeat: number;
}

/** Begins the heartbeats; the caller goes on. */
export function* keepAlive(calls: Calls, kept: Kept): Part<void> {
  const { startTs, heartbeat } = kept;
  yield { type: 'note', startTs, change: { heartbeat } };
  yield* inBackground(beat(calls, kept));
}

function* beat(calls: Calls, { startTs, primary, heartbeat }: Kept): Part<void> {
  for (let failures = 0; failures <= HEARTBEAT_FAILURES_MAX;) {
    yield { type: 'rest', ms: MANAGED_LOCK_TTL / 2 };
    if (!(yield* isKept(startTs, heartbeat))) return;
    const now = yield* calls.anew().timestamp();
    const age = physicalOf(now) - physicalOf(startTs);
    if (age > MAX_TXN_TTL) return;
    const adviseTtl = age + MANAGED_LOCK_TTL;
    const request = { type: 'txn-heart-beat', primary, startTs, adviseTtl } as const;
    try {
      const { response } = yield* calls.anew().send(encodeKey(primary), request);
      // The lock is gone.
      if (response.type === 'refused') return;
      failures = 0;
    } catch (end) {
      if (!(end instanceof Ended)) throw end;
      failures += 1;
    }
  }
}
