// The rules for admin commands that split a Region, change its members or transfer its leadership.

import type { Rule } from '../rules/rule.ts';

/**
 * A leader looks for split keys once its Region has too many bytes or too many keys. PD can only move whole Regions, so
 * they must stay small for the data to spread over the stores.
 */
export const splitSize: Rule<{
  /** The Region's size in bytes. */
  size: number;
  /** The setting `coprocessor.region-max-size`, in bytes. */
  maxSize: number;
  /** The number of raw keys and MVCC versions in the Region. */
  count: number;
  /** The setting `coprocessor.region-max-keys`. */
  maxKeys: number;
}> = {
  id: 'raftstore/split-size',
  source: 'tikv components/raftstore/src/coprocessor/split_check/size.rs add_checker',
  holds: ({ size, maxSize, count, maxKeys }) => size >= maxSize || count >= maxKeys,
};

/**
 * A membership change takes effect only if the members have not changed since it was requested. A late or repeated
 * request could otherwise remove a replica that the Region now needs.
 */
export const confVerCurrent: Rule<{
  /** The `conf_ver` in the request. Every membership change raises it. */
  confVer: number;
  /** The Region's current `conf_ver` on this store. */
  currentConfVer: number;
}> = {
  id: 'raftstore/conf-ver-current',
  source: 'tikv components/raftstore/src/store/util.rs compare_region_epoch',
  holds: ({ confVer, currentConfVer }) => confVer === currentConfVer,
};

/**
 * A leader proposes a membership change only if a majority of the new voters can catch up from its log. Otherwise the
 * Region could commit nothing until one of them had received a snapshot.
 */
export const changeKeepsLog: Rule<{
  /** The highest index that a majority of the new voters is known to have. */
  majorityHas: number;
  /** The index of the oldest entry that is still in the leader's log. */
  firstIndex: number;
}> = {
  id: 'raftstore/change-keeps-log',
  source: 'tikv components/raftstore/src/store/util.rs check_conf_change',
  holds: ({ majorityHas, firstIndex }) => majorityHas + 1 >= firstIndex,
};

/**
 * A leader proposes a membership change only if most voters would still be responding afterward, so that the Region stays
 * available. If most of them are already silent, it allows the change, which may be meant to repair the Region.
 */
export const changeKeepsQuorum: Rule<{
  /** True if a majority of the current voters is responding. */
  answersNow: boolean;
  /** The number of voters that would be responding after the change. */
  normal: number;
  /** The number of voters that are not responding, including any that the change would promote. */
  silent: number;
}> = {
  id: 'raftstore/change-keeps-quorum',
  source: 'tikv components/raftstore/src/store/util.rs check_availability_by_last_heartbeats',
  holds: ({ answersNow, normal, silent }) => normal > silent || !answersNow,
};

/**
 * A leader transfers its leadership only to a voter that has nearly caught up, and not while it is sending a snapshot.
 * The new leader must apply its whole log before it can answer, so a slow one would make clients wait.
 */
export const transferReady: Rule<TransferFacts> = {
  id: 'raftstore/transfer-ready',
  source: 'tikv components/raftstore/src/store/peer.rs ready_to_transfer_leader',
  holds: ({ voter, snapshots, pendingConf, index, lastIndex, maxLag }) =>
    voter && snapshots === 0 && pendingConf <= index && lastIndex < index + maxLag,
};

export interface TransferFacts {
  /** True if the successor is a voter. */
  voter: boolean;
  /** The number of peers that are waiting for a snapshot from the leader. */
  snapshots: number;
  /** The highest index at which the log may contain a membership change. */
  pendingConf: number;
  /** The index of the last entry that the successor has applied. */
  index: number;
  /** The index of the leader's last entry. */
  lastIndex: number;
  /** The setting `raftstore.leader-transfer-max-log-lag`, in entries. */
  maxLag: number;
}
