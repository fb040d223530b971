// Converts the engine's errors to the form that TiKV's clients expect. (TiKV: src/storage/errors.rs)

import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { RegionError } from '../../tikv/raftstore/message.ts';
import type { PlainTxnError } from '../../tikv/txn/error.ts';
import type { TxnAnswer } from '../../tikv/txn/message.ts';
import { boundOnWire, reachesInto, regionOnWire } from './key-spaces.ts';
import { Unavailable } from './playground-cluster.ts';
import { marked, markIn } from './space-guesses.ts';
import type { Decoded, Encodable } from './wire/codec.ts';

type WireRegionError = Encodable<'errorpb.Error'>;
type PlainLock = Extract<TxnAnswer, { type: 'scan-lock' }>['locks'][number];

/** Ends a call with a Region error, which makes the client refresh its Region cache or back off, and then retry. */
export class RegionRefusal extends Error {
  readonly regionError: WireRegionError;
  /** A message to print in the terminal, or null if the error is routine. */
  readonly notice: string | null;

  constructor(regionError: WireRegionError, notice: string | null = null) {
    super(regionError.message ?? '');
    this.regionError = regionError;
    this.notice = notice;
  }
}

export function regionRefusal(
  error: RegionError,
  space: KeySpace,
  context: Decoded<'Context'>,
): Error {
  // Older clients would treat this error as a definite failure. Every client treats a broken connection as undetermined.
  if (error.type === 'UndeterminedResult')
    return new Unavailable('The store cannot tell whether the write was committed.');
  const notice =
    error.type === 'RaftEntryTooLarge'
      ? `A write may have at most ${error.limit} bytes (raftstore.raft-entry-max-size). Write less at a time.`
      : null;
  return new RegionRefusal({ message: error.type, ...detailOf(error, space, context) }, notice);
}

function detailOf(
  error: Exclude<RegionError, { type: 'UndeterminedResult' }>,
  space: KeySpace,
  { regionId, peer }: Decoded<'Context'>,
): WireRegionError {
  switch (error.type) {
    case 'NotLeader':
      return {
        notLeader: { regionId, leader: error.leader && marked(error.leader, markIn(peer.id)) },
      };
    case 'DataIsNotReady':
      return { dataIsNotReady: { ...error, peerId: peer.id } };
    case 'RegionNotFound':
      return { regionNotFound: error };
    case 'KeyNotInRegion': {
      const startKey = boundOnWire(space, error.region.startKey);
      const endKey = boundOnWire(space, error.region.endKey);
      return { keyNotInRegion: { key: error.key, regionId, startKey, endKey } };
    }
    case 'EpochNotMatch': {
      const seen = error.currentRegions.filter((region) => reachesInto(space, region));
      return { epochNotMatch: { currentRegions: seen.map((each) => regionOnWire(space, each)) } };
    }
    case 'StaleCommand':
      return { staleCommand: {} };
    case 'StoreNotMatch':
      return { storeNotMatch: { requestStoreId: error.requested, actualStoreId: error.actual } };
    case 'MismatchPeerId':
      return { mismatchPeerId: { requestPeerId: error.requested, storePeerId: error.actual } };
    case 'ServerIsBusy':
      return { serverIsBusy: error };
    case 'DiskFull':
      return { diskFull: { storeId: error.storeIds, reason: 'disk full' } };
    case 'RaftEntryTooLarge':
      return {
        message: `raft entry is too large: ${error.size} bytes, and raftstore.raft-entry-max-size is ${error.limit}`,
        raftEntryTooLarge: { regionId, entrySize: error.size },
      };
    case 'RegionNotInitialized':
      return { regionNotInitialized: error };
    case 'ProposalInMergingMode':
      return { proposalInMergingMode: { regionId } };
    case 'RecoveryInProgress':
      return { recoveryInProgress: { regionId } };
    case 'ReadIndexNotReady':
      return { readIndexNotReady: { reason: error.reason, regionId } };
  }
}

/** Narrows a count to a number. Its type also allows "max", but only timestamps ever have that value. */
export const plainCount = (plain: number | 'max'): number => (plain === 'max' ? 0 : plain);

export const lockOnWire = (lock: PlainLock): Encodable<'LockInfo'> => ({
  ...lock,
  primaryLock: lock.primary,
  lockTtl: plainCount(lock.lockTtl),
  txnSize: plainCount(lock.txnSize),
});

/** Converts a transaction error to a KeyError. @throws RegionRefusal for MaxTimestampNotSynced, a Region error in TiKV. */
export function keyErrorOnWire(error: PlainTxnError): Encodable<'KeyError'> {
  switch (error.kind) {
    case 'KeyIsLocked':
      return { locked: lockOnWire(error) };
    case 'WriteConflict':
      return {
        conflict: { ...error, conflictTs: error.conflictStartTs },
        retryable: `WriteConflict (${error.reason})`,
      };
    case 'AlreadyExist':
      return { alreadyExist: error };
    case 'TxnLockNotFound':
      return { retryable: 'TxnLockNotFound', txnLockNotFound: error };
    case 'TxnNotFound':
      return { txnNotFound: { startTs: error.startTs, primaryKey: error.key } };
    case 'CommitTsExpired':
      return { commitTsExpired: { ...error, attemptedCommitTs: error.commitTs } };
    case 'CommitTsTooLarge':
      return { commitTsTooLarge: { commitTs: error.minCommitTs } };
    case 'AssertionFailed':
      return { assertionFailed: error };
    case 'PrimaryMismatch':
      return { primaryMismatch: { lockInfo: lockOnWire(error.lockInfo) } };
    case 'Deadlock': {
      const waitChain = error.waitChain.map((each) => ({
        ...each,
        keyHash: plainCount(each.keyHash),
      }));
      return {
        deadlock: { ...error, deadlockKeyHash: plainCount(error.deadlockKeyHash), waitChain },
      };
    }
    case 'MaxTimestampNotSynced':
      throw new RegionRefusal({ message: error.kind, maxTimestampNotSynced: {} });
    case 'Other':
    case 'PessimisticLockNotFound':
      return { abort: `${error.kind}: ${error.reason}` };
    case 'BadFormat':
    case 'Committed':
    case 'InvalidTxnTso':
    case 'LockIfExistsFailed':
    case 'LockTypeNotMatch':
    case 'PessimisticLockRolledBack':
      return { abort: error.kind };
  }
}
