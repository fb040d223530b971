// Tracks the requests that external programs send to Loom, and the outcome of each.

import type { OutsideAnswer, OutsideRequest } from '../../tikv/client/outside.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

/** One request from an external program, with its response. */
export interface ProgramRpc extends OutsideRequest {
  readonly op: number;
  readonly sentAt: Micros;
  /** When the request ended, or null while it is unanswered. */
  readonly endedAt: Micros | null;
  readonly answer: OutsideAnswer | null;
  /** Why no answer will come. `abandoned` means that the program's client node lost power. */
  readonly silence: 'unreachable' | 'timed-out' | 'abandoned' | null;
}

export interface ProgramState {
  /** The client that relayed the latest request. */
  readonly client: NodeId;
  /** Unanswered requests, oldest first. The list stays short, because the relaying client times them out. */
  readonly open: readonly ProgramRpc[];
  readonly newest: ProgramRpc;
  /** The number of the program's transactions listed so far. Used to name them. */
  readonly transactions: number;
}
