// The persistence rules: what a peer must have on disk before other peers may rely on it.

import type { PeerId } from '../ids.ts';
import type { Rule } from '../rules/rule.ts';
import type { MessageType } from './message.ts';

/**
 * This rule holds if a message may be sent without waiting for the disk. That is true only for a leader whose term and
 * vote are already on disk. Other peers must wait, because their votes and acknowledgments have to survive a power loss.
 * For a message that has to wait, `raftstore/persisted-before-send` decides when the wait is over.
 */
export const persistBeforeSend: Rule<{
  /** The type of the Raft message. */
  message: MessageType;
  /** True if this peer considers itself the leader. */
  leader: boolean;
  /** True if a new term or vote has not reached the disk yet. */
  hardStateChanged: boolean;
}> = {
  id: 'raft/persist-before-send',
  paper: 'Raft thesis §10.2.1',
  source: 'raft-rs src/raw_node.rs ready',
  holds: ({ leader, hardStateChanged }) => leader && !hardStateChanged,
  off: () => true,
  variants: {
    'mut:M06': ({ message, leader, hardStateChanged }) =>
      message === 'MsgAppendResponse' || (leader && !hardStateChanged),
  },
  writable: { message: 'text', leader: 'boolean', hardStateChanged: 'boolean' },
};

/**
 * A leader counts its own copy of an entry only when that copy is on disk. Otherwise, after a power loss, fewer than a
 * majority of the voters might have a committed entry.
 */
export const leaderCountsPersisted: Rule<{
  /** The index of the entry that the leader would count. */
  index: number;
  /** The index of the last entry on the leader's disk. */
  persisted: number;
}> = {
  id: 'raft/leader-counts-persisted',
  paper: 'Raft thesis §10.2.1',
  source: 'raft-rs src/raft.rs on_persist_entries',
  holds: ({ index, persisted }) => index <= persisted,
  off: () => true,
  variants: { 'mut:M06': () => true },
  writable: { index: 'number', persisted: 'number' },
};

/**
 * A write must be synced if it contains a new term or vote, entries, or a snapshot, because a power cut erases
 * whatever is only in the cache. A new commit index needs no sync, since the peer can learn it again.
 */
export const mustSync: Rule<{
  /** True if the term or the vote has changed. */
  hardState: boolean;
  /** The number of log entries in the write. */
  entries: number;
  /** True if the write contains a snapshot. */
  snapshot: boolean;
}> = {
  id: 'raft/must-sync',
  paper: 'Raft thesis §3.8',
  source: 'raft-rs src/raw_node.rs ready',
  holds: ({ hardState, entries, snapshot }) => hardState || entries > 0 || snapshot,
  off: () => false,
  variants: { 'mut:M06': ({ hardState, snapshot }) => hardState || snapshot },
  writable: { hardState: 'boolean', snapshot: 'boolean', entries: 'number' },
};

/**
 * A peer writes its vote to disk whenever the vote changes. If it forgot the vote in a restart, it could vote for a
 * second candidate in the same term, and both could win.
 */
export const persistVote: Rule<{
  /** The id of the candidate that this peer voted for in its current term, or 0 if it has not voted. */
  vote: PeerId;
  /** The vote that is stored for the current term, or 0 if there is none. */
  stored: PeerId;
}> = {
  id: 'raft/persist-vote',
  paper: 'Raft thesis §3.8',
  source: 'raft-rs src/raw_node.rs ready',
  holds: ({ vote, stored }) => vote !== stored,
  off: () => false,
  mutation: 'mut:M04',
  writable: { vote: 'number', stored: 'number' },
};

/**
 * A peer writes its term to disk whenever the term changes. If it restarted in an older term, it could vote twice, or
 * accept entries from a leader that has been replaced.
 */
export const persistTerm: Rule<{
  /** This peer's current term. */
  term: number;
  /** The term that this peer last saved. */
  stored: number;
}> = {
  id: 'raft/persist-term',
  paper: 'Raft thesis §3.8',
  source: 'raft-rs src/raw_node.rs ready',
  holds: ({ term, stored }) => term !== stored,
  off: () => false,
  mutation: 'mut:M05',
  writable: { term: 'number', stored: 'number' },
};
