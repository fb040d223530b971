// Nodes and links, as they are at the cursor, and what is known of Regions.

import type { Bytes } from '../../base/bytes.ts';
import type { DiskFault } from '../../sim/disk.ts';
import type { LinkQuality } from '../../sim/event.ts';
import type { Micros, NodeId, NodeKind } from '../../tikv/ids.ts';
import type { DiskQueue } from '../../tikv/node/node.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { Flight } from './messages.ts';

/** `destroyed` is down with its disk gone. */
export type NodeStatus = 'up' | 'down' | 'paused' | 'destroyed';

export interface NodeState {
  readonly id: NodeId;
  readonly kind: NodeKind;
  /** The 2 of `s2`. */
  readonly number: number;
  readonly status: NodeStatus;
  /** Since when it has this status. */
  readonly since: Micros;
  /** Lives so far, from 1; 0 before the first boot. */
  readonly incarnation: number;
  /** Disks so far, from 1: destroy begins a new one. */
  readonly generation: number;
  readonly bootedAt: Micros;
  /** A store has booted, and has not opened its replicas yet. */
  readonly isStarting?: boolean;
  /** The text of a bug of ours that stopped the node. */
  readonly panic: string | null;
  /** Synced writes on their way to the disk, oldest first. */
  readonly writes: readonly DiskWriteState[];
  /** The newest of these that has a replica's term or vote in it; null: none has. */
  readonly hardStateWrite: number | null;
  /** A ticking store ticks at this instant and every tick before and after. */
  readonly tickAt: Micros;
  /** How its clock stands to virtual time, and since when it gains or loses; 0 where it does neither. */
  readonly clock: { offset: Micros; ppm: number; since: Micros };
  readonly diskFault: DiskFault;
  /** What arrived while it was paused, in order: it is taken in on resume. */
  readonly waiting: readonly Flight[];
}

/** A synced write under way. It is lost if the power goes before `durableAt`. */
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
  /** Slower, more uneven or less faithful than the cluster's settings say. */
  readonly changed: boolean;
  /** Its own timing wins over the distance between its zones. */
  readonly hasOwnTiming: boolean;
  readonly sent: number;
  readonly delivered: number;
  readonly lost: number;
  /** Messages sent in the virtual second `rateSecond`, and in the one before it. */
  readonly rateSecond: number;
  readonly rateNow: number;
  readonly rateBefore: number;
}

/** What is known of a Region from its replicas: the newest description, and the data at the highest applied index. */
export interface RegionState {
  readonly region: Region;
  /** The data after entry `applied`, by key: [key, value], the user's bytes. */
  readonly applied: number;
  readonly data: readonly (readonly [string, string])[];
  /** Its whole history was folded; false where the recording begins with disks that already held something. */
  readonly whole: boolean;
  /** The encoded keys at which its leader last asked to split it, and the epoch's version at that time. */
  readonly splitAsked?: {
    readonly keys: readonly Bytes[];
    readonly version: number;
    readonly term: number;
    readonly byLoad?: true;
  };
}

/** Whether these parts are those that the Region's leader asked for because of its reads. */
export const isSplitByLoad = ({ splitAsked }: RegionState, parts: readonly Region[]): boolean =>
  splitAsked?.byLoad === true &&
  parts.some(
    ({ endKey, epoch }) =>
      endKey === splitAsked.keys[0] && epoch.version === splitAsked.version + 1,
  );
