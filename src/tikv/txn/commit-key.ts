// Commits one key by replacing its lock with a write record at commit_ts. Both changes are in the same batch, so a
// reader always finds one or the other. Committing a key twice is harmless.
// (TiKV: src/storage/txn/actions/commit.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { Lock, LockType } from '../mvcc/lock.ts';
import type { TxnCommitRecord } from '../mvcc/reader.ts';
import type { Ts } from '../mvcc/timestamp.ts';
import { newWrite, WRITE_TYPE_OF, type Write } from '../mvcc/write.ts';
import { granted, refused, type Refusable } from './error.ts';
import { certainOutcome } from './protocol-rules.ts';
import { commitTsExpired, ownLockStands } from './rules.ts';
import type { Work } from './work.ts';

export function commitKey(work: Work, key: Bytes, commitTs: Ts): Refusable<null> {
  const { txn, reader } = work;
  const { startTs } = txn;
  const lock = reader.loadLock(key);
  if (!work.decide(ownLockStands, { key, startTs, lockTs: lock?.startTs ?? null }))
    return answerMissingLock(work, key, commitTs);
  if (lock?.startTs !== startTs) return commitWithoutLock(work, key, commitTs);

  const { minCommitTs } = lock;
  if (work.decide(commitTsExpired, { key, commitTs, minCommitTs }))
    return refused({ kind: 'CommitTsExpired', startTs, commitTs, key, minCommitTs });

  if (lock.type !== 'Pessimistic') {
    txn.putWrite(key, commitTs, commitRecordOf(lock, commitTs));
    txn.unlock(key, lock, commitTs);
  } else {
    // The transaction locked this key but never prewrote it, so there is nothing to commit.
    txn.unlock(key, lock, 0);
  }
  return granted(null);
}

function commitRecordOf(lock: Lock, commitTs: Ts): Write {
  const type = WRITE_TYPE_OF[lock.type as Exclude<LockType, 'Pessimistic'>];
  return {
    ...newWrite(type, lock.startTs, lock.shortValue),
    // If another transaction was rolled back at this same timestamp, one record has to represent both.
    hasOverlappedRollback: lock.rollbackTs.includes(commitTs),
    lastChange: lock.lastChange,
    txnSource: lock.txnSource,
  };
}

/** Handles a commit whose lock is gone. It succeeds only if the key was already committed, as happens after a retry. */
function answerMissingLock(work: Work, key: Bytes, commitTs: Ts): Refusable<null> {
  const { startTs } = work.txn;
  const record = work.reader.getTxnCommitRecord(key, startTs);
  if (isCommit(record)) return granted(null);
  const error = { kind: 'TxnLockNotFound', startTs, commitTs, key } as const;
  const isRecordMissing = record.type === 'none';
  const hasFailed = work.decide(certainOutcome, { isRecordMissing }, { isJournaled: false });
  return refused(hasFailed ? error : { ...error, hasNoRecord: true });
}

/**
 * Commits a key on which the transaction has no lock, which is possible only if `ownLockStands` is switched off or
 * replaced. The new value disappeared with the lock, so the commit record changes no data.
 */
function commitWithoutLock({ reader, txn }: Work, key: Bytes, commitTs: Ts): Refusable<null> {
  if (!isCommit(reader.getTxnCommitRecord(key, txn.startTs)))
    txn.putWrite(key, commitTs, newWrite('Lock', txn.startTs));
  return granted(null);
}

const isCommit = (record: TxnCommitRecord): boolean =>
  record.type === 'single-record' && record.write.type !== 'Rollback';
