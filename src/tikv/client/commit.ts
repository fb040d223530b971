// Commits a transaction in two phases. The client first locks every key. It then commits the batch that contains the
// primary key, which commits the transaction, and commits the other keys in the background. There are two shortcuts: an
// async commit is complete once every key is locked, and a one-phase commit needs only a single prewrite.
// (client-go: txnkv/transaction/{2pc,commit,cleanup}.go)

import { assert, must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { encodeKey } from '../mvcc/key.ts';
import { composeTs, physicalOf } from '../mvcc/timestamp.ts';
import { holds } from '../rules/decide.ts';
import { batchesOf, forAllKeys, sendBatch, type Batch } from './batches.ts';
import { keepAlive } from './keep-alive.ts';
import {
  ASYNC_COMMIT_KEY_BYTES,
  ASYNC_COMMIT_KEYS,
  ASYNC_COMMIT_SAFE_WINDOW,
  lockTtlOf,
} from './limits.ts';
import { releaseStrays } from './pessimistic.ts';
import { prewriteAll, sizeOfAll, type Committing } from './prewrite.ts';
import type { Calls } from './region-request.ts';
import type { CommitPath } from './request.ts';
import { commitTsAfterPrewrite, primaryFirst } from '../txn/protocol-rules.ts';
import { keysOf, mutationsOf, type KeyMutation, type OpenTxn } from './transaction.ts';
import { Unanswered } from './unanswered.ts';
import { Ended, failed, inBackground, quietly, type Part } from './wait.ts';

/**
 * The client gives up if a lock's min_commit_ts is more than this many milliseconds ahead, because that is implausible.
 */
const COMMIT_TS_GAP_MAX = 3_600_000;

export interface Committed {
  /** The commit timestamp, or null if there was nothing to write. */
  readonly commitTs: number | null;
  readonly path: CommitPath;
}

/** Commits the transaction's buffered writes. If that certainly fails, its locks are rolled back in the background. */
export function* commit(calls: Calls, open: OpenTxn): Part<Committed> {
  yield* releaseStrays(calls.anew(), open);
  const mutations = mutationsOf(open);
  if (mutations.length === 0) return { commitTs: null, path: '2pc' };
  const txn = yield* prepare(calls, open, mutations);
  const { startTs, primary, path } = txn;
  yield { type: 'reach', step: 'before-locks', startTs };
  const keys = keysOf(mutations);
  const event = { type: 'client/txn-prewriting', startTs, primary, keys, path } as const;
  yield { type: 'tell', event };
  // No key is locked yet, so the rule forbids getting the commit timestamp here, unless it is switched off or replaced.
  const progress = { prewritten: 0, keys: keys.length };
  const isEarly = path === '2pc' && holds(commitTsAfterPrewrite, progress, calls.broken);
  const earlyTs = isEarly ? yield* calls.anew().timestamp() : null;
  try {
    return yield* prewriteAndCommit(trackUnanswered(calls, txn), txn, earlyTs);
  } catch (end) {
    // The client may report a failure and roll back only if no unanswered request can have committed the transaction.
    if (!(end instanceof Ended) || end.outcome.status === 'undetermined') throw end;
    const { doubt } = txn.unanswered;
    if (doubt !== null) throw new Ended({ status: 'undetermined', why: doubt });
    if (!txn.isLocating) yield* inBackground(rollBack(calls.anew(), txn));
    throw end;
  }
}

function* prewriteAndCommit(
  calls: Calls,
  txn: Committing,
  earlyTs: number | null,
): Part<Committed> {
  const { startTs, mutations } = txn;
  yield* prewriteAll(calls, txn);
  const locked = mutations.filter(({ op }) => op !== 'CheckNotExists');
  if (locked.length === 0) return { commitTs: null, path: txn.path };
  if (txn.path === '2pc' && txn.unanswered.doubt !== null)
    yield* checkOnePhaseOutcome(calls.anew(), txn);
  if (txn.path === '2pc') {
    const secondPhase = trackUnanswered(calls.anew(), txn);
    const commitTs = yield* commitInTwoPhases(secondPhase, txn, { locked, earlyTs });
    return { commitTs, path: '2pc' };
  }
  // In the other two protocols, the prewrites have already committed the transaction.
  yield { type: 'reach', step: 'before-answer', startTs };
  if (txn.path === '1pc') return { commitTs: txn.onePcCommitTs, path: '1pc' };
  const commitTs = txn.minCommitTs;
  yield* inBackground(commitSecondaries(calls.anew(), txn, { keys: keysOf(locked), commitTs }));
  return { commitTs, path: 'async' };
}

/** Chooses the primary key, the commit protocol and the locks' time to live. */
function* prepare(
  calls: Calls,
  open: OpenTxn,
  mutations: readonly KeyMutation[],
): Part<Committing> {
  const { startTs, mode, forUpdateTs } = open;
  const first = mutations.find(({ op }) => op !== 'CheckNotExists') ?? mutations[0];
  const primary = open.primary ?? must(first, 'a key of the transaction').key;
  const mayBeAsync = mode.asyncCommit === true && fitsAsyncCommit(mutations);
  const path = mode.onePc === true ? '1pc' : mayBeAsync ? 'async' : '2pc';
  // If the stores choose the commit timestamp, it must be later than every snapshot that exists now.
  const minCommitTs = path === '2pc' ? 0 : (yield* calls.timestamp()) + 1;
  const clock = yield { type: 'clock' };
  assert(clock.type === 'clock', 'a client knows the time');
  const elapsedMs = Math.max(0, Math.floor((clock.now - open.begunAt) / 1000));
  const maxCommitTs =
    path === '2pc' ? 0 : startTs + composeTs(elapsedMs + ASYNC_COMMIT_SAFE_WINDOW, 0);
  const isPessimistic = mode.pessimistic === true;
  const lockTtl = lockTtlOf(sizeOfAll(mutations)) + elapsedMs;
  // The locks must outlive maxCommitTs. A client that finds one expired then raises the store's max_ts past that limit,
  // so a delayed prewrite there can no longer complete an async commit.
  const safeTtl = physicalOf(maxCommitTs) - physicalOf(startTs) + 1;
  return {
    startTs,
    isPessimistic,
    forUpdateTs,
    primary,
    mutations,
    maxCommitTs,
    path,
    mayBeAsync,
    lockTtl: mayBeAsync && isPessimistic ? Math.max(lockTtl, safeTtl) : lockTtl,
    txnSizes: new Map(),
    minCommitTs,
    onePcCommitTs: 0,
    unanswered: new Unanswered(primary),
    isLocating: false,
    isSpread: false,
    isPrimaryLocked: false,
    keepAlive: () => keepAlive(calls.anew(), { startTs, primary, heartbeat: startTs }),
  };
}

function fitsAsyncCommit(mutations: readonly KeyMutation[]): boolean {
  const bytes = mutations.reduce((sum, { key }) => sum + key.length, 0);
  return mutations.length <= ASYNC_COMMIT_KEYS && bytes <= ASYNC_COMMIT_KEY_BYTES;
}

// ---- the second phase ----------------------------------------------------------------------------------------

interface Prewritten {
  readonly locked: readonly KeyMutation[];
  /**
   * A commit timestamp from before the prewrite. It is null unless `commitTsAfterPrewrite` is switched off or replaced.
   */
  readonly earlyTs: number | null;
}

/** Gets the commit timestamp, commits the primary, and then starts committing the secondaries in the background. */
function* commitInTwoPhases(
  calls: Calls,
  txn: Committing,
  { locked, earlyTs }: Prewritten,
): Part<number> {
  const { primary } = txn;
  txn.isLocating = true;
  const [first, ...others] = yield* batchesOf(calls, locked, { primary });
  txn.isLocating = false;
  const batch = must(first, 'the request with the primary');
  const keys = others.flatMap(({ items }) => keysOf(items));
  const startSecondaries = function* (commitTs: number): Part<void> {
    if (keys.length > 0)
      yield* inBackground(commitSecondaries(calls.anew(), txn, { keys, commitTs }));
  };
  const firstTs = earlyTs ?? (yield* calls.anew().timestamp());
  // The primary is not committed yet, so the secondaries have to wait, unless the rule is switched off.
  const secondariesGoFirst = holds(
    primaryFirst,
    { keys, primary, primaryCommitted: false },
    calls.broken,
  );
  if (secondariesGoFirst) yield* startSecondaries(firstTs);
  const { commitTs, left } = yield* commitPrimary(calls, txn, { batch, firstTs });
  if (!secondariesGoFirst) yield* startSecondaries(commitTs);
  // Errors no longer matter here, because readers will resolve any locks that remain.
  for (const own of left) yield* quietly(commitKeys(calls.anew(), txn, { keys: own, commitTs }));
  return commitTs;
}

/**
 * Commits the batch that contains the primary key. This is the transaction's commit point, so the client cannot know
 * the outcome if the request goes unanswered.
 */
function* commitPrimary(
  calls: Calls,
  txn: Committing,
  { batch, firstTs }: { readonly batch: Batch<KeyMutation>; readonly firstTs: number },
): Part<{ readonly commitTs: number; readonly left: readonly (readonly Bytes[])[] }> {
  const { startTs, primary } = txn;
  calls.decides = () => true;
  let commitTs = firstTs;
  yield { type: 'reach', step: 'before-primary-commit', startTs };
  let own = keysOf(batch.items);
  /** These keys left the primary's batch because of a split. The caller commits them before it reports success. */
  let left: Bytes[][] = [];
  for (;;) {
    const event = { type: 'client/txn-committing', startTs, commitTs, primary, keys: own } as const;
    yield { type: 'tell', event };
    const request = { type: 'commit', keys: own, startTs, commitTs } as const;
    const items = own.map((key) => ({ key }));
    const response = yield* sendBatch(calls, { ...batch, items }, () => request);
    if (response === null) {
      // The Region has split, so the client regroups the keys and retries with the batch that contains the primary.
      const parts = yield* batchesOf(calls, items, { primary });
      const [first = [], ...others] = parts.map((part) => keysOf(part.items));
      own = first;
      left = [...others, ...left];
      continue;
    }
    if (response.type === 'commit') {
      yield { type: 'reach', step: 'before-answer', startTs };
      return { commitTs, left };
    }
    assert(response.type === 'refused', 'a commit is answered or refused');
    const error = must(response.errors[0], 'why the commit is refused');
    // An earlier attempt would be refused for the same reason, unless it succeeded and its record has been collected.
    const isForgotten = error.kind === 'TxnLockNotFound' && error.hasNoRecord === true;
    if (!isForgotten) txn.unanswered.settlePrimaryCommit();
    const isPushed =
      error.kind === 'CommitTsExpired' &&
      error.key === primary &&
      physicalOf(error.minCommitTs as number) - physicalOf(commitTs) <= COMMIT_TS_GAP_MAX;
    if (!isPushed) throw failed({ type: 'txn-refused', error });
    // A reader has pushed the lock past its own timestamp; the next timestamp is late enough.
    yield* calls.backoffer.retry('commit-ts', 'txnLockFast', {
      type: 'refused',
      error: error.kind,
    });
    commitTs = yield* calls.timestamp();
  }
}

/** Commits the remaining keys of a committed transaction. If this fails, readers will resolve their locks. */
function* commitSecondaries(calls: Calls, txn: Committing, rest: Rest): Part<void> {
  const { startTs } = txn;
  yield { type: 'reach', step: 'before-secondary-commit', startTs };
  yield { type: 'tell', event: { type: 'client/txn-cleaning', startTs, ...rest } };
  yield* commitKeys(calls, txn, rest);
}

interface Rest {
  readonly keys: readonly Bytes[];
  readonly commitTs: number;
}

function commitKeys(calls: Calls, { startTs }: Committing, { keys, commitTs }: Rest): Part<void> {
  const make = (own: readonly Bytes[]) =>
    ({ type: 'commit', keys: own, startTs, commitTs }) as const;
  return forAllKeys(calls, keys.toSorted(), { primary: null, make });
}

/**
 * Rolls back a transaction that has certainly failed. The rollback records also stop prewrites that are still in
 * flight.
 */
function* rollBack(calls: Calls, txn: Committing): Part<void> {
  const { startTs, forUpdateTs, primary, mutations, path, isPessimistic } = txn;
  // An optimistic one-phase commit writes no locks, so there is nothing to roll back.
  if (path === '1pc' && !isPessimistic) return;
  const keys = keysOf(mutations);
  yield { type: 'tell', event: { type: 'client/txn-cleaning', startTs, commitTs: null, keys } };
  const make = (own: readonly Bytes[]) =>
    path === '1pc'
      ? ({ type: 'pessimistic-rollback', keys: own, startTs, forUpdateTs } as const)
      : ({ type: 'rollback', keys: own, startTs } as const);
  yield* forAllKeys(calls, keys, { primary, make });
}

/** Records each unanswered request of these calls in the transaction, because it may still have taken effect. */
function trackUnanswered(calls: Calls, { unanswered }: Committing): Calls {
  calls.onUnanswered = (request, doubt) => unanswered.add(request, doubt);
  return calls;
}

/**
 * Asks the primary whether an unanswered one-phase prewrite committed the transaction. The client has since repeated
 * the prewrite for two phases, but stores accept that in either case, so its success does not answer the question.
 */
function* checkOnePhaseOutcome(calls: Calls, txn: Committing): Part<void> {
  const { primary, startTs } = txn;
  const { response } = yield* calls.send(encodeKey(primary), {
    type: 'check-txn-status',
    primary,
    lockTs: startTs,
    // With these timestamps the check neither pushes the lock nor finds it expired.
    callerStartTs: 0,
    currentTs: 0,
    rollbackIfNotExist: false,
    forceSyncCommit: false,
    resolvingPessimisticLock: false,
    verifyIsPrimary: true,
  });
  if (response.type === 'refused')
    throw failed({ type: 'txn-refused', error: must(response.errors[0], 'why it is refused') });
  assert(response.type === 'check-txn-status', 'a check is answered or refused');
  if (response.status !== 'Committed') return txn.unanswered.sawOrdinaryLock();
  txn.path = '1pc';
  txn.onePcCommitTs = response.commitTs as number;
}
