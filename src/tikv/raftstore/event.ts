// The events that a store writes to the journal. A store has at most one peer of each Region, so an event's Region and
// the node that recorded it are enough to identify the peer.

import type { Bytes } from '../../base/bytes.ts';
import type { FixedText, Micros, PeerId, RegionId, StoreId } from '../ids.ts';
import type { LoggedEntry } from '../raft/event.ts';
import type { Verdict } from '../rules/rule.ts';
import type { ConsistencyEvent } from './consistency.ts';
import type { KeySpace } from './key-space.ts';
import type { RegionError } from './message.ts';
import type { RecoveryEvent } from './recovery.ts';
import type { Region } from './region.ts';
import type { StaleState } from './stale-state.ts';

/** The command in a log entry, decoded into the user's keys and values for display. */
export type EntryContent =
  | { readonly type: 'empty' }
  | { readonly type: 'put'; readonly key: Bytes; readonly value: Bytes }
  | { readonly type: 'delete'; readonly key: Bytes }
  | {
      readonly type: 'cas';
      readonly key: Bytes;
      readonly previous: Bytes | null;
      readonly value: Bytes;
    }
  /** Several raw writes, applied together. A null value deletes its key. */
  | { readonly type: 'batch'; readonly writes: readonly (readonly [Bytes, Bytes | null])[] }
  /** Deletes the keys from `from` up to, but not including, `to`. An empty `to` means no upper bound. */
  | {
      readonly type: 'delete-range';
      readonly space: KeySpace;
      readonly from: Bytes;
      readonly to: Bytes;
    }
  /** A write batch from the transaction layer. The maximum possible timestamp appears as "max", and a missing one as 0. */
  | {
      readonly type: 'txn';
      readonly does: 'prewrite' | 'commit' | 'rollback' | 'push' | 'lock' | 'unlock' | 'collect';
      readonly keys: readonly Bytes[];
      readonly startTs: number | 'max';
      readonly commitTs: number | 'max' | null;
      /** Set if the entry commits a put or delete that is a transaction of its own. A null value is a delete. */
      readonly plain?: { readonly key: Bytes; readonly value: Bytes | null };
    }
  /** An admin command. `detail` summarizes its arguments, such as `+s4` or `compact to 20`. */
  | { readonly type: 'admin'; readonly command: string; readonly detail?: FixedText };

export interface DescribedEntry extends LoggedEntry {
  readonly content: EntryContent;
}

export type RaftstoreEvent =
  | RecoveryEvent
  | ConsistencyEvent
  /** A store started, with these Regions on its disk. */
  | {
      readonly type: 'raftstore/store-started';
      readonly store: StoreId;
      readonly regions: readonly RegionId[];
      /** The time until the store’s first Raft tick, in microseconds. */
      readonly firstTickIn: Micros;
    }
  /**
   * A store deleted its own copy of the transactional keys from `from` up to `to`, without Raft. An empty `to` means no
   * upper bound.
   */
  | { readonly type: 'raftstore/range-destroyed'; readonly from: Bytes; readonly to: Bytes }
  /** A store could not start, either because PD rejected it or because PD already knows its id but its disk is empty. */
  | {
      readonly type: 'raftstore/start-refused';
      readonly store: StoreId;
      readonly reason: FixedText;
    }
  /** A new store initialized its empty disk. */
  | { readonly type: 'raftstore/store-bootstrapped'; readonly store: StoreId }
  /** A peer started with this state. */
  | {
      readonly type: 'raftstore/peer-started';
      readonly region: Region;
      readonly peer: PeerId;
      readonly term: number;
      readonly vote: PeerId;
      readonly commit: number;
      readonly applied: number;
      readonly firstIndex: number;
      readonly lastIndex: number;
      /** The log as read from disk. */
      readonly log: readonly DescribedEntry[];
      /** The target Region, if this peer is the frozen source of a merge. */
      readonly mergingInto?: RegionId;
    }
  /** The leader appended a client’s command to its log. `request` is the client’s id for the call. */
  | {
      readonly type: 'raftstore/proposed';
      readonly region: RegionId;
      readonly index: number;
      readonly term: number;
      readonly client: string;
      readonly request: number;
    }
  /** A replica appended entries to its log in memory. This event carries their content. */
  | {
      readonly type: 'raftstore/entries-taken';
      readonly region: RegionId;
      readonly entries: readonly DescribedEntry[];
    }
  /**
   * A peer began to write a new term or vote. They are durable once a `disk/durable` event reports this write, or a
   * later write in the raft queue.
   */
  | {
      readonly type: 'raftstore/hard-state-written';
      readonly region: RegionId;
      readonly write: number;
      readonly term: number;
      readonly vote: PeerId;
    }
  /** The log is durable up to and including this entry. */
  | {
      readonly type: 'raftstore/persisted';
      readonly region: RegionId;
      readonly index: number;
      readonly term: number;
    }
  /** A replica applied an entry. */
  | {
      readonly type: 'raftstore/applied';
      readonly region: RegionId;
      readonly index: number;
      readonly term: number;
      readonly digest: number;
      /** A rolling digest of the Region's data after this entry. */
      readonly state: number;
      /** The Region changed after the entry was proposed, so the entry had no effect. */
      readonly refused?: true;
    }
  /** A store answered a read. */
  | {
      readonly type: 'raftstore/read-served';
      readonly region: RegionId;
      readonly path: 'read-index' | 'local' | 'replica' | 'stale';
      readonly readIndex: number;
      readonly client: string;
      readonly request: number;
    }
  /** A replica may now answer stale reads up to `safeTs`. It has applied entry `applied`. */
  | {
      readonly type: 'raftstore/safe-ts-changed';
      readonly region: RegionId;
      readonly safeTs: number;
      readonly applied: number;
      readonly why: SafeTsCause;
    }
  // Log compaction
  /** A replica dropped its log up to and including `index`. `firstIndex` is the first entry that it keeps. */
  | {
      readonly type: 'raftstore/log-compacted';
      readonly region: RegionId;
      readonly index: number;
      readonly term: number;
      readonly firstIndex: number;
    }
  // Admin commands
  /** The leader proposed an admin command, such as a split or a membership change. */
  | {
      readonly type: 'raftstore/admin-proposed';
      readonly region: RegionId;
      readonly index: number;
      readonly term: number;
      readonly command: string;
      readonly detail: FixedText;
    }
  /** A store refused an admin command. */
  | {
      readonly type: 'raftstore/admin-refused';
      readonly region: RegionId;
      readonly command: string;
      readonly reason: FixedText;
    }
  // Membership
  /** Applying the entry `index` changed the Region on this replica. */
  | {
      readonly type: 'raftstore/region-changed';
      readonly region: RegionId;
      readonly index: number;
      readonly to: Region;
    }
  // Hibernation
  /** A peer stopped ticking, because all replicas are up to date and agreed to sleep. */
  | { readonly type: 'raftstore/hibernated'; readonly region: RegionId }
  /** A hibernating peer woke up. */
  | {
      readonly type: 'raftstore/woken';
      readonly region: RegionId;
      readonly why: 'message' | 'request' | 'doubt';
    }
  // Splits
  /** The leader asked PD for ids to split its Region at these encoded keys. */
  | {
      readonly type: 'raftstore/split-asked';
      readonly region: RegionId;
      readonly keys: readonly Bytes[];
      readonly why: 'size' | 'keys' | 'half' | 'command' | 'load';
      /** For a load split, the lowest reads per second over the last ten seconds. */
      readonly qps?: number;
      /** The Region’s size in bytes. `count` is its number of keys. */
      readonly size: number;
      readonly count: number;
    }
  /**
   * A replica applied a split. `regions` lists the resulting Regions in key order. A `raftstore/peer-started` event
   * follows for each new Region, except those in `skipped`, for which the store already had a peer.
   */
  | {
      readonly type: 'raftstore/region-split';
      readonly region: RegionId;
      readonly index: number;
      readonly from: Region;
      readonly regions: readonly Region[];
      readonly skipped: readonly RegionId[];
    }
  // Merges
  /** A replica applied PrepareMerge. It is frozen until `target` takes over its keys or the merge is rolled back. */
  | {
      readonly type: 'raftstore/merge-prepared';
      readonly region: RegionId;
      readonly index: number;
      readonly to: Region;
      readonly target: Region;
    }
  /**
   * The source of a merge filled in its log up to `commit` from the target’s CommitMerge. `missing` is the number of
   * entries that the source lacked.
   */
  | {
      readonly type: 'raftstore/merge-catching-up';
      readonly region: RegionId;
      readonly target: RegionId;
      readonly commit: number;
      readonly missing: number;
    }
  /**
   * A replica applied CommitMerge and took over the keys of `source`. `commit` is the index of PrepareMerge in the
   * source’s log.
   */
  | {
      readonly type: 'raftstore/region-merged';
      readonly region: RegionId;
      readonly index: number;
      readonly from: Region;
      readonly source: Region;
      readonly commit: number;
      readonly to: Region;
    }
  /** The frozen source of a merge found that the target on the same store has changed, and asks for a rollback. */
  | {
      readonly type: 'raftstore/merge-doubted';
      readonly region: RegionId;
      readonly target: RegionId;
    }
  /** A replica applied RollbackMerge and serves requests again. `commit` is the index of the canceled PrepareMerge. */
  | {
      readonly type: 'raftstore/merge-rolled-back';
      readonly region: RegionId;
      readonly index: number;
      readonly commit: number;
      readonly to: Region;
    }
  /**
   * A store that PD has evicted for being slow began a leader transfer on its own. It cannot report the Region to PD,
   * because a change to the Region is still waiting for the disk.
   */
  | {
      readonly type: 'raftstore/slow-leader-resigning';
      readonly region: RegionId;
      readonly store: StoreId;
    }
  /** The leader got an operator step from PD. `refused` is null if it accepted the step. */
  | {
      readonly type: 'raftstore/order-received';
      readonly region: RegionId;
      readonly order: 'change-peer' | 'transfer-leader' | 'split' | 'merge';
      readonly detail: FixedText;
      readonly refused: FixedText | null;
    }
  /**
   * A peer has not heard from a leader for a long time, so it asks the stores in `asked` whether it is still a member.
   * If `state` is `ToValidate`, it also asks PD. `since` is when the wait began, on the store’s own clock.
   */
  | {
      readonly type: 'raftstore/leader-missing';
      readonly region: RegionId;
      readonly state: Exclude<StaleState, 'Valid'>;
      readonly since: Micros;
      readonly asked: readonly StoreId[];
    }
  /** A message created an empty peer. `raftstore/peer-started` follows when its snapshot arrives. */
  | {
      readonly type: 'raftstore/peer-created';
      readonly region: RegionId;
      readonly peer: PeerId;
      readonly verdict: Verdict;
    }
  /**
   * A peer was destroyed. Its id is never used again, unless the reason is `unused`. An unused peer had no data, and a
   * later message may recreate it.
   */
  | {
      readonly type: 'raftstore/peer-destroyed';
      readonly region: RegionId;
      readonly peer: PeerId;
      readonly reason:
        | 'removed'
        | 'replaced'
        | 'told'
        | 'forgotten'
        | 'merged'
        | 'outdated'
        | 'leftover'
        | 'unused';
    }
  // Snapshots
  /** The leader began to build a snapshot for the peer `to`. It is ready after `microseconds`. */
  | {
      readonly type: 'raftstore/snapshot-generating';
      readonly region: RegionId;
      readonly to: PeerId;
      readonly microseconds: Micros;
    }
  /** A snapshot is ready to send. */
  | {
      readonly type: 'raftstore/snapshot-generated';
      readonly region: RegionId;
      readonly to: PeerId;
      readonly index: number;
      readonly term: number;
      readonly keys: number;
      readonly bytes: number;
    }
  /** A store refused a snapshot. */
  | {
      readonly type: 'raftstore/snapshot-refused';
      readonly region: RegionId;
      readonly index: number;
      readonly verdict: Verdict;
    }
  /** A store began to stream a snapshot to the peer `to`: a header, then `chunks` chunks of data. */
  | {
      readonly type: 'raftstore/snapshot-sending';
      readonly region: RegionId;
      readonly to: PeerId;
      readonly stream: number;
      readonly index: number;
      readonly chunks: number;
      readonly bytes: number;
    }
  /** The next chunk of a snapshot arrived. Chunk 0 is the header. */
  | {
      readonly type: 'raftstore/snapshot-receiving';
      readonly region: RegionId;
      readonly stream: number;
      readonly index: number;
      readonly chunk: number;
      readonly chunks: number;
    }
  /** A snapshot stream ended early. The receiver discards the chunks that had arrived. */
  | {
      readonly type: 'raftstore/snapshot-broken';
      readonly region: RegionId;
      readonly side: 'sender' | 'receiver';
      readonly stream: number;
      readonly why: FixedText;
    }
  /**
   * A snapshot installation entered a stage: `kv` writes the snapshot to the kv engine, `raft` drops the old log, and
   * `data` replaces the data.
   */
  | {
      readonly type: 'raftstore/snapshot-installing';
      readonly region: RegionId;
      readonly stage: 'kv' | 'raft' | 'data';
      readonly index: number;
      readonly write: number;
    }
  /** A snapshot’s data is durable, so it can be acknowledged. `state` is the digest of the data. */
  | {
      readonly type: 'raftstore/snapshot-installed';
      readonly region: RegionId;
      readonly to: Region;
      readonly index: number;
      readonly term: number;
      readonly state: number;
    }
  /** The leader’s lease changed. `until` is its end on the node’s own clock, or null if there is no lease. */
  | {
      readonly type: 'raftstore/lease-changed';
      readonly region: RegionId;
      readonly state: 'valid' | 'suspect' | 'none';
      readonly until: Micros | null;
    }
  /** A store rejected a request with a Region error. */
  | {
      readonly type: 'raftstore/request-refused';
      readonly region: RegionId;
      readonly client: string;
      readonly request: number;
      readonly error: RegionError;
    };

/**
 * The reason why a safe-ts changed. A resolved timestamp raises it, a merge may lower it, and a snapshot sets it to 0
 * until the data is installed.
 */
export type SafeTsCause = 'resolved' | 'merge' | 'snapshot';
