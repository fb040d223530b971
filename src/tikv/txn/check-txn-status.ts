// A client that runs into a lock sends CheckTxnStatus to the lock's primary key to learn the transaction's outcome. The
// check rolls back an expired transaction, so that all later checks agree. It leaves an async commit alone, because
// that outcome also depends on the secondary keys.
// (TiKV: src/storage/txn/{commands,actions}/check_txn_status.rs)

import { lockInfoOf, type Lock } from '../mvcc/lock.ts';
import { nextTs, plainTs, TS_MAX, tsOf, type Ts } from '../mvcc/timestamp.ts';
import { granted, refused, type Refusable } from './error.ts';
import type { CheckTxnStatusRequest } from './request.ts';
import type { TxnResponse, TxnStatus, TxnStatusAction } from './response.ts';
import { missingLock, outcomeOf, rollbackLock } from './rollback-lock.ts';
import { lockExpired, pushMinCommitTs } from './rules.ts';
import type { CommandOutput, Work } from './work.ts';

interface Found {
  readonly status: TxnStatus;
  readonly commitTs?: Ts;
  readonly lock?: Lock;
  readonly minCommitTsPushed?: boolean;
}

export function checkTxnStatus(work: Work, request: CheckTxnStatusRequest): CommandOutput {
  const callerStartTs = tsOf(request.callerStartTs);
  const currentTs = tsOf(request.currentTs);
  for (const ts of [request.lockTs, callerStartTs, currentTs]) work.raiseMaxTs(ts);
  const lock = work.reader.loadLock(request.primary);
  const found =
    lock !== null && lock.startTs === request.lockTs
      ? checkLockExists(work, request, { lock, callerStartTs, currentTs })
      : checkLockMissing(work, request, lock);
  if (!found.ok)
    return work.reject(request, 'txn/status-check-rejected', [request.primary], [found.error]);
  const response = responseOf(request, found.value);
  return {
    response,
    events: [
      {
        type: 'txn/status-checked',
        startTs: plainTs(request.lockTs),
        primary: request.primary,
        status: response.status,
        action: response.action,
        callerStartTs: request.callerStartTs,
        commitTs: plainTs(response.commitTs),
        minCommitTs: plainTs(response.minCommitTs),
        verdicts: work.verdicts,
      },
    ],
  };
}

/**
 * Handles a primary that is still locked. An expired lock is rolled back. Otherwise its min_commit_ts is raised above
 * the reader's timestamp, so that the reader need not wait.
 */
function checkLockExists(
  work: Work,
  request: CheckTxnStatusRequest,
  at: { readonly lock: Lock; readonly callerStartTs: Ts; readonly currentTs: Ts },
): Refusable<Found> {
  const { txn } = work;
  const key = request.primary;
  const { lock, callerStartTs, currentTs } = at;
  const isPessimisticLock = lock.type === 'Pessimistic';
  const special = checkSpecialLock(work, request, lock);
  if (special !== null) return special;
  if (work.decide(lockExpired, { key, lockTs: lock.startTs, ttl: lock.ttl, currentTs })) {
    if (request.resolvingPessimisticLock && isPessimisticLock) {
      txn.unlock(key, lock, 0);
      return granted({ status: 'PessimisticRollBack' });
    }
    rollbackLock(work, { key, lock }, true);
    return granted({ status: 'TtlExpire' });
  }
  let pushed = lock;
  if (work.decide(pushMinCommitTs, { key, callerStartTs, minCommitTs: lock.minCommitTs })) {
    pushed = { ...lock, minCommitTs: Math.max(nextTs(callerStartTs), currentTs) };
    txn.putLock(key, pushed);
  }
  const isPassed = callerStartTs !== 0 && pushed.minCommitTs > callerStartTs;
  const minCommitTsPushed = isPassed || callerStartTs === TS_MAX;
  return granted({ status: 'Uncommitted', lock: pushed, minCommitTsPushed });
}

/** Handles a primary without the transaction's lock. The transaction has either ended or not locked this key yet. */
function checkLockMissing(
  work: Work,
  request: CheckTxnStatusRequest,
  mismatch: Lock | null,
): Refusable<Found> {
  return missingLock(
    work,
    { key: request.primary, mismatch },
    {
      action: request.rollbackIfNotExist ? 'protected-rollback' : 'return-error',
      resolvingPessimisticLock: request.resolvingPessimisticLock,
    },
  );
}

/**
 * Handles the cases in which it does not matter whether the lock has expired: the lock names another primary, belongs
 * to an async commit, or was taken after its transaction ended. Returns null for any other lock.
 */
function checkSpecialLock(
  work: Work,
  request: CheckTxnStatusRequest,
  lock: Lock,
): Refusable<Found> | null {
  const { txn } = work;
  const key = request.primary;
  if (request.verifyIsPrimary && lock.primary !== key) {
    if (request.resolvingPessimisticLock || lock.type !== 'Pessimistic') {
      return refused({ kind: 'PrimaryMismatch', lockInfo: lockInfoOf(key, lock) });
    }
    // The caller ran into a prewrite lock that names this key as its primary. But this key's pessimistic lock names a
    // different primary, so it is left over from before the transaction switched primaries.
    const missing = checkLockMissing(work, request, null);
    if (missing.ok) txn.unlock(key, lock, 0);
    return missing;
  }
  if (lock.useAsyncCommit && !request.forceSyncCommit) {
    return granted({ status: 'Uncommitted', lock, minCommitTsPushed: false });
  }
  if (lock.isLockedWithConflict) {
    // A delayed force-lock request can lock the key again after the transaction has ended. In that case, the commit or
    // rollback record has the outcome.
    const record = work.reader.getTxnCommitRecord(key, lock.startTs);
    if (record.type !== 'none') {
      txn.unlock(key, lock, 0);
      return granted(outcomeOf(record));
    }
  }
  return null;
}

const ACTIONS: Partial<Record<TxnStatus, TxnStatusAction>> = {
  TtlExpire: 'TTLExpireRollback',
  LockNotExist: 'LockNotExistRollback',
  LockNotExistDoNothing: 'LockNotExistDoNothing',
  PessimisticRollBack: 'TTLExpirePessimisticRollback',
};

function responseOf(
  request: CheckTxnStatusRequest,
  found: Found,
): Extract<TxnResponse, { type: 'check-txn-status' }> {
  const minCommitTsPushed = found.minCommitTsPushed ?? false;
  const defaultAction = minCommitTsPushed ? 'MinCommitTSPushed' : 'NoAction';
  const lock = found.lock ?? null;
  return {
    type: 'check-txn-status',
    status: found.status,
    action: ACTIONS[found.status] ?? defaultAction,
    lockTtl: lock?.ttl ?? 0,
    commitTs: found.commitTs ?? 0,
    minCommitTs: lock?.minCommitTs ?? 0,
    minCommitTsPushed,
    lock: lock === null ? null : lockInfoOf(request.primary, lock),
  };
}
