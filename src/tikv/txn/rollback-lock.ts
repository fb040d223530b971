// Rolls a transaction back on one key. The rollback removes the lock, if there is one, and leaves a record that makes a
// delayed prewrite fail. A later rollback may replace that record unless it is protected.
// (TiKV: src/storage/txn/actions/{check_txn_status,cleanup}.rs)
//
// Rolling back a committed, force-locked key removes its lock. TiKV panics there.

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { lockInfoOf, type Lock } from '../mvcc/lock.ts';
import type { OverlappedWrite, TxnCommitRecord } from '../mvcc/reader.ts';
import type { Ts } from '../mvcc/timestamp.ts';
import { newRollback, type Write } from '../mvcc/write.ts';
import { granted, refused, type Refusable } from './error.ts';
import { lockExpired, rollbackLeavesMark, rollbackProtected } from './rules.ts';
import type { Work } from './work.ts';

/**
 * Builds the rollback record. Another transaction's commit record may already occupy the same timestamp. A protected
 * rollback then becomes a flag on that record. An unprotected rollback is not recorded, and the result is null.
 */
export function makeRollback(
  startTs: Ts,
  isProtected: boolean,
  overlapped: OverlappedWrite | null,
): Write | null {
  if (overlapped === null) return newRollback(startTs, isProtected);
  if (!isProtected) return null;
  return { ...overlapped.write, hasOverlappedRollback: true, gcFence: overlapped.gcFence };
}

/** Removes the transaction's own lock and its value, and writes the rollback. */
export function rollbackLock(
  work: Work,
  at: { readonly key: Bytes; readonly lock: Lock },
  collapse: boolean,
): void {
  const { reader, txn } = work;
  const { key, lock } = at;
  const { startTs } = txn;
  const record = reader.getTxnCommitRecord(key, startTs);
  if (record.type !== 'none') {
    const isCommitted = record.type === 'single-record' && record.write.type !== 'Rollback';
    assert(
      !isCommitted || lock.type === 'Pessimistic',
      `${startTs} is locked and committed on a key`,
    );
    return txn.unlock(key, lock, 0);
  }
  if (lock.type === 'Put' && lock.shortValue === null) txn.deleteValue(key, lock.startTs);
  const isProtected = work.decide(rollbackProtected, {
    key,
    primary: lock.primary,
    startTs: lock.startTs,
  });
  const write = makeRollback(startTs, isProtected, record.overlappedWrite);
  if (write !== null) txn.putWrite(key, startTs, write);
  if (collapse) txn.collapsePrevRollback(reader, key);
  txn.unlock(key, lock, 0);
}

type RecordedOutcome =
  | { readonly status: 'Committed'; readonly commitTs: Ts }
  | { readonly status: 'RolledBack' };

export type MissingLockStatus =
  | RecordedOutcome
  | { readonly status: 'LockNotExist' | 'LockNotExistDoNothing' };

/** Returns a transaction's final outcome, according to its commit or rollback record. */
export function outcomeOf(
  record: Exclude<TxnCommitRecord, { readonly type: 'none' }>,
): RecordedOutcome {
  if (record.type === 'overlapped-rollback' || record.write.type === 'Rollback') {
    return { status: 'RolledBack' };
  }
  return { status: 'Committed', commitTs: record.commitTs };
}

/** Specifies what to do if a key has neither a lock nor a record of the transaction. */
export type MissingLockAction = 'rollback' | 'protected-rollback' | 'return-error';

/**
 * Returns the outcome of a transaction that has no lock on the key. If the key has no commit or rollback record for it
 * either, `how` says whether to roll the transaction back now.
 */
export function missingLock(
  work: Work,
  at: { readonly key: Bytes; readonly mismatch: Lock | null },
  how: { readonly action: MissingLockAction; readonly resolvingPessimisticLock: boolean },
): Refusable<MissingLockStatus> {
  const { reader, txn } = work;
  const { key, mismatch } = at;
  const { startTs } = txn;
  const record = reader.getTxnCommitRecord(key, startTs);
  if (record.type === 'none') {
    if (how.action === 'return-error') return refused({ kind: 'TxnNotFound', startTs, key });
    if (how.resolvingPessimisticLock) return granted({ status: 'LockNotExistDoNothing' });
  }
  if (needsRollbackRecord(work, key, record)) {
    const isProtected = how.action === 'protected-rollback';
    const overlapped = overlappedWriteOf(record);
    if (!isProtected) txn.collapsePrevRollback(reader, key);
    if (mismatch !== null && overlapped === null) {
      txn.markRollbackOnMismatchingLock(key, mismatch, isProtected);
    }
    const write = makeRollback(startTs, isProtected, overlapped);
    if (write !== null) txn.putWrite(key, startTs, write);
  }
  return granted(record.type === 'none' ? { status: 'LockNotExist' } : outcomeOf(record));
}

/** Returns whether a key without the transaction's lock needs a rollback record to keep out a delayed prewrite. */
export function needsRollbackRecord(work: Work, key: Bytes, record: TxnCommitRecord): boolean {
  const outcome = record.type === 'none' ? null : outcomeOf(record).status;
  const facts = { key, startTs: work.txn.startTs, outcome };
  return work.decide(rollbackLeavesMark, facts, { isJournaled: outcome === null });
}

export const overlappedWriteOf = (record: TxnCommitRecord): OverlappedWrite | null =>
  record.type === 'none' ? record.overlappedWrite : null;

/**
 * Rolls the transaction back on one key. Refuses if the key is committed, or if its lock has not expired by
 * `currentTs`. A `currentTs` of 0 skips the check for expiration.
 */
export function cleanupKey(
  work: Work,
  key: Bytes,
  how: { readonly currentTs: Ts; readonly protect: boolean },
): Refusable<null> {
  const { startTs } = work.txn;
  const lock = work.reader.loadLock(key);
  if (lock !== null && lock.startTs === startTs) {
    const facts = { key, lockTs: lock.startTs, ttl: lock.ttl, currentTs: how.currentTs };
    if (how.currentTs !== 0 && !work.decide(lockExpired, facts)) {
      return refused({ kind: 'KeyIsLocked', ...lockInfoOf(key, lock) });
    }
    rollbackLock(work, { key, lock }, !how.protect);
    return granted(null);
  }
  const action = how.protect ? 'protected-rollback' : 'rollback';
  const missing = missingLock(
    work,
    { key, mismatch: lock },
    { action, resolvingPessimisticLock: false },
  );
  if (!missing.ok) return missing;
  if (missing.value.status !== 'Committed') return granted(null);
  return refused({ kind: 'Committed', startTs, commitTs: missing.value.commitTs, key });
}
