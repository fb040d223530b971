// Clients: what each believes of the Regions, what it waits for, and what it was told.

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
import type { Reading } from './reading.ts';

export interface ClientState {
  readonly node: NodeId;
  /** Its Region cache: a guess that a store may refuse. */
  readonly cache: Readonly<Record<RegionId, CachedRegion>>;
  /** When PD last answered one of its Region lookups, since the client started. */
  readonly askedPdAt?: Micros | null;
  /** Operations that have not ended, oldest first. */
  readonly open: readonly Operation[];
  /** The newest that have, oldest first. */
  readonly ended: readonly Operation[];
  /** What it works at on its own; null: nothing. */
  readonly load: { load: Load; since: Micros } | null;
  /** The step of its next commit at which it will be killed; null: it is safe. */
  readonly trap: CommitStep | null;
  /** The operations that have chosen a store at this instant. Their calls go out in this order. */
  readonly routed?: { readonly at: Micros; readonly ops: readonly number[] };
  readonly pending?: Pending;
}

/** What a client's transactions wait for, even after their operations have ended. Loads and heartbeats are left out. */
export interface Pending {
  readonly calls: readonly PendingCall[];
  /** When each of its backoffs ends, except those at a lock. */
  readonly backoffs: readonly { readonly op: number; readonly until: Micros }[];
  readonly locks: readonly LockInWay[];
  /** The operation that took the last step, and when. A Region lookup names no operation, so only its instant shows whose it is. */
  readonly active: { readonly op: number; readonly at: Micros } | null;
}

export interface PendingCall {
  readonly call: number;
  readonly to: NodeId;
  readonly op: number;
  /** It is null for a Region lookup. */
  readonly request: TxnRequest | null;
  readonly sentAt: Micros;
  readonly timesOutAt: Micros;
}

/** Another transaction's lock that an open operation has met. */
export interface LockInWay {
  readonly key: Bytes;
  readonly lockTs: number;
  /** The newest call that met it. */
  readonly by: PendingCall;
  /** Why the operation waits. It is null until the client has checked the lock's primary or a store has queued the call. */
  readonly found: 'alive' | 'no-primary' | null;
  /** When a store last queued the request for a pessimistic lock. */
  readonly queuedAt: Micros | null;
}

export interface CachedRegion {
  readonly region: Region;
  readonly leader: NodeId | null;
  readonly since: Micros;
}

/** A key and its value in the other key space. */
export type UnseenPair = readonly [key: Bytes, value: Bytes];

/** A store has served a read, or a part of it, in another's place or by another path than the request named. */
export interface Fallback {
  readonly store: NodeId;
  readonly region: RegionId;
  /** The store that was meant to serve it. */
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
  /** Only the store differs. */
  readonly isSamePath?: true;
  /** The other stores that served a part of the read. */
  readonly others?: readonly NodeId[];
}

export type ServedPath = 'local' | 'read-index' | 'replica' | 'stale';

/** A call in which a read asked for its keys. Its other calls resolve locks. */
export interface ReadCall {
  readonly call: number;
  readonly store: NodeId;
  readonly region: RegionId;
  /** For a scan, the key at which this call begins. */
  readonly keys: readonly Bytes[];
  readonly isStale: boolean;
  /** The version of the Region's epoch that the request names. */
  readonly version: number;
  /** How the store read, if it did. */
  readonly path?: ServedPath;
  /** What the store was when it answered, and what its answer said. The client may never have got it. */
  readonly state?: ReplicaState;
  readonly error?: RegionError;
  readonly hasMetLock?: boolean;
}

/** What was behind an operation's outcome, although the client could not see it. */
export type Setback =
  /** An unsafe recovery lost a lock of its transaction, or the last write of a key that it read. */
  | { readonly type: 'lost-lock' | 'lost-write'; readonly key: Bytes; readonly loss: LostEntry }
  /** Its Region was in an unsafe recovery. `hasFailed`: that recovery ended without giving the Region a leader. */
  | { readonly type: 'recovery'; readonly hasFailed: boolean }
  | { readonly type: 'hung-disk'; readonly stores: readonly NodeId[] };

/** An entry that an unsafe recovery lost, and when it did. */
export interface LostEntry {
  readonly region: RegionId;
  readonly index: number;
  readonly at: Micros;
}

/** One call of an operation: where the client's cache sent it, and what became of it. */
export interface Try {
  readonly call: number;
  readonly store: NodeId;
  readonly region: RegionId;
  /** The version of the Region's epoch that the request names. */
  readonly version: number;
  readonly type: StoreRequest['type'];
  /** The first key that the request names. */
  readonly key: Bytes;
  /** False: the client had to ask PD for this Region. */
  readonly cached: boolean;
  /** Any replica may serve it. */
  readonly isReplicaRead: boolean;
  /** The replica may answer alone, up to its safe-ts. */
  readonly isStaleRead?: true;
  /** The timestamp of a read of several keys. */
  readonly readTs?: number;
  /** The store has carried it out and sent its answer. */
  readonly isAnswered?: true;
  readonly failure?:
    | RegionError
    | { readonly type: 'unreachable' }
    | { readonly type: 'timed-out' };
  /** What the store was when it refused the call. */
  readonly state?: ReplicaState;
  /** Of a follower read: the follower's request for a read index. */
  readonly round?: Bytes;
  /** The store must have applied this entry before it reads. */
  readonly readIndex?: number;
}

/** How far a call has come. A null time means that the message is lost or held. */
export type CallProgress = Readonly<
  /** The store starts to work on the request at `startsAt`, unless it queues the request first. */
  | { stage: 'request'; startsAt: Micros | null }
  | { stage: 'queued' }
  | { stage: 'proposed'; index: number }
  | { stage: 'answer'; arrivesAt: Micros | null }
>;

export interface Operation {
  /** Its number in the recording. */
  readonly op: number;
  readonly client: NodeId;
  readonly request: ClientRequest;
  readonly startedAt: Micros;
  /** The start of the transaction whose statement it is, once its turn has come. */
  readonly txnTs?: number;
  /** Of a transactional read that has succeeded. */
  readonly reading?: Reading;
  /** Where it was last sent to. */
  readonly region: RegionId | null;
  readonly to: NodeId | null;
  readonly cached: boolean;
  readonly attempts: number;
  /** The numbers of its newest calls: each is one message to a store and its answer. */
  readonly calls: readonly number[];
  /** Its newest calls, oldest first. */
  readonly tries?: readonly Try[];
  /** How far its newest call has come. Only the operations of raw loads have this. */
  readonly progress?: CallProgress;
  /** Its newest call to PD, unless it has chosen a store since. */
  readonly pdCall?: { readonly id: number; readonly wants: 'region' | 'timestamp' };
  /** It has chosen a store, and the call is not sent yet. */
  readonly calling: boolean;
  /** Of a read that a store has answered: which store, and how it knew that it may. Of several calls, the last. */
  readonly served: { store: NodeId; path: ServedPath } | null;
  /** The timestamp that a stale read or a read-committed statement has chosen. */
  readonly readTs?: number;
  readonly reads?: readonly ReadCall[];
  /** Of a read that has succeeded: the calls whose answers it used. */
  readonly used?: readonly ReadCall[];
  readonly fallback?: Fallback;
  /** Of a scan: the Regions that have served a part of it, in order. */
  readonly scanned?: readonly RegionId[];
  /** It waits before it asks again: why, since when, and until when. */
  readonly waiting: {
    kind: BackoffKind;
    error: CallError;
    since: Micros;
    until: Micros;
  } | null;
  readonly endedAt: Micros | null;
  readonly outcome: ClientOutcome | null;
  /** What the other key space held at the keys that it read, when it ended. */
  readonly unseen: readonly UnseenPair[];
  /** It wrote a key in a pessimistic transaction that had not locked that key. */
  readonly isUnlocked?: boolean;
  /** It wrote a key that its pessimistic transaction had locked, but that lock was gone. */
  readonly isLockLost?: boolean;
  /** It is known once the operation has ended. */
  readonly setback?: Setback | null;
  /** The client lost its power before it ended: nobody waits for it any more. */
  readonly abandoned: boolean;
}

/** The newest calls kept per operation. */
export const CALLS_KEPT = 8;

/** The newest ended operations kept per client. */
export const ENDED_KEPT = 200;
