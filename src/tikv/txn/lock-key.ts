// Locks one key for a pessimistic transaction, and can also read its value. A version newer than the request's
// for_update_ts is a conflict. In force-lock mode, the key is locked anyway, and the response reports that version.
// (TiKV: src/storage/txn/actions/acquire_pessimistic_lock.rs)

import type { Bytes } from '../../base/bytes.ts';
import { lockInfoOf, newLock, type Lock } from '../mvcc/lock.ts';
import { checkGcFence, type WriteAt } from '../mvcc/reader.ts';
import { prevTs, TS_MAX, type Ts } from '../mvcc/timestamp.ts';
import { existenceRefused } from './check-data-constraint.ts';
import { granted, refused, type Refusable, type TxnError } from './error.ts';
import type { AcquirePessimisticLockRequest } from './request.ts';
import type { PessimisticLockResult } from './response.ts';
import { lockBlocksWrite } from './rules.ts';
import type { Work } from './work.ts';
import { isOwnRollback, isWriteConflict } from './write-checks.ts';

interface LockKey {
  readonly request: AcquirePessimisticLockRequest;
  readonly key: Bytes;
  readonly shouldNotExist: boolean;
}

/** Specifies what the response should report about the locked key. */
interface Wanted {
  readonly value: boolean;
  readonly existence: boolean;
}

export function lockKey(work: Work, at: LockKey): Refusable<PessimisticLockResult> {
  const { request, key } = at;
  const { startTs } = request;
  if (request.lockOnlyIfExists && !request.returnValues) {
    return refused({ kind: 'LockIfExistsFailed', startTs, key });
  }
  if (at.shouldNotExist || request.returnValues || request.checkExistence) {
    work.raiseMaxTs(request.forUpdateTs);
  }
  const lock = work.reader.loadLock(key);
  if (lock === null) return lockFreeKey(work, at);
  if (lockBlocksWrite.holds({ lockTs: lock.startTs, startTs })) {
    return refused({ kind: 'KeyIsLocked', ...lockInfoOf(key, lock) });
  }
  if (lock.type !== 'Pessimistic') {
    return refused({ kind: 'LockTypeNotMatch', startTs, key, pessimistic: false });
  }
  return lockAgain(work, at, lock);
}

/** Handles a key that this transaction has already locked, which happens when a request or statement is retried. */
function lockAgain(work: Work, at: LockKey, lock: Lock): Refusable<PessimisticLockResult> {
  const { request, key } = at;
  const isForced = request.wakeUpMode === 'ForceLock' && request.forUpdateTs < lock.forUpdateTs;
  const conflictTs = isForced ? lock.forUpdateTs : 0;
  const forUpdateTs = isForced ? lock.forUpdateTs : request.forUpdateTs;
  const wanted = { value: request.returnValues || isForced, existence: request.checkExistence };
  let read: Read = NOTHING;
  if (wanted.value || wanted.existence || at.shouldNotExist) {
    const found = work.reader.getWrite(key, forUpdateTs, request.startTs);
    if (found !== null) {
      const existing = at.shouldNotExist ? existenceRefused(work, key, found) : null;
      if (existing !== null) {
        // If the key was created after for_update_ts, the error is a write conflict, so that the statement is retried.
        const isNewer = found.commitTs > request.forUpdateTs;
        return refused(isNewer ? conflict(request, key, found) : existing);
      }
      read = { exists: true, value: wanted.value ? work.reader.loadValue(key, found.write) : null };
    }
  }
  if (forUpdateTs > lock.forUpdateTs) {
    const { isLockedWithConflict, lastChange } = lock;
    putLock(work, at, { forUpdateTs, isLockedWithConflict, lastChange });
  }
  return granted(resultOf(request, conflictTs, read));
}

function lockFreeKey(work: Work, at: LockKey): Refusable<PessimisticLockResult> {
  const { request, key } = at;
  const { startTs, forUpdateTs } = request;
  const newest = work.reader.seekWrite(key, TS_MAX);
  // The newer version that a force-lock request ignores, if there is one.
  let ignored: WriteAt | null = null;
  let read: Read = NOTHING;
  if (newest !== null) {
    const isNewer = isWriteConflict(work, key, newest, forUpdateTs);
    const isForced = isNewer && request.wakeUpMode === 'ForceLock';
    if (isForced) ignored = newest;
    if (isNewer && !isForced) return refused(conflict(request, key, newest));
    if (wasRolledBack(work, at, newest)) {
      return refused({ kind: 'PessimisticLockRolledBack', startTs, key });
    }
    const existing = at.shouldNotExist ? existenceRefused(work, key, newest) : null;
    if (existing !== null) return refused(isForced ? conflict(request, key, newest) : existing);
    const wanted = {
      value: request.returnValues || isForced,
      existence: request.checkExistence,
    };
    read = readNewest(work, key, { newest, wanted });
  }
  if (request.lockOnlyIfExists && !read.exists) {
    if (ignored !== null) return refused(conflict(request, key, ignored));
  } else {
    const lockTs = ignored?.commitTs ?? forUpdateTs;
    const isLockedWithConflict = ignored !== null;
    putLock(work, at, { forUpdateTs: lockTs, isLockedWithConflict, lastChange: null });
  }
  return granted(resultOf(request, ignored?.commitTs ?? 0, read));
}

/** Returns whether this transaction was rolled back on the key, even if newer records have been written since. */
function wasRolledBack(work: Work, { request, key }: LockKey, newest: WriteAt): boolean {
  const { startTs } = request;
  if (newest.commitTs < startTs) return false;
  const at = newest.commitTs === startTs ? newest : work.reader.seekWrite(key, startTs);
  return at !== null && isOwnRollback(work, key, at);
}

interface Read {
  readonly exists: boolean;
  readonly value: Bytes | null;
}

const NOTHING: Read = { exists: false, value: null };

function readNewest(
  work: Work,
  key: Bytes,
  { newest, wanted }: { readonly newest: WriteAt; readonly wanted: Wanted },
): Read {
  if (!wanted.value && !wanted.existence) return NOTHING;
  const { startTs } = work.txn;
  const { write, commitTs } = newest;
  let found: WriteAt | null = null;
  if (write.type === 'Put') found = checkGcFence(write, startTs).holds ? newest : null;
  else if (write.type !== 'Delete') found = work.reader.getWrite(key, prevTs(commitTs), startTs);
  if (found === null) return NOTHING;
  return { exists: true, value: wanted.value ? work.reader.loadValue(key, found.write) : null };
}

function conflict(request: AcquirePessimisticLockRequest, key: Bytes, found: WriteAt): TxnError {
  return {
    kind: 'WriteConflict',
    startTs: request.startTs,
    conflictStartTs: found.write.startTs,
    conflictCommitTs: found.commitTs,
    key,
    primary: request.primary,
    reason: 'PessimisticRetry',
  };
}

function putLock(
  work: Work,
  { request, key }: LockKey,
  fields: Pick<Lock, 'forUpdateTs' | 'isLockedWithConflict' | 'lastChange'>,
): void {
  const lock = newLock({
    type: 'Pessimistic',
    primary: request.primary,
    startTs: request.startTs,
    ttl: request.lockTtl,
    minCommitTs: request.minCommitTs,
    ...fields,
  });
  work.txn.putLock(key, lock);
}

function resultOf(
  request: AcquirePessimisticLockRequest,
  conflictTs: Ts,
  read: Read,
): PessimisticLockResult {
  if (conflictTs !== 0) {
    return {
      type: 'LockResultLockedWithConflict',
      value: read.value,
      existence: read.exists,
      lockedWithConflictTs: conflictTs,
    };
  }
  const reportsExistence = request.returnValues || request.checkExistence;
  return {
    type: 'LockResultNormal',
    value: request.returnValues ? read.value : null,
    existence: reportsExistence ? read.exists : null,
    lockedWithConflictTs: 0,
  };
}
