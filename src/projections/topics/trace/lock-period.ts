// Finds how long a transaction's lock blocked a key. Traces blame that time on the lock, because even an idle store
// could not have served the request sooner.

import type { Micros } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import type { Interval } from '../journal/search.ts';
import { locksIn, txnOf } from '../transactions/transaction.ts';
import type { SpanFacts } from './trace.ts';

/**
 * Returns the period during which the key was blocked by the last lock taken at or before `at`. It ends once the
 * transaction is decided or its primary lock expires, because a client can then resolve the lock. Returns null if the
 * transaction is no longer tracked.
 */
export function blockingPeriodOf(
  world: World,
  { key, startTs }: NonNullable<SpanFacts['lock']>,
  at: Micros,
): Interval | null {
  const txn = txnOf(world, startTs);
  if (txn === null) return null;
  const [keyLock, primary] = [key, txn.primary].map((wanted) =>
    txn.keys
      .filter((row) => row.key === wanted)
      .flatMap(locksIn)
      .findLast(({ lockedAt }) => lockedAt <= at),
  );
  if (keyLock === undefined) return null;
  const endTimes = [
    keyLock.endedAt,
    primary?.endedAt,
    (primary ?? keyLock).expiresAt,
    txn.committedAt,
  ];
  return { from: keyLock.lockedAt, to: Math.min(...endTimes.map((end) => end ?? Infinity)) };
}
