// The rules that stores follow in an unsafe recovery. Some also involve PD. A recovery discards the log entries that no
// survivor has, but messages and tombstones may still reflect those entries. Most of these rules protect the surviving
// replicas from such leftovers.

import type { Procedure, Rule } from '../rules/rule.ts';

/**
 * If a forced leader's log contains its own removal, the leader cancels that removal. Otherwise it would commit the
 * entry and destroy what may be the last copy of the Region.
 */
export const cancelOwnRemoval: Procedure = {
  id: 'raftstore/cancel-own-removal',
  source: null,
  edition: 3,
};

/**
 * A survivor that has applied more entries than its log holds replaces the log with a snapshot of its own data before it
 * becomes a forced leader. The missing entries would normally come from the leader, but there is no leader left to send
 * them.
 */
export const forceFromApplied: Rule<{
  /** The index of the last entry that this peer has applied. */
  applied: number;
  /** The index of the last entry in this peer's log. */
  lastIndex: number;
}> = {
  id: 'raftstore/force-from-applied',
  source: null,
  edition: 3,
  holds: ({ applied, lastIndex }) => applied > lastIndex,
  off: () => false,
};

/**
 * During a recovery, a store does not destroy a replica just because another node says that it was removed or merged.
 * The removal or merge may belong to the history that the recovery discards.
 */
export const distrustLostNews: Procedure = {
  id: 'raftstore/distrust-lost-news',
  source: null,
  edition: 3,
};

/**
 * A recovery may lose log entries whose effects other nodes have already seen. So the recovered Region gets a higher
 * epoch than any tombstone or cached route has, and drops the members that were already destroyed. Otherwise stores and
 * clients would reject the Region as stale.
 */
export const outrankTombstones: Procedure = {
  id: 'raftstore/outrank-tombstones',
  source: null,
  edition: 3,
};

/**
 * Stores and PD drop messages from a store that a recovery has declared failed. A late message could otherwise bring
 * back a part of the history that the recovery discarded.
 */
export const ignoreFailedStores: Procedure = {
  id: 'raftstore/ignore-failed-stores',
  source: null,
  edition: 3,
};

/**
 * A recovery also counts the voters that a Region will have once the survivor has applied its whole log. Otherwise a
 * pending membership change could leave the Region without a majority again.
 */
export const countComingVoters: Procedure = {
  id: 'pd/count-coming-voters',
  source: null,
  edition: 3,
};

/**
 * A store tells PD which stores its forced leaders are waiting for. If the recovery times out, PD can then name those
 * stores instead of the one that was waiting.
 */
export const nameHoldup: Procedure = { id: 'pd/name-holdup', source: null, edition: 3 };

/**
 * A store deletes a replica at another node's request only if PD has recently confirmed that the Regions covering its
 * keys have a live majority. Otherwise a delayed message could destroy the last copy just as a recovery begins.
 */
export const removalLease: Procedure = { id: 'raftstore/removal-lease', source: null, edition: 4 };
