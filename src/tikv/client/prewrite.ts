// The first phase of a commit: every key is locked, in all Regions in parallel. With one-phase or async commit, the
// answers to these prewrites already commit the transaction. (client-go: txnkv/transaction/prewrite.go)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { RegionId } from '../ids.ts';
import { decide } from '../rules/decide.ts';
import type { PlainTxnError } from '../txn/error.ts';
import { certainOutcome } from '../txn/protocol-rules.ts';
import type { PrewriteRequest } from '../txn/request.ts';
import { batchesOf, sendBatch, type Batch } from './batches.ts';
import { TTL_REFRESHED_TXN_SIZE } from './limits.ts';
import { LOCKED, settleLocks, type MetLock } from './lock-resolver.ts';
import type { Calls, Target } from './region-request.ts';
import type { CommitPath } from './request.ts';
import { keysOf, type KeyMutation } from './transaction.ts';
import type { Unanswered } from './unanswered.ts';
import { Ended, failed, together, type Part } from './wait.ts';

/** The size of a transaction whose keys were grouped again: too large to resolve its locks one by one. */
const ENDLESS = Number.MAX_SAFE_INTEGER;

/** A commit under way. Its parts share it. */
export interface Committing {
  readonly startTs: number;
  readonly isPessimistic: boolean;
  readonly forUpdateTs: number;
  readonly primary: Bytes;
  readonly mutations: readonly KeyMutation[];
  readonly lockTtl: number;
  /** 0: no bound. */
  readonly maxCommitTs: number;
  readonly txnSizes: Map<RegionId, number>;
  path: CommitPath;
  /** An async commit, if one phase is not enough. */
  readonly mayBeAsync: boolean;
  /** The least that the stores may commit at; it grows with their answers. */
  minCommitTs: number;
  /** 0: not committed in one phase. */
  onePcCommitTs: number;
  readonly unanswered: Unanswered;
  /** The client is looking up the Regions of its keys. If that fails, it has nowhere to send rollbacks. */
  isLocating: boolean;
  /** The prewrites are several requests. */
  isSpread: boolean;
  isPrimaryLocked: boolean;
  /** Keeps the primary's lock alive. */
  readonly keepAlive: () => Part<void>;
}

const sizeOf = ({ key, value }: KeyMutation): number => key.length + value.length;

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

/** An async commit is decided by its locks alone, so a request that only checks keys has to pass before they are written. */
function goesFirst(calls: Calls, txn: Committing, { items }: Batch<KeyMutation>): boolean {
  const hasPendingCheck = txn.path === 'async' && items.every(({ op }) => op === 'CheckNotExists');
  return !decide(certainOutcome, { hasPendingCheck }, calls.broken).holds;
}

/** When keys are regrouped after a split, the client may forget its earlier attempts only if none can have committed. */
function reviewDoubts(calls: Calls, { unanswered }: Committing, keys: readonly Bytes[]): void {
  const hasUnansweredPrewrite = unanswered.hasPrewriteOf(keys);
  if (decide(certainOutcome, { hasUnansweredPrewrite }, calls.broken).holds)
    unanswered.forget(keys);
}

function* fallBack(txn: Committing, to: CommitPath, why: 'several-requests' | 'store'): Part<void> {
  const { startTs, path: from } = txn;
  if (from === to) return;
  txn.path = to;
  if (why === 'store') txn.unanswered.sawOrdinaryLock();
  yield { type: 'tell', event: { type: 'client/txn-fell-back', startTs, from, to, why } };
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
    yield txn.isPrimaryLocked ? reached : { ...reached, follows: true };
  }
  try {
    yield* prewriteUntilLocked(calls, txn, batch, isAgain);
  } catch (end) {
    if (end instanceof Ended) txn.unanswered.abandon(keysOf(batch.items));
    throw end;
  }
}

function* prewriteUntilLocked(
  calls: Calls,
  txn: Committing,
  batch: Batch<KeyMutation>,
  isAgain: boolean,
): Part<void> {
  const txnSize = isAgain ? ENDLESS : (txn.txnSizes.get(batch.regionId) ?? batch.items.length);
  const make = requestFor(txn, batch, txnSize);
  for (;;) {
    const response = yield* sendBatch(calls, batch, make);
    if (response === null) return yield* prewriteAll(calls, txn, batch.items, true);
    if (response.type === 'prewrite') {
      txn.isPrimaryLocked ||= batch.isPrimary;
      if (batch.isPrimary && txn.isSpread)
        yield { type: 'reach', step: 'between-locks', startTs: txn.startTs };
      if (batch.isPrimary && isLarge(txn)) yield* txn.keepAlive();
      return yield* noteLocked(txn, {
        minCommitTs: response.minCommitTs as number,
        onePcCommitTs: response.onePcCommitTs as number,
      });
    }
    assert(response.type === 'refused', 'a prewrite is answered or refused');
    yield* settleErrors(calls, txn, response.errors);
  }
}

/** A pessimistic transaction has had its heartbeats since its first lock. */
const isLarge = ({ isPessimistic, mutations }: Committing): boolean =>
  !isPessimistic && sizeOfAll(mutations) > TTL_REFRESHED_TXN_SIZE;

export const sizeOfAll = (mutations: readonly KeyMutation[]): number =>
  mutations.reduce((sum, mutation) => sum + sizeOf(mutation), 0);

/** Made once for each batch: what is sent again is the same. */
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
    // Not 0: this is what allows readers to push the commit behind their own timestamp.
    minCommitTs: Math.max(txn.minCommitTs, forUpdateTs + 1, startTs + 1),
    maxCommitTs: txn.maxCommitTs,
    txnSize,
    useAsyncCommit: isAsync,
    secondaries: isAsync && batch.isPrimary ? secondariesOf(txn) : [],
    tryOnePc: path === '1pc',
    isRetryRequest: false,
    assertionLevel: 'Off',
  };
  return ({ isRetry }: Target): PrewriteRequest => ({ ...request, isRetryRequest: isRetry });
}

/** Every other key that gets a lock. */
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
    // The store could not say when: the commit needs its second phase.
    if (answer.minCommitTs === 0) yield* fallBack(txn, '2pc', 'store');
    else txn.minCommitTs = Math.max(txn.minCommitTs, answer.minCommitTs);
  }
}

/** Waits for what may pass; throws what may not. */
function* settleErrors(
  calls: Calls,
  txn: Committing,
  errors: readonly PlainTxnError[],
): Part<void> {
  const { startTs } = txn;
  const locks: MetLock[] = [];
  for (const error of errors) {
    if (error.kind === 'MaxTimestampNotSynced')
      return yield* calls.backOff('maxTsNotSynced', { type: 'refused', error: error.kind });
    if (error.kind !== 'KeyIsLocked') throw failed({ type: 'txn-refused', error });
    // The lock's owner began later, so if it commits, its write conflicts in any case.
    if (!txn.isPessimistic && (error.lockVersion as number) > startTs)
      throw failed({ type: 'txn-refused', error: newerLock(startTs, error) });
    locks.push(error);
  }
  const by = { startTs, callerStartTs: startTs, forRead: false };
  const { waitMs } = yield* settleLocks(calls.aside(), locks, by);
  if (waitMs !== null) yield* calls.backOff('txnLock', LOCKED, waitMs);
}

const newerLock = (startTs: number, lock: MetLock): PlainTxnError => ({
  kind: 'WriteConflict',
  startTs,
  conflictStartTs: lock.lockVersion,
  conflictCommitTs: 0,
  key: lock.key,
  primary: lock.primary,
  reason: 'Optimistic',
});
