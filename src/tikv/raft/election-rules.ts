// The election rules: when a peer campaigns, who gets its vote, and when a leader steps down.

import type { PeerId } from '../ids.ts';
import type { Procedure, Rule } from '../rules/rule.ts';
import { VOTE, VOTE_AGAIN } from './exercise-questions.ts';

/**
 * A peer starts an election when it has not heard from a leader for a whole election timeout. A leader that crashes
 * cannot announce it, so silence is the only sign that a new one is needed.
 */
export const electionTimeout: Rule<{
  /** The number of ticks since the election timer was last restarted. */
  electionElapsed: number;
  /** This peer's election timeout, in ticks. It is random, so that peers rarely campaign at the same time. */
  randomizedElectionTimeout: number;
}> = {
  id: 'raft/election-timeout',
  paper: 'Raft §5.2',
  source: 'raft-rs src/raft.rs pass_election_timeout',
  holds: ({ electionElapsed, randomizedElectionTimeout }) =>
    electionElapsed >= randomizedElectionTimeout,
};

/**
 * A candidate wins when more than half of the voters have voted for it. Any two majorities share a voter, and that
 * voter has only one vote, so a term has at most one leader. In a joint configuration, the candidate must win among
 * both the old and the new voters.
 */
export const voteMajority: Rule<{
  /** The number of votes for the candidate, including its own. */
  votes: number;
  /** The number of voters in the Raft group, including any that are down. */
  voters: number;
}> = {
  id: 'raft/vote-majority',
  paper: 'Raft §5.2',
  source: 'raft-rs src/quorum/majority.rs vote_result',
  holds: ({ votes, voters }) => votes > voters / 2,
};

/**
 * A peer votes for at most one candidate per term, because otherwise two candidates could both win a majority. It may
 * grant a vote if it has already voted for this candidate, or if it has not voted and knows of no leader. A pre-vote for
 * a later term promises nothing, so this rule always allows one.
 */
export const voteOnce: Rule<{
  /** The id of the peer that asks for the vote. */
  candidate: PeerId;
  /** The id of the candidate that this peer voted for in its current term, or 0 if it has not voted. */
  vote: PeerId;
  /** The id of the current leader, or 0 if this peer knows of none. */
  leader: PeerId;
  /** True if the candidate asks only for a pre-vote. */
  pre: boolean;
  /** This peer's current term. */
  term: number;
  /** The term in the message that has arrived. */
  messageTerm: number;
  /** True if the candidate's log is longer than the voter's. Only a student's rule uses this fact. */
  longerLog: boolean;
}> = {
  id: 'raft/vote-once',
  paper: 'Raft §5.2',
  source: 'raft-rs src/raft.rs step',
  holds: ({ candidate, vote, leader, pre, term, messageTerm }) =>
    vote === candidate || (vote === 0 && leader === 0) || (pre && messageTerm > term),
  off: () => true,
  writable: {
    candidate: 'number',
    vote: 'number',
    leader: 'number',
    term: 'number',
    messageTerm: 'number',
    pre: 'boolean',
  },
  exercise: VOTE_AGAIN,
  recorded: ({ longerLog: _longerLog, ...facts }) => facts,
};

/**
 * A peer votes only for a candidate whose log is at least as up to date as its own. The log that ends in the later
 * term is more up to date, and if the terms are equal, the longer one is. A committed entry is on a majority of the
 * voters, so a candidate that lacks it cannot win and overwrite it.
 */
export const voteLog: Rule<{
  /** The term of the candidate's last entry. */
  term: number;
  /** The index of the candidate's last entry. */
  index: number;
  /** The term of the voter's last entry. */
  myTerm: number;
  /** The index of the voter's last entry. */
  myIndex: number;
}> = {
  id: 'raft/vote-log',
  paper: 'Raft §5.4.1',
  source: 'raft-rs src/raft_log.rs is_up_to_date',
  holds: ({ term, index, myTerm, myIndex }) =>
    term > myTerm || (term === myTerm && index >= myIndex),
  off: () => true,
  mutation: 'mut:M01',
  variants: { 'mut:M02': ({ index, myIndex }) => index >= myIndex },
  writable: { term: 'number', index: 'number', myTerm: 'number', myIndex: 'number' },
  exercise: VOTE,
};

/**
 * A peer that receives a message from a higher term adopts that term and becomes a follower. This is how an old leader
 * finds out that an election has taken place without it. A request for a pre-vote is an exception, because it only
 * asks about a future term.
 */
export const higherTerm: Rule<{
  /** The term in the message that has arrived. */
  messageTerm: number;
  /** This peer's current term. */
  term: number;
}> = {
  id: 'raft/higher-term',
  paper: 'Raft §5.1',
  source: 'raft-rs src/raft.rs step',
  holds: ({ messageTerm, term }) => messageTerm > term,
};

/**
 * A leader keeps its role only if it has heard from a majority during the last election timeout. A leader that is cut
 * off can commit nothing, so it steps down and lets its clients look for another one. In a joint configuration, it
 * needs a majority of both the old and the new voters.
 */
export const checkQuorum: Rule<{
  /** The number of voters that have responded since the last check, including the leader itself. */
  active: number;
  /** The number of voters in the Raft group, including any that are down. */
  voters: number;
}> = {
  id: 'raft/check-quorum',
  paper: 'Raft thesis §6.2',
  source: 'raft-rs src/tracker.rs quorum_recently_active',
  holds: ({ active, voters }) => active > voters / 2,
};

/**
 * A peer considers a vote request only if it has not heard from a leader recently, or if the leader itself asked for
 * the election. Otherwise, one peer with a bad connection could depose a healthy leader, even while that leader serves
 * reads under its lease.
 */
export const voteStickiness: Rule<{
  /** True if leaders are configured to step down when they lose contact with a majority. */
  checkQuorum: boolean;
  /** The id of the current leader, or 0 if this peer knows of none. */
  leader: PeerId;
  /** The number of ticks since the election timer was last restarted. */
  electionElapsed: number;
  /** The shortest election timeout, in ticks. */
  electionTick: number;
  /** True if the election is part of a leadership transfer. */
  transfer: boolean;
}> = {
  id: 'raft/vote-stickiness',
  paper: 'Raft thesis §4.2.3',
  source: 'raft-rs src/raft.rs step',
  holds: ({ checkQuorum, leader, electionElapsed, electionTick, transfer }) =>
    transfer || !checkQuorum || leader === 0 || electionElapsed >= electionTick,
  off: () => true,
  writable: {
    checkQuorum: 'boolean',
    transfer: 'boolean',
    leader: 'number',
    electionElapsed: 'number',
    electionTick: 'number',
  },
};

/**
 * A peer votes for a candidate of lower priority only if that candidate has a longer log. This keeps leaders on the
 * preferred peers, without blocking an election while those peers are behind.
 */
export const votePriority: Rule<{
  /** The candidate's priority. A peer with a higher number is preferred as leader. */
  priority: number;
  /** The voter's own priority. */
  mine: number;
  /** The index of the candidate's last entry. */
  index: number;
  /** The index of the voter's last entry. */
  myIndex: number;
}> = {
  id: 'raft/vote-priority',
  source: 'raft-rs src/raft.rs step',
  holds: ({ priority, mine, index, myIndex }) => index > myIndex || priority >= mine,
  off: () => true,
  writable: { priority: 'number', mine: 'number', index: 'number', myIndex: 'number' },
};

/**
 * A candidate counts only the first response from each voter. The network can deliver a message twice, and a vote that
 * counted twice could elect a leader without a majority.
 */
export const voteCountOnce: Rule<{
  from: PeerId;
  /** True if this voter has already responded in this election. */
  counted: boolean;
}> = {
  id: 'raft/vote-count-once',
  source: 'raft-rs src/tracker.rs record_vote',
  holds: ({ counted }) => !counted,
  off: () => true,
  mutation: 'mut:M12',
  writable: { from: 'number', counted: 'boolean' },
};

/**
 * Only a voter may start an election. A learner may still be catching up, and a removed peer no longer belongs to the
 * group, so neither should lead it.
 */
export const campaignVoter: Rule<{
  /** True if this peer is a voter in the configuration that it has applied. */
  promotable: boolean;
}> = {
  id: 'raft/campaign-voter',
  source: 'raft-rs src/raft.rs tick_election',
  holds: ({ promotable }) => promotable,
  off: () => true,
  writable: { promotable: 'boolean' },
};

/**
 * A leader tells its chosen successor to start an election only when that peer has the whole log. With a shorter log,
 * the successor could depose the leader and then lose the election.
 */
export const transferCaughtUp: Rule<{
  /** The last index that the successor has acknowledged. */
  matched: number;
  /** The index of the leader's last entry. */
  lastIndex: number;
}> = {
  id: 'raft/transfer-caught-up',
  paper: 'Raft thesis §3.10',
  source: 'raft-rs src/raft.rs handle_transfer_leader',
  holds: ({ matched, lastIndex }) => matched === lastIndex,
  off: () => true,
  writable: { matched: 'number', lastIndex: 'number' },
};

/**
 * Before a peer raises its term, it asks the voters whether it could win. Raft is safe without this step, but a peer
 * that was cut off would return with a higher term and force a needless election.
 */
export const preVoteFirst: Procedure = {
  id: 'mut:D2',
  paper: 'Raft thesis §9.6',
  source: 'raft-rs src/raft.rs hup',
};

/**
 * Each peer picks its election timeout at random, so that one of them usually wins before the others start. Equal
 * timeouts are safe, but they can split the vote again and again.
 */
export const randomizeTimeout: Procedure = {
  id: 'mut:D3',
  paper: 'Raft §5.2',
  source: 'raft-rs src/raft.rs reset_randomized_election_timeout',
};
