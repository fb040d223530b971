// Prewrite is the first phase of a commit. It locks all of the requested keys, or none. If the client asks for an async
// or one-phase commit, the store also chooses the commit timestamp. Repeating a request that succeeded changes nothing,
// so clients can safely retry. (TiKV: src/storage/txn/commands/prewrite.rs)

import type { Bytes } from '../../base/bytes.ts';
import { plainTs, type Ts } from '../mvcc/timestamp.ts';
import { newWrite, WRITE_TYPE_OF } from '../mvcc/write.ts';
import type { LockType } from '../mvcc/lock.ts';
import type { TxnError } from './error.ts';
import { prewriteKey } from './prewrite-key.ts';
import type { PrewriteRequest } from './request.ts';
import { maxTsSynced, type CommitKind } from './rules.ts';
import type { CommandOutput, Work } from './work.ts';

interface Progress {
  commitKind: CommitKind;
  secondaries: readonly Bytes[] | null;
  minCommitTs: Ts;
  readonly locked: TxnError[];
  assertion: TxnError | null;
}

/**
 * Prewrites the keys in order. If other transactions have locked several of them, the response lists all those locks,
 * so that the client can resolve them in one round.
 */
export function prewrite(work: Work, request: PrewriteRequest): CommandOutput {
  const commitKind = commitKindOf(request);
  const { isMaxTsSynced } = work.context;
  if (!work.decide(maxTsSynced, { isMaxTsSynced, commitKind }, { isJournaled: false })) {
    return reject(work, request, [{ kind: 'MaxTimestampNotSynced', startTs: request.startTs }]);
  }
  const progress: Progress = {
    commitKind,
    secondaries: request.useAsyncCommit ? request.secondaries : null,
    minCommitTs: 0,
    locked: [],
    assertion: null,
  };
  for (const mutation of request.mutations) {
    const end = prewriteOne(work, { request, mutation, progress });
    if (end === null) continue;
    if (end.type === 'refused') return reject(work, request, [end.error]);
    work.txn.clear();
    return accept(work, request, { ...progress, minCommitTs: end.commitTs });
  }
  if (progress.assertion !== null) return reject(work, request, [progress.assertion]);
  if (progress.locked.length > 0) return reject(work, request, progress.locked);
  return accept(work, request, progress);
}

function commitKindOf({ tryOnePc, useAsyncCommit }: PrewriteRequest): CommitKind {
  if (tryOnePc) return 'one-phase';
  return useAsyncCommit ? 'async' : 'two-phase';
}

/** A command stops early if a key is refused, or if the transaction turns out to be committed already. */
type End =
  | { readonly type: 'refused'; readonly error: TxnError }
  | { readonly type: 'committed'; readonly commitTs: Ts };

/** Prewrites one key and updates `progress`. Returns null if the command should continue with the next key. */
function prewriteOne(
  work: Work,
  at: {
    readonly request: PrewriteRequest;
    readonly mutation: PrewriteRequest['mutations'][number];
    readonly progress: Progress;
  },
): End | null {
  const { request, mutation, progress } = at;
  const { key } = mutation;
  // In an async commit, only the primary lock lists the secondary keys. The other locks get an empty list.
  const secondaries = progress.secondaries && (key === request.primary ? progress.secondaries : []);
  const { commitKind } = progress;
  const result = prewriteKey(work, { request, mutation, commitKind, secondaries });
  if (result.ok) {
    if (commitKind === 'two-phase') return null;
    // A result of 0 means that an earlier attempt fell back to two phases, so this attempt must do the same.
    if (result.value === 0) fallBack(work, progress);
    else progress.minCommitTs = Math.max(progress.minCommitTs, result.value);
    return null;
  }
  const { error } = result;
  if (error.kind === 'AssertionFailed') {
    progress.assertion ??= error;
    return null;
  }
  const commitTs = mayBeRetry(error) ? committedTs(work, key) : null;
  if (commitTs !== null) return { type: 'committed', commitTs };
  if (error.kind === 'CommitTsTooLarge') {
    fallBack(work, progress);
    return null;
  }
  if (error.kind !== 'KeyIsLocked') return { type: 'refused', error };
  progress.locked.push(error);
  return null;
}

/** Returns whether this error could mean that the prewrite is a late duplicate from a transaction that has already committed. */
function mayBeRetry(error: TxnError): boolean {
  if (error.kind === 'WriteConflict') return error.conflictCommitTs > error.startTs;
  return (
    error.kind === 'KeyIsLocked' ||
    error.kind === 'PessimisticLockNotFound' ||
    error.kind === 'CommitTsTooLarge'
  );
}

function committedTs(work: Work, key: Bytes): Ts | null {
  const record = work.reader.getTxnCommitRecord(key, work.txn.startTs);
  if (record.type !== 'single-record' || record.write.type === 'Rollback') return null;
  return record.commitTs;
}

/** Switches to a two-phase commit. Keys that were going to commit in one phase get locks instead. */
function fallBack(work: Work, progress: Progress): void {
  const { txn } = work;
  for (const { key, lock } of txn.takeLocksForOnePc()) txn.putLock(key, lock);
  txn.withdrawAll();
  progress.commitKind = 'two-phase';
  progress.secondaries = null;
  progress.minCommitTs = 0;
}

function accept(work: Work, request: PrewriteRequest, progress: Progress): CommandOutput {
  const minCommitTs = progress.secondaries === null ? 0 : progress.minCommitTs;
  const onePcCommitTs = progress.commitKind === 'one-phase' ? progress.minCommitTs : 0;
  // A one-phase commit writes commit records directly, in place of its locks.
  for (const { key, lock, wasLocked } of work.txn.takeLocksForOnePc()) {
    const type = WRITE_TYPE_OF[lock.type as Exclude<LockType, 'Pessimistic'>];
    const write = { ...newWrite(type, lock.startTs, lock.shortValue), txnSource: lock.txnSource };
    work.txn.putWrite(key, onePcCommitTs, write);
    if (wasLocked) work.txn.unlock(key, lock, onePcCommitTs);
  }
  return {
    response: { type: 'prewrite', minCommitTs, onePcCommitTs },
    events: [
      {
        type: 'txn/prewritten',
        startTs: plainTs(request.startTs),
        primary: request.primary,
        keys: request.mutations.map(({ key }) => key),
        minCommitTs: plainTs(minCommitTs),
        onePcCommitTs: plainTs(onePcCommitTs),
        verdicts: work.verdicts,
      },
    ],
  };
}

function reject(work: Work, request: PrewriteRequest, errors: readonly TxnError[]): CommandOutput {
  const keys = request.mutations.map(({ key }) => key);
  return work.reject(request, 'txn/prewrite-rejected', keys, errors);
}
