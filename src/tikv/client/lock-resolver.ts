// Resolves other transactions' locks. The client always asks the lock's primary first, because only it knows the
// outcome, and then commits or rolls back the lock to match. A writer waits until the lock is gone. A reader continues
// as soon as it knows enough, while the cleanup runs in the background. (client-go: txnkv/txnlock/lock_resolver.go)

import { assert, must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { encodeKey } from '../mvcc/key.ts';
import { physicalOf, plainTs, TS_MAX, tsOf, type PlainTs, type Ts } from '../mvcc/timestamp.ts';
import { decide, isOn } from '../rules/decide.ts';
import type { PlainTxnError } from '../txn/error.ts';
import type { TxnAnswer } from '../txn/message.ts';
import { primaryDecides } from '../txn/protocol-rules.ts';
import { forAllKeys } from './batches.ts';
import { recoverAsyncCommit } from './async-commit-recovery.ts';
import type { ClientTxnEvent } from './event.ts';
import { RESOLVE_LOCK_LITE_BELOW } from './limits.ts';
import type { Calls } from './region-request.ts';
import { recheckOutcome } from './rules.ts';
import { failed, inBackground, type Fate, type Part } from './wait.ts';

export const LOCKED = { type: 'refused', error: 'KeyIsLocked' } as const;

export type MetLock = Extract<PlainTxnError, { kind: 'KeyIsLocked' }>;
type Checked = Extract<TxnAnswer, { type: 'check-txn-status' }>;

/** What the primary says of the transaction. */
type Status =
  /** `keys` are those whose locks have still to go. */
  | { readonly type: 'over'; readonly fate: Fate; readonly keys: readonly Bytes[] }
  /** Its pessimistic lock has run out, or names a primary that is none: the lock goes, the transaction may live. */
  | { readonly type: 'unlocked' }
  /** It will commit later than the caller reads. */
  | { readonly type: 'pushed'; readonly ttlMs: number }
  | { readonly type: 'alive'; readonly ttlMs: number };

/** The transaction that met the locks. */
interface Caller {
  readonly startTs: number;
  /** Commits up to this one matter to it; 0: to a statement that locks, none is pushed. */
  readonly callerStartTs: PlainTs;
}

type Who = Caller & { readonly forRead: boolean };

interface Settled {
  /** Milliseconds until the first of the living ones may be settled; null: nobody has to wait. */
  readonly waitMs: number | null;
  /** Transactions whose locks a read may pass, and those whose locks it reads through. */
  readonly passed: readonly number[];
  readonly committed: readonly number[];
}

interface Found {
  readonly lock: MetLock;
  readonly status: Status;
}

export function* settleLocks(calls: Calls, locks: readonly MetLock[], by: Who): Part<Settled> {
  for (const { key, primary, lockVersion } of locks) {
    const met = { ...told(by, key, lockVersion as number), primary };
    yield { type: 'tell', event: { type: 'client/lock-met', ...met } };
  }
  const now = yield* calls.timestamp();
  const found: Found[] = [];
  for (const lock of locks) {
    const status = yield* statusOf(calls, lock, { by, now });
    yield { type: 'tell', event: settledEvent(by, lock, status) };
    found.push({ lock, status });
  }
  const cleaning = cleanUp(by.forRead ? calls.anew() : calls, found);
  if (by.forRead) yield* inBackground(cleaning);
  else yield* cleaning;
  const settled = summary(found, by);
  if (settled.waitMs === null)
    for (const lock of locks) yield* calls.patience.retry(obstacleOf(lock), 'txnLock', LOCKED);
  return settled;
}

const obstacleOf = ({ lockVersion, key }: MetLock): string => `lock/${lockVersion}/${key}`;

const told = ({ startTs }: Caller, key: Bytes, lockTs: number) => ({ startTs, key, lockTs });

function settledEvent(by: Who, lock: MetLock, status: Status): ClientTxnEvent {
  const commitTs = status.type === 'over' ? status.fate.commitTs : null;
  const outcome = commitTs === null ? 'rolled-back' : 'committed';
  const what = told(by, lock.key, lock.lockVersion as number);
  // A writer waits for the lock, whenever its transaction commits.
  const running = status.type === 'pushed' && !by.forRead ? 'alive' : status.type;
  const found = running === 'over' ? outcome : running;
  return { type: 'client/lock-settled', ...what, status: found, commitTs };
}

function summary(found: readonly Found[], { callerStartTs, forRead }: Who): Settled {
  const passed: number[] = [];
  const committed: number[] = [];
  let waitMs: number | null = null;
  for (const { lock, status } of found) {
    const lockTs = lock.lockVersion as number;
    if (status.type === 'alive' || (status.type === 'pushed' && !forRead))
      waitMs = Math.min(waitMs ?? status.ttlMs, status.ttlMs);
    else if (status.type === 'over' && isSeen(status.fate, callerStartTs)) committed.push(lockTs);
    else passed.push(lockTs);
  }
  return { waitMs, passed, committed };
}

const isSeen = ({ commitTs }: Fate, readTs: PlainTs): boolean =>
  commitTs !== null && commitTs <= tsOf(readTs);

// ---- what became of it ---------------------------------------------------------------------------------------

interface Asking {
  readonly by: Caller;
  readonly now: Ts;
  /** An async commit whose locks are not all of that kind is treated as an ordinary one. */
  readonly forceSyncCommit?: boolean;
}

function* statusOf(calls: Calls, lock: MetLock, asking: Asking): Part<Status> {
  const lockTs = lock.lockVersion as number;
  const known = yield* rememberedFate(calls, lock);
  if (known !== null) return { type: 'over', fate: known, keys: [lock.key] };
  const { key, primary, lockTtl } = lock;
  const hasRunOut = physicalOf(lockTs) + (lockTtl as number) <= physicalOf(asking.now);
  if (
    hasRunOut &&
    key !== primary &&
    decide(primaryDecides, { decided: false }, calls.broken).holds
  )
    return yield* over({ startTs: lockTs, commitTs: null }, [key]);
  const checked = yield* checkTxnStatus(calls, lock, asking);
  if (!('lockTtl' in checked)) return checked;
  const ttl = checked.lockTtl as number;
  const left = physicalOf(lockTs) + ttl - physicalOf(asking.now);
  if (ttl > 0) {
    const mustRecover = checked.lock?.useAsyncCommit === true && asking.forceSyncCommit !== true;
    if (mustRecover && left <= 0) {
      const primary = must(checked.lock, 'the lock of the primary');
      const recovered = yield* recoverAsyncCommit(calls, primary);
      if (recovered === null)
        return yield* statusOf(calls, lock, { ...asking, forceSyncCommit: true });
      return yield* over(recovered.fate, recovered.keys);
    }
    return { type: checked.minCommitTsPushed ? 'pushed' : 'alive', ttlMs: Math.max(1, left) };
  }
  const commitTs = checked.commitTs as number;
  const isUndecided =
    checked.action === 'TTLExpirePessimisticRollback' || checked.action === 'LockNotExistDoNothing';
  if (commitTs === 0 && isUndecided) return { type: 'unlocked' };
  const fate = { startTs: lockTs, commitTs: commitTs === 0 ? null : commitTs };
  // The check has settled the primary itself.
  return yield* over(fate, lock.key === lock.primary ? [] : [lock.key]);
}

/**
 * An unsafe recovery can lose a commit that this client has seen. The signs are a lock that can no longer commit at
 * that timestamp, or one that is still there after this operation resolved it.
 */
function* rememberedFate(calls: Calls, lock: MetLock): Part<Fate | null> {
  const startTs = lock.lockVersion as number;
  const answer = yield { type: 'recall-fate', startTs };
  const fate = answer.type === 'fate' ? answer.fate : null;
  if (fate === null || fate.commitTs === null || !isOn(recheckOutcome, calls.broken)) return fate;
  const isPushed = lock.lockType !== 'PessimisticLock' && tsOf(lock.minCommitTs) > fate.commitTs;
  if (!isPushed && !calls.patience.hasRetried(obstacleOf(lock))) return fate;
  yield { type: 'forget-fate', startTs };
  return null;
}

function* over(fate: Fate, keys: readonly Bytes[]): Part<Status> {
  yield { type: 'learn-fate', fate };
  return { type: 'over', fate, keys };
}

/** Asks until the primary is known, or rolled back because it does not come. */
function* checkTxnStatus(calls: Calls, lock: MetLock, asking: Asking): Part<Checked | Status> {
  const { by, now, forceSyncCommit = false } = asking;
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
      // Without a lifetime it is to be settled, however young it is.
      currentTs: ttl === 0 ? 'max' : plainTs(currentTs),
      rollbackIfNotExist,
      forceSyncCommit,
      resolvingPessimisticLock: isPessimistic,
      verifyIsPrimary: true,
    });
    if (response.type === 'check-txn-status') return response;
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

// ---- what is done to the locks -------------------------------------------------------------------------------

/** One request for each Region and transaction: with the met keys of a small one, for all locks there of a large one. */
function* cleanUp(calls: Calls, found: readonly Found[]): Part<void> {
  const small = new Map<Fate['startTs'], { readonly fate: Fate; readonly keys: Bytes[] }>();
  for (const { lock, status } of found) {
    if (lock.lockType === 'PessimisticLock') {
      const isGone = status.type === 'unlocked' && lock.key === lock.primary;
      if ((status.type === 'unlocked' || status.type === 'over') && !isGone)
        yield* unlock(calls, lock);
    } else if (status.type === 'over' && status.keys.length > 0) {
      const { fate, keys } = status;
      if (keys.length === 1 && (lock.txnSize as number) >= RESOLVE_LOCK_LITE_BELOW)
        yield* resolveAll(calls, fate, lock.key);
      else {
        const met = small.get(fate.startTs) ?? { fate, keys: [] };
        small.set(fate.startTs, met);
        met.keys.push(...keys);
      }
    }
  }
  for (const { fate, keys } of small.values()) yield* resolveKeys(calls, fate, keys);
}

/** Every lock of the transaction in the Region of a key. */
function* resolveAll(calls: Calls, { startTs, commitTs }: Fate, key: Bytes): Part<void> {
  const txns = [{ startTs, commitTs: commitTs ?? 0 }];
  yield* calls.send(encodeKey(key), { type: 'resolve-lock', txns, scanKey: null, keys: null });
}

function resolveKeys(calls: Calls, fate: Fate, keys: readonly Bytes[]): Part<void> {
  const { startTs, commitTs } = fate;
  return forAllKeys(calls, [...new Set(keys)].toSorted(), {
    primary: null,
    make: (own) => ({
      type: 'resolve-lock-lite',
      startTs,
      commitTs: commitTs ?? 0,
      keys: own,
    }),
  });
}

/** Takes away one pessimistic lock, and what its transaction has committed stays. */
function* unlock(calls: Calls, lock: MetLock): Part<void> {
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
 * Resolves locks even if their owners are alive. An ordinary transaction is rolled back, and an async commit is decided
 * by its locks.
 */
export function* settleForGc(calls: Calls, locks: readonly ScannedLock[]): Part<void> {
  const by = { startTs: 0, callerStartTs: 0 };
  const found: Found[] = [];
  for (const info of locks) {
    // Without a lifetime it is settled at once.
    const lock: MetLock = { kind: 'KeyIsLocked', ...info, lockTtl: 0 };
    found.push({ lock, status: yield* statusOf(calls, lock, { by, now: TS_MAX }) });
  }
  yield* cleanUp(calls, found);
}
