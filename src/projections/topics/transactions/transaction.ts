// Derives the state of a transaction, and which transaction has locked which key.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { physicalOf, tsOf } from '../../../tikv/mvcc/timestamp.ts';
import { pdNode } from '../cluster/pd-group.ts';
import { instantOn } from '../cluster/selectors.ts';
import { versionsNow } from './key-lookup.ts';
import type { Operation } from '../../state/clients.ts';
import type { LockRow, LockSpan, TrackedTxn, TxnKey } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';

export type TxnState =
  /** The transaction is reading, or buffering its writes. */
  | 'open'
  /** The transaction's prewrites are in progress. */
  | 'locking'
  /** All keys are locked; nothing is committed. */
  | 'locked'
  /** The transaction is waiting for another transaction's lock. */
  | 'waiting'
  /** The transaction's lock request was rejected, because waiting would have caused a deadlock. */
  | 'deadlocked'
  /** The commit is in progress and can still fail. */
  | 'committing'
  /** The transaction is past its commit point, but some of its keys are still locked. */
  | 'committed'
  | 'done'
  | 'failed'
  | 'rolled-back'
  /** The client got no response to the commit. Only the primary key shows whether the transaction committed. */
  | 'undetermined'
  /** The client died before committing. The next client to hit one of the locks will roll the transaction back. */
  | 'abandoned';

/**
 * Returns the state of a transaction. What has happened to its keys on the stores takes priority over the phase that
 * its client reports, because the client learns of each change later.
 */
export function txnState(txn: TrackedTxn): TxnState {
  const { phase, keys, committedAt, endedAt } = txn;
  if (committedAt !== null) return lockedKeys(txn).length > 0 ? 'committed' : 'done';
  if (phase === 'failed') return phase;
  if (keys.some(({ end }) => end === 'rolled-back') && endedAt !== null) return 'rolled-back';
  if (txn.waits !== null) return 'waiting';
  if (isDeadlocked(txn)) return 'deadlocked';
  if (phase === 'committed') return 'done';
  if (phase !== 'prewriting') return phase;
  const locked = lockedKeys(txn);
  return txn.buffer.every(([key]) => locked.includes(key)) ? 'locked' : 'locking';
}

/** After a deadlock error, a transaction counts as deadlocked until it locks another key or ends. */
export function isDeadlocked({ deadlock, keys, endedAt }: TrackedTxn): boolean {
  if (deadlock === null || endedAt !== null) return false;
  return keys.every(({ lockedAt }) => (lockedAt ?? 0) <= deadlock.at);
}

/** Returns the keys that the transaction still has locked, according to the newest state that any store has applied. */
export const lockedKeys = ({ keys }: TrackedTxn): Bytes[] =>
  keys
    .filter(({ lockedAt, endedAt }) => lockedAt !== null && endedAt === null)
    .map(({ key }) => key);

/** Returns the periods during which the transaction held a lock on the key, oldest first. */
export const locksIn = ({ earlier = [], lockedAt, expiresAt, endedAt }: TxnKey): LockSpan[] =>
  lockedAt === null ? [] : [...earlier, { lockedAt, expiresAt, endedAt }];

/** Returns the transaction's keys that have the given outcome, in the order in which they were locked. */
export const keysEnded = ({ keys }: TrackedTxn, end: TxnKey['end']): Bytes[] =>
  keys.filter((row) => row.end === end).map(({ key }) => key);

/**
 * Whether the transaction has lost atomicity: one key is committed, but another is rolled back or the commit point has
 * not been reached. This can happen only if a rule is off.
 */
export const isTorn = (txn: TrackedTxn): boolean =>
  keysEnded(txn, 'committed').length > 0 &&
  (txn.committedAt === null || keysEnded(txn, 'rolled-back').length > 0);

export const txnOf = (world: World, startTs: number | 'max'): TrackedTxn | null =>
  world.transactions.list.findLast((each) => each.startTs === startTs) ?? null;

/** Returns the transactions of a `move` operation, one for each attempt, oldest first. */
export const attemptsOf = (world: World, { op }: Operation): TrackedTxn[] =>
  world.transactions.list.filter(({ move, lastOp }) => move !== null && lastOp === op);

export interface LockedKey {
  readonly key: Bytes;
  readonly region: RegionId;
  readonly lock: LockRow;
  /** The transaction that holds the lock, or null if it is so old that `World` no longer keeps it. */
  readonly txn: TrackedTxn | null;
  readonly isExpired: boolean;
  /** The transactions that wait for the lock, starting with the one that has waited longest. */
  readonly waiting: readonly TrackedTxn[];
}

/** Returns all locks in key order, as the Regions' leaders see them. */
export function heldLocks(world: World): LockedKey[] {
  const waits = world.transactions.list.filter((txn) => txn.waits !== null);
  return versionsNow(world).flatMap(({ key, region, lock }) => {
    if (lock === null) return [];
    const txn = txnOf(world, lock.startTs);
    const waiting = waits
      .filter((each) => each.waits?.key === key)
      .toSorted((a, b) => (a.waits?.since ?? 0) - (b.waits?.since ?? 0));
    return [{ key, region, lock, txn, isExpired: expiryOf(world, lock) <= world.at, waiting }];
  });
}

/**
 * Returns when a lock's TTL runs out. This depends on PD's clock, because the TTL is compared with PD's timestamps. Those
 * never decrease, so an expired lock stays expired even if the clock is set back.
 */
export function expiryOf(world: World, { startTs, ttl }: Pick<LockRow, 'startTs' | 'ttl'>): Micros {
  const dueMs = physicalOf(tsOf(startTs)) + Number(ttl);
  const due = instantOn(world, pdNode(world), dueMs * 1000);
  return physicalOf(world.pd.timestamp) > dueMs ? Math.min(due, world.at) : due;
}

/** Returns when the transaction had both ended and released its last lock, or null if that has not happened yet. */
export function finishedAt(txn: TrackedTxn): Micros | null {
  if (txn.endedAt === null || lockedKeys(txn).length > 0) return null;
  return Math.max(txn.endedAt, ...txn.keys.map(({ endedAt }) => endedAt ?? 0));
}
