// Defines the state of one replica: its role, term, election timer, votes, log, durable state and replication progress.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, NodeId, PeerId, RegionId } from '../../tikv/ids.ts';
import type { Majority, RegionMembers } from './membership.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { ResolvedTsEvent } from '../../tikv/resolved-ts/event.ts';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** A store's state with respect to one Region. */
export type ReplicaState =
  | 'down'
  /** The store is running, but has not opened its replicas yet. */
  | 'starting'
  | 'absent'
  /** The replica is waiting for its first snapshot. */
  | 'empty'
  | 'learner'
  | 'follower'
  | 'candidate'
  | 'leader'
  /** The replica is the leader, but accepts no writes while it transfers leadership. */
  | 'transferring';

export interface Replica {
  readonly store: NodeId;
  readonly region: RegionId;
  readonly peer: PeerId;
  /**
   * The Region as this replica knows it, since each replica applies splits and membership changes at its own pace. Null
   * until it is known.
   */
  readonly described: Region | null;
  readonly role: Role;
  /** When the replica took on this role. */
  readonly since: Micros;
  /** False for a replica that was created by a message and has not received a snapshot yet. */
  readonly initialized: boolean;
  readonly term: number;
  /** The peer that this replica voted for in `term` (0 for none), and that peer's store. */
  readonly vote: PeerId;
  readonly votedFor: NodeId | null;
  /** The known leader (0 for none), and that leader's store. */
  readonly leaderId: PeerId;
  readonly leader: NodeId | null;
  readonly timer: ElectionTimer | null;
  /** Whether the Region is hibernating (no timers or heartbeats), and since when. `since` is 0 if it never has. */
  readonly sleep: { readonly asleep: boolean; readonly since: Micros };
  /** Set only while the replica is requesting votes. */
  readonly campaign: Campaign | null;
  /** The membership that this replica has applied. */
  readonly members: RegionMembers;
  readonly log: LogWindow;
  /** The highest log index on this replica's disk. */
  readonly persistedIndex: number;
  readonly commit: number;
  readonly applied: number;
  /** The state that would survive a power loss right now. */
  readonly disk: DurableState;
  /** Terms and votes that are being written to disk, each with its write number. */
  readonly hardStates: readonly {
    readonly write: number;
    readonly term: number;
    readonly vote: PeerId;
  }[];
  /** Each other peer's replication progress. Only a leader updates it, and the last values remain after the leader dies. */
  readonly progress: readonly PeerProgress[];
  /** When the last heartbeat or append arrived from the leader. */
  readonly heardAt: Micros | null;
  /** A leader's lease for local reads. `until` is on the leader's own clock. */
  readonly lease: { state: 'valid' | 'suspect'; until: Micros } | null;
  /** The replica may serve stale reads up to this timestamp. Zero means that it may serve none. */
  readonly safeTs: number;
  /** The replica's last attempt as leader to resolve a timestamp. */
  readonly round: { readonly at: Micros; readonly outcome: ResolvedTsEvent } | null;
  /** The last term in which the replica was a force leader during an unsafe recovery. */
  readonly forcedTerm?: number;
  /** The replica is transferring its leadership. */
  readonly isTransferring?: boolean;
  /** The merge target. Set only while the replica is frozen. */
  readonly mergingInto?: RegionId | undefined;
  /** The incoming snapshot, and how many of its chunks have arrived. */
  readonly arriving: { index: number; chunk: number; chunks: number } | null;
  /** The snapshot being installed, and the current stage. */
  readonly installing: { stage: 'kv' | 'raft' | 'data'; index: number } | null;
}

/**
 * An election starts after `ticks` ticks without a leader, of which `elapsed` had passed at `setAt`. On a leader, the
 * same counter triggers the quorum check.
 */
export interface ElectionTimer {
  readonly setAt: Micros;
  /** When the timer was previously set, and when that earlier timeout would have expired. */
  readonly before: Micros;
  readonly ended: Micros;
  /** The randomized timeout. */
  readonly ticks: number;
  readonly elapsed: number;
  readonly tickMicros: Micros;
  /** When the timer expires unless it is reset. */
  readonly endsAt: Micros;
}

/** `coming` means that the vote was requested but has not arrived. `own` is the candidate's vote for itself. */
export type VoteAnswer = 'own' | 'granted' | 'refused' | 'coming';

export interface Campaign {
  /** The kind of campaign. A pre-vote only asks whether an election could be won, and does not change the term. */
  readonly kind: 'pre-vote' | 'vote';
  /** The term that the candidate would lead. */
  readonly term: number;
  readonly startedAt: Micros;
  /** Set if the old leader told this replica to take over, which its vote requests show. */
  readonly isTransfer?: true;
  /** One entry per voter, in store order. */
  readonly votes: readonly { peer: PeerId; store: NodeId; answer: VoteAnswer }[];
  /** The sets of voters that have to agree. There are two in a joint configuration. */
  readonly majorities: readonly Majority[];
}

/** Keys with their new values. A null value is a delete. */
export type Writes = readonly (readonly [key: Bytes, value: Bytes | null])[];

/** What the journal says about an entry, and the writes of a one-phase commit, which the fold adds if it knows them. */
export type LoggedContent = EntryContent & { readonly onePhase?: Writes };

export interface LogEntry {
  readonly index: number;
  readonly term: number;
  readonly digest: number;
  readonly content: LoggedContent;
}

/** The tail of the log. `entries` holds `firstKept` through `lastIndex` without gaps, and earlier entries are not kept. */
export interface LogWindow {
  /** The first index that the replica's log still has. */
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly firstKept: number;
  readonly entries: readonly LogEntry[];
  /** The entries last removed by a conflict, and when, for display. */
  readonly removed: { at: Micros; from: number; entries: readonly LogEntry[] } | null;
}

/** The number of recent entries kept per replica. */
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
  /** The index of the snapshot in transit, or 0 for none. */
  readonly pendingSnapshot: number;
  /** Whether the peer has responded since the leader's last quorum check. */
  readonly recentActive: boolean;
}
