// The rules that every replica follows for stale reads. Together with the leader's rules in resolved-ts/rules.ts, they
// guarantee that a replica has every commit at or below its safe-ts.

import type { Rule } from '../rules/rule.ts';

/** An alias that makes the UI display a rule's input as a timestamp rather than as a plain number. */
type Ts = number;

/**
 * A replica answers a stale read from its own data only at or below its safe-ts. Above that timestamp, there may be
 * commits that have not reached the replica yet.
 */
export const readWithinSafeTs: Rule<{
  /** The timestamp of the reader's snapshot. */
  readTs: Ts;
  /** The timestamp up to which this replica is known to have every commit, or 0 if it has no safe-ts. */
  safeTs: Ts;
}> = {
  id: 'resolved-ts/read-within-safe-ts',
  source: 'tikv components/raftstore/src/store/worker/read.rs check_stale_read_safe',
  holds: ({ readTs, safeTs }) => safeTs > 0 && readTs <= safeTs,
  off: () => true,
};

/**
 * A resolved timestamp becomes a replica's safe-ts only after the replica has applied the index that came with it. The
 * timestamp travels outside the Raft log, so it can arrive before the commits that it covers.
 */
export const waitForIndex: Rule<{
  /** The index of the last entry that this peer has applied. */
  applied: number;
  /** The leader's applied index when it resolved the timestamp. */
  index: number;
}> = {
  id: 'resolved-ts/wait-for-index',
  source: 'tikv components/raftstore/src/store/util.rs update_applied',
  holds: ({ applied, index }) => applied >= index,
  off: () => true,
};

/**
 * After a merge, the target lowers its safe-ts to the source's, because its new keys are complete only up to that
 * timestamp. It also ignores timestamps that were resolved before the merge, which cover only its old keys.
 */
export const mergeTakesMinimum: Rule<{
  /** The source's safe-ts on this store, or 0 if it has none. */
  sourceSafeTs: Ts;
  /** The target's safe-ts on this store, or 0 if it has none. */
  targetSafeTs: Ts;
}> = {
  id: 'resolved-ts/merge-takes-minimum',
  source: 'tikv components/raftstore/src/store/util.rs merge_safe_ts',
  holds: ({ sourceSafeTs, targetSafeTs }) => sourceSafeTs < targetSafeTs,
  off: () => false,
};

/**
 * A replica serves no stale reads while it installs a snapshot. Its applied index jumps ahead before its data is
 * replaced, so its safe-ts could cover commits that are not there yet.
 */
export const pauseForSnapshot: Rule<{
  /** True if this replica is installing a snapshot. */
  isInstalling: boolean;
}> = {
  id: 'resolved-ts/pause-for-snapshot',
  source: 'tikv components/raftstore/src/store/peer.rs handle_raft_ready_append',
  holds: ({ isInstalling }) => isInstalling,
  off: () => false,
};

/**
 * During an unsafe recovery, a replica discards the resolved timestamps that are still waiting for their entries. Those
 * entries may be lost, and applying different ones at the same indexes would prove nothing.
 */
export const forgetLostIndexes: Rule<{
  /** The number of resolved timestamps whose entries this replica has not applied yet. */
  waitingTimestamps: number;
}> = {
  id: 'resolved-ts/forget-lost-indexes',
  source: null,
  holds: ({ waitingTimestamps }) => waitingTimestamps > 0,
  off: () => false,
};
