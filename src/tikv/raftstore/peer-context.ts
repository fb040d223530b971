// The types of a peer's options, results and pending work. (TiKV: raftstore/src/store/peer.rs)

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

/** `snapshot/REGION/PEER`: a snapshot for that peer is ready. */
export const SNAPSHOT_TIMER = 'snapshot/';
/** `ready/REGION`: the writes of one instant have all been proposed. */
export const READY_TIMER = 'ready/';

export type PeerSink = Sink<RaftMessage | SnapshotMessage, RaftstoreEvent> & {
  emitAll(events: readonly RaftEvent[]): void;
};

/** What became of what the layer above asked for; `tag` is its own word for it. */
export type PeerResult =
  /** Committed and applied. */
  | { readonly type: 'applied'; readonly tag: number }
  /** The engine may be read now, as of `readIndex`; `term` is the one in which the read was asked. */
  | {
      readonly type: 'readable';
      readonly tag: number;
      readonly readIndex: number;
      readonly term: number;
      readonly path: 'local' | 'read-index' | 'replica' | 'stale';
      /** The leader's answer to the lock check of a follower's read; empty or absent if there was none. */
      readonly lockCheck?: Bytes;
    }
  /** A definite refusal: it did not happen and will not. */
  | { readonly type: 'refused'; readonly tag: number; readonly error: RegionError };

export interface PeerOptions {
  readonly sink: PeerSink;
  readonly engines: Engines;
  readonly storeId: StoreId;
  readonly regionId: RegionId;
  readonly incarnation: number;
  readonly settings: Settings;
  /** Rules that are broken on purpose, now. */
  readonly broken: { readonly rules: readonly string[] };
  /** Whose disk is full. */
  readonly disk: DiskUsage;
  /** The peer itself, if a message created it and its store has no record of the peer. */
  readonly created?: { readonly peer: Peer; readonly verdict: Verdict };
  /**
   * A peer without data was here before. Its term and vote become durable with this write, and may not be sent before
   * that.
   */
  readonly inherited?: number;
  /** Raft's settings, but for what the peer knows itself. */
  readonly raft: Omit<Config, 'id' | 'applied'>;
  /** Where results go. */
  readonly results: PeerResult[];
  readonly observer: ApplyObserver;
  readonly peerWithoutData: (regionId: RegionId) => PeerId | null;
  /** The way that snapshots go. */
  readonly snapshots: {
    send(envelope: RaftMessage): void;
    /** Keeps a place for one of this Region; false if there is none. */
    reserve(regionId: RegionId): boolean;
  };
  /** Regions in whose peer something may be new since its store looked. */
  readonly touched: RegionId[];
  /** Splits for which PD has to be asked. */
  readonly splitAsks: SplitAsk[];
  /** Splits that are on the disk here, for the store to bring the new peers up. */
  readonly splits: RegionSplit[];
  readonly merges: MergeDesk;
}

/** What a peer needs of its store in a merge, because only the store sees both Regions. */
export interface MergeDesk {
  /** Has the store look at this Region's part in a merge before the step ends. */
  note(regionId: RegionId): void;
  /** Whether the source on this store has applied all that the target must find. */
  isReady(command: CommitMerge): boolean;
  /** The write that ends the source is under way. Returns the source's last safe-ts. */
  stop(source: RegionId): number;
  /** That write is durable. */
  finish(target: RegionId, source: Region): void;
  /** False while a source under the target's snapshot waits for a write of its own. */
  mayReplaceSources(target: Region, snapshot: Region): boolean;
  /** Destroys those sources. `install` must put their tombstones into the snapshot's first write. */
  replaceSources<T>(
    target: Region,
    snapshot: Region,
    install: (tombstones: readonly RegionLocalState[]) => T,
  ): T;
}

/** A split that needs ids of new Regions. */
export interface SplitAsk {
  /** As it was then: only to that one the split applies. */
  readonly region: Region;
  readonly keys: readonly Bytes[];
}

/** A Region has been split on this store. */
export interface RegionSplit {
  readonly parent: RegionId;
  /** All parts in the order of their keys. */
  readonly regions: readonly Region[];
  readonly skipped: readonly RegionId[];
  /** The peer of the Region that was split leads it. */
  readonly leads: boolean;
}

/** A Ready whose write is under way, and what waits for it. */
export interface Unpersisted {
  /** The number of this Ready, or of a later one that had nothing to write. */
  number: number;
  readonly write: number;
  /** What the journal hears once it is durable; null: it has no entries. */
  readonly told: RaftstoreEvent | null;
  /** What this Ready says. */
  readonly envelopes: readonly RaftMessage[];
  /** The messages of later Readies that had nothing to write. As in TiKV, they are addressed when they are sent. */
  messages: readonly Message[];
}

/** Entries up to `index` leave the raft engine once the kv engine's record of the compaction is durable. */
export interface Compacted {
  readonly write: number;
  readonly index: number;
}

/** A change of the Region that is applied and on its way to the disk: until it is there, nobody may see it. */
export interface Changing {
  readonly entry: Entry;
  readonly exec: SlowExec;
  /** The Region before the change, which is what the peer reports until then. */
  readonly before: Region;
  /** Committed entries that come after it. */
  readonly rest: Entry[];
}

/** Why a peer has to go. */
export type Doom =
  | 'removed'
  | 'replaced'
  | 'told'
  | 'forgotten'
  | 'outdated'
  | 'merged'
  | 'leftover'
  | 'unused';
