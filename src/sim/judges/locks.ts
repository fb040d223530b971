// Checks invariants M1, M2, M11 and M13, which cover transaction locks.

import { phrase } from '../../base/phrase.ts';
import { printable } from '../../base/printable.ts';
import { tsOf } from '../../tikv/mvcc/timestamp.ts';
import { nodeLabel, judgeOf, type Judge, evictOldest } from './judge.ts';
import { isData } from './txn-past.ts';
import { judgeOfWrites, txnWords } from './txns.ts';

export const oneLock = (): Judge =>
  judgeOf({
    id: 'inv:M1',
    name: 'one-lock',
    reads: ['mvcc/lock-written'],
    find({ event, id }, past) {
      const { key, region } = event;
      const held = past.txns.keys.get(key)?.lock;
      const startTs = tsOf(event.startTs);
      if (!held || held.startTs === startTs) return null;
      if (!past.isFirst(region, id.node)) return null;
      return {
        says: phrase('The lock of {txn} on {key} replaces the lock of {otherTxn}.', {
          txn: txnWords(past, startTs),
          key: printable(key),
          otherTxn: txnWords(past, held.startTs),
        }),
        facts: { key, startTs, held: held.startTs },
        witnesses: [held.by],
      };
    },
  });

/**
 * Checks that a prewrite lock is removed only with a commit or rollback record. Another transaction's commit at the
 * lock's start_ts counts as the rollback record. Pessimistic locks are exempt, because nothing is guaranteed until
 * prewrite.
 */
export const noLostLock = (): Judge =>
  judgeOf({
    id: 'inv:M2',
    name: 'no-lost-lock',
    reads: ['mvcc/lock-removed'],
    find({ event, id }, past) {
      const { key, region } = event;
      const known = past.txns.keys.get(key);
      if (known === undefined || known.lock === null || known.lock.type === 'Pessimistic')
        return null;
      const { startTs, by } = known.lock;
      if (known.writes.some((write) => write.startTs === startTs || write.ts === startTs))
        return null;
      if (!past.isFirst(region, id.node)) return null;
      return {
        says: phrase(
          'The lock of {txn} on {key} is gone, and no record says whether it has committed.',
          { txn: txnWords(past, startTs), key: printable(key) },
        ),
        facts: { key, startTs },
        witnesses: [by],
      };
    },
  });

export const pessimisticLock = (): Judge =>
  judgeOfWrites({
    id: 'inv:M11',
    name: 'pessimistic-lock',
    find({ key, ts, startTs, type, on }, past) {
      const lock = on?.lock;
      if (lock?.type !== 'Pessimistic' || lock.startTs === startTs || !isData({ type }))
        return null;
      return {
        says: phrase('{txn} writes {key}, which {otherTxn} has locked.', {
          txn: txnWords(past, startTs),
          key: printable(key),
          otherTxn: txnWords(past, lock.startTs),
        }),
        facts: { key, startTs, commitTs: ts, held: lock.startTs },
        witnesses: [lock.by],
      };
    },
  });

/** How many times an operation may resolve the same finished transaction's lock before the lock counts as orphaned. */
const SETTLED_MAX = 3;
/** The maximum number of locks to track. The oldest is evicted first. */
const LOCKS_MAX = 1000;

/** Checks that a finished transaction's locks can be removed. There is no time limit, since locks are resolved lazily. */
export function noOrphanLock(): Judge {
  /** How often each lock was resolved, counted per operation because stale reads can share a timestamp. */
  const settled = new Map<string, number>();
  return judgeOf({
    id: 'inv:M13',
    name: 'no-orphan-lock',
    reads: ['mvcc/lock-written', 'client/lock-settled'],
    memory: { settled },
    find({ event, id }, past) {
      const { key } = event;
      const { keys, txns } = past.txns;
      if (event.type === 'client/lock-settled') {
        if (event.status !== 'committed' && event.status !== 'rolled-back') return null;
        const lock = `${event.op} ${event.startTs} ${event.lockTs} ${key}`;
        const times = (settled.get(lock) ?? 0) + 1;
        settled.set(lock, times);
        evictOldest(settled, LOCKS_MAX);
        if (times <= SETTLED_MAX) return null;
        return {
          says: phrase(
            '{store} meets the lock of {txn} on {key} again and again, and knows that the transaction is over.',
            { store: nodeLabel(id.node), txn: txnWords(past, event.lockTs), key: printable(key) },
          ),
          facts: { key, startTs: event.lockTs, status: event.status, times },
          witnesses: [keys.get(key)?.lock?.by],
        };
      }
      const startTs = tsOf(event.startTs);
      const rolledBackBy = event.primary === key ? txns.get(startTs)?.over.get(key) : undefined;
      if (rolledBackBy === undefined || !past.isFirst(event.region, id.node)) return null;
      return {
        says: phrase('{txn} locks its primary {key} after it was rolled back there.', {
          txn: txnWords(past, startTs),
          key: printable(key),
        }),
        facts: { key, startTs },
        witnesses: [rolledBackBy],
      };
    },
  });
}
