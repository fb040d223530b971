// The rules that keep reads linearizable, even though a read adds no entry to the log.

import type { Micros } from '../ids.ts';
import type { MessageType } from '../raft/message.ts';
import type { Rule } from '../rules/rule.ts';
import type { LeaseState } from './lease.ts';

/**
 * A leader answers a read without asking its followers only while its lease is valid, because after that another leader
 * may have accepted writes. It must also have applied an entry of its own term, which proves that it has applied
 * everything that earlier leaders committed.
 */
export const leaseValid: Rule<{
  /** The state of the leader's lease: `valid`, `expired`, or `suspect` if another store may be about to take over. */
  lease: LeaseState;
  /** The term of the last entry that this peer has applied. */
  appliedTerm: number;
  /** The leader's current term. */
  term: number;
}> = {
  id: 'raftstore/lease-valid',
  paper: 'Raft thesis §6.4.1',
  source: 'tikv components/raftstore/src/store/peer.rs inspect',
  holds: ({ lease, appliedTerm, term }) => lease === 'valid' && appliedTerm === term,
  off: () => true,
  mutation: 'mut:M13',
  writable: { lease: 'text', appliedTerm: 'number', term: 'number' },
};

/**
 * A store ignores vote requests for one election timeout after it starts. It may have renewed a leader's lease just
 * before it went down, and an early vote could elect a second leader while that lease is still valid.
 */
export const voteAfterStart: Rule<{
  /** The type of the Raft message. */
  message: MessageType;
  /** The time since the store started, in microseconds. */
  waited: Micros;
  /** The shortest election timeout, in microseconds. */
  electionTimeout: Micros;
}> = {
  id: 'raftstore/vote-after-start',
  source: 'tikv components/raftstore/src/store/fsm/store.rs maybe_in_unsafe_vote_period',
  holds: ({ message, waited, electionTimeout }) =>
    waited >= electionTimeout || (message !== 'MsgRequestVote' && message !== 'MsgRequestPreVote'),
  off: () => true,
  mutation: 'mut:M29',
  writable: { message: 'text', waited: 'number', electionTimeout: 'number' },
};

/**
 * A leader asks for a read index only after it has committed an entry of its own term. Until then, its commit index may
 * be behind the previous leader's, and a read could miss a write that has already succeeded.
 */
export const readOwnTerm: Rule<{
  /** The term of the entry at the leader's commit index. */
  committedTerm: number;
  /** The leader's current term. */
  term: number;
}> = {
  id: 'raftstore/read-own-term',
  paper: 'Raft §8',
  source: 'raft-rs src/raft.rs commit_to_current_term',
  holds: ({ committedTerm, term }) => committedTerm === term,
  off: () => true,
  mutation: 'mut:M14',
  writable: { committedTerm: 'number', term: 'number' },
};

/**
 * A read waits until the replica has applied its log up to the read index. Every write that finished before the read
 * began is at or below that index, so the read sees all of them.
 */
export const readApplied: Rule<{
  /** The index of the last entry that this peer has applied. */
  applied: number;
  /** The commit index that the leader confirmed for this read. */
  readIndex: number;
}> = {
  id: 'raftstore/read-applied',
  paper: 'Raft thesis §6.4',
  source: 'tikv components/raftstore/src/store/peer.rs ready_to_handle_unsafe_replica_read',
  holds: ({ applied, readIndex }) => applied >= readIndex,
};
