// Defines PD's requests and responses. (kvproto: pdpb.proto)

import type { Bytes } from '../../base/bytes.ts';
import type { FixedText, NodeId, PeerId, RegionId, StoreId } from '../ids.ts';
import type { ConfChangeType } from '../raft/conf-change.ts';
import type { Message as RaftCoreMessage } from '../raft/message.ts';
import type { RecoveryOrder, StoreReport, Stranded } from '../raftstore/recovery.ts';
import type { Peer, Region, RegionEpoch } from '../raftstore/region.ts';

export interface StoreInfo {
  readonly id: StoreId;
  readonly node: NodeId;
  readonly state: StoreState;
  readonly labels: readonly StoreLabel[];
}

/**
 * The store states, as pd-ctl names them. An Offline store is being emptied. A Tombstone store is empty, and its id is
 * never reused.
 */
export type StoreState = 'Up' | 'Disconnected' | 'Down' | 'Offline' | 'Tombstone';

/** A store's location, from the widest level to the narrowest: `zone` = `z1`, `host` = `h2`. */
export interface StoreLabel {
  readonly key: string;
  readonly value: string;
}

/** The statistics in a store's heartbeat. (pdpb.StoreStats) */
export interface StoreStats {
  readonly regionCount: number;
  readonly leaderCount: number;
  readonly usedBytes: number;
  readonly capacityBytes: number;
  readonly availableBytes: number;
  /** The number of snapshots that the store is currently sending and installing. */
  readonly sendingSnapCount: number;
  readonly receivingSnapCount: number;
  /** From 1 to 100. A store measures it only while PD asks for it. */
  readonly slowScore?: number;
}

/** A peer that has not responded to its leader for `downSeconds`. (pdpb.PeerStats) */
export interface DownPeer {
  readonly peer: Peer;
  /** Whole seconds. */
  readonly downSeconds: number;
}

/** A leader's report on its Region. Flow is counted since this leader's last heartbeat. (pdpb.RegionHeartbeatRequest) */
export interface RegionHeartbeat {
  readonly region: Region;
  readonly leader: Peer;
  readonly term: number;
  /** Peers that need entries already compacted from the log. They are waiting for a snapshot or are far behind. */
  readonly pendingPeers: readonly Peer[];
  readonly downPeers: readonly DownPeer[];
  readonly writtenBytes: number;
  readonly writtenKeys: number;
  readonly readBytes: number;
  readonly readKeys: number;
  /** The number of read requests. It is left out if there were none. */
  readonly readQueries?: number;
  /** Bytes and keys of the Region. */
  readonly approximateSize: number;
  readonly approximateKeys: number;
}

/** The follower reads and stale reads that a replica has served since its store's last heartbeat. (pdpb.PeerStat) */
export interface PeerStat {
  readonly regionId: RegionId;
  readonly readBytes: number;
  readonly readKeys: number;
  readonly readQueries: number;
}

/** The ids for one new Region. The peer ids follow the order of the parent Region's peers. (pdpb.SplitID) */
export interface SplitIds {
  readonly regionId: RegionId;
  readonly peerIds: readonly PeerId[];
}

export interface RegionAndLeader {
  readonly region: Region;
  readonly leader: Peer | null;
}

/** PD's leader, as far as one member knows. */
export interface KnownLeader {
  readonly leader: NodeId | null;
  /** The revision at which the leader key was written, or 0 if there is no leader. A later leader has a higher revision. */
  readonly revision: number;
}

export type PdCall =
  /** The first store offers the first Region. PD only ever accepts one such offer. */
  | { readonly type: 'bootstrap'; readonly store: StoreId; readonly region: Region }
  | { readonly type: 'is-bootstrapped' }
  /** Who leads PD? Every member answers. */
  | { readonly type: 'get-members' }
  | {
      readonly type: 'put-store';
      readonly store: StoreId;
      readonly labels: readonly StoreLabel[];
    }
  | { readonly type: 'get-all-stores' }
  | { readonly type: 'get-region'; readonly key: Bytes }
  | { readonly type: 'get-region-by-id'; readonly regionId: RegionId }
  /** May the store delete its replica of a Region that PD does not know? `others` are its other replicas with data. */
  | {
      readonly type: 'check-leftover';
      readonly store: StoreId;
      readonly region: Region;
      readonly others: readonly Region[];
    }
  | { readonly type: 'alloc-id' }
  | { readonly type: 'tso'; readonly count: number }
  | {
      readonly type: 'store-heartbeat';
      readonly store: StoreId;
      readonly stats: StoreStats;
      readonly peerStats?: readonly PeerStat[];
      readonly report?: StoreReport;
      /** During an unsafe recovery: the stores that its forced leaders wait for. */
      readonly heldUpBy?: readonly StoreId[];
      /** A store sends this while resolved-ts is on. (pdpb: ReportMinResolvedTS) */
      readonly minResolvedTs?: number;
    }
  | ({ readonly type: 'region-heartbeat' } & RegionHeartbeat)
  /** Ids for `count` new Regions, which will be split off this one. */
  | { readonly type: 'ask-batch-split'; readonly region: Region; readonly count: number }
  /** What a split has made: the new Regions and what is left of the old one. */
  | { readonly type: 'report-batch-split'; readonly regions: readonly Region[] }
  /** Regions in key order from the one that holds `startKey` on, up to `endKey` (empty: no end). Keys are encoded ones. */
  | {
      readonly type: 'scan-regions';
      readonly startKey: Bytes;
      readonly endKey: Bytes;
      readonly limit: number;
    }
  | { readonly type: 'get-gc-state' }
  /** From now on no client reads below it. `behindReaders`: no further than the oldest transaction that still reads. */
  | {
      readonly type: 'advance-txn-safe-point';
      readonly target: number;
      readonly behindReaders: boolean;
    }
  /** No lock from before it is left, so versions may go. */
  | { readonly type: 'advance-gc-safe-point'; readonly target: number }
  /** The timestamp at which one of a client's readers still reads, or null once it has ended. */
  | {
      readonly type: 'report-min-start-ts';
      readonly startTs: number | null;
      readonly reader?: number;
    };

export type PdAnswer =
  | { readonly type: 'bootstrap'; readonly alreadyBootstrapped: boolean }
  | { readonly type: 'is-bootstrapped'; readonly bootstrapped: boolean }
  | { readonly type: 'put-store' }
  | { readonly type: 'get-all-stores'; readonly stores: readonly StoreInfo[] }
  | { readonly type: 'get-region'; readonly region: Region | null; readonly leader: Peer | null }
  | {
      readonly type: 'get-region-by-id';
      readonly region: Region | null;
      readonly leader: Peer | null;
    }
  /** The Regions that hold the keys of `region` now. Empty if the replica has to stay. */
  | {
      readonly type: 'check-leftover';
      readonly region: Region;
      readonly successors: readonly RegionId[];
    }
  | { readonly type: 'alloc-id'; readonly id: number }
  /** The last timestamp of the batch; the caller owns `count` up to and including it. */
  | { readonly type: 'tso'; readonly timestamp: number; readonly count: number }
  /** `slowness`: PD wants the store's slow score, and may have evicted the store for it. */
  | {
      readonly type: 'store-heartbeat';
      readonly recovery?: RecoveryOrder;
      readonly slowness?: 'watched' | 'evicted';
      /** The keys of Regions without a majority. An outdated replica may hold their last copy. */
      readonly stranded?: readonly Stranded[];
    }
  | { readonly type: 'region-heartbeat' }
  | { readonly type: 'ask-batch-split'; readonly ids: readonly SplitIds[] }
  | { readonly type: 'report-batch-split' }
  | { readonly type: 'scan-regions'; readonly regions: readonly RegionAndLeader[] }
  | { readonly type: 'gc-state'; readonly txnSafePoint: number; readonly gcSafePoint: number }
  | ({ readonly type: 'get-members' } & KnownLeader)
  /** This member of a group does not serve. The call may be repeated at the leader. */
  | ({ readonly type: 'not-leader' } & KnownLeader)
  /** A definite refusal. */
  /** `isBuried` answers the heartbeat of a store that is not part of the cluster. (STORE_TOMBSTONE) */
  | { readonly type: 'refused'; readonly reason: FixedText; readonly isBuried?: true };

/** The reason that PD gives for refusing stores until the first Region exists. */
export const NOT_BOOTSTRAPPED = 'the cluster is not bootstrapped';

/** A node adds this to the ids of the calls that it makes every second for stale reads, which no operation waits for. */
export const ROUTINE_CALL = 2 ** 47;

export const isRoutineCall = (id: number): boolean => id >= ROUTINE_CALL && id < 2 * ROUTINE_CALL;

export interface PdRequest {
  readonly type: 'pd-request';
  readonly id: number;
  readonly call: PdCall;
}

export interface PdResponse {
  readonly type: 'pd-response';
  readonly id: number;
  readonly answer: PdAnswer;
}

/** Raft among PD's members. A member's number is its Raft id. (etcd: rafthttp) */
export interface PdRaftMessage {
  readonly type: 'pd-raft';
  readonly message: RaftCoreMessage;
}

/** One change of an order; several at once enter a joint configuration. (pdpb.ChangePeer) */
export interface OrderedChange {
  readonly type: ConfChangeType;
  readonly peer: Peer;
}

/** An order from PD to a Region's leader. (pdpb.RegionHeartbeatResponse) */
export type RegionOrder =
  /** An empty list of changes leaves the joint configuration. */
  | { readonly type: 'ChangePeerV2'; readonly changes: readonly OrderedChange[] }
  /** `peers`: any of them will do, and the leader takes the one that has most of the log. */
  | { readonly type: 'TransferLeader'; readonly peer: Peer; readonly peers?: readonly Peer[] }
  | { readonly type: 'Merge'; readonly target: Region }
  | {
      readonly type: 'SplitRegion';
      /** With `approximate` or `scan`, the store chooses the split key. With `usekey`, the order lists the keys. */
      readonly policy: 'approximate' | 'scan' | 'usekey';
      /** Encoded keys, for `usekey`. */
      readonly keys: readonly Bytes[];
    };

/** An order that PD sends on the heartbeat stream of a Region's leader store. A leader in another epoch does not carry it out. */
export interface PdOrder {
  readonly type: 'pd-order';
  readonly regionId: RegionId;
  readonly regionEpoch: RegionEpoch;
  /** The leader that the order is intended for. */
  readonly targetPeer: Peer;
  readonly order: RegionOrder;
}
