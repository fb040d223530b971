// What the wire shows of programs outside Loom: their requests, and what came of each.

import type { OutsideAnswer, OutsideRequest } from '../../tikv/client/outside.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

/** A request with its answer. */
export interface Exchange extends OutsideRequest {
  readonly op: number;
  readonly sentAt: Micros;
  /** Null while it is unanswered. */
  readonly endedAt: Micros | null;
  readonly answer: OutsideAnswer | null;
  /** Why no answer will come. `abandoned` means that the program's client node lost power. */
  readonly silence: 'unreachable' | 'timed-out' | 'abandoned' | null;
}

export interface ProgramState {
  /** The client that passed on the newest request. */
  readonly client: NodeId;
  /** Unanswered requests, oldest first. The relay's timeout bounds them. */
  readonly open: readonly Exchange[];
  readonly newest: Exchange;
  /** How many of its transactions were listed. They are named by this count. */
  readonly transactions: number;
}
