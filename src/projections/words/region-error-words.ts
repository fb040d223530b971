// Why a store rejects a request, from TiKV's errors of a Region.

import { byType, type ByType } from '../../base/by-type.ts';
import { storeNode } from '../../tikv/ids.ts';
import type { RegionError, WriteDoubt } from '../../tikv/raftstore/message.ts';
import { commas, nodeName, nodeNames } from '../state/format.ts';

const ERRORS: ByType<RegionError, string> = {
  NotLeader: ({ leader, regionId }) =>
    leader === null
      ? 'it is not the leader, and knows none'
      : `it thinks that ${nodeName(storeNode(leader.storeId))} leads Region ${regionId}`,
  RegionNotFound: ({ regionId }) => `it has no replica of Region ${regionId}`,
  KeyNotInRegion: ({ region }) => `the key is not in Region ${region.id}`,
  EpochNotMatch: () => 'the Region has changed since the client looked it up',
  StaleCommand: () => 'the Region’s leadership has just changed',
  StoreNotMatch: ({ actual, requested }) => `it is store ${actual}, not ${requested}`,
  MismatchPeerId: ({ actual, requested }) => `its peer has the id ${actual}, not ${requested}`,
  ServerIsBusy: ({ reason }) => `it is busy: ${reason}`,
  DiskFull: ({ storeIds }) => `the disk of ${nodeNames(storeIds.map(storeNode))} is full`,
  RaftEntryTooLarge: ({ size, limit }) =>
    `the entry has ${commas(size)} bytes, and the limit is ${commas(limit)}`,
  RegionNotInitialized: ({ regionId }) => `its replica of Region ${regionId} has no data yet`,
  ProposalInMergingMode: ({ regionId }) => `Region ${regionId} is frozen for a merge`,
  RecoveryInProgress: ({ regionId }) => `an unsafe recovery of Region ${regionId} is under way`,
  ReadIndexNotReady: ({ reason }) => `it cannot read yet: ${reason}`,
  UndeterminedResult: ({ why }) => `outcome unknown, because ${doubtWords(why)}`,
};

/** After `S1 rejected c1's request: `. */
export const regionErrorWords = (error: RegionError): string => byType(ERRORS, error);

/** Why a store will never know whether a write was committed. */
export const doubtWords = (why: WriteDoubt): string =>
  why === 'peer-removed'
    ? 'its replica was removed before it applied the write'
    : 'it installed a snapshot before it applied the write';
