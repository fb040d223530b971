// CheckSecondaryLocks finds out whether an async commit has locked these keys. If a key is neither locked nor
// committed, the check rolls the transaction back there. A delayed prewrite then fails, so the answer stays true.
// (TiKV: src/storage/txn/commands/check_secondary_locks.rs)

import type { Bytes } from '../../base/bytes.ts';
import { lockInfoOf, type Lock, type LockInfo } from '../mvcc/lock.ts';
import type { OverlappedWrite } from '../mvcc/reader.ts';
import { plainTs, type Ts } from '../mvcc/timestamp.ts';
import type { CheckSecondaryLocksRequest } from './request.ts';
import { makeRollback, needsRollbackRecord, overlappedWriteOf } from './rollback-lock.ts';
import type { CommandOutput, Work } from './work.ts';

type Status = 'Locked' | 'Committed' | 'RolledBack';

export function checkSecondaryLocks(
  work: Work,
  request: CheckSecondaryLocksRequest,
): CommandOutput {
  // Raising max_ts keeps a later commit from using this timestamp and overwriting the rollback record.
  work.raiseMaxTs(request.startTs);
  const locks: LockInfo[] = [];
  let status: Status = 'Locked';
  let commitTs: Ts = 0;
  for (const key of request.keys) {
    const lock = work.reader.loadLock(key);
    if (lock !== null && lock.startTs === request.startTs && lock.type !== 'Pessimistic') {
      locks.push(lockInfoOf(key, lock));
      continue;
    }
    const outcome = outcomeOfKey(work, key, lock);
    status = outcome.status;
    commitTs = outcome.commitTs;
    break;
  }
  return {
    response: {
      type: 'check-secondary-locks',
      status,
      locks: status === 'Locked' ? locks : [],
      commitTs,
    },
    events: [
      {
        type: 'txn/secondaries-checked',
        startTs: plainTs(request.startTs),
        keys: request.keys,
        status,
        commitTs: plainTs(commitTs),
        verdicts: work.verdicts,
      },
    ],
  };
}

/**
 * Returns the transaction's outcome on a key where it has no prewrite lock. If the key has no record of an outcome yet,
 * the transaction is rolled back on that key.
 */
function outcomeOfKey(work: Work, key: Bytes, lock: Lock | null): { status: Status; commitTs: Ts } {
  const { reader, txn } = work;
  const isOwn = lock !== null && lock.startTs === txn.startTs;
  if (isOwn) txn.unlock(key, lock, 0);
  const record = reader.getTxnCommitRecord(key, txn.startTs);
  if (needsRollbackRecord(work, key, record)) {
    const mismatch = isOwn ? null : lock;
    writeProtectedRollback(work, key, { mismatch, overlapped: overlappedWriteOf(record) });
  }
  if (record.type === 'single-record' && record.write.type !== 'Rollback') {
    return { status: 'Committed', commitTs: record.commitTs };
  }
  return { status: 'RolledBack', commitTs: 0 };
}

/** Writes a rollback record that later rollbacks will not remove, so that a delayed lock request or prewrite fails. */
function writeProtectedRollback(
  work: Work,
  key: Bytes,
  at: { readonly mismatch: Lock | null; readonly overlapped: OverlappedWrite | null },
): void {
  const { reader, txn } = work;
  if (at.mismatch !== null) txn.markRollbackOnMismatchingLock(key, at.mismatch, true);
  const write = makeRollback(txn.startTs, true, at.overlapped);
  if (write === null) return;
  txn.putWrite(key, txn.startTs, write);
  txn.collapsePrevRollback(reader, key);
}
