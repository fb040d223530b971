// The rules by which a leader advances its resolved timestamp. The leader promises that nothing more will commit at or
// below that timestamp. The rules for the replicas that rely on this promise are in raftstore/safe-ts-rules.ts.

import type { PrepareFacts } from '../raftstore/merge-rules.ts';
import type { Rule } from '../rules/rule.ts';

interface LockFacts {
  /** The start timestamp of the oldest lock. */
  lockTs: number;
  /** The timestamp from PD that the leader is trying to resolve. */
  roundTs: number;
}

/**
 * A store raises its `max_ts` to the timestamp that it is about to resolve. Async and one-phase commits compute their
 * commit timestamps from `max_ts`, so they could otherwise commit below the resolved timestamp.
 */
export const raiseMaxTs: Rule<{
  /** The timestamp from PD that the leader is trying to resolve. */
  roundTs: number;
  /** The store's `max_ts`, which is the highest timestamp at which it may have served a read. */
  maxTs: number;
}> = {
  id: 'resolved-ts/raise-max-ts',
  source: 'tikv components/resolved_ts/src/advance.rs advance_ts_for_regions',
  holds: ({ roundTs, maxTs }) => roundTs > maxTs,
  off: () => false,
};

/**
 * A resolved timestamp cannot pass the start timestamp of the Region's oldest prewrite lock. That transaction is
 * unfinished, and may still commit at any timestamp after its start.
 */
export const stopAtLocks: Rule<LockFacts> = {
  id: 'resolved-ts/stop-at-locks',
  source: 'tikv components/resolved_ts/src/resolver.rs resolve',
  holds: ({ lockTs, roundTs }) => lockTs < roundTs,
  off: () => false,
};

/**
 * A resolved timestamp also stops at locks that exist only in memory. These locks belong to async and one-phase commits
 * that are still being replicated, and whose commit timestamps may already be chosen.
 */
export const countMemoryLocks: Rule<LockFacts> = {
  id: 'resolved-ts/count-memory-locks',
  source: 'tikv components/resolved_ts/src/advance.rs advance_ts_for_regions',
  holds: ({ lockTs, roundTs }) => lockTs < roundTs,
  off: () => false,
};

/**
 * A leader resolves a timestamp only after a majority confirms that it is still the leader. It gets the timestamp from
 * PD before it asks, so the answers prove that no newer leader has committed anything below that timestamp.
 */
export const confirmLeader: Rule<{
  /** The number of voters that know the same leader, term and epoch, including the leader. */
  confirmations: number;
  /** The number of voters in the Raft group, including any that are down. */
  voters: number;
}> = {
  id: 'resolved-ts/confirm-leader',
  source: 'tikv components/resolved_ts/src/advance.rs region_has_quorum',
  holds: ({ confirmations, voters }) => confirmations > voters / 2,
  off: () => true,
};

/**
 * A new leader scans for locks only after it has applied an entry of its own term. An earlier scan could miss prewrites
 * that the previous leader has already acknowledged.
 */
export const scanBeforeResolving: Rule<{
  /** True if this peer considers itself the leader. */
  isLeader: boolean;
  /** The term of the last entry that this peer has applied. */
  appliedTerm: number;
  /** This peer's current term. */
  term: number;
}> = {
  id: 'resolved-ts/scan-before-resolving',
  source: 'tikv components/resolved_ts/src/endpoint.rs handle_resolved_ts_advanced',
  holds: ({ isLeader, appliedTerm, term }) => isLeader && appliedTerm === term,
  off: () => true,
};

/**
 * The source of a merge resolves no more timestamps once PrepareMerge is committed. On other stores, the target may
 * already be accepting writes for the source's keys.
 */
export const freezeSource: Rule<PrepareFacts> = {
  id: 'resolved-ts/freeze-source',
  source: 'tikv components/raftstore/src/store/peer.rs on_leader_commit_idx_changed',
  holds: ({ committed, prepareIndex, prepareApplied }) =>
    committed >= prepareIndex || prepareApplied,
  off: () => false,
};
