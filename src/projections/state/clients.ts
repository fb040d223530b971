// Defines the state of each client in the world: its Region cache, its operations, and their calls and outcomes.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { BackoffKind } from '../../tikv/client/backoff.ts';
import type { CallError } from '../../tikv/client/failure.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { Load } from '../../tikv/client/load.ts';
import type { ClientOutcome, ClientRequest } from '../../tikv/client/request.ts';
import type { StoreRequest } from '../../tikv/client/wait.ts';
import type { RegionError } from '../../tikv/raftstore/message.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { TxnRequest } from '../../tikv/txn/request.ts';
import type { ReplicaState } from './raft.ts';
import type { ReadDetails } from './read-details.ts';

export interface ClientState {
  readonly node: NodeId;
  /** The client's Region cache, which may be stale. */
  readonly cache: Readonly<Record<RegionId, ClientCacheEntry>>;
  /** When PD last answered one of the client's Region lookups. Reset when the client restarts. */
  readonly askedPdAt?: Micros | null;
  /** Operations that have not ended, oldest first. */
  readonly open: readonly Operation[];
  /** The most recently ended operations, oldest first. */
  readonly ended: readonly Operation[];
  /** The background workload that the client runs, or null if there is none. */
  readonly load: { load: Load; since: Micros } | null;
  /** The commit step at which the client will be killed during its next commit, or null if no kill is planned. */
  readonly trap: CommitStep | null;
  /** The operations that have chosen a store at this instant. Their calls go out in this order. */
  readonly routed?: { readonly at: Micros; readonly ops: readonly number[] };
  readonly pending?: PendingWork;
}

/**
 * The calls, backoffs and locks that a client's transactions are waiting on, even after their operations have ended.
 * Generated workloads and transaction heartbeats are excluded.
 */
export interface PendingWork {
  readonly calls: readonly PendingCall[];
  /** The end time of each backoff, except those caused by a lock. */
  readonly backoffs: readonly { readonly op: number; readonly until: Micros }[];
  readonly locks: readonly BlockingLock[];
  /** The operation that was last active, and when. A Region lookup carries no operation ID, so it is matched by time. */
  readonly active: { readonly op: number; readonly at: Micros } | null;
}

export interface PendingCall {
  readonly call: number;
  readonly to: NodeId;
  readonly op: number;
  /** The request, or null for a Region lookup. */
  readonly request: TxnRequest | null;
  readonly sentAt: Micros;
  readonly timesOutAt: Micros;
}

/** Another transaction's lock that an open operation has encountered. */
export interface BlockingLock {
  readonly key: Bytes;
  readonly lockTs: number;
  /** The latest call that encountered the lock. */
  readonly by: PendingCall;
  /** The reason for the wait. Null until the client has checked the lock's primary or a store has queued the call. */
  readonly found: 'alive' | 'no-primary' | null;
  /** When a store last queued the request for a pessimistic lock. */
  readonly queuedAt: Micros | null;
}

export interface ClientCacheEntry {
  readonly region: Region;
  readonly leader: NodeId | null;
  readonly since: Micros;
}

/** A key that a read did not see because it is in the other key space (raw or transactional), with its value there. */
export type UnseenPair = readonly [key: Bytes, value: Bytes];

/** Records that a read, or part of one, was served by a different store or read path than requested. */
export interface ReadFallback {
  readonly store: NodeId;
  readonly region: RegionId;
  /** The store that was meant to serve the read. */
  readonly asked: NodeId;
  readonly why:
    | 'no-lease'
    | 'no-replica'
    | 'uncached'
    | 'unavailable'
    | 'not-ready'
    | 'locked'
    | 'starting'
    | 'empty';
  /** Set if another store served the read, but by the requested read path. */
  readonly isSamePath?: true;
  /** The other stores that served a part of the read. */
  readonly others?: readonly NodeId[];
}

export type ServedPath = 'local' | 'read-index' | 'replica' | 'stale';

/** A call that a read made to fetch its keys, as opposed to one that resolves locks. */
export interface ReadCall {
  readonly call: number;
  readonly store: NodeId;
  readonly region: RegionId;
  /** For a scan, the key at which this call begins. */
  readonly keys: readonly Bytes[];
  readonly isStale: boolean;
  /** The Region epoch version in the request. */
  readonly version: number;
  /** The read path that the store used, if it served the read. */
  readonly path?: ServedPath;
  /** The replica's state when it responded, and the content of the response, which the client may never have received. */
  readonly state?: ReplicaState;
  readonly error?: RegionError;
  readonly hasMetLock?: boolean;
}

/** A cause of an operation's outcome that the client could not see. */
export type HiddenCause =
  /** An unsafe recovery lost one of the transaction's locks, or the last write to a key that the operation read. */
  | { readonly type: 'lost-lock' | 'lost-write'; readonly key: Bytes; readonly loss: LostEntry }
  /** The operation's Region was in an unsafe recovery. With `hasFailed`, the recovery left it without a leader. */
  | { readonly type: 'recovery'; readonly hasFailed: boolean }
  /** A plain write on a transactional key never got its timestamp. */
  | { readonly type: 'no-timestamp' }
  | { readonly type: 'hung-disk'; readonly stores: readonly NodeId[] };

/** An entry lost in an unsafe recovery, and the time of the loss. */
export interface LostEntry {
  readonly region: RegionId;
  readonly index: number;
  readonly at: Micros;
}

/** One call of an operation: where the client's cache routed it, and how it ended. */
export interface CallAttempt {
  readonly call: number;
  readonly store: NodeId;
  readonly region: RegionId;
  /** The Region epoch version in the request. */
  readonly version: number;
  readonly type: StoreRequest['type'];
  /** The first key in the request. */
  readonly key: Bytes;
  /** False if the client had to ask PD for this Region. */
  readonly cached: boolean;
  /** Whether any replica may serve the call. */
  readonly isReplicaRead: boolean;
  /** The replica may serve the read locally, up to its safe-ts. */
  readonly isStaleRead?: true;
  /** The timestamp of a multi-key read. */
  readonly readTs?: number;
  /** The store has executed the call and sent its response. */
  readonly isAnswered?: true;
  readonly failure?:
    | RegionError
    | { readonly type: 'unreachable' }
    | { readonly type: 'timed-out' };
  /** The replica's state when the store rejected the call. */
  readonly state?: ReplicaState;
  /** For a follower read, the ID of the follower's ReadIndex request. */
  readonly round?: Bytes;
  /** The index that the store must have applied before it serves the read. */
  readonly readIndex?: number;
}

/** A call's progress. A null time means that the message is lost or held. */
export type CallProgress = Readonly<
  /** The store starts to work on the request at `startsAt`, unless it queues the request first. */
  | { stage: 'request'; startsAt: Micros | null }
  | { stage: 'queued' }
  | { stage: 'proposed'; index: number }
  | { stage: 'answer'; arrivesAt: Micros | null }
>;

export interface Operation {
  /** The operation's number in the recording. */
  readonly op: number;
  readonly client: NodeId;
  readonly request: ClientRequest;
  readonly startedAt: Micros;
  /** The start timestamp of the statement's transaction, once the statement has started running. */
  readonly txnTs?: number;
  /** The start timestamp of a plain write on a transactional key. It is unset while the write needs one from PD. */
  readonly writeTs?: number;
  /** How often such a write has started over after a conflict. */
  readonly restarts?: number;
  /** Which versions a successful transactional read returned and skipped. */
  readonly reading?: ReadDetails;
  /** The Region and store to which the operation was last sent. */
  readonly region: RegionId | null;
  readonly to: NodeId | null;
  readonly cached: boolean;
  readonly attempts: number;
  /** The numbers of the latest calls. A call is one request to a store and its response. */
  readonly calls: readonly number[];
  /** The latest calls, oldest first. */
  readonly tries?: readonly CallAttempt[];
  /** The progress of the latest call. Tracked only for operations of raw workloads. */
  readonly progress?: CallProgress;
  /** The latest call to PD, unless the operation has since chosen a store. */
  readonly pdCall?: { readonly id: number; readonly wants: 'region' | 'timestamp' };
  /** The operation has chosen a store, but has not sent the call yet. */
  readonly calling: boolean;
  /** The store that served a read, and its read path. If there were several calls, this describes the last. */
  readonly served: { store: NodeId; path: ServedPath } | null;
  /** The timestamp that a stale read, a read-committed statement or a locking scan has chosen. */
  readonly readTs?: number;
  /** How many times a locking scan has started over. */
  readonly rescans?: number;
  /** The timestamp of the first run of a locking scan that has started over. */
  readonly firstScanTs?: number;
  readonly reads?: readonly ReadCall[];
  /** For a successful read, the calls whose responses it used. */
  readonly used?: readonly ReadCall[];
  readonly fallback?: ReadFallback;
  /** For a scan, the Regions that have served part of it, in order. */
  readonly scanned?: readonly RegionId[];
  /** The backoff before the next retry: its reason, start and end. */
  readonly waiting: { kind: BackoffKind; error: CallError; since: Micros; until: Micros } | null;
  readonly endedAt: Micros | null;
  readonly outcome: ClientOutcome | null;
  /** For each key that was read, its value in the other key space (raw or transactional) when the operation ends. */
  readonly unseen: readonly UnseenPair[];
  /** The operation wrote a key that its pessimistic transaction had not locked. */
  readonly isUnlocked?: boolean;
  /** The operation wrote a key that its pessimistic transaction had locked, but the lock was gone. */
  readonly isLockLost?: boolean;
  /** The keys that a request to lock them only if they exist has left unlocked. */
  readonly skipped?: readonly Bytes[];
  /** A cause of the outcome that the client could not see. Known only after the operation has ended. */
  readonly setback?: HiddenCause | null;
  /** The client lost power before the operation ended, so nothing is waiting for it anymore. */
  readonly abandoned: boolean;
}

export const CALLS_KEPT = 8;

export const ENDED_KEPT = 200;
