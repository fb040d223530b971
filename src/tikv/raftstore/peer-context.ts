// Types for a peer's options, results and pending work. (TiKV: raftstore/src/store/peer.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { RaftEvent } from '../raft/event.ts';
import type { Verdict } from '../rules/rule.ts';
import type { DiskUsage } from './disk-usage.ts';
import type { Settings } from '../config.ts';
import type { PeerId, RegionId, StoreId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { Config } from '../raft/config.ts';
import type { Entry } from '../raft/entry.ts';
import type { Message } from '../raft/message.ts';
import type { ApplyObserver, SlowExec } from './apply.ts';
import type { Engines, RegionLocalState } from './engines.ts';
import type { RaftstoreEvent } from './event.ts';
import type { CommitMerge } from './merge.ts';
import type { RaftMessage, RegionError, SnapshotMessage } from './message.ts';
import type { Peer, Region } from './region.ts';

/** The timer `snapshot/REGION/PEER` fires when the snapshot for that peer has been built. */
export const SNAPSHOT_TIMER = 'snapshot/';
/** The timer `ready/REGION` fires after all writes that arrived at the same instant have been proposed. */
export const READY_TIMER = 'ready/';

export type PeerSink = Sink<RaftMessage | SnapshotMessage, RaftstoreEvent> & {
  emitAll(events: readonly RaftEvent[]): void;
};

/** Identifies an entry in the Raft log. */
export type LogPosition = Pick<Entry, 'index' | 'term'>;

/** The outcome of a read or write. The caller chooses `tag`, and uses it to match the result to its request. */
export type PeerResult =
  /** The write was committed and applied. */
  | { readonly type: 'applied'; readonly tag: number }
  /** The data is up to date as of `readIndex`, and may be read now. `term` is the term in which the read began. */
  | {
      readonly type: 'readable';
      readonly tag: number;
      readonly readIndex: number;
      readonly term: number;
      readonly path: 'local' | 'read-index' | 'replica' | 'stale';
      /** If a follower asked the leader to check its in-memory locks for this read, this is the leader's answer. */
      readonly lockCheck?: Bytes;
    }
  /** The request failed. It had no effect, unless the error is UndeterminedResult. */
  | { readonly type: 'refused'; readonly tag: number; readonly error: RegionError };

export interface PeerOptions {
  readonly sink: PeerSink;
  readonly engines: Engines;
  readonly storeId: StoreId;
  readonly regionId: RegionId;
  readonly incarnation: number;
  readonly settings: Settings;
  /** The rules that are currently switched off or replaced. */
  readonly broken: { readonly rules: readonly string[] };
  /** Tracks which stores are low on disk space. */
  readonly disk: DiskUsage;
  /**
   * This is set if a Raft message created the peer. The store has no record of such a peer, so its identity comes from
   * the message.
   */
  readonly created?: { readonly peer: Peer; readonly verdict: Verdict };
  /**
   * A new peer can replace an uninitialized one whose term and vote are still being written. This is the sequence
   * number of that write. The new peer inherits the term and vote, so its messages that depend on them must wait for
   * the write.
   */
  readonly inherited?: number;
  /** The Raft configuration, except for the fields that the peer fills in. */
  readonly raft: Omit<Config, 'id' | 'applied'>;
  /** The store's queue for the results of reads and writes. */
  readonly results: PeerResult[];
  readonly observer: ApplyObserver;
  readonly peerWithoutData: (regionId: RegionId) => PeerId | null;
  /** The transport that streams snapshots between stores. */
  readonly snapshots: {
    send(envelope: RaftMessage): void;
    /** Reserves a slot for receiving a snapshot of this Region. Returns false if no slot is free. */
    reserve(regionId: RegionId): boolean;
  };
  /** The Regions whose peers may have changed since the store last checked them. */
  readonly touched: RegionId[];
  /** The splits that still need ids from PD. */
  readonly splitAsks: SplitAsk[];
  /** The splits that are durable on this store, and whose new peers the store still has to start. */
  readonly splits: RegionSplit[];
  readonly merges: MergeCoordinator;
}

/** The merge steps that a peer delegates to its store, because only the store can see both Regions. */
export interface MergeCoordinator {
  /** Asks the store to check this Region's merge before the current step ends. */
  note(regionId: RegionId): void;
  /** Returns whether the source on this store has caught up, so that the target can apply CommitMerge. */
  isReady(command: CommitMerge): boolean;
  /** Stops the source peer while its tombstone is being written, and returns its last safe-ts. */
  stop(source: RegionId): number;
  /** Cleans up the source once the merge is durable. */
  finish(target: RegionId, source: Region): void;
  /**
   * A target's snapshot can cover source Regions that were merged into it but still have peers on this store. Returns
   * whether those peers can be destroyed now, which they cannot while one is writing a snapshot or a Region change.
   */
  mayReplaceSources(target: Region, snapshot: Region): boolean;
  /** Destroys the sources that the snapshot replaces. `install` must include their tombstones in its first write. */
  replaceSources<T>(
    target: Region,
    snapshot: Region,
    install: (tombstones: readonly RegionLocalState[]) => T,
  ): T;
}

/** A split that is waiting for PD to allocate ids for the new Regions. */
export interface SplitAsk {
  /** The Region as it was when the split was requested. The split is dropped if the epoch changes. */
  readonly region: Region;
  readonly keys: readonly Bytes[];
}

/** A split that this store has applied and written to disk. */
export interface RegionSplit {
  readonly parent: RegionId;
  /** The resulting Regions, in key order. */
  readonly regions: readonly Region[];
  readonly skipped: readonly RegionId[];
  /** Whether this store is the leader of the original Region. */
  readonly leads: boolean;
}

/** A Ready whose disk write is in progress, together with the messages that are waiting for it. */
export interface Unpersisted {
  /**
   * The Ready number to report to Raft once the write is durable. Later Readies that need no sync share this record,
   * and raise the number.
   */
  number: number;
  readonly write: number;
  /** The event to record once the write is durable, or null if the Ready has no entries. */
  readonly event: RaftstoreEvent | null;
  /** The messages to send once the write is durable. */
  readonly envelopes: readonly RaftMessage[];
  /**
   * Messages from later Readies that needed no sync. They must not overtake this write. As in TiKV, they are wrapped in
   * envelopes only when they are sent.
   */
  messages: readonly Message[];
}

/**
 * A log compaction that is waiting for the disk. Once `write` is durable in the kv engine, the entries up to `index`
 * are deleted from the raft engine.
 */
export interface Compacted {
  readonly write: number;
  readonly index: number;
}

/** A split, merge or membership change that is applied but not durable yet. The peer does not report it until it is on disk. */
export interface PendingRegionChange {
  readonly entry: Entry;
  readonly exec: SlowExec;
  /** The Region before the change. The peer keeps reporting this description until the change is durable. */
  readonly before: Region;
  /** The later committed entries, which are applied once the change is durable. */
  readonly rest: Entry[];
}

/** The reason why a peer is destroyed. */
export type DestroyReason = Extract<RaftstoreEvent, { type: 'raftstore/peer-destroyed' }>['reason'];
