// Defines the messages between stores, and the requests that clients send to them. (kvproto: raft_serverpb.proto
// RaftMessage, kvrpcpb.proto, errorpb.proto)

import type { Bytes } from '../../base/bytes.ts';
import type { FixedText, RegionId, StoreId } from '../ids.ts';
import type { Message as RaftCoreMessage } from '../raft/message.ts';
import type { Peer, Region, RegionEpoch } from './region.ts';

/** How full a store's disk is. (disk_usage.proto DiskUsage) */
export type DiskFullness = 'Normal' | 'AlmostFull' | 'AlreadyFull';

/** A Raft message in its envelope. Messages that may create a peer also carry the Region's bounds. */
export interface RaftMessage {
  readonly type: 'raft';
  readonly regionId: RegionId;
  readonly fromPeer: Peer;
  readonly toPeer: Peer;
  readonly regionEpoch: RegionEpoch;
  readonly message: RaftCoreMessage;
  readonly startKey?: Bytes;
  readonly endKey?: Bytes;
  /** The sender's disk usage, if it is low on space. */
  readonly diskUsage?: Exclude<DiskFullness, 'Normal'>;
  /**
   * A non-Raft message about hibernation, membership, a merge or a snapshot. If set, `message` is not passed to Raft.
   * (raft_serverpb: ExtraMessage)
   */
  readonly extra?:
    | 'hibernate-request'
    | 'hibernate-response'
    | 'wake-up'
    | 'check-stale-peer'
    | 'check-stale-peer-response'
    /** A request to roll back a merge. `message.index` is the index of its PrepareMerge entry. */
    | 'want-rollback-merge'
    | 'snapshot-precheck'
    | 'snapshot-precheck-passed'
    | 'snapshot-precheck-refused';
  /** In a `check-stale-peer-response`, the last membership that the sender knew. `regionEpoch` is that membership's epoch. */
  readonly checkPeers?: readonly Peer[];
  /** Tells the receiving peer that it has been removed from the Region. `message` is then only a placeholder. */
  readonly isTombstone?: true;
  /** Set with `isTombstone` if the Region was merged into this target, which may still need the receiver's data. */
  readonly mergeTarget?: Region;
}

/**
 * One chunk of a snapshot stream. Chunk 0 is the Raft message without its data, and the next `of` chunks carry the data.
 * (raft_serverpb.proto: SnapshotChunk)
 */
export interface SnapshotChunk {
  readonly type: 'snapshot-chunk';
  readonly regionId: RegionId;
  /** The sender's id for the stream. */
  readonly stream: number;
  readonly chunk: number;
  readonly of: number;
  /** The total size of the data. */
  readonly bytes: number;
  readonly head: RaftMessage | null;
  readonly data: Bytes;
}

/**
 * The receiver's response at the end of a stream. It reports success, or says why the stream stopped. (tikvpb: Done, or a
 * status)
 */
export interface SnapshotAnswer {
  readonly type: 'snapshot-answer';
  readonly regionId: RegionId;
  readonly stream: number;
  readonly ok: boolean;
  readonly why: FixedText | null;
}

export type SnapshotMessage = SnapshotChunk | SnapshotAnswer;

/** The Region, epoch and peer that a client addresses, according to its cache. */
export interface RequestContext {
  readonly regionId: RegionId;
  readonly regionEpoch: RegionEpoch;
  readonly peer: Peer;
  /** The leader's term as the client knows it, or 0 if unknown. */
  readonly term: number;
  /**
   * How a read may be served. The default is a read index. With `replica`, any peer may serve it after asking the leader.
   * With `stale`, any peer may serve it without asking, at timestamps up to its safe-ts.
   */
  readonly read?: 'lease' | 'read-index' | 'replica' | 'stale';
  /**
   * Set if PD has not confirmed that a stale read's timestamp is in the past. Even a leader must then stay within its
   * safe-ts.
   */
  readonly isUnchecked?: true;
}

export type RawPair = readonly [key: Bytes, value: Bytes];

/** Raw commands; keys and values are the user's bytes, without prefix or encoding. */
export type RawRequest =
  | { readonly type: 'raw-get'; readonly key: Bytes }
  | { readonly type: 'raw-put'; readonly key: Bytes; readonly value: Bytes }
  | { readonly type: 'raw-delete'; readonly key: Bytes }
  /**
   * Returns up to `limit` pairs with `startKey` ≤ key < `endKey`. A reverse scan covers `endKey` ≤ key < `startKey`, in
   * descending order. An empty upper bound means unbounded.
   */
  | {
      readonly type: 'raw-scan';
      readonly startKey: Bytes;
      readonly endKey: Bytes;
      readonly limit: number;
      readonly reverse?: true;
      /** Returns only the keys, with empty values. */
      readonly keyOnly?: true;
    }
  | { readonly type: 'raw-batch-get'; readonly keys: readonly Bytes[] }
  /** Computes a checksum of the Region's pairs with `startKey` ≤ key < `endKey`. An empty `endKey` means no upper bound. */
  | { readonly type: 'raw-checksum'; readonly startKey: Bytes; readonly endKey: Bytes }
  /** A batch is one log entry, so it is atomic. All of its keys must lie in the Region. */
  | { readonly type: 'raw-batch-put'; readonly pairs: readonly RawPair[] }
  | { readonly type: 'raw-batch-delete'; readonly keys: readonly Bytes[] }
  /** Deletes `startKey` ≤ key < `endKey`, which must lie within the Region. An empty `endKey` means no upper bound. */
  | {
      readonly type: 'raw-delete-range';
      readonly startKey: Bytes;
      readonly endKey: Bytes;
      /** Removes transactional keys instead, with all their versions and locks. (kvrpcpb: KvDeleteRange) */
      readonly space?: 'txn';
    }
  /** Writes `value` if the key's current value is `previous`. A null `previous` means that the key must not exist. */
  | {
      readonly type: 'raw-cas';
      readonly key: Bytes;
      readonly previous: Bytes | null;
      readonly value: Bytes;
    };

export type RawResponse =
  | { readonly type: 'raw-get'; readonly value: Bytes | null }
  | { readonly type: 'raw-put' }
  | { readonly type: 'raw-delete' }
  | { readonly type: 'raw-scan'; readonly pairs: readonly RawPair[] }
  /** `pairs` contains only the keys that exist, in the order of the request. */
  | { readonly type: 'raw-batch-get'; readonly pairs: readonly RawPair[] }
  | {
      readonly type: 'raw-checksum';
      /** The XOR of each pair's CRC-64, as 16 hexadecimal digits. */
      readonly checksum: string;
      readonly totalKvs: number;
      readonly totalBytes: number;
    }
  | { readonly type: 'raw-batch-put' }
  | { readonly type: 'raw-batch-delete' }
  | { readonly type: 'raw-delete-range' }
  | { readonly type: 'raw-cas'; readonly succeeded: boolean; readonly previous: Bytes | null };

export type RawRead = Extract<
  RawRequest,
  { type: 'raw-get' | 'raw-scan' | 'raw-batch-get' | 'raw-checksum' }
>;

/** A write that does not read the current value first. */
export type BlindWrite = Exclude<RawRequest, RawRead | { type: 'raw-cas' }>;

interface Typed {
  readonly type: string;
}

export const isRawRead = (call: Typed): call is RawRead =>
  call.type === 'raw-get' ||
  call.type === 'raw-scan' ||
  call.type === 'raw-batch-get' ||
  call.type === 'raw-checksum';

export const isRawWrite = (call: Typed): boolean =>
  call.type.startsWith('raw-') && !isRawRead(call);

export const isBlindWrite = (call: Typed): call is BlindWrite =>
  isRawWrite(call) && call.type !== 'raw-cas';

/** Region errors, under TiKV's names. All but `UndeterminedResult` mean the request was definitely refused. (errorpb.proto) */
export type RegionError =
  | { readonly type: 'NotLeader'; readonly regionId: RegionId; readonly leader: Peer | null }
  | { readonly type: 'RegionNotFound'; readonly regionId: RegionId }
  | { readonly type: 'KeyNotInRegion'; readonly key: Bytes; readonly region: Region }
  | { readonly type: 'EpochNotMatch'; readonly currentRegions: readonly Region[] }
  | { readonly type: 'StaleCommand' }
  | { readonly type: 'StoreNotMatch'; readonly requested: StoreId; readonly actual: StoreId }
  | { readonly type: 'MismatchPeerId'; readonly requested: number; readonly actual: number }
  | { readonly type: 'ServerIsBusy'; readonly reason: FixedText; readonly backoffMs: number }
  /** `storeIds` lists the stores that are out of disk space. */
  | { readonly type: 'DiskFull'; readonly storeIds: readonly StoreId[] }
  | { readonly type: 'RaftEntryTooLarge'; readonly size: number; readonly limit: number }
  | { readonly type: 'RegionNotInitialized'; readonly regionId: RegionId }
  | { readonly type: 'ProposalInMergingMode'; readonly regionId: RegionId }
  | { readonly type: 'RecoveryInProgress'; readonly regionId: RegionId }
  | { readonly type: 'ReadIndexNotReady'; readonly reason: FixedText }
  /** A stale read's timestamp is above the replica's safe-ts. */
  | { readonly type: 'DataIsNotReady'; readonly regionId: RegionId; readonly safeTs: number }
  | { readonly type: 'UndeterminedResult'; readonly why: WriteDoubt };

/** Why the store can no longer apply a proposed write, and so will never know whether it was committed. */
export type WriteDoubt = 'peer-removed' | 'snapshot-installed';

/** A call from a client to a store. The client chooses `id`, and the response repeats it. */
export interface KvRequest {
  readonly type: 'kv-request';
  readonly id: number;
  readonly context: RequestContext;
  readonly request: RawRequest;
}

export interface KvResponse {
  readonly type: 'kv-response';
  readonly id: number;
  readonly regionId: RegionId;
  readonly result:
    | { readonly ok: true; readonly response: RawResponse }
    | { readonly ok: false; readonly error: RegionError };
}
