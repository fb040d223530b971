// Finds the period in which a lock would have stopped a request, however quickly a store had served that request.

import type { Micros } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import type { Interval } from '../journal/search.ts';
import { locksIn, txnOf } from '../transactions/transaction.ts';
import type { SpanFacts } from './trace.ts';

/**
 * Returns the blocking period of the lock that was in place at `at`, or last before it. The period ends once the lock's
 * transaction is decided or its primary has expired, because a client then needs only a few calls to get past. Returns
 * null if the transaction is too old to be kept.
 */
export function blockingPeriodOf(
  world: World,
  { key, startTs }: NonNullable<SpanFacts['lock']>,
  at: Micros,
): Interval | null {
  const txn = txnOf(world, startTs);
  if (txn === null) return null;
  const [own, primary] = [key, txn.primary].map((wanted) =>
    txn.keys
      .filter((row) => row.key === wanted)
      .flatMap(locksIn)
      .findLast(({ lockedAt }) => lockedAt <= at),
  );
  if (own === undefined) return null;
  const ends = [own.endedAt, primary?.endedAt, (primary ?? own).expiresAt, txn.committedAt];
  return { from: own.lockedAt, to: Math.min(...ends.map((end) => end ?? Infinity)) };
}
