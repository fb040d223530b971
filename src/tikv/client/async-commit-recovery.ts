// Determines the outcome of an async commit whose locks have expired. The primary's lock lists all other keys. If they
// are all locked, the transaction is committed at the highest min_commit_ts of its locks.
// (client-go: txnkv/txnlock/lock_resolver.go checkAllSecondaries, addKeys)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { holds, isOn } from '../rules/decide.ts';
import type { TxnAnswer } from '../txn/message.ts';
import { asyncAllLocked } from '../txn/protocol-rules.ts';
import { batchesOf, sendBatch, type Batch } from './batches.ts';
import type { Calls } from './region-request.ts';
import { commitRecordDecides } from './rules.ts';
import { failed, together, type TxnOutcome, type Part } from './wait.ts';

type PrimaryLock = NonNullable<Extract<TxnAnswer, { type: 'check-txn-status' }>['lock']>;

interface Recovered {
  readonly outcome: TxnOutcome;
  /** The keys to resolve, including the primary. */
  readonly keys: readonly Bytes[];
}

/** Accumulates the responses from the secondary keys' Regions. */
interface Tally {
  readonly startTs: number;
  commitTs: number;
  /** True once a secondary is found without a lock. `commitTs` is then that key's outcome. */
  isMissing: boolean;
  /** True if a secondary has a non-async lock, which means that the transaction fell back to two-phase commit. */
  isOrdinary: boolean;
  readonly keys: Bytes[];
  /** The keys in the Regions that answered "rolled back". */
  readonly rolledBack: Bytes[];
}

/**
 * Checks all secondary keys. Returns null if the transaction fell back to two-phase commit, in which only the primary
 * decides the outcome.
 */
export function* recoverAsyncCommit(calls: Calls, primary: PrimaryLock): Part<Recovered | null> {
  const tally: Tally = {
    startTs: primary.lockVersion as number,
    commitTs: primary.minCommitTs as number,
    isMissing: false,
    isOrdinary: false,
    keys: [],
    rolledBack: [],
  };
  yield* check(calls, primary.secondaries, tally);
  if (tally.isOrdinary) return null;
  const { startTs, commitTs, rolledBack } = tally;
  // If the transaction committed, the keys of Regions that reported a rollback are left out. A store would refuse a
  // whole commit request because of one rolled-back key.
  const keys = tally.keys.filter((key) => commitTs === 0 || !rolledBack.includes(key));
  const outcome = { startTs, commitTs: commitTs === 0 ? null : commitTs };
  return { outcome, keys: [...keys, primary.primary] };
}

function* check(calls: Calls, keys: readonly Bytes[], tally: Tally): Part<void> {
  const items = keys.toSorted().map((key) => ({ key }));
  const batches = yield* batchesOf(calls, items, { primary: null });
  yield* together(batches.map((batch) => checkBatch(calls.fork(), batch, tally)));
}

function* checkBatch(calls: Calls, batch: Batch, tally: Tally): Part<void> {
  const keys = batch.items.map(({ key }) => key);
  const { startTs } = tally;
  const response = yield* sendBatch(calls, batch, () => ({
    type: 'check-secondary-locks',
    keys,
    startTs,
  }));
  if (response === null) return yield* check(calls, keys, tally);
  assert(response.type === 'check-secondary-locks', 'a check of secondaries is answered as one');
  const { locks } = response;
  tally.keys.push(...keys);
  const facts = { lockedKeys: locks.length, checkedKeys: keys.length };
  if (!holds(asyncAllLocked, facts, calls.broken)) {
    const commitTs = response.commitTs as number;
    if (commitTs === 0) tally.rolledBack.push(...keys);
    // Only an unsafe recovery can leave one key committed and another rolled back. The commit wins, because reporting
    // an error would leave the other keys locked forever.
    const isTorn = tally.isMissing && (commitTs === 0) !== (tally.commitTs === 0);
    if (isTorn && isOn(commitRecordDecides, calls.broken))
      tally.commitTs = Math.max(tally.commitTs, commitTs);
    else recordMissing(tally, commitTs);
    return;
  }
  for (const { useAsyncCommit, minCommitTs } of locks) {
    if (!useAsyncCommit) tally.isOrdinary = true;
    if (!tally.isMissing) tally.commitTs = Math.max(tally.commitTs, minCommitTs as number);
  }
}

/** Records the outcome of a key without a lock, which applies to the whole transaction. A `commitTs` of 0 means a rollback. */
function recordMissing(tally: Tally, commitTs: number): void {
  const disagrees = tally.isMissing
    ? tally.commitTs !== commitTs
    : commitTs !== 0 && commitTs < tally.commitTs;
  if (disagrees) {
    const reason = `the keys of transaction ${tally.startTs} disagree: ${tally.commitTs}, ${commitTs}`;
    throw failed({ type: 'txn-refused', error: { kind: 'Other', reason } });
  }
  tally.isMissing = true;
  tally.commitTs = commitTs;
}
