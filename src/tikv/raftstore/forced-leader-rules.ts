// The rules for forced leaders, which unsafe recovery uses to repair a Region that has lost its majority.

import type { Rule } from '../rules/rule.ts';
import type { PeerRole } from './region.ts';

/**
 * In a Region without a majority, the replica that PD chooses becomes a forced leader and demotes the failed voters
 * with a log entry. With this rule off, each survivor edits its own list of members instead, and a membership change
 * that is still in its log can undo the repair.
 */
export const recoverThroughLog: Rule<{
  /** True if the stores that have not failed can still elect a leader. */
  hasMajority: boolean;
  /** True if PD's recovery plan chooses this replica. */
  isChosen: boolean;
}> = {
  id: 'raftstore/recover-through-log',
  source: 'tikv components/raftstore/src/store/fsm/peer.rs on_enter_pre_force_leader',
  holds: ({ hasMajority, isChosen }) => !hasMajority && isChosen,
  off: () => false,
};

/**
 * A forced leader needs every surviving voter, both to be elected and to commit an entry. Raft normally protects
 * committed entries with overlapping majorities, but no majority is left. If the leader ignored a survivor, it could
 * overwrite an entry that the survivor has already applied.
 */
export const forceNeedsSurvivors: Rule<{
  /** The role of another peer of the Region. */
  role: PeerRole;
  /** True if the recovery treats that peer's store as lost. */
  hasFailed: boolean;
}> = {
  id: 'raftstore/force-needs-survivors',
  source: 'tikv components/raftstore/src/store/fsm/peer.rs get_force_leader_expected_alive_voter',
  holds: ({ role, hasFailed }) => role !== 'Learner' && !hasFailed,
  off: () => false,
};
