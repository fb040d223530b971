// Commits a transaction in two phases. The client first locks every key. It then commits the batch that contains the
// primary key, which commits the transaction, and commits the other keys in the background. There are two shortcuts: an
// async commit is complete once every key is locked, and a one-phase commit needs only a single prewrite.
// (client-go: txnkv/transaction/{2pc,commit,cleanup}.go)
//
// If an unanswered one-phase commit is retried in two phases, Loom asks the primary for the commit timestamp, whereas
// client-go reports that of the second attempt. An async commit first checks the keys that are only checked, because
// the locks alone would commit it. client-go sends checks and locks together.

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
 * If the primary's min_commit_ts is more than this many milliseconds ahead of the commit timestamp, the client
 * considers it implausible and does not retry the commit.
 */
const COMMIT_TS_GAP_MAX = 3_600_000;

export interface CommitResult {
  /** The commit timestamp, or null if there was nothing to write. */
  readonly commitTs: number | null;
  readonly path: CommitPath;
}

/** Commits the transaction's buffered writes. After a definite failure, its locks are rolled back in the background. */
export function* commit(calls: Calls, open: OpenTxn): Part<CommitResult> {
  yield* releaseStrays(calls.anew(), open);
  const mutations = mutationsOf(open);
  if (mutations.length === 0) return { commitTs: null, path: '2pc' };
  const txn = yield* prepare(calls, open, mutations);
  const { startTs, primary, path } = txn;
  yield { type: 'reach', step: 'before-locks', startTs };
  const keys = keysOf(mutations);
  const event = { type: 'client/txn-prewriting', startTs, primary, keys, path } as const;
  yield { type: 'tell', event };
  // Get the commit timestamp before the prewrite only if the safety rule that forbids this is disabled or replaced.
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
    if (!txn.lacksRegions) yield* inBackground(rollBack(calls.anew(), txn));
    throw end;
  }
}

function* prewriteAndCommit(
  calls: Calls,
  txn: Committing,
  earlyTs: number | null,
): Part<CommitResult> {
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
  // With async or one-phase commit, the prewrites have already committed the transaction.
  yield { type: 'reach', step: 'before-answer', startTs };
  if (txn.path === '1pc') return { commitTs: txn.onePcCommitTs, path: '1pc' };
  const commitTs = txn.minCommitTs;
  yield* inBackground(commitSecondaries(calls.anew(), txn, { keys: keysOf(locked), commitTs }));
  return { commitTs, path: 'async' };
}

/** Chooses the primary key, the commit protocol and the lock TTL. */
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
  // A pessimistic async commit's locks must not expire before maxCommitTs. That way, a client that finds them expired has
  // a later timestamp, and its status check raises max_ts on the primary's store past maxCommitTs. A delayed prewrite on
  // that store can then no longer complete the async commit.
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
    lacksRegions: false,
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
  /** A commit timestamp from before the prewrite. Null unless `commitTsAfterPrewrite` is switched off or replaced. */
  readonly earlyTs: number | null;
}

/** Gets the commit timestamp, commits the primary, and then starts committing the secondaries in the background. */
function* commitInTwoPhases(
  calls: Calls,
  txn: Committing,
  { locked, earlyTs }: Prewritten,
): Part<number> {
  const { batch, secondaries } = yield* groupForCommit(calls, txn, locked);
  const firstTs = earlyTs ?? (yield* calls.anew().timestamp());
  // The secondaries must wait for the primary's commit, unless the `primaryFirst` safety rule is disabled.
  const facts = { keys: secondaries, primary: txn.primary, primaryCommitted: false };
  const secondariesMustWait = !holds(primaryFirst, facts, calls.broken);
  let committed: PrimaryCommitted;
  if (secondariesMustWait) {
    committed = yield* commitPrimary(calls, txn, { batch, firstTs });
    yield* startSecondaries(calls, txn, { keys: secondaries, commitTs: committed.commitTs });
  } else {
    yield* startSecondaries(calls, txn, { keys: secondaries, commitTs: firstTs });
    committed = yield* commitPrimary(calls, txn, { batch, firstTs });
  }
  const { commitTs, splitOff } = committed;
  // The transaction is committed, so errors no longer matter. Readers will resolve any locks that remain.
  for (const keys of splitOff) yield* quietly(commitKeys(calls.anew(), txn, { keys, commitTs }));
  return commitTs;
}

/** Looks up the Regions of the locked keys, and separates the primary's batch from all other keys. */
function* groupForCommit(
  calls: Calls,
  txn: Committing,
  locked: readonly KeyMutation[],
): Part<{ readonly batch: Batch<KeyMutation>; readonly secondaries: readonly Bytes[] }> {
  // If the lookup throws, this flag stays set. `commit` then skips the rollback, which would need the same lookup.
  txn.lacksRegions = true;
  const [first, ...others] = yield* batchesOf(calls, locked, { primary: txn.primary });
  txn.lacksRegions = false;
  return {
    batch: must(first, 'the request with the primary'),
    secondaries: others.flatMap(({ items }) => keysOf(items)),
  };
}

interface PrimaryCommitted {
  readonly commitTs: number;
  /** The groups of keys that a split took out of the primary's batch. They still have to be committed. */
  readonly splitOff: readonly (readonly Bytes[])[];
}

/**
 * Commits the batch that contains the primary key. This is the transaction's commit point, so the client cannot know
 * the outcome if the request goes unanswered.
 */
function* commitPrimary(
  calls: Calls,
  txn: Committing,
  { batch, firstTs }: { readonly batch: Batch<KeyMutation>; readonly firstTs: number },
): Part<PrimaryCommitted> {
  const { startTs, primary } = txn;
  calls.decides = () => true;
  let commitTs = firstTs;
  yield { type: 'reach', step: 'before-primary-commit', startTs };
  let keys = keysOf(batch.items);
  let splitOff: Bytes[][] = [];
  for (;;) {
    const event = { type: 'client/txn-committing', startTs, commitTs, primary, keys } as const;
    yield { type: 'tell', event };
    const request = { type: 'commit', keys, startTs, commitTs } as const;
    const items = keys.map((key) => ({ key }));
    const response = yield* sendBatch(calls, { ...batch, items }, () => request);
    if (response === null) {
      // The Region has split, so the client regroups the keys and retries with the batch that contains the primary.
      const parts = yield* batchesOf(calls, items, { primary });
      const [first = [], ...others] = parts.map((part) => keysOf(part.items));
      keys = first;
      splitOff = [...others, ...splitOff];
      continue;
    }
    if (response.type === 'commit') {
      yield { type: 'reach', step: 'before-answer', startTs };
      return { commitTs, splitOff };
    }
    assert(response.type === 'refused', 'a commit is answered or refused');
    const error = must(response.errors[0], 'why the commit is refused');
    // A refusal normally proves that no earlier, unanswered attempt committed the primary. It proves nothing if the
    // store has no record of the transaction, because garbage collection may have removed the commit record.
    const isForgotten = error.kind === 'TxnLockNotFound' && error.hasNoRecord === true;
    if (!isForgotten) txn.unanswered.settlePrimaryCommit();
    const isPushed =
      error.kind === 'CommitTsExpired' &&
      error.key === primary &&
      physicalOf(error.minCommitTs as number) - physicalOf(commitTs) <= COMMIT_TS_GAP_MAX;
    if (!isPushed) throw failed({ type: 'txn-refused', error });
    // A reader has raised the lock's min_commit_ts above this commit timestamp, so the client retries with a fresh one.
    yield* calls.backoffer.retry('commit-ts', 'txnLockFast', {
      type: 'refused',
      error: error.kind,
    });
    commitTs = yield* calls.timestamp();
  }
}

function* startSecondaries(calls: Calls, txn: Committing, rest: Rest): Part<void> {
  if (rest.keys.length > 0) yield* inBackground(commitSecondaries(calls.anew(), txn, rest));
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
  const make = (batchKeys: readonly Bytes[]) =>
    ({ type: 'commit', keys: batchKeys, startTs, commitTs }) as const;
  return forAllKeys(calls, keys.toSorted(), { primary: null, make });
}

/** Rolls back a transaction that has definitely failed. The rollback records also block prewrites that are still in flight. */
function* rollBack(calls: Calls, txn: Committing): Part<void> {
  const { startTs, forUpdateTs, primary, mutations, path, isPessimistic } = txn;
  // An optimistic one-phase commit writes no locks, so there is nothing to roll back.
  if (path === '1pc' && !isPessimistic) return;
  const keys = keysOf(mutations);
  yield { type: 'tell', event: { type: 'client/txn-cleaning', startTs, commitTs: null, keys } };
  const make = (batchKeys: readonly Bytes[]) =>
    path === '1pc'
      ? ({ type: 'pessimistic-rollback', keys: batchKeys, startTs, forUpdateTs } as const)
      : ({ type: 'rollback', keys: batchKeys, startTs } as const);
  yield* forAllKeys(calls, keys, { primary, make });
}

/** Makes `calls` record its unanswered requests in the transaction, because a store may still have executed them. */
function trackUnanswered(calls: Calls, { unanswered }: Committing): Calls {
  calls.onUnanswered = (request, doubt) => unanswered.add(request, doubt);
  return calls;
}

/**
 * Asks the primary whether an unanswered one-phase prewrite committed the transaction. The client has since fallen back
 * to two-phase commit and prewritten the keys again, but that proves nothing, because a store also accepts a repeated
 * prewrite of a committed transaction.
 */
function* checkOnePhaseOutcome(calls: Calls, txn: Committing): Part<void> {
  const { primary, startTs } = txn;
  const { response } = yield* calls.send(encodeKey(primary), {
    type: 'check-txn-status',
    primary,
    lockTs: startTs,
    // Timestamps of 0 keep the check from raising the lock's min_commit_ts or rolling the lock back as expired.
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
