// The events that a Raft peer reports to the journal. They are plain data, and a peer behaves the same whether or not
// it collects them.

import type { Bytes } from '../../base/bytes.ts';
import type { Verdict } from '../rules/rule.ts';
import type { ConfState, MessageType } from './message.ts';
import type { ProgressState } from './progress.ts';

export interface LoggedEntry {
  readonly index: number;
  readonly term: number;
  /** A 32-bit hash of the entry's content. */
  readonly digest: number;
}

/** The reason why a commit index advanced. */
export type CommitBasis =
  | 'quorum'
  | 'leader'
  | 'vote'
  | 'snapshot'
  | 'read-index'
  | 'force'
  | 'merge';

export type RaftEvent = Happening & { readonly region: number };

type Happening =
  // Elections
  /** A peer became a follower. `leader` is the leader’s peer id, or 0 if it knows none. */
  | { readonly type: 'raft/became-follower'; readonly term: number; readonly leader: number }
  /** A peer began to ask for pre-votes. */
  | { readonly type: 'raft/became-pre-candidate'; readonly term: number }
  /** A peer raised its term and began to ask for votes. */
  | { readonly type: 'raft/became-candidate'; readonly term: number }
  /** A peer won the election. */
  | { readonly type: 'raft/became-leader'; readonly term: number; readonly lastIndex: number }
  /** A peer was not allowed to start an election. */
  | { readonly type: 'raft/campaign-refused'; readonly term: number; readonly verdict: Verdict }
  /** A peer granted or rejected a vote, or a pre-vote if `pre` is true. */
  | {
      readonly type: 'raft/voted';
      readonly candidate: number;
      readonly term: number;
      readonly pre: boolean;
      readonly granted: boolean;
      readonly verdicts: readonly Verdict[];
    }
  /** A peer ignored a vote request. */
  | {
      readonly type: 'raft/vote-ignored';
      readonly candidate: number;
      readonly term: number;
      readonly pre: boolean;
      readonly verdict: Verdict;
    }
  /** A candidate got an answer to its vote request. */
  | {
      readonly type: 'raft/vote-received';
      readonly from: number;
      readonly term: number;
      readonly pre: boolean;
      readonly granted: boolean;
      readonly verdict: Verdict;
    }
  /** The election timer was reset, or its timeout was changed. Both values are in ticks. */
  | {
      readonly type: 'raft/timeout-set';
      readonly randomizedElectionTimeout: number;
      readonly electionElapsed: number;
    }
  /** A peer ignored a message from an older term. */
  | {
      readonly type: 'raft/stale-ignored';
      readonly from: number;
      readonly message: MessageType;
      readonly messageTerm: number;
      readonly term: number;
      /** Whether the peer replied with the newer term. */
      readonly answered: boolean;
    }
  // The log
  /** A peer appended entries to its log. */
  | {
      readonly type: 'raft/appended';
      /** The index of the first entry. */
      readonly from: number;
      readonly entries: readonly LoggedEntry[];
    }
  /** A follower deleted conflicting entries, starting at the index `from`. */
  | { readonly type: 'raft/truncated'; readonly from: number }
  /** A follower rejected an append because the preceding entry does not match its log. */
  | {
      readonly type: 'raft/append-rejected';
      readonly leader: number;
      readonly index: number;
      readonly hint: number;
      readonly hintTerm: number;
      readonly verdict: Verdict;
    }
  /** Raft learned that its log is durable up to this entry. */
  | { readonly type: 'raft/persisted'; readonly index: number; readonly term: number }
  /** A peer’s commit index advanced. */
  | {
      readonly type: 'raft/committed';
      readonly index: number;
      readonly term: number;
      readonly by: CommitBasis;
      readonly verdicts: readonly Verdict[];
    }
  /** A majority has an entry, but the leader may not commit it yet. */
  | { readonly type: 'raft/commit-held'; readonly index: number; readonly verdict: Verdict }
  /** A peer dropped a proposal. */
  | { readonly type: 'raft/proposal-dropped'; readonly reason: ProposalDropReason }
  /** The leader’s view of a peer changed. */
  | {
      readonly type: 'raft/progress-changed';
      readonly peer: number;
      readonly matched: number;
      readonly nextIdx: number;
      readonly state: ProgressState;
      readonly paused: boolean;
      readonly inflight: number;
      /** The index of the snapshot in flight, or 0. */
      readonly pendingSnapshot: number;
      /** Whether the leader has heard from the peer since the last quorum check. */
      readonly recentActive: boolean;
    }
  // Reads
  /** The leader got a ReadIndex request, and must confirm that it is still the leader. */
  | {
      readonly type: 'raft/read-index-requested';
      readonly from: number;
      readonly ctx: Bytes;
      readonly index: number;
    }
  /** The leader confirmed a read at this index. */
  | {
      readonly type: 'raft/read-index-confirmed';
      readonly from: number;
      readonly ctx: Bytes;
      readonly index: number;
      readonly verdict: Verdict;
    }
  /** A peer dropped a ReadIndex request. */
  | {
      readonly type: 'raft/read-index-dropped';
      readonly from: number;
      readonly ctx: Bytes;
      readonly reason: 'no-leader' | 'not-leader' | 'own-term' | 'role-changed';
    }
  // Membership
  /** A peer applied a membership change. */
  | { readonly type: 'raft/conf-changed'; readonly confState: ConfState }
  /** The leader refused a proposed membership change. */
  | {
      readonly type: 'raft/conf-change-refused';
      readonly index: number;
      readonly verdict: Verdict;
    }
  // Snapshots
  /** The leader sent a snapshot to a peer. */
  | {
      readonly type: 'raft/snapshot-sent';
      readonly to: number;
      readonly index: number;
      readonly term: number;
    }
  /** The leader could not send a snapshot yet. */
  | {
      readonly type: 'raft/snapshot-postponed';
      readonly to: number;
      readonly reason: 'peer-not-active' | 'not-ready';
    }
  /** A follower replaced its log with a snapshot. */
  | { readonly type: 'raft/snapshot-restored'; readonly index: number; readonly term: number }
  /** A peer ignored a snapshot. */
  | {
      readonly type: 'raft/snapshot-ignored';
      readonly index: number;
      readonly term: number;
      readonly reason: 'older' | 'not-member' | 'not-follower' | 'log-has-it';
    }
  /** The leader learned whether a snapshot was delivered. */
  | {
      readonly type: 'raft/snapshot-reported';
      readonly peer: number;
      readonly status: 'Finish' | 'Failure';
    }
  /** A follower asked the leader for a snapshot. */
  | { readonly type: 'raft/snapshot-requested'; readonly index: number }
  // Leader transfer
  /** The leader started a leadership transfer. */
  | { readonly type: 'raft/transfer-started'; readonly to: number; readonly verdict: Verdict }
  /** The leader told the target of a transfer to start an election now. */
  | { readonly type: 'raft/transfer-timeout-now-sent'; readonly to: number }
  /** A leadership transfer was aborted. */
  | {
      readonly type: 'raft/transfer-aborted';
      readonly to: number;
      readonly reason: 'superseded' | 'timed-out' | 'removed' | 'role-changed';
    }
  /** A peer ignored a request to transfer leadership. */
  | {
      readonly type: 'raft/transfer-ignored';
      readonly to: number;
      readonly reason: 'unknown' | 'learner' | 'already-leader' | 'already-running' | 'no-leader';
    };

export type ProposalDropReason =
  | 'no-leader'
  | 'candidate'
  | 'removed'
  | 'transferring'
  | 'uncommitted-limit'
  | 'forwarding-disabled'
  | 'malformed';
