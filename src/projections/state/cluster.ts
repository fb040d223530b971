// Defines the state of the cluster's nodes, links and Regions at the current position in the journal.

import type { Bytes } from '../../base/bytes.ts';
import type { DiskFault } from '../../sim/disk.ts';
import type { LinkQuality } from '../../sim/event.ts';
import type { Micros, NodeId, NodeKind } from '../../tikv/ids.ts';
import type { DiskQueue } from '../../tikv/node/node.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { Flight } from './messages.ts';

/** A `destroyed` node is down and has lost its disk. */
export type NodeStatus = 'up' | 'down' | 'paused' | 'destroyed';

export interface NodeState {
  readonly id: NodeId;
  readonly kind: NodeKind;
  /** The number in the node's id, such as 2 for `s2`. */
  readonly number: number;
  readonly status: NodeStatus;
  /** When the node entered this status. */
  readonly since: Micros;
  /** The number of times the node has booted. */
  readonly incarnation: number;
  /** The number of the node's current disk, starting at 1. Destroying the node increments it. */
  readonly generation: number;
  readonly bootedAt: Micros;
  /** True if a store has booted but has not opened its replicas yet. */
  readonly isStarting?: boolean;
  /** The error message, if a bug in Loom stopped the node. */
  readonly panic: string | null;
  /** Synced writes on their way to the disk, oldest first. */
  readonly writes: readonly DiskWriteState[];
  /** The latest pending write that contains a replica's term or vote, or null if none does. */
  readonly hardStateWrite: number | null;
  /** The time of one of the store's Raft ticks, from which all its other tick times are derived. */
  readonly tickAt: Micros;
  /** The clock's offset from virtual time, its drift, and when the drift began (0 if there is none). */
  readonly clock: { offset: Micros; ppm: number; since: Micros };
  readonly diskFault: DiskFault;
  /** The messages that arrived while the node was paused, in order. They are processed when it resumes. */
  readonly waiting: readonly Flight[];
}

/** A synced write in progress. It is lost if the power fails before `durableAt`. */
export interface DiskWriteState {
  readonly queue: DiskQueue;
  readonly write: number;
  readonly ops: number;
  readonly startedAt: Micros;
  readonly durableAt: Micros;
}

/** One direction of a link. */
export interface LinkState extends LinkQuality {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cut: boolean;
  readonly cutSince: Micros | null;
  /** The link's latency, jitter or reliability differs from the cluster's settings. */
  readonly changed: boolean;
  /** The link has its own timing, which overrides the distance between its zones. */
  readonly hasOwnTiming: boolean;
  readonly sent: number;
  readonly delivered: number;
  readonly lost: number;
  /** Messages sent in the virtual second `rateSecond`, and in the one before it. */
  readonly rateSecond: number;
  readonly rateNow: number;
  readonly rateBefore: number;
}

/** A Region's state, combined from its replicas: the newest metadata, and the data at the highest applied index. */
export interface RegionState {
  readonly region: Region;
  /** The data as of entry `applied`, as [key, value] pairs of user bytes sorted by key. */
  readonly applied: number;
  readonly data: readonly (readonly [string, string])[];
  /** Whether the Region's entire history was applied. False if the recording starts from disks that hold data. */
  readonly whole: boolean;
  /** The encoded keys at which the leader last requested a split, and the epoch's version at that time. */
  readonly splitAsked?: SplitCause & {
    readonly keys: readonly Bytes[];
    readonly version: number;
    readonly term: number;
    /** The Region's bytes and rows, as the leader counted them. */
    readonly size: number;
    readonly count: number;
  };
}

/** Why a leader split its Region by itself: it had too many reads, or too much data. Neither is set if it was told to. */
export interface SplitCause {
  readonly byLoad?: true;
  readonly isFull?: true;
}

/** Returns the cause of the split that made these parts. */
export function splitCause({ splitAsked }: RegionState, parts: readonly Region[]): SplitCause {
  if (splitAsked === undefined) return {};
  const { keys, version, byLoad, isFull } = splitAsked;
  const isAsked = parts.some(
    ({ endKey, epoch }) => endKey === keys[0] && epoch.version === version + keys.length,
  );
  return isAsked ? { ...(byLoad && { byLoad }), ...(isFull && { isFull }) } : {};
}
