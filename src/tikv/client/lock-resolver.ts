// Resolves other transactions' locks. The client first asks the lock's primary, which alone knows the outcome, and then
// commits or rolls back the lock to match. A writer waits until the lock is gone. A reader continues as soon as it
// knows enough, while the cleanup runs in the background. (client-go: txnkv/txnlock/lock_resolver.go)
//
// Loom gets a fresh timestamp, asks about the lock's owner after every wait, and removes expired pessimistic locks one
// by one. client-go uses a cached timestamp, can skip the question, and removes a Region's locks together. Loom also
// forgets a cached commit that a lock contradicts, because an unsafe recovery may have lost it. client-go trusts it.

import { assert, must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { encodeKey } from '../mvcc/key.ts';
import { physicalOf, plainTs, TS_MAX, tsOf, type PlainTs, type Ts } from '../mvcc/timestamp.ts';
import { holds, isOn } from '../rules/decide.ts';
import type { PlainTxnError } from '../txn/error.ts';
import type { TxnAnswer } from '../txn/message.ts';
import { primaryDecides } from '../txn/protocol-rules.ts';
import { forAllKeys } from './batches.ts';
import { recoverAsyncCommit } from './async-commit-recovery.ts';
import type { ClientTxnEvent } from './event.ts';
import { RESOLVE_LOCK_LITE_BELOW } from './limits.ts';
import type { Calls } from './region-request.ts';
import { recheckOutcome } from './rules.ts';
import { failed, inBackground, type TxnOutcome, type Part } from './wait.ts';

export const LOCKED = { type: 'refused', error: 'KeyIsLocked' } as const;

export type EncounteredLock = Extract<PlainTxnError, { kind: 'KeyIsLocked' }>;
type CheckResponse = Extract<TxnAnswer, { type: 'check-txn-status' }>;

/** The status of a lock's transaction, according to its primary key. */
type Status =
  /** The transaction has committed or rolled back, and the locks on `keys` still have to be resolved. */
  | { readonly type: 'over'; readonly outcome: TxnOutcome; readonly keys: readonly Bytes[] }
  /**
   * The pessimistic lock has expired or points to an outdated primary. It can be removed, though its transaction may
   * still be running.
   */
  | { readonly type: 'unlocked' }
  /** The transaction is still running, but it can only commit after the caller's snapshot. */
  | { readonly type: 'pushed'; readonly ttlMs: number }
  | { readonly type: 'alive'; readonly ttlMs: number };

/** The transaction that encountered the locks. */
interface Caller {
  readonly startTs: number;
  /**
   * If a lock's transaction is still running, the store tries to push its commit past this timestamp. A statement that
   * takes pessimistic locks passes 0, which pushes nothing.
   */
  readonly callerStartTs: PlainTs;
}

type Resolver = Caller & { readonly forRead: boolean };

interface Resolution {
  /** Milliseconds until the first remaining lock expires, or null if the caller can retry immediately. */
  readonly waitMs: number | null;
  /**
   * These two lists identify transactions by their start timestamps. A read may ignore a lock whose transaction is in
   * `passed`, and must use the lock's value if the transaction is in `committed`.
   */
  readonly passed: readonly number[];
  readonly committed: readonly number[];
}

interface LockStatus {
  readonly lock: EncounteredLock;
  readonly status: Status;
}

/** Resolves the locks of transactions that have ended. The result says whether the caller must wait for the others. */
export function* resolveLocks(
  calls: Calls,
  locks: readonly EncounteredLock[],
  by: Resolver,
): Part<Resolution> {
  for (const { key, primary, lockVersion } of locks) {
    const fields = { ...eventFields(by, key, lockVersion as number), primary };
    yield { type: 'tell', event: { type: 'client/lock-met', ...fields } };
  }
  const now = yield* calls.timestamp();
  const found: LockStatus[] = [];
  for (const lock of locks) {
    const status = yield* statusOf(calls, lock, { by, now });
    yield { type: 'tell', event: settledEvent(by, lock, status) };
    found.push({ lock, status });
  }
  const cleaning = cleanUp(by.forRead ? calls.anew() : calls, found);
  if (by.forRead) yield* inBackground(cleaning);
  else yield* cleaning;
  const resolution = summarize(found, by);
  if (resolution.waitMs === null)
    for (const lock of locks) yield* calls.backoffer.retry(obstacleOf(lock), 'txnLock', LOCKED);
  return resolution;
}

const obstacleOf = ({ lockVersion, key }: EncounteredLock): string => `lock/${lockVersion}/${key}`;

const eventFields = ({ startTs }: Caller, key: Bytes, lockTs: number) => ({ startTs, key, lockTs });

function settledEvent(by: Resolver, lock: EncounteredLock, status: Status): ClientTxnEvent {
  const commitTs = status.type === 'over' ? status.outcome.commitTs : null;
  const outcome = commitTs === null ? 'rolled-back' : 'committed';
  const fields = eventFields(by, lock.key, lock.lockVersion as number);
  // Forcing a transaction to commit later lets a reader ignore its lock, but a writer still has to wait for the lock.
  const state = status.type === 'pushed' && !by.forRead ? 'alive' : status.type;
  const reported = state === 'over' ? outcome : state;
  return { type: 'client/lock-settled', ...fields, status: reported, commitTs };
}

function summarize(found: readonly LockStatus[], { callerStartTs, forRead }: Resolver): Resolution {
  const passed: number[] = [];
  const committed: number[] = [];
  let waitMs: number | null = null;
  for (const { lock, status } of found) {
    const lockTs = lock.lockVersion as number;
    if (status.type === 'alive' || (status.type === 'pushed' && !forRead))
      waitMs = Math.min(waitMs ?? status.ttlMs, status.ttlMs);
    else if (status.type === 'over' && isVisible(status.outcome, callerStartTs))
      committed.push(lockTs);
    else passed.push(lockTs);
  }
  return { waitMs, passed, committed };
}

const isVisible = ({ commitTs }: TxnOutcome, readTs: PlainTs): boolean =>
  commitTs !== null && commitTs <= tsOf(readTs);

// ---- finding a transaction's status --------------------------------------------------------------------------

interface StatusQuery {
  readonly by: Caller;
  readonly now: Ts;
  /** If true, only the primary decides the outcome, because the async commit fell back to two-phase commit on some key. */
  readonly forceSyncCommit?: boolean;
}

/** Returns the status of the lock's transaction, from the client's cache or by asking the primary key. */
function* statusOf(calls: Calls, lock: EncounteredLock, query: StatusQuery): Part<Status> {
  const status = yield* lookUpStatus(calls, lock, query);
  if (status !== null) return status;
  // The transaction began an async commit but fell back to two-phase commit, so only its primary decides the outcome.
  const twoPhaseStatus = yield* lookUpStatus(calls, lock, { ...query, forceSyncCommit: true });
  return must(twoPhaseStatus, 'the status of a two-phase commit');
}

/** Makes one attempt to find the status. Returns null if an async commit has fallen back to two-phase commit. */
function* lookUpStatus(
  calls: Calls,
  lock: EncounteredLock,
  query: StatusQuery,
): Part<Status | null> {
  const known = yield* cachedOutcome(calls, lock);
  if (known !== null) return { type: 'over', outcome: known, keys: [lock.key] };
  if (mustAskPrimary(calls, lock, query.now)) return yield* checkTxnStatus(calls, lock, query);
  const rolledBack = { startTs: lock.lockVersion as number, commitTs: null };
  return yield* cacheOutcome(rolledBack, [lock.key]);
}

/**
 * Asks the primary for the transaction's status. If the primary's prewrite has not arrived, the client retries until the
 * lock that blocked it expires, and then asks the store to roll back the primary.
 */
function* checkTxnStatus(
  calls: Calls,
  lock: EncounteredLock,
  query: StatusQuery,
): Part<Status | null> {
  const { by, now, forceSyncCommit = false } = query;
  const lockTs = lock.lockVersion as number;
  const ttl = lock.lockTtl as number;
  const isPessimistic = lock.lockType === 'PessimisticLock';
  let currentTs = now;
  for (let rollbackIfNotExist = false; ;) {
    const { response } = yield* calls.send(encodeKey(lock.primary), {
      type: 'check-txn-status',
      primary: lock.primary,
      lockTs,
      callerStartTs: by.callerStartTs,
      // A TTL of 0 means that the lock must be resolved now, so pass `max`, which makes any lock count as expired.
      currentTs: ttl === 0 ? 'max' : plainTs(currentTs),
      rollbackIfNotExist,
      forceSyncCommit,
      resolvingPessimisticLock: isPessimistic,
      verifyIsPrimary: true,
    });
    if (response.type === 'check-txn-status') {
      // A store reports a TTL only while the primary is locked.
      const isPrimaryLocked = (response.lockTtl as number) > 0;
      if (isPrimaryLocked) return yield* statusOfLockedPrimary(calls, lock, response, query);
      return yield* statusOfUnlockedPrimary(lock, response);
    }
    assert(response.type === 'refused', 'a check is answered or refused');
    const error = must(response.errors[0], 'why the check is refused');
    if (error.kind === 'PrimaryMismatch' && isPessimistic) return { type: 'unlocked' };
    if (error.kind !== 'TxnNotFound') throw failed({ type: 'txn-refused', error });
    // The primary is not locked yet, or never will be.
    const left = physicalOf(lockTs) + ttl - physicalOf(currentTs);
    if (left <= 0) rollbackIfNotExist = true;
    else if (isPessimistic) return { type: 'alive', ttlMs: left };
    else {
      yield* calls.backOff('txnNotFound', { type: 'refused', error: error.kind });
      currentTs = yield* calls.timestamp();
    }
  }
}

/**
 * A locked primary normally means that the transaction is still running. The exception is an expired async commit, whose
 * outcome depends on its secondary keys. Returns null if those keys show that it fell back to two-phase commit.
 */
function* statusOfLockedPrimary(
  calls: Calls,
  lock: EncounteredLock,
  checked: CheckResponse,
  { now, forceSyncCommit }: StatusQuery,
): Part<Status | null> {
  const expiresAt = physicalOf(lock.lockVersion as number) + (checked.lockTtl as number);
  const leftMs = expiresAt - physicalOf(now);
  const isAsyncCommit = checked.lock?.useAsyncCommit === true && forceSyncCommit !== true;
  if (leftMs > 0 || !isAsyncCommit)
    return { type: checked.minCommitTsPushed ? 'pushed' : 'alive', ttlMs: Math.max(1, leftMs) };
  const recovered = yield* recoverAsyncCommit(calls, must(checked.lock, 'the lock of the primary'));
  return recovered === null ? null : yield* cacheOutcome(recovered.outcome, recovered.keys);
}

/**
 * A primary without a lock normally means that the transaction has committed or rolled back. But if the client ran into
 * only a pessimistic lock, the store may have left the outcome undecided.
 */
function* statusOfUnlockedPrimary(lock: EncounteredLock, checked: CheckResponse): Part<Status> {
  const { action } = checked;
  const isCommitted = checked.commitTs !== 0;
  const isLeftOpen =
    action === 'TTLExpirePessimisticRollback' || action === 'LockNotExistDoNothing';
  if (isCommitted || !isLeftOpen) {
    const commitTs = isCommitted ? (checked.commitTs as number) : null;
    const keysToResolve = lock.key === lock.primary ? [] : [lock.key];
    return yield* cacheOutcome({ startTs: lock.lockVersion as number, commitTs }, keysToResolve);
  }
  return { type: 'unlocked' };
}

/**
 * Returns the transaction's cached outcome, or null if there is none. An unsafe recovery can lose a commit that this
 * client has cached. The client therefore discards a cached commit if the lock's min_commit_ts is above the commit
 * timestamp, or if the lock is still there after an attempt to resolve it.
 */
function* cachedOutcome(calls: Calls, lock: EncounteredLock): Part<TxnOutcome | null> {
  const startTs = lock.lockVersion as number;
  const answer = yield { type: 'recall-outcome', startTs };
  const outcome = answer.type === 'txn-outcome' ? answer.outcome : null;
  if (outcome === null || outcome.commitTs === null || !isOn(recheckOutcome, calls.broken))
    return outcome;
  const isPushed = lock.lockType !== 'PessimisticLock' && tsOf(lock.minCommitTs) > outcome.commitTs;
  if (!isPushed && !calls.backoffer.hasRetried(obstacleOf(lock))) return outcome;
  yield { type: 'forget-outcome', startTs };
  return null;
}

/**
 * Returns true unless `primaryDecides` is switched off or replaced. Without that rule, the client assumes that the
 * transaction of an expired secondary lock has been rolled back.
 */
function mustAskPrimary(calls: Calls, lock: EncounteredLock, now: Ts): boolean {
  const expiresAt = physicalOf(lock.lockVersion as number) + (lock.lockTtl as number);
  if (lock.key === lock.primary || expiresAt > physicalOf(now)) return true;
  const mayResolveNow = holds(primaryDecides, { primaryStatus: 'unknown' }, calls.broken);
  return !mayResolveNow;
}

function* cacheOutcome(outcome: TxnOutcome, keys: readonly Bytes[]): Part<Status> {
  yield { type: 'learn-outcome', outcome };
  return { type: 'over', outcome, keys };
}

// ---- resolving the locks -------------------------------------------------------------------------------------

/**
 * Resolves the locks of transactions that have ended. For a small transaction, the client names the keys to resolve.
 * For a large one, it asks the store to resolve all of that transaction's locks in the Region.
 */
function* cleanUp(calls: Calls, found: readonly LockStatus[]): Part<void> {
  const small = new Map<number, { readonly outcome: TxnOutcome; readonly keys: Bytes[] }>();
  for (const { lock, status } of found) {
    if (lock.lockType === 'PessimisticLock') {
      const isGone = status.type === 'unlocked' && lock.key === lock.primary;
      if ((status.type === 'unlocked' || status.type === 'over') && !isGone)
        yield* unlock(calls, lock);
    } else if (status.type === 'over' && status.keys.length > 0) {
      const { outcome, keys } = status;
      if (keys.length === 1 && (lock.txnSize as number) >= RESOLVE_LOCK_LITE_BELOW)
        yield* resolveAll(calls, outcome, lock.key);
      else {
        const group = small.get(outcome.startTs) ?? { outcome, keys: [] };
        small.set(outcome.startTs, group);
        group.keys.push(...keys);
      }
    }
  }
  for (const { outcome, keys } of small.values()) yield* resolveKeys(calls, outcome, keys);
}

/** Resolves all of the transaction's locks in the Region that contains `key`. */
function* resolveAll(calls: Calls, { startTs, commitTs }: TxnOutcome, key: Bytes): Part<void> {
  const txns = [{ startTs, commitTs: commitTs ?? 0 }];
  yield* calls.send(encodeKey(key), { type: 'resolve-lock', txns, scanKey: null, keys: null });
}

function resolveKeys(calls: Calls, outcome: TxnOutcome, keys: readonly Bytes[]): Part<void> {
  const { startTs, commitTs } = outcome;
  const make = (batchKeys: readonly Bytes[]) =>
    ({ type: 'resolve-lock-lite', startTs, commitTs: commitTs ?? 0, keys: batchKeys }) as const;
  return forAllKeys(calls, [...new Set(keys)].toSorted(), { primary: null, make });
}

/** Removes one pessimistic lock, without affecting the outcome of its transaction. */
function* unlock(calls: Calls, lock: EncounteredLock): Part<void> {
  const { key } = lock;
  yield* calls.send(encodeKey(key), {
    type: 'pessimistic-rollback',
    keys: [key],
    startTs: lock.lockVersion as number,
    forUpdateTs: lock.lockForUpdateTs as number,
  });
}

// ---- before garbage is collected -----------------------------------------------------------------------------

type ScannedLock = Extract<TxnAnswer, { type: 'scan-lock' }>['locks'][number];

/**
 * Resolves locks even if they have not expired. A two-phase transaction that is still running is rolled back. An async
 * commit is completed if all its keys are locked.
 */
export function* resolveLocksForGc(calls: Calls, locks: readonly ScannedLock[]): Part<void> {
  const by = { startTs: 0, callerStartTs: 0 };
  const found: LockStatus[] = [];
  for (const info of locks) {
    // A TTL of 0 makes the lock count as expired.
    const lock: EncounteredLock = { kind: 'KeyIsLocked', ...info, lockTtl: 0 };
    found.push({ lock, status: yield* statusOf(calls, lock, { by, now: TS_MAX }) });
  }
  yield* cleanUp(calls, found);
}
