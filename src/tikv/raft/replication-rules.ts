// The replication rules: which entries a follower accepts, and when an entry is committed.

import type { Procedure, Rule } from '../rules/rule.ts';
import { FIT } from './exercise-questions.ts';

/**
 * A leader may commit an entry once more than half of the voters have it on disk. Any two majorities share a voter, so
 * every later election involves a peer that has the entry. In a joint configuration, this must hold for both the old
 * and the new voters.
 */
export const commitQuorum: Rule<{
  /** The number of voters that are known to have the entry on disk. */
  holders: number;
  /** The number of voters in the Raft group, including any that are down. */
  voters: number;
  /** True if the entry is on the leader's own disk. */
  leaderHasIt: boolean;
}> = {
  id: 'raft/commit-quorum',
  paper: 'Raft §5.3',
  source: 'raft-rs src/quorum/majority.rs committed_index',
  holds: ({ holders, voters }) => holders > voters / 2,
  off: ({ holders, voters, leaderHasIt }) => holders > voters / 2 || leaderHasIt,
  mutation: 'mut:M10',
  // This variant commits with exactly half of the voters. Any half overlaps every majority that could elect a leader,
  // so the variant is safe as long as the voters do not change.
  variants: { 'mut:D5': ({ holders, voters }) => holders >= voters / 2 },
  exercise: { name: 'commit' },
};

/**
 * A leader commits an entry by counting its copies only if the entry is from the leader's own term. An older entry can
 * still be overwritten by another leader, even when a majority has it. It becomes committed together with the first
 * entry of the current term.
 */
export const commitCurrentTerm: Rule<{
  index: number;
  /** The term of the entry that the leader wants to commit. */
  entryTerm: number;
  /** The leader's current term. */
  term: number;
}> = {
  id: 'raft/commit-current-term',
  paper: 'Raft §5.4.2',
  source: 'raft-rs src/raft_log.rs maybe_commit',
  holds: ({ entryTerm, term }) => entryTerm === term,
  off: () => true,
  mutation: 'mut:M03',
  writable: { index: 'number', entryTerm: 'number', term: 'number' },
  exercise: { name: 'commit' },
};

/**
 * A peer accepts entries only from a leader whose term is at least its own. A leader of an older term may have been
 * replaced, and its entries could overwrite those of its successor.
 */
export const appendTerm: Rule<{
  /** The term in the message that has arrived. */
  messageTerm: number;
  /** This peer's current term. */
  term: number;
}> = {
  id: 'raft/append-term',
  paper: 'Raft §5.1',
  source: 'raft-rs src/raft.rs step',
  holds: ({ messageTerm, term }) => messageTerm >= term,
  off: () => true,
  mutation: 'mut:M09',
  writable: { messageTerm: 'number', term: 'number' },
  exercise: { name: 'accept' },
};

/**
 * A follower accepts new entries only if it has the entry just before them, with the same term as in the leader's log.
 * Because every append is checked in this way, two logs that agree on one entry also agree on all earlier ones.
 */
export const appendMatch: Rule<{
  /** The index of the entry just before the new ones in the leader's log. */
  index: number;
  /** The term of the leader's entry at `index`. */
  logTerm: number;
  /** The term of the follower's entry at `index`, or 0 if it has none. */
  myTerm: number;
  /** The index of the follower's last entry. */
  lastIndex: number;
}> = {
  id: 'raft/append-match',
  paper: 'Raft §5.3',
  source: 'raft-rs src/raft_log.rs maybe_append',
  holds: ({ index, logTerm, myTerm, lastIndex }) => index <= lastIndex && logTerm === myTerm,
  off: ({ index, lastIndex }) => index <= lastIndex,
  mutation: 'mut:M07',
  writable: { index: 'number', logTerm: 'number', myTerm: 'number', lastIndex: 'number' },
  exercise: FIT,
};

/**
 * A follower deletes the end of its log only if one of its entries conflicts with the leader's. Messages can arrive
 * out of order, and a late append must not remove newer entries that the follower has already acknowledged.
 */
export const appendTruncate: Rule<{
  /**
   * The index of the first entry in the message that is missing or different in the follower's log, or 0 if all match.
   */
  conflict: number;
  /** The index of the last entry in the message. */
  lastNew: number;
  /** The index of the follower's last entry. */
  lastIndex: number;
}> = {
  id: 'raft/append-truncate',
  paper: 'Raft §5.3',
  source: 'raft-rs src/raft_log.rs maybe_append',
  holds: ({ conflict, lastIndex }) => conflict !== 0 && conflict <= lastIndex,
  off: () => true,
  mutation: 'mut:M08',
  writable: { conflict: 'number', lastNew: 'number', lastIndex: 'number' },
  exercise: { name: 'truncate' },
};

/**
 * A follower adopts the leader's commit index only if the append reaches that far. Otherwise it commits up to the end
 * of the append, because any later entries in its log may be left over from another leader.
 */
export const appendCommitBound: Rule<{
  /** The leader's commit index. */
  commit: number;
  /** The index of the last entry in the message. */
  lastNew: number;
}> = {
  id: 'raft/append-commit-bound',
  paper: 'Raft Figure 2',
  source: 'raft-rs src/raft_log.rs maybe_append',
  holds: ({ commit, lastNew }) => commit <= lastNew,
  off: () => true,
  writable: { commit: 'number', lastNew: 'number' },
};

/**
 * A heartbeat carries the leader's full commit index only if the follower's log is known to match that far. A follower
 * does not compare logs when it gets a heartbeat, so it could otherwise commit another leader's entries.
 */
export const heartbeatCommitBound: Rule<{
  /** The leader's commit index. */
  committed: number;
  /** The last index that the follower has acknowledged. */
  matched: number;
}> = {
  id: 'raft/heartbeat-commit-bound',
  source: 'raft-rs src/raft.rs send_heartbeat',
  holds: ({ committed, matched }) => committed <= matched,
  off: () => true,
  writable: { committed: 'number', matched: 'number' },
};

/**
 * A follower accepts a snapshot only if it covers everything that the follower has committed. A snapshot replaces the
 * log, so an older one would undo committed entries.
 */
export const snapshotNewer: Rule<{
  /** The index of the last entry that the snapshot covers. */
  index: number;
  /** The follower's commit index. */
  committed: number;
}> = {
  id: 'raft/snapshot-newer',
  source: 'raft-rs src/raft.rs restore',
  holds: ({ index, committed }) => index >= committed,
  off: () => true,
  writable: { index: 'number', committed: 'number' },
};

/**
 * A new leader assumes that each follower has its whole log, and backs up when a follower rejects an append. Starting at
 * an earlier index is just as safe, but resends entries that the follower probably has.
 */
export const probeFromLogEnd: Procedure = {
  id: 'mut:D1',
  paper: 'Raft §5.3',
  source: 'raft-rs src/raft.rs reset',
};

/**
 * A follower responds to each heartbeat immediately. A late response slows down reads that wait for it, but is safe,
 * because the network could have delayed it just as long.
 */
export const answerHeartbeatAtOnce: Procedure = {
  id: 'mut:D4',
  source: 'raft-rs src/raft.rs handle_heartbeat',
};

/**
 * A leader sends a snapshot if the next entry that a follower needs is no longer in its log. Logs are compacted so that
 * they do not grow forever, and a snapshot of the data includes the effect of every deleted entry.
 */
export const needsSnapshot: Rule<{
  /** The index of the next entry to send to the follower. */
  nextIndex: number;
  /** The index of the oldest entry that is still in the leader's log. */
  firstIndex: number;
}> = {
  id: 'raft/needs-snapshot',
  paper: 'Raft §7',
  source: 'raft-rs src/raft.rs maybe_send_append',
  holds: ({ nextIndex, firstIndex }) => nextIndex < firstIndex,
};
