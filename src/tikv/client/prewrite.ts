// The first phase of a commit: every key is locked, in all Regions in parallel. With one-phase or async commit,
// successful prewrites are enough to commit the transaction. (client-go: txnkv/transaction/prewrite.go)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { RegionId } from '../ids.ts';
import { holds } from '../rules/decide.ts';
import type { PlainTxnError } from '../txn/error.ts';
import { certainOutcome } from '../txn/protocol-rules.ts';
import type { PrewriteRequest } from '../txn/request.ts';
import { batchesOf, sendBatch, type Batch } from './batches.ts';
import { TTL_REFRESHED_TXN_SIZE } from './limits.ts';
import { LOCKED, resolveLocks, type EncounteredLock } from './lock-resolver.ts';
import type { Calls, Target } from './region-request.ts';
import type { CommitPath } from './request.ts';
import { keysOf, type KeyMutation } from './transaction.ts';
import type { Unanswered } from './unanswered.ts';
import { Ended, failed, together, type Part } from './wait.ts';

/**
 * The transaction size that a prewrite reports when the real one is unknown. The client counts its keys per Region only
 * once, so it has no count for a Region that a split creates later. Other clients then treat the transaction as large,
 * and resolve all its locks in a Region at once.
 */
const UNKNOWN_TXN_SIZE = Number.MAX_SAFE_INTEGER;

/** The state of a commit in progress, which all its parallel requests share. */
export interface Committing {
  readonly startTs: number;
  readonly isPessimistic: boolean;
  readonly forUpdateTs: number;
  readonly primary: Bytes;
  readonly mutations: readonly KeyMutation[];
  readonly lockTtl: number;
  /** The latest commit timestamp that a store may choose, or 0 if there is no limit. */
  readonly maxCommitTs: number;
  readonly txnSizes: Map<RegionId, number>;
  path: CommitPath;
  /** True if the transaction may use async commit when a one-phase commit is not possible. */
  readonly mayBeAsync: boolean;
  /** The earliest allowed commit timestamp. In an async commit, each store's response can raise it. */
  minCommitTs: number;
  /** The timestamp of a successful one-phase commit, or 0 if there was none. */
  onePcCommitTs: number;
  readonly unanswered: Unanswered;
  /**
   * True while the second phase is looking up its keys' Regions, and stays true if the lookup fails. Without the Regions,
   * the client cannot send rollbacks, so it leaves its locks for other clients to resolve.
   */
  lacksRegions: boolean;
  /** True if the prewrite needs more than one request. */
  isSpread: boolean;
  isPrimaryLocked: boolean;
  /** Starts the heartbeats that keep the primary's lock from expiring. Null if the commit never leaves a lock. */
  readonly keepAlive: (() => Part<void>) | null;
  readonly txnSource?: number;
}

const sizeOf = ({ key, value }: KeyMutation): number => key.length + value.length;

/** Groups the keys into batches by Region, and prewrites them in parallel. `isAgain` means that they are being regrouped. */
export function* prewriteAll(
  calls: Calls,
  txn: Committing,
  mutations = txn.mutations,
  isAgain = false,
): Part<void> {
  const batches = yield* batchesOf(calls, mutations, { primary: txn.primary, sizeOf });
  if (batches.length > 1 && txn.path === '1pc')
    yield* fallBack(txn, txn.mayBeAsync ? 'async' : '2pc', 'several-requests');
  txn.isSpread ||= batches.length > 1;
  if (!isAgain)
    for (const { regionId, items } of batches)
      txn.txnSizes.set(regionId, (txn.txnSizes.get(regionId) ?? 0) + items.length);
  if (isAgain) reviewDoubts(calls, txn, keysOf(mutations));
  const checks = batches.filter((batch) => goesFirst(calls, txn, batch));
  for (const group of [checks, batches.filter((batch) => !checks.includes(batch))]) {
    const parts = group.map((batch) => prewriteBatch(calls.fork(), txn, batch, isAgain));
    yield* together(parts, 'first-failure');
  }
}

function* prewriteBatch(
  calls: Calls,
  txn: Committing,
  batch: Batch<KeyMutation>,
  isAgain: boolean,
): Part<void> {
  calls.decides = () => txn.path !== '2pc';
  if (!batch.isPrimary && !goesFirst(calls, txn, batch)) {
    const reached = { type: 'reach', step: 'between-locks', startTs: txn.startTs } as const;
    const isCheck = isAgain && onlyChecks(batch);
    yield txn.isPrimaryLocked ? reached : { ...reached, follows: true, isCheck };
  }
  try {
    yield* prewriteUntilLocked(calls, txn, batch, isAgain);
  } catch (end) {
    if (end instanceof Ended) txn.unanswered.abandon(keysOf(batch.items));
    throw end;
  }
}

/** Sends one batch until its keys are locked or it fails, resolving other transactions' locks between attempts. */
function* prewriteUntilLocked(
  calls: Calls,
  txn: Committing,
  batch: Batch<KeyMutation>,
  isAgain: boolean,
): Part<void> {
  const txnSize = isAgain
    ? UNKNOWN_TXN_SIZE
    : (txn.txnSizes.get(batch.regionId) ?? batch.items.length);
  const make = requestFor(txn, batch, txnSize);
  for (;;) {
    const response = yield* sendBatch(calls, batch, make);
    if (response === null) return yield* prewriteAll(calls, txn, batch.items, true);
    if (response.type === 'prewrite') {
      txn.isPrimaryLocked ||= batch.isPrimary;
      if (batch.isPrimary && txn.isSpread)
        yield { type: 'reach', step: 'between-locks', startTs: txn.startTs };
      if (batch.isPrimary && isLarge(txn) && txn.keepAlive !== null) yield* txn.keepAlive();
      return yield* noteLocked(txn, {
        minCommitTs: response.minCommitTs as number,
        onePcCommitTs: response.onePcCommitTs as number,
      });
    }
    assert(response.type === 'refused', 'a prewrite is answered or refused');
    yield* handleErrors(calls, txn, response.errors);
  }
}

/** A large optimistic transaction needs heartbeats to keep its locks alive. A pessimistic one already sends them. */
const isLarge = ({ isPessimistic, mutations }: Committing): boolean =>
  !isPessimistic && sizeOfAll(mutations) > TTL_REFRESHED_TXN_SIZE;

export const sizeOfAll = (mutations: readonly KeyMutation[]): number =>
  mutations.reduce((sum, mutation) => sum + sizeOf(mutation), 0);

/** Builds a batch's request once, so that retries differ only in their `isRetryRequest` flag. */
function requestFor(txn: Committing, batch: Batch<KeyMutation>, txnSize: number) {
  const { startTs, forUpdateTs, primary, path } = txn;
  const isAsync = path === 'async' || (path === '1pc' && txn.mayBeAsync);
  const request: PrewriteRequest = {
    type: 'prewrite',
    mutations: batch.items.map(({ key, op, value, isLocked }) => ({
      op,
      key,
      value,
      assertion: 'None',
      pessimisticAction: isLocked ? 'DoPessimisticCheck' : 'SkipPessimisticCheck',
      expectedForUpdateTs: null,
    })),
    primary,
    startTs,
    lockTtl: txn.lockTtl,
    forUpdateTs,
    // A nonzero value allows readers to push the commit past their own timestamp instead of waiting.
    minCommitTs: Math.max(txn.minCommitTs, forUpdateTs + 1, startTs + 1),
    maxCommitTs: txn.maxCommitTs,
    txnSize,
    useAsyncCommit: isAsync,
    secondaries: isAsync && batch.isPrimary ? secondariesOf(txn) : [],
    tryOnePc: path === '1pc',
    isRetryRequest: false,
    assertionLevel: 'Off',
    ...(txn.txnSource !== undefined && { txnSource: txn.txnSource }),
  };
  return ({ isRetry }: Target): PrewriteRequest => ({ ...request, isRetryRequest: isRetry });
}

/** Returns all keys that get a lock, except the primary. */
const secondariesOf = ({ mutations, primary }: Committing): Bytes[] =>
  mutations
    .filter(({ key, op }) => key !== primary && op !== 'CheckNotExists')
    .map(({ key }) => key);

function* noteLocked(
  txn: Committing,
  answer: { readonly minCommitTs: number; readonly onePcCommitTs: number },
): Part<void> {
  if (txn.path === '1pc') {
    txn.onePcCommitTs = answer.onePcCommitTs;
    if (answer.onePcCommitTs === 0) yield* fallBack(txn, '2pc', 'store');
  } else if (txn.path === 'async') {
    // A `minCommitTs` of 0 means that the store could not choose a timestamp, so fall back to two-phase commit.
    if (answer.minCommitTs === 0) yield* fallBack(txn, '2pc', 'store');
    else txn.minCommitTs = Math.max(txn.minCommitTs, answer.minCommitTs);
  }
}

/** Resolves or waits for the blocking locks before a retry. Throws if a retry cannot help, as after a write conflict. */
function* handleErrors(
  calls: Calls,
  txn: Committing,
  errors: readonly PlainTxnError[],
): Part<void> {
  const { startTs } = txn;
  const locks: EncounteredLock[] = [];
  for (const error of errors) {
    if (error.kind === 'MaxTimestampNotSynced')
      return yield* calls.backOff('maxTsNotSynced', { type: 'refused', error: error.kind });
    if (error.kind !== 'KeyIsLocked') throw failed({ type: 'txn-refused', error });
    // The lock belongs to a transaction that began after this one. If that transaction commits, this one gets a write
    // conflict, so the client reports the conflict now instead of waiting.
    if (!txn.isPessimistic && (error.lockVersion as number) > startTs)
      throw failed({ type: 'txn-refused', error: newerLock(startTs, error) });
    locks.push(error);
  }
  const by = { startTs, callerStartTs: startTs, forRead: false };
  const { waitMs } = yield* resolveLocks(calls.aside(), locks, by);
  if (waitMs !== null) yield* calls.backOff('txnLock', LOCKED, waitMs);
}

const newerLock = (startTs: number, lock: EncounteredLock): PlainTxnError => ({
  kind: 'WriteConflict',
  startTs,
  conflictStartTs: lock.lockVersion,
  conflictCommitTs: 0,
  key: lock.key,
  primary: lock.primary,
  reason: 'Optimistic',
});

function* fallBack(txn: Committing, to: CommitPath, why: 'several-requests' | 'store'): Part<void> {
  const { startTs, path: from } = txn;
  if (from === to) return;
  txn.path = to;
  if (why === 'store') txn.unanswered.sawOrdinaryLock();
  yield { type: 'tell', event: { type: 'client/txn-fell-back', startTs, from, to, why } };
}

const onlyChecks = ({ items }: Batch<KeyMutation>): boolean =>
  items.every(({ op }) => op === 'CheckNotExists');

/**
 * Returns whether this batch must succeed before the others are sent. An async commit takes effect as soon as all its
 * locks are written. A batch of uniqueness checks writes no locks, so if it ran in parallel, it could fail after the
 * transaction had already committed.
 */
function goesFirst(calls: Calls, txn: Committing, batch: Batch<KeyMutation>): boolean {
  const hasPendingCheck = txn.path === 'async' && onlyChecks(batch);
  return !holds(certainOutcome, { hasPendingCheck }, calls.broken);
}

/**
 * Called when keys are regrouped after a split. An earlier, unanswered prewrite of these keys may have committed the
 * transaction, so the client must keep tracking it. It is forgotten only if `certainOutcome` is switched off.
 */
function reviewDoubts(calls: Calls, { unanswered }: Committing, keys: readonly Bytes[]): void {
  const hasUnansweredPrewrite = unanswered.hasPrewriteOf(keys);
  if (holds(certainOutcome, { hasUnansweredPrewrite }, calls.broken)) unanswered.forget(keys);
}
