// Explains each of TiKV's Region errors: why a store rejected a request.

import { byType, type ByType } from '../../../base/by-type.ts';
import { t } from '../../../language/translate.ts';
import { storeNode } from '../../../tikv/ids.ts';
import type { RegionError, WriteDoubt } from '../../../tikv/raftstore/message.ts';
import { journalWords } from '../journal/journal-sentences.ts';
import { nodeName, nodeNames } from '../../state/format.ts';
import { isLeading } from '../cluster/replica-state.ts';
import type { ReplicaState } from '../../state/raft.ts';

const ERRORS: ByType<RegionError, string> = {
  NotLeader: ({ leader, regionId }) =>
    leader === null
      ? t('it is not the leader, and knows none')
      : t('it thinks that {leader} leads Region {region}', {
          leader: nodeName(storeNode(leader.storeId)),
          region: regionId,
        }),
  RegionNotFound: ({ regionId }) => t('it has no replica of Region {region}', { region: regionId }),
  KeyNotInRegion: ({ region }) => t('the key is not in Region {region}', { region: region.id }),
  // The wording blames neither side, because the store may be the one with the older epoch.
  EpochNotMatch: () => t('the Region has changed, and the client has a different epoch'),
  StaleCommand: () => t('the Region’s leadership has changed'),
  StoreNotMatch: ({ actual, requested }) =>
    t('it is store {actual}, not {requested}', { actual, requested }),
  MismatchPeerId: ({ actual, requested }) =>
    t('its peer has the id {actual}, not {requested}', { actual, requested }),
  ServerIsBusy: ({ reason }) => t('it is busy: {reason}', { reason: journalWords(reason) }),
  DiskFull: ({ storeIds }) =>
    t('the disk of {stores} is full', { stores: nodeNames(storeIds.map(storeNode)) }),
  RaftEntryTooLarge: ({ size, limit }) =>
    t('the entry has {size, number} bytes, and the limit is {limit, number}', { size, limit }),
  RegionNotInitialized: ({ regionId }) =>
    t('its replica of Region {region} has no data yet', { region: regionId }),
  ProposalInMergingMode: ({ regionId }) =>
    t('Region {region} is frozen for a merge', { region: regionId }),
  RecoveryInProgress: ({ regionId }) =>
    t('an unsafe recovery of Region {region} is under way', { region: regionId }),
  ReadIndexNotReady: ({ reason }) =>
    t('it cannot read yet: {reason}', { reason: journalWords(reason) }),
  DataIsNotReady: ({ safeTs }) =>
    safeTs === 0 ? t('its replica has no safe-ts yet') : t('the read is newer than its safe-ts'),
  UndeterminedResult: ({ why }) =>
    t('outcome unknown, because {reason}', { reason: writeDoubtWords(why) }),
};

/** The reasons for a rejection that the error's name does not reveal. A leader is `unready` if it cannot accept another entry. */
export type HiddenReason = 'transferring' | 'unready' | 'starting';

/** Returns the real reason behind a misleading Region error, or null if the error can be taken at face value. */
export function hiddenReason(
  error: string | undefined,
  state: ReplicaState | undefined,
): HiddenReason | null {
  if (error === 'RegionNotFound') return state === 'starting' ? state : null;
  if (error === 'NotLeader' && state === 'transferring') return state;
  return error === 'NotLeader' && isLeading(state) ? 'unready' : null;
}

/** Returns a clause about the store, for a template such as `S1 rejected the request: {reason}`. */
export function regionErrorWords(error: RegionError, state?: ReplicaState): string {
  const hidden = hiddenReason(error.type, state);
  if (hidden === null) return byType(ERRORS, error);
  return t(
    '{hidden, select, transferring {it is transferring its leadership} starting {it is still starting} other {it leads, but cannot take another entry}}',
    { hidden },
  );
}

/** A clause that says why a store will never know whether a write was committed. */
export const writeDoubtWords = (why: WriteDoubt): string =>
  why === 'peer-removed'
    ? t('its replica was removed before it applied the write')
    : t('it installed a snapshot before it applied the write');
