// Defines PD's requests and responses. (kvproto: pdpb.proto)

import type { Bytes } from '../../base/bytes.ts';
import type { FixedText, NodeId, RegionId, StoreId } from '../ids.ts';
import type { Message as RaftCoreMessage } from '../raft/message.ts';
import type { PeerChange } from '../raftstore/admin-command.ts';
import type { RecoveryOrder, StoreReport, Stranded } from '../raftstore/recovery.ts';
import type { Peer, Region, RegionEpoch } from '../raftstore/region.ts';
import type { SplitIds } from '../raftstore/split.ts';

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
  /** The store's slow score, from 1 to 100. It is measured only while PD asks for it. */
  readonly slowScore?: number;
}

/** A peer that has not responded to its leader for `downSeconds`. (pdpb.PeerStats) */
export interface DownPeer {
  readonly peer: Peer;
  readonly downSeconds: number;
}

/** A leader's report on its Region. Reads and writes are counted since its last heartbeat. (pdpb.RegionHeartbeatRequest) */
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
  /** The Region's approximate size in bytes, and its number of keys. */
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

export interface RegionAndLeader {
  readonly region: Region;
  /** The Region's leader, or null if none is known yet. */
  readonly leader: Peer | null;
}

/** PD's leader, as far as one member knows. */
export interface KnownLeader {
  readonly leader: NodeId | null;
  /** The revision at which the leader key was written, or 0 if there is no leader. A later leader has a higher revision. */
  readonly revision: number;
}

export type PdCall =
  /** A store proposes the cluster's first Region. PD accepts only the first such request. */
  | { readonly type: 'bootstrap'; readonly store: StoreId; readonly region: Region }
  | { readonly type: 'is-bootstrapped' }
  /** Asks who leads PD. Any member can answer. */
  | { readonly type: 'get-members' }
  | {
      readonly type: 'put-store';
      readonly store: StoreId;
      readonly labels: readonly StoreLabel[];
    }
  | { readonly type: 'get-all-stores' }
  | { readonly type: 'get-region'; readonly key: Bytes }
  | { readonly type: 'get-region-by-id'; readonly regionId: RegionId }
  /**
   * Asks whether the store may delete its replica of a Region unknown to PD. `others` are the store's other initialized
   * Regions.
   */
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
      /** During an unsafe recovery, the stores that this store's forced leaders are waiting for. */
      readonly heldUpBy?: readonly StoreId[];
      /** A store sends this while resolved-ts is on. (pdpb: ReportMinResolvedTS) */
      readonly minResolvedTs?: number;
      /** Set while the store holds back its splits, because the cluster is at or near its limit of Regions. */
      readonly awaitsRoom?: true;
    }
  | ({ readonly type: 'region-heartbeat' } & RegionHeartbeat)
  /** Requests ids for `count` new Regions that will be split off `region`. */
  | { readonly type: 'ask-batch-split'; readonly region: Region; readonly count: number }
  /** Reports the result of a split: the new Regions and what remains of the original. */
  | { readonly type: 'report-batch-split'; readonly regions: readonly Region[] }
  /**
   * Lists Regions in key order, from the one that holds `startKey` up to `endKey`. Keys are encoded, and an empty
   * `endKey` means no upper bound.
   */
  | {
      readonly type: 'scan-regions';
      readonly startKey: Bytes;
      readonly endKey: Bytes;
      readonly limit: number;
    }
  | { readonly type: 'get-gc-state' }
  /** Advances the safe point below which no client may read. With `behindReaders`, it stays behind the oldest active reader. */
  | {
      readonly type: 'advance-txn-safe-point';
      readonly target: number;
      readonly behindReaders: boolean;
    }
  /** Advances the GC safe point once all older locks are resolved, so that old versions may be deleted. */
  | { readonly type: 'advance-gc-safe-point'; readonly target: number }
  /** Reports the timestamp of a client's active reader. A null `startTs` means that the reader has finished. */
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
  /** `successors` are the Regions that now hold the keys of `region`. The list is empty if the replica must be kept. */
  | {
      readonly type: 'check-leftover';
      readonly region: Region;
      readonly successors: readonly RegionId[];
    }
  | { readonly type: 'alloc-id'; readonly id: number }
  /** `timestamp` is the last of the `count` consecutive timestamps granted to the caller. */
  | { readonly type: 'tso'; readonly timestamp: number; readonly count: number }
  /** `slowness` is set if PD wants the store's slow score, and says whether PD has evicted the store for being slow. */
  | {
      readonly type: 'store-heartbeat';
      readonly recovery?: RecoveryOrder;
      readonly slowness?: 'watched' | 'evicted';
      /** The key ranges of Regions that have lost their majority. An outdated replica may hold the last copy of these keys. */
      readonly stranded?: readonly Stranded[];
      /** For a store that awaits room: how many more Regions fit. It is left out once any split would fit. */
      readonly regionRoom?: number;
    }
  | { readonly type: 'region-heartbeat' }
  | { readonly type: 'ask-batch-split'; readonly ids: readonly SplitIds[] }
  | { readonly type: 'report-batch-split' }
  | { readonly type: 'scan-regions'; readonly regions: readonly RegionAndLeader[] }
  | { readonly type: 'gc-state'; readonly txnSafePoint: number; readonly gcSafePoint: number }
  | ({ readonly type: 'get-members' } & KnownLeader)
  /** This member is not PD's leader, so the caller should resend the call to the leader. */
  | ({ readonly type: 'not-leader' } & KnownLeader)
  /** A definite refusal. `isBuried` is set for a heartbeat from a store outside the cluster. (STORE_TOMBSTONE) */
  | {
      readonly type: 'refused';
      readonly reason: FixedText;
      readonly isBuried?: true;
      /** Set for a split that would exceed the limit of Regions. */
      readonly isAtRegionLimit?: true;
    };

/** The reason that PD gives for refusing stores until the first Region exists. */
export const NOT_BOOTSTRAPPED = 'the cluster is not bootstrapped';

/**
 * An offset added to the ids of routine calls, which nodes make every second to support stale reads. No operation waits
 * for these calls.
 */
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

/** A Raft message between PD's members. A member's number is its Raft id. (etcd: rafthttp) */
export interface PdRaftMessage {
  readonly type: 'pd-raft';
  readonly message: RaftCoreMessage;
}

/** An order from PD to a Region's leader. (pdpb.RegionHeartbeatResponse) */
export type RegionOrder =
  /** An empty list of changes means "leave the joint configuration", and several changes enter one. */
  | { readonly type: 'ChangePeerV2'; readonly changes: readonly PeerChange[] }
  /** `peers` lists all acceptable targets. The leader picks the one with the most complete log. */
  | { readonly type: 'TransferLeader'; readonly peer: Peer; readonly peers?: readonly Peer[] }
  | { readonly type: 'Merge'; readonly target: Region }
  | {
      readonly type: 'SplitRegion';
      /** With `approximate` or `scan`, the store chooses the split key. With `usekey`, the order lists the keys. */
      readonly policy: 'approximate' | 'scan' | 'usekey';
      /** Encoded keys, for `usekey`. */
      readonly keys: readonly Bytes[];
    };

/** An order that PD sends to a Region's leader on its store's heartbeat stream. The leader rejects it if the epoch differs. */
export interface PdOrder {
  readonly type: 'pd-order';
  readonly regionId: RegionId;
  readonly regionEpoch: RegionEpoch;
  /** The leader that the order is intended for. */
  readonly targetPeer: Peer;
  readonly order: RegionOrder;
}
