// The rules for ReadIndex, which lets a leader serve an up-to-date read without adding an entry to its log.

import type { Procedure, Rule } from '../rules/rule.ts';

/**
 * A new leader serves reads only after it has committed an entry of its own term. Until then, its commit index may be
 * behind its predecessor's, so a read could miss a write that was already acknowledged.
 */
export const readIndexOwnTerm: Rule<{
  /** The leader's current term. */
  term: number;
  committed: number;
  /** The term of the entry at the leader's commit index. */
  committedTerm: number;
}> = {
  id: 'raft/read-index-own-term',
  paper: 'Raft thesis §6.4',
  source: 'raft-rs src/raft.rs commit_to_current_term',
  holds: ({ term, committedTerm }) => committedTerm === term,
  off: () => true,
  mutation: 'mut:M14',
  writable: { term: 'number', committed: 'number', committedTerm: 'number' },
  exercise: { name: 'read' },
};

/**
 * Unless it relies on a lease, a leader answers a read only after a majority has confirmed that it still leads.
 * Otherwise, a leader that was replaced without noticing could return a value that its successor has overwritten.
 */
export const readIndexQuorum: Rule<{
  /** How the leader confirms its role: by asking (`acks`), by its `lease`, or by being the only voter (`alone`). */
  by: 'acks' | 'alone' | 'lease';
  /** The number of peers that have confirmed the leader since the read arrived. The leader and learners count too. */
  acks: number;
  /** The number of voters that have confirmed the leader since the read arrived, including the leader itself. */
  voterAcks: number;
  /** The number of voters in the Raft group, including any that are down. */
  voters: number;
  /** True in a joint configuration, until a majority of the old voters has confirmed the leader too. */
  awaitsOldVoters: boolean;
}> = {
  id: 'raft/read-index-quorum',
  paper: 'Raft thesis §6.4',
  source: 'raft-rs src/raft.rs handle_heartbeat_response',
  holds: ({ by, voterAcks, voters, awaitsOldVoters }) =>
    by === 'lease' || (voterAcks > voters / 2 && !awaitsOldVoters),
  off: () => true,
  mutation: 'mut:M13',
  writable: { acks: 'number', voters: 'number', quorum: 'boolean', by: 'text' },
  exercise: { name: 'read' },
  recorded: (facts) => ({
    acks: facts.acks,
    quorum: readIndexQuorum.holds(facts),
    voters: facts.voters,
    by: facts.by,
  }),
};

/**
 * A leader treats a ReadIndex request as a retry only if the same peer already has one pending with the same id. Each
 * peer numbers its own reads, so a follower's read could otherwise collide with the leader's and leave it unanswered.
 * TiKV's ids are random UUIDs, so raft-rs compares the ids alone.
 */
export const readsByPeer: Procedure = { id: 'raft/read-index-by-peer', source: null, edition: 5 };
