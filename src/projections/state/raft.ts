// One replica of a Region on one store: role, term, timer, votes, log, disk, and the progress that a leader keeps.

import type { Micros, NodeId, PeerId, RegionId } from '../../tikv/ids.ts';
import type { Majority, Membership } from './membership.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { ResolvedTsEvent } from '../../tikv/resolved-ts/event.ts';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The role that each of these events gives a replica. */
export const ROLE_AFTER = {
  'raft/became-leader': 'leader',
  'raft/became-follower': 'follower',
  'raft/became-candidate': 'candidate',
  'raft/became-pre-candidate': 'pre-candidate',
} as const;

/** What a store is to a Region. */
export type ReplicaState =
  | 'down'
  /** The store runs, but has not opened its replicas. */
  | 'starting'
  | 'absent'
  /** The replica waits for its first snapshot. */
  | 'empty'
  | 'learner'
  | 'follower'
  | 'candidate'
  | 'leader'
  /** It leads, but takes no writes while it hands its leadership over. */
  | 'transferring';

export interface Replica {
  readonly store: NodeId;
  readonly region: RegionId;
  readonly peer: PeerId;
  /** The Region as this replica knows it: a split or a change of members reaches each at its own time. Null before it knows. */
  readonly described: Region | null;
  readonly role: Role;
  /** Since when it has this role. */
  readonly since: Micros;
  /** False for one that a message has made and that has had no snapshot yet. */
  readonly initialized: boolean;
  readonly term: number;
  /** The peer that got this replica's vote in `term`, 0 for none; and its store. */
  readonly vote: PeerId;
  readonly votedFor: NodeId | null;
  /** The leader that it knows, 0 for none; and its store. */
  readonly leaderId: PeerId;
  readonly leader: NodeId | null;
  readonly timer: ElectionTimer | null;
  /** Asleep with its Region, nobody's timer runs and no leader speaks; or awake, since then; 0: it never slept. */
  readonly sleep: { readonly asleep: boolean; readonly since: Micros };
  /** Only while it asks for votes. */
  readonly campaign: Campaign | null;
  /** Who votes, as it has applied it. */
  readonly members: Membership;
  readonly log: LogWindow;
  /** The log is on this replica's disk up to and including this index. */
  readonly persistedIndex: number;
  readonly commit: number;
  readonly applied: number;
  /** What a power loss at this moment would leave. */
  readonly disk: DurableState;
  /** Terms and votes on their way to the disk, by the number of the write. */
  readonly hardStates: readonly {
    readonly write: number;
    readonly term: number;
    readonly vote: PeerId;
  }[];
  /** One line per other peer. A leader keeps it up to date; after its death it is what the leader last knew. */
  readonly progress: readonly PeerProgress[];
  /** When a word of its leader last arrived (a heartbeat or an append). */
  readonly heardAt: Micros | null;
  /** Until when it may answer reads alone, on its own clock. Only of a leader. */
  readonly lease: { state: 'valid' | 'suspect'; until: Micros } | null;
  /** It may answer stale reads up to this timestamp. 0 means none. */
  readonly safeTs: number;
  /** Its last attempt, as a leader, to resolve a timestamp. */
  readonly round: { readonly at: Micros; readonly outcome: ResolvedTsEvent } | null;
  /** The last term that it led by force, in an unsafe recovery. */
  readonly forcedTerm?: number;
  /** As the leader, it is handing its leadership over. */
  readonly isTransferring?: boolean;
  /** Only while it is frozen: the target of its merge. */
  readonly mergingInto?: RegionId | undefined;
  /** The snapshot that is coming in, and how many of its chunks have come. */
  readonly arriving: { index: number; chunk: number; chunks: number } | null;
  /** The snapshot that it is taking in, and how far that is. */
  readonly installing: { stage: 'kv' | 'raft' | 'data'; index: number } | null;
}

/**
 * `ticks` without a leader start an election; `elapsed` of them had passed at `setAt`. While the replica leads, the same
 * counter ends in a look whether a quorum still answers.
 */
export interface ElectionTimer {
  readonly setAt: Micros;
  /** When it had been set the time before, and when it would have ended then. */
  readonly before: Micros;
  readonly ended: Micros;
  /** The randomized time-out. */
  readonly ticks: number;
  readonly elapsed: number;
  readonly tickMicros: Micros;
  /** When it ends if nothing resets it. */
  readonly endsAt: Micros;
}

/** `coming`: asked, not answered. `own` is the candidate's vote for itself. */
export type VoteAnswer = 'own' | 'granted' | 'refused' | 'coming';

export interface Campaign {
  /** A pre-vote asks whether an election could be won; it changes no term. */
  readonly kind: 'pre-vote' | 'vote';
  /** The term that it would lead. */
  readonly term: number;
  readonly startedAt: Micros;
  /** One line per voter, in the order of stores. */
  readonly votes: readonly { peer: PeerId; store: NodeId; answer: VoteAnswer }[];
  /** The sets of voters that have to agree: two while the configuration is joint. */
  readonly majorities: readonly Majority[];
}

export interface LogEntry {
  readonly index: number;
  readonly term: number;
  readonly digest: number;
  readonly content: EntryContent;
}

/** The end of the log: `entries` holds firstKept … lastIndex without a gap; what stands before is not kept here. */
export interface LogWindow {
  /** The first index that the replica's log still has. */
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly firstKept: number;
  readonly entries: readonly LogEntry[];
  /** Entries that a conflict took out last, and when; for showing. */
  readonly removed: { at: Micros; from: number; entries: readonly LogEntry[] } | null;
}

/** The newest entries kept per replica. */
export const LOG_WINDOW = 512;

export interface DurableState {
  readonly term: number;
  readonly vote: PeerId;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

export interface PeerProgress {
  readonly peer: PeerId;
  readonly store: NodeId;
  readonly matched: number;
  readonly next: number;
  readonly state: 'probe' | 'replicate' | 'snapshot';
  readonly inflight: number;
  readonly paused: boolean;
  /** The index of the snapshot on its way, 0 for none. */
  readonly pendingSnapshot: number;
  /** Heard from since the leader last looked whether a quorum still answers. */
  readonly recentActive: boolean;
}
