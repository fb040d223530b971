// Defines in-flight messages (flights): their kinds, and what is already known about each one's arrival or loss.

import type { LossReason } from '../../sim/event.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { RecordId } from '../../sim/record.ts';
import type { NodeMessage } from '../../tikv/node/message.ts';

/** The kinds of messages. Each is drawn with its own shape. */
export type MessageKind =
  | 'append'
  | 'append-answer'
  | 'heartbeat'
  | 'heartbeat-answer'
  | 'check-leader'
  | 'check-leader-answer'
  | 'health-check'
  | 'health-check-answer'
  | 'pre-vote'
  | 'pre-vote-answer'
  | 'vote'
  | 'vote-answer'
  | 'timeout-now'
  | 'transfer'
  | 'snapshot'
  | 'snapshot-answer'
  | 'read-index'
  | 'read-index-answer'
  | 'client'
  | 'client-answer'
  | 'pd'
  | 'pd-answer';

/** An in-flight message. It is never mutated, but replaced by a new object with the same `id`. */
export interface Flight {
  /** The sender and the number of the `network/sent` record, as in `s1#42`. A duplicate has `s1#42/2`. */
  readonly id: string;
  readonly sent: RecordId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: MessageKind;
  readonly region: RegionId | null;
  readonly term: number | null;
  /** The number of entries that the message carries. */
  readonly beads: number;
  /** For a response, `+` if it accepts and `−` if it rejects. Null for other messages. */
  readonly sign: '+' | '−' | null;
  readonly sentAt: Micros;
  /** The point from which the message's animation continues: where it was sent, or where the user last moved it. */
  readonly leg: FlightLeg;
  /** For a duplicate, the id of the original flight. */
  readonly twinOf: string | null;
  /** The arrival time. Null while the message is held, or if it is lost, in which case it travels until `lostAt`. */
  readonly arrivesAt: Micros | null;
  readonly lostAt: Micros | null;
  /** The user's last change to the message's timing. */
  readonly moved: 'delayed' | 'hurried' | 'released' | null;
  /** When the user started holding the message in place. */
  readonly heldAt: Micros | null;
  /** Why the message will be lost, if known. `receiver-down` is only a prediction, which a timely restart clears. */
  readonly doomed: PendingLoss | null;
  /** The message's content, for the inspector. */
  readonly message: NodeMessage;
}

export interface FlightLeg {
  readonly at: Micros;
  /** The fraction of the distance already covered, in millionths. */
  readonly done: number;
}

export interface PendingLoss {
  readonly reason: LossReason;
  readonly since: Micros;
}

/** A lost message, kept for a while so that the picture can show where it was lost. */
export interface LostMessage {
  readonly flight: Flight;
  readonly at: Micros;
  readonly reason: LossReason;
}

/** The number of recent losses to keep. */
export const LOSSES_KEPT = 50;

/** Totals for heartbeat messages, which are counted instead of being listed individually. */
export interface HeartbeatCounts {
  readonly sent: number;
  readonly arrived: number;
  readonly lost: number;
}
