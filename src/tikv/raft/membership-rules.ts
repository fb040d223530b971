// The membership change rules. They ensure that the old and the new voters can never make decisions independently.

import type { Rule } from '../rules/rule.ts';

/**
 * A membership change takes effect in one step only if it needs no joint configuration. When a single voter is added
 * or removed, every old majority overlaps every new one. When several are, the old and the new voters could each elect
 * a leader.
 */
export const confOneVoter: Rule<{
  changes: number;
  /** True if the change affects several peers, or explicitly asks for a joint configuration. */
  joint: boolean;
}> = {
  id: 'raft/conf-one-voter',
  paper: 'Raft thesis §4.3',
  source: 'raft-rs src/raft.rs apply_conf_change',
  holds: ({ joint }) => !joint,
  off: () => true,
  mutation: 'mut:M11',
  writable: { changes: 'number', joint: 'boolean' },
};

/**
 * A leader accepts a membership change only after it has applied the previous one. Two changes that are each safe
 * could together produce majorities that do not overlap.
 */
export const confChangePending: Rule<{
  /** The highest index at which the log may contain a membership change. */
  pending: number;
  /** The index of the last entry that this peer has applied. */
  applied: number;
}> = {
  id: 'raft/conf-change-pending',
  paper: 'Raft thesis §4.1',
  source: 'raft-rs src/raft.rs has_pending_conf',
  holds: ({ pending, applied }) => pending <= applied,
  off: () => true,
  writable: { pending: 'number', applied: 'number' },
};

/**
 * In a joint configuration, the only change allowed is to leave it. Outside one, a request to leave is invalid. The
 * leader checks this in advance, because no peer could apply a change that breaks this rule.
 */
export const confChangeJoint: Rule<{
  /** True if the Raft group is in a joint configuration. */
  joint: boolean;
  /** True if the proposed change is to leave the joint configuration. */
  leaving: boolean;
}> = {
  id: 'raft/conf-change-joint',
  source: 'raft-rs src/raft.rs step_leader',
  holds: ({ joint, leaving }) => joint === leaving,
  off: () => true,
  writable: { joint: 'boolean', leaving: 'boolean' },
};

/**
 * A peer starts an election only after it has applied every membership change that it knows to be committed.
 * Otherwise, it could win with a majority of an outdated set of voters.
 */
export const campaignPendingConf: Rule<{
  /** The index of the first committed change that is not applied yet, or 0 if there is none. */
  pending: number;
  applied: number;
  committed: number;
}> = {
  id: 'raft/campaign-pending-conf',
  source: 'raft-rs src/raft.rs hup',
  holds: ({ pending }) => pending === 0,
  off: () => true,
  writable: { pending: 'number', applied: 'number', committed: 'number' },
};

/**
 * A peer accepts a snapshot only if it is a member of the snapshot's configuration. It adopts that configuration along
 * with the data, so it would otherwise drop out of its own group.
 */
export const snapshotMember: Rule<{
  /** True if the snapshot lists the receiver as a member. */
  member: boolean;
}> = {
  id: 'raft/snapshot-member',
  source: 'raft-rs src/raft.rs restore',
  holds: ({ member }) => member,
  off: () => true,
  writable: { member: 'boolean' },
};
