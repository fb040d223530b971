// Describes a Region's voters as one replica has applied them. A joint configuration has two sets, old and new, and each
// decision needs a majority of both. (TiKV: raft-rs quorum/joint.rs)

import type { PeerId } from '../../tikv/ids.ts';
import type { ConfState } from '../../tikv/raft/message.ts';
import type { PeerRole, Region } from '../../tikv/raftstore/region.ts';

export interface RegionMembers {
  /** The voters, or the new voters in a joint configuration. */
  incoming: PeerId[];
  /** The old voters. Empty unless the configuration is joint. */
  outgoing: PeerId[];
  /** The peers that replicate the log but do not vote. */
  learners: PeerId[];
  /** Old voters that become learners when the Region leaves the joint configuration. */
  demoting: PeerId[];
}

/** A set of voters, and the size of its majority. */
export interface Majority {
  readonly side: 'only' | 'old' | 'new';
  readonly voters: readonly PeerId[];
  readonly needed: number;
}

export const noMembers = (): RegionMembers => ({
  incoming: [],
  outgoing: [],
  learners: [],
  demoting: [],
});

export const membersFrom = (conf: ConfState): RegionMembers => ({
  incoming: [...conf.voters],
  outgoing: [...conf.votersOutgoing],
  learners: [...conf.learners],
  demoting: [...conf.learnersNext],
});

/** Derives the membership from the roles of the Region's peers. */
export function membersOf(region: Region): RegionMembers {
  const withRole = (...roles: PeerRole[]): PeerId[] =>
    region.peers.filter(({ role }) => roles.includes(role)).map(({ id }) => id);
  const changing = withRole('IncomingVoter', 'DemotingVoter').length > 0;
  return {
    incoming: withRole('Voter', 'IncomingVoter'),
    outgoing: changing ? withRole('Voter', 'DemotingVoter') : [],
    learners: withRole('Learner'),
    demoting: withRole('DemotingVoter'),
  };
}

export const isJoint = (members: RegionMembers): boolean => members.outgoing.length > 0;

const majority = (side: Majority['side'], voters: readonly PeerId[]): Majority => ({
  side,
  voters,
  needed: Math.floor(voters.length / 2) + 1,
});

/** Returns the sets that must agree: a single set, or both the old and the new one. */
export const majoritiesOf = (members: RegionMembers): Majority[] =>
  isJoint(members)
    ? [majority('old', members.outgoing), majority('new', members.incoming)]
    : [majority('only', members.incoming)];

/** Returns all voters in either set. */
export const votersIn = ({ incoming, outgoing }: RegionMembers): PeerId[] => [
  ...new Set([...outgoing, ...incoming]),
];

/** Whether the peers that satisfy `has` form a majority of every set. */
export const isQuorum = (members: RegionMembers, has: (peer: PeerId) => boolean): boolean =>
  majoritiesOf(members).every(
    ({ voters, needed }) => voters.length > 0 && voters.filter(has).length >= needed,
  );
