// Prewrites one key: checks that no other transaction has locked or changed it, and then locks it. A key has at most
// one lock. While it is locked, it has no version newer than the owner's start_ts, or than its for_update_ts if the
// owner is pessimistic.
// (TiKV: src/storage/txn/actions/prewrite.rs)

import type { Bytes } from '../../base/bytes.ts';
import { lockInfoOf, newLock, SHORT_VALUE_MAX_LEN } from '../mvcc/lock.ts';
import type { Lock, LockType } from '../mvcc/lock.ts';
import type { WriteAt } from '../mvcc/reader.ts';
import { nextTs, TS_MAX, type Ts } from '../mvcc/timestamp.ts';
import { writtenIn } from '../rules/written-rules.ts';
import { existenceRefused } from './check-data-constraint.ts';
import { granted, refused } from './error.ts';
import type { Refusable, TxnError, WriteConflictReason } from './error.ts';
import { CONFLICT } from './exercise-questions.ts';
import type { Mutation, MutationOp, PrewriteRequest } from './request.ts';
import { amendAllowed, lockBlocksWrite, minCommitTsAboveReads, type CommitKind } from './rules.ts';
import type { Work } from './work.ts';
import { isOwnRollback, isWriteConflict } from './write-checks.ts';

export interface PrewriteKey {
  readonly request: PrewriteRequest;
  readonly mutation: Mutation;
  readonly commitKind: CommitKind;
  /** The secondary keys to list in the lock, or null unless this is an async commit. Only the primary lock lists any. */
  readonly secondaries: readonly Bytes[] | null;
}

const LOCK_TYPE: Record<Exclude<MutationOp, 'CheckNotExists'>, LockType> = {
  Put: 'Put',
  Insert: 'Put',
  Del: 'Delete',
  Lock: 'Lock',
};

type LockStatus =
  | { readonly type: 'none' }
  | { readonly type: 'locked'; readonly minCommitTs: Ts }
  | { readonly type: 'pessimistic'; readonly lock: Lock };

const isPessimistic = (request: PrewriteRequest) => request.forUpdateTs !== 0;

const expectsPessimisticLock = ({ request, mutation }: PrewriteKey): boolean =>
  isPessimistic(request) && mutation.pessimisticAction === 'DoPessimisticCheck';

/** Locks the key, or returns why it cannot. The result is the lock's min_commit_ts, or 0 in a two-phase commit. */
export function prewriteKey(work: Work, at: PrewriteKey): Refusable<Ts> {
  const { request, mutation } = at;
  const { key } = mutation;
  const writesNothing = mutation.op === 'CheckNotExists';
  if (isPessimistic(request) && writesNothing) {
    return refused({ kind: 'Other', reason: 'CheckNotExists in a pessimistic prewrite' });
  }
  if (writesNothing || mutation.op === 'Insert') work.raiseMaxTs(request.startTs);

  // First, no other transaction may hold a lock on the key.
  const lock = work.reader.loadLock(key);
  const isLockLost = lock === null && expectsPessimisticLock(at);
  const checked = isLockLost ? amendLostLock(work, at) : checkLock(lock, at);
  if (!checked.ok) return checked;
  const status = checked.value;
  if (status.type === 'locked') return granted(status.minCommitTs);

  // Second, nobody may have written the key since this transaction read it.
  const newest = skipsConstraintCheck(at) ? null : checkForNewerVersion(work, at);
  if (newest !== null && !newest.ok) return newest;
  const failed = isLockLost ? null : checkAssertion(work, at, newest && { found: newest.value });
  if (failed !== null) return refused(failed);

  if (!writesNothing) return writeLock(work, at, status);
  if (at.commitKind === 'two-phase') return granted(0);
  return granted(Math.max(request.minCommitTs, nextTs(request.startTs)));
}

/**
 * Refuses the prewrite if another transaction has locked the key. Otherwise returns the kind of lock, if any, that the
 * prewriting transaction already holds.
 */
function checkLock(lock: Lock | null, at: PrewriteKey): Refusable<LockStatus> {
  if (lock === null) return granted({ type: 'none' });
  const { request, mutation } = at;
  const { startTs } = request;
  const { key } = mutation;
  if (lockBlocksWrite.holds({ lockTs: lock.startTs, startTs })) {
    if (expectsPessimisticLock(at)) {
      const reason = 'LockTsMismatch';
      return refused({ kind: 'PessimisticLockNotFound', startTs, key, reason });
    }
    const info = lockInfoOf(key, lock);
    // A pessimistic transaction may write a key without locking it first, and rely on its other locks to keep writers
    // away. Another transaction's lock on such a key is assumed to be abandoned. Reporting a time to live of 0 tells
    // the client to resolve that lock without waiting.
    return refused({ kind: 'KeyIsLocked', ...info, ...(isPessimistic(request) && { lockTtl: 0 }) });
  }
  if (lock.type !== 'Pessimistic') {
    return granted({ type: 'locked', minCommitTs: lock.useAsyncCommit ? lock.minCommitTs : 0 });
  }
  if (!isPessimistic(request)) {
    return refused({ kind: 'LockTypeNotMatch', startTs, key, pessimistic: true });
  }
  const expected = mutation.expectedForUpdateTs;
  if (expected !== null && lock.forUpdateTs !== expected) {
    const reason = 'LockForUpdateTsMismatch';
    return refused({ kind: 'PessimisticLockNotFound', startTs, key, reason });
  }
  return granted({ type: 'pessimistic', lock });
}

/** Refuses the prewrite if the key has changed since the transaction read it. Otherwise returns its newest record. */
function checkForNewerVersion(work: Work, at: PrewriteKey): Refusable<WriteAt | null> {
  const { request, mutation } = at;
  const { startTs, forUpdateTs } = request;
  const { key } = mutation;
  for (const found of work.reader.writes(key)) {
    if (isOwnRollback(work, key, found, { isJournaled: found.commitTs === startTs })) {
      return refused(conflict(at, found, 'SelfRolledBack'));
    }
    if (!isPessimistic(request) || mutation.pessimisticAction === 'DoConstraintCheck') {
      const reason = isPessimistic(request) ? 'LazyUniquenessCheck' : 'Optimistic';
      if (isWriteConflict(work, key, found, startTs)) {
        return refused(conflict(at, found, reason));
      }
      const hidden = commitUnderRollback(work, key, found);
      if (hidden !== null && isWriteConflict(work, key, hidden, startTs)) {
        return refused(conflict(at, hidden, reason));
      }
    }
    if (isPessimistic(request) && found.commitTs > forUpdateTs) {
      // Pessimistic locks do not keep other transactions from writing rollback records. Such a record changes no data,
      // so it is not a conflict.
      if (found.write.type === 'Rollback') continue;
      const reason = 'NonLockKeyConflict';
      return refused({ kind: 'PessimisticLockNotFound', startTs, key, reason });
    }
    const shouldNotExist = mutation.op === 'Insert' || mutation.op === 'CheckNotExists';
    const exists = shouldNotExist ? existenceRefused(work, key, found) : null;
    return exists === null ? granted(found) : refused(exists);
  }
  return granted(null);
}

function conflict(at: PrewriteKey, found: WriteAt, reason: WriteConflictReason): TxnError {
  return {
    kind: 'WriteConflict',
    startTs: at.request.startTs,
    conflictStartTs: found.write.startTs,
    conflictCommitTs: found.commitTs,
    key: at.mutation.key,
    primary: at.request.primary,
    reason,
  };
}

/** Writes the lock. A short value is stored inside it, and a long one in the default column family. */
function writeLock(work: Work, at: PrewriteKey, status: LockStatus): Refusable<Ts> {
  const { request, mutation } = at;
  const { txn } = work;
  const { key, value } = mutation;
  const type = LOCK_TYPE[mutation.op as Exclude<MutationOp, 'CheckNotExists'>];
  const pessimisticLock = status.type === 'pessimistic' ? status.lock : null;
  const isShort = type === 'Put' && value.length <= SHORT_VALUE_MAX_LEN;
  if (type === 'Put' && !isShort) txn.putValue(key, request.startTs, value);
  const lock = newLock({
    type,
    primary: request.primary,
    startTs: request.startTs,
    ttl: Math.max(request.lockTtl, pessimisticLock?.ttl ?? 0),
    shortValue: isShort ? value : null,
    forUpdateTs: Math.max(request.forUpdateTs, pessimisticLock?.forUpdateTs ?? 0),
    txnSize: request.txnSize,
    txnSource: request.txnSource ?? 0,
    minCommitTs: Math.max(request.minCommitTs, pessimisticLock?.minCommitTs ?? 0),
  });
  const minCommitTs = minCommitTsOf(work, at, lock);
  if (at.commitKind === 'two-phase') {
    txn.putLock(key, { ...lock, minCommitTs });
    return granted(0);
  }
  return writeCommittingLock(work, at, { lock, minCommitTs, wasLocked: pessimisticLock !== null });
}

/** Returns the earliest timestamp at which the lock may be committed. */
function minCommitTsOf(work: Work, { request, commitKind }: PrewriteKey, lock: Lock): Ts {
  const { startTs, forUpdateTs } = request;
  const { maxTs } = work;
  const storeChoosesTs = commitKind !== 'two-phase';
  const facts = { maxTs, startTs, commitKind };
  const isAboveReads = work.decide(minCommitTsAboveReads, facts, { isJournaled: storeChoosesTs });
  return Math.max(
    lock.minCommitTs,
    isAboveReads ? nextTs(maxTs) : 0,
    storeChoosesTs ? nextTs(Math.max(startTs, forUpdateTs)) : 0,
  );
}

/**
 * Writes the lock for an async or one-phase commit. Its min_commit_ts accounts only for the reads served so far, so later
 * reads must see the lock immediately. It is therefore also kept in memory until Raft has applied the write.
 */
function writeCommittingLock(
  { txn }: Work,
  at: PrewriteKey,
  { lock, minCommitTs, wasLocked }: { lock: Lock; minCommitTs: Ts; wasLocked: boolean },
): Refusable<Ts> {
  const { startTs, maxCommitTs } = at.request;
  const { key } = at.mutation;
  if (maxCommitTs !== 0 && minCommitTs > maxCommitTs) {
    // The caller falls back to a two-phase commit, which needs an ordinary lock.
    txn.putLock(key, lock);
    return refused({ kind: 'CommitTsTooLarge', startTs, minCommitTs, maxCommitTs });
  }
  const published: Lock = {
    ...lock,
    minCommitTs,
    useAsyncCommit: at.secondaries !== null,
    useOnePc: at.secondaries === null,
    secondaries: at.secondaries ?? [],
  };
  txn.publish(key, published);
  if (at.commitKind === 'one-phase') txn.putLockForOnePc(key, published, wasLocked);
  else txn.putLock(key, published);
  return granted(minCommitTs);
}

/**
 * Lets a prewrite continue after its pessimistic lock was lost, provided that no other transaction could have changed the
 * key.
 */
function amendLostLock(work: Work, at: PrewriteKey): Refusable<LockStatus> {
  const { startTs } = at.request;
  const { key } = at.mutation;
  const newest = work.reader.seekWrite(key, TS_MAX);
  if (!work.decide(amendAllowed, { key, startTs, newestCommitTs: newest?.commitTs ?? null })) {
    const reason = 'LockMissingAmendFail';
    return refused({ kind: 'PessimisticLockNotFound', startTs, key, reason });
  }
  const failed = checkAssertion(work, at, { found: newest });
  return failed === null ? granted({ type: 'none' }) : refused(failed);
}

/** A pessimistic transaction checked for conflicts when it took its locks, so it usually need not check again. */
function skipsConstraintCheck({ request, mutation }: PrewriteKey): boolean {
  if (!isPessimistic(request)) return false;
  if (mutation.pessimisticAction === 'DoPessimisticCheck') return true;
  return mutation.pessimisticAction === 'SkipPessimisticCheck' && !request.isRetryRequest;
}

/**
 * Returns an error if the client's assertion that the key exists, or does not exist, is wrong. `loaded` holds the
 * newest record if the conflict check has already read it.
 */
function checkAssertion(
  work: Work,
  at: PrewriteKey,
  loaded: { readonly found: WriteAt | null } | null,
): TxnError | null {
  const { request, mutation } = at;
  const { key, assertion } = mutation;
  const { startTs, assertionLevel } = request;
  if (assertion === 'None' || assertionLevel === 'Off') return null;
  if (loaded === null && assertionLevel !== 'Strict') return null;
  let found = loaded?.found ?? null;
  if (found !== null && found.write.gcFence !== null && found.write.gcFence !== 0) found = null;
  const isData = found?.write.type === 'Put' || found?.write.type === 'Delete';
  if (loaded === null || (found !== null && !isData)) {
    found = work.reader.getWrite(key, found?.commitTs ?? TS_MAX, startTs);
  }
  const exists = found !== null && found.write.type === 'Put';
  if (exists === (assertion === 'Exist')) return null;
  if (skipsConstraintCheck(at)) {
    // The assertion may have failed because the transaction was rolled back, which is the more useful error.
    const newer = checkForNewerVersion(work, at);
    if (!newer.ok) return newer.error;
  }
  return {
    kind: 'AssertionFailed',
    startTs,
    key,
    assertion,
    existingStartTs: found?.write.startTs ?? 0,
    existingCommitTs: found?.commitTs ?? 0,
  };
}

/**
 * If the key's newest record is a rollback, returns the newest commit before it, so that a student's conflict rule is
 * asked about that commit. The built-in rule does not need this: if the rollback is too old to conflict, so is every
 * record before it.
 */
function commitUnderRollback(work: Work, key: Bytes, newest: WriteAt): WriteAt | null {
  if (newest.write.type !== 'Rollback' || writtenIn(work.broken)?.has(CONFLICT.name) !== true)
    return null;
  for (const found of work.reader.writes(key)) if (found.write.type !== 'Rollback') return found;
  return null;
}
