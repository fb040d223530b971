// Defines the records and events that the simulation writes to the journal. The command type `C` is a type parameter
// because commands depend on the simulation. record.ts fills it in for the code that reads the journal.

import type { Mark } from './mark.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import type { TikvEvent } from '../tikv/node/event.ts';
import type { NodeMessage } from '../tikv/node/message.ts';
import type { DiskQueue } from '../tikv/node/node.ts';
import type { StoreLabel } from '../tikv/pd/message.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { DiskFault } from './disk.ts';
import type { RecordId } from './record-id.ts';

export interface SimRecord<C> {
  /** The record's zero-based position in the journal, assigned when results are merged. */
  readonly n: number;
  readonly at: Micros;
  readonly id: RecordId;
  readonly cause: RecordId | null;
  readonly event: EventOf<C>;
  /** Metadata about how a command was issued. Present only on command records. */
  readonly mark?: Mark;
}

export type EventOf<C> =
  | TikvEvent
  | SimEvent
  /** A command was issued. `op` is the number of the client operation that it starts, if any. */
  | { readonly type: 'command/given'; readonly command: C; readonly op: number | null };

/** The timing and fault rates of one direction of a link. */
export interface LinkQuality {
  readonly latency: Micros;
  readonly jitter: Micros;
  readonly lossPerMillion: number;
  /**
   * Applies to Raft messages only. Client and PD calls can be lost or late, but are never duplicated.
   * (determinism.md#duplicates)
   */
  readonly duplicatePerMillion: number;
  readonly reorderPerMillion: number;
}

export type LossReason =
  | 'cut'
  | 'chance'
  | 'dropped'
  | 'receiver-down'
  | 'receiver-full'
  | 'power-cut';

/** Events from the nodes' environment. The prefix names the file in `sim` that emits them. */
export type SimEvent =
  /** The simulation started with this seed and cluster. */
  | { readonly type: 'world/started'; readonly seed: number; readonly cluster: ClusterConfig }
  /** A node started from its disk. `incarnation` counts its starts. */
  | {
      readonly type: 'node/booted';
      readonly node: NodeId;
      readonly incarnation: number;
      readonly digest: string;
    }
  /** A node lost power, which wiped its memory and its unsynced writes. */
  | {
      readonly type: 'node/killed';
      readonly node: NodeId;
      readonly why: 'command' | 'power-cut' | 'crash';
    }
  /** A new node joined the cluster. Its first boot follows. */
  | {
      readonly type: 'node/joined';
      readonly node: NodeId;
      readonly labels: readonly StoreLabel[];
    }
  /** A node was removed together with its disk. */
  | { readonly type: 'node/destroyed'; readonly node: NodeId }
  /** A node was paused. Its inputs wait until it resumes. */
  | { readonly type: 'node/paused'; readonly node: NodeId }
  /** A paused node resumed. */
  | { readonly type: 'node/resumed'; readonly node: NodeId }
  /** A node’s clock was given an offset, and a drift in parts per million. */
  | {
      readonly type: 'node/clock-set';
      readonly node: NodeId;
      readonly offset: Micros;
      readonly ppm: number;
    }
  /** A disk fault was injected or repaired. */
  | { readonly type: 'disk/fault-set'; readonly node: NodeId; readonly fault: DiskFault }
  /** A node hit a bug in Loom and stays down. */
  | { readonly type: 'node/panicked'; readonly node: NodeId; readonly message: string }
  /** A node sent a message. If `arrivesAt` is null, the message will be lost at `lostAt`. */
  | {
      readonly type: 'network/sent';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly message: NodeMessage;
      readonly arrivesAt: Micros | null;
      readonly lostAt: Micros | null;
    }
  /** A second copy of a message is in flight. */
  | {
      readonly type: 'network/duplicated';
      readonly sent: RecordId;
      readonly to: NodeId;
      readonly arrivesAt: Micros;
    }
  /** A command changed when a message arrives or is lost. */
  | {
      readonly type: 'network/rescheduled';
      readonly sent: RecordId;
      readonly to: NodeId;
      readonly arrivesAt: Micros | null;
      readonly lostAt: Micros | null;
    }
  /** A message is held on its link until it is released. */
  | { readonly type: 'network/held'; readonly sent: RecordId; readonly to: NodeId }
  /** A message arrived. `sent` is the id of its `network/sent` record. */
  | { readonly type: 'network/delivered'; readonly sent: RecordId; readonly to: NodeId }
  /** A message was lost. */
  | {
      readonly type: 'network/lost';
      readonly sent: RecordId;
      readonly to: NodeId;
      readonly reason: LossReason;
    }
  /** One direction of a link was cut. */
  | { readonly type: 'network/cut'; readonly from: NodeId; readonly to: NodeId }
  /** One direction of a link works again. */
  | { readonly type: 'network/healed'; readonly from: NodeId; readonly to: NodeId }
  /** One direction of a link got a new latency, jitter or fault rate. */
  | ({
      readonly type: 'network/link-set';
      readonly from: NodeId;
      readonly to: NodeId;
    } & LinkQuality)
  /** A synced write began. It will be durable at `durableAt`. Unsynced writes have no event. */
  | {
      readonly type: 'disk/write-started';
      readonly queue: DiskQueue;
      readonly write: number;
      readonly ops: number;
      readonly durableAt: Micros;
    }
  /** A synced write reached the disk. */
  | { readonly type: 'disk/durable'; readonly queue: DiskQueue; readonly write: number };
