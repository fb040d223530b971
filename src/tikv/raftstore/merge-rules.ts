// The rules for merges, in which a source Region hands its keys over to an adjacent target Region.

import type { Rule } from '../rules/rule.ts';

/**
 * The source stops serving requests once it has applied PrepareMerge. CommitMerge carries the source's log only up to
 * that entry, so a later write could be lost.
 */
export const mergeFreezesSource: Rule<{
  /** True if the source has applied PrepareMerge and has not rolled it back. */
  prepareApplied: boolean;
}> = {
  id: 'raftstore/merge-freezes-source',
  source: 'tikv components/raftstore/src/store/peer.rs propose_normal',
  holds: ({ prepareApplied }) => prepareApplied,
  off: () => false,
};

/**
 * The source's leader stops trusting its lease as soon as PrepareMerge is committed. From then on, other stores can
 * finish the merge and accept writes through the target, no matter how long this store takes to apply the entry.
 */
export const mergeSuspectsLease: Rule<PrepareFacts> = {
  id: 'raftstore/merge-suspects-lease',
  source: 'tikv components/raftstore/src/store/peer.rs on_leader_commit_idx_changed',
  holds: ({ committed, prepareIndex, prepareApplied }) =>
    committed >= prepareIndex || prepareApplied,
  off: () => false,
};

export interface PrepareFacts {
  /** The source's commit index. After a power loss, it can be behind the applied index. */
  committed: number;
  /** The index of PrepareMerge in the source's log. */
  prepareIndex: number;
  /** True if the source has applied PrepareMerge and has not rolled it back. */
  prepareApplied: boolean;
}

/**
 * A merge can go ahead only while the target has not moved past the epoch recorded in PrepareMerge. After a split or a
 * membership change, the target may no longer be adjacent or on the same stores, so the source asks for a rollback.
 */
export const mergeTargetUnchanged: Rule<{
  /** The target's version on this store. Every split and merge raises it. */
  version: number;
  /** The target's `conf_ver` on this store. Every membership change raises it. */
  confVer: number;
  /** The target's version when the merge began. */
  expectedVersion: number;
  /** The target's `conf_ver` when the merge began. */
  expectedConfVer: number;
}> = {
  id: 'raftstore/merge-target-unchanged',
  source: 'tikv components/raftstore/src/store/fsm/peer.rs validate_merge_peer',
  holds: ({ version, confVer, expectedVersion, expectedConfVer }) =>
    version <= expectedVersion && confVer <= expectedConfVer,
};

/**
 * The target applies CommitMerge only after the source on the same store has applied PrepareMerge. A merge copies no
 * data, so any write that the source had not applied would be missing from this store for good.
 */
export const mergeCatchesUp: Rule<{
  /** The index of the last entry that the source has applied on this store. */
  applied: number;
  /** The index of PrepareMerge in the source's log. */
  commit: number;
}> = {
  id: 'raftstore/merge-catches-up',
  source: 'tikv components/raftstore/src/store/fsm/apply.rs exec_commit_merge',
  holds: ({ applied, commit }) => applied >= commit,
  off: () => true,
};

/**
 * The source's leader proposes RollbackMerge only after a majority of its voters has seen the target's epoch change. One
 * report is not enough, because a successful merge changes that epoch too, and a target replica that caught up from a
 * snapshot has the new epoch without ever applying CommitMerge.
 */
export const mergeRollbackQuorum: Rule<{
  /** The number of voters that have asked for a rollback. */
  requests: number;
  /** The number of voters in the Raft group, including any that are down. */
  voters: number;
}> = {
  id: 'raftstore/merge-rollback-quorum',
  source: 'tikv components/raftstore/src/store/fsm/peer.rs on_check_merge',
  holds: ({ requests, voters }) => requests > voters / 2,
  off: () => true,
};

/**
 * After a merge, the target's leader gets a fresh timestamp from PD to raise its `max_ts`. The source's leader may have
 * been on another store, and served reads with timestamps that this store never saw. An async commit must get a
 * timestamp above all of those reads.
 */
export const mergeSyncsMaxTs: Rule<{
  /** True if this store leads the target Region. */
  leadsTarget: boolean;
}> = {
  id: 'raftstore/merge-syncs-max-ts',
  source: 'tikv components/raftstore/src/store/fsm/peer.rs on_ready_commit_merge',
  holds: ({ leadsTarget }) => leadsTarget,
  off: () => false,
};
