// What the simulation writes into the journal. `C` is the type of commands: they are built on the simulation, so it cannot
// name them. record.ts fills it in for every reader.

import type { Micros, NodeId } from '../tikv/ids.ts';
import type { TikvEvent } from '../tikv/node/event.ts';
import type { Message } from '../tikv/node/message.ts';
import type { DiskQueue } from '../tikv/node/node.ts';
import type { StoreLabel } from '../tikv/pd/message.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { DiskFault } from './disk.ts';
import type { RecordId } from './record-id.ts';

export interface RecordOf<C> {
  /** Its place in the journal, from 0: given at the merge. */
  readonly n: number;
  readonly at: Micros;
  readonly id: RecordId;
  readonly cause: RecordId | null;
  readonly event: EventOf<C>;
}

export type EventOf<C> =
  | TikvEvent
  | SimEvent
  | { readonly type: 'command/given'; readonly command: C; readonly op: number | null };

/** How one direction of a link carries messages. */
export interface LinkQuality {
  readonly latency: Micros;
  readonly jitter: Micros;
  readonly lossPerMillion: number;
  /** Raft messages only: client and PD calls can be lost or late, never doubled. (rule 25) */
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

/** Events of the world around the nodes. Prefix: the file of `sim` that tells them. */
export type SimEvent =
  | { readonly type: 'world/started'; readonly seed: number; readonly cluster: ClusterConfig }
  | {
      readonly type: 'node/booted';
      readonly node: NodeId;
      readonly incarnation: number;
      readonly digest: string;
    }
  | {
      readonly type: 'node/killed';
      readonly node: NodeId;
      readonly why: 'command' | 'power-cut' | 'crash';
    }
  /** A new store, before its first boot. */
  | {
      readonly type: 'node/joined';
      readonly node: NodeId;
      readonly labels: readonly StoreLabel[];
    }
  | { readonly type: 'node/destroyed'; readonly node: NodeId }
  | { readonly type: 'node/paused'; readonly node: NodeId }
  | { readonly type: 'node/resumed'; readonly node: NodeId }
  | {
      readonly type: 'node/clock-set';
      readonly node: NodeId;
      readonly offset: Micros;
      readonly ppm: number;
    }
  | { readonly type: 'disk/fault-set'; readonly node: NodeId; readonly fault: DiskFault }
  /** A bug of ours: the node stays down. */
  | { readonly type: 'node/panicked'; readonly node: NodeId; readonly message: string }
  /** By the sender, with the content. `arrivesAt` null: its fate is already sealed, and it dies at `lostAt`. */
  | {
      readonly type: 'network/sent';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly message: Message;
      readonly arrivesAt: Micros | null;
      readonly lostAt: Micros | null;
    }
  /** A second copy of the message is on the wire. */
  | {
      readonly type: 'network/duplicated';
      readonly sent: RecordId;
      readonly to: NodeId;
      readonly arrivesAt: Micros;
    }
  /** By hand: it arrives, or dies as its link had it, at another moment. */
  | {
      readonly type: 'network/rescheduled';
      readonly sent: RecordId;
      readonly to: NodeId;
      readonly arrivesAt: Micros | null;
      readonly lostAt: Micros | null;
    }
  /** It stands still on its wire until it is released. */
  | { readonly type: 'network/held'; readonly sent: RecordId; readonly to: NodeId }
  /** `sent` is the id of the `network/sent` record. */
  | { readonly type: 'network/delivered'; readonly sent: RecordId; readonly to: NodeId }
  | {
      readonly type: 'network/lost';
      readonly sent: RecordId;
      readonly to: NodeId;
      readonly reason: LossReason;
    }
  | { readonly type: 'network/cut'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'network/healed'; readonly from: NodeId; readonly to: NodeId }
  | ({
      readonly type: 'network/link-set';
      readonly from: NodeId;
      readonly to: NodeId;
    } & LinkQuality)
  /** By the node: a synced write is under way and durable at `durableAt`; unsynced writes are not told. */
  | {
      readonly type: 'disk/write-started';
      readonly queue: DiskQueue;
      readonly write: number;
      readonly ops: number;
      readonly durableAt: Micros;
    }
  | { readonly type: 'disk/durable'; readonly queue: DiskQueue; readonly write: number };
