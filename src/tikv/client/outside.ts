// Relays the requests of programs outside Loom, which bring their own client library. The relay sends each request once
// and reports the result. It never routes, retries or resolves a lock, because the program does that.

import type { Micros, NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { PdCall, PdRequest, PdResponse } from '../pd/message.ts';
import type { KvRequest, KvResponse } from '../raftstore/message.ts';
import type { TxnKvRequest, TxnKvResponse } from '../txn/message.ts';

/** The PD calls that an external program may make. The rest are reserved for stores. */
export type OutsidePdCall = Extract<
  PdCall,
  {
    readonly type:
      | 'tso'
      | 'get-region'
      | 'get-region-by-id'
      | 'scan-regions'
      | 'advance-txn-safe-point'
      | 'advance-gc-safe-point';
  }
>;

/** A request without its call id, which the relay adds. */
export type OutsideMessage =
  | Omit<KvRequest, 'id'>
  | Omit<TxnKvRequest, 'id'>
  | { readonly type: 'pd-request'; readonly call: OutsidePdCall };

export type OutsideAnswer = KvResponse | TxnKvResponse | PdResponse;

export interface OutsideRequest {
  readonly to: NodeId;
  /** The gRPC method that the program called, such as `KvPrewrite`. */
  readonly rpc: string;
  readonly message: OutsideMessage;
}

export type OutsideEvent =
  /** A client relayed a request from an external program. */
  | ({ readonly type: 'client/outside-sent'; readonly op: number } & OutsideRequest)
  /** The response to an external program’s request arrived. */
  | {
      readonly type: 'client/outside-answered';
      readonly op: number;
      readonly from: NodeId;
      readonly answer: OutsideAnswer;
    }
  /** An external program’s request got no response. If the node was `unreachable`, the request definitely had no effect. */
  | {
      readonly type: 'client/outside-unanswered';
      readonly op: number;
      readonly to: NodeId;
      readonly why: 'unreachable' | 'timed-out';
    };

/** How long the relay waits for a response before it gives up. (client-go: grpc-keepalive-time) */
export const OUTSIDE_TIMEOUT: Micros = 10_000_000;

/** Relayed call ids start above any id that the client itself uses, even across restarts. */
const FIRST_CALL = 2 ** 48;
const TIMER = 'outside/';

/** Returns the call id used for a relayed request. */
export const outsideCall = (op: number): number => FIRST_CALL + op;

export const isOutsideCall = (call: number): boolean => call >= FIRST_CALL;

export type SavedRelay = readonly (readonly [op: number, to: NodeId])[];

type RelaySink = Sink<KvRequest | TxnKvRequest | PdRequest, OutsideEvent>;

export class Relay {
  readonly #sink: RelaySink;
  /** The destination of each unanswered request. The timeout keeps this map bounded. */
  readonly #open: Map<number, NodeId>;

  constructor(sink: RelaySink, saved: SavedRelay = []) {
    this.#sink = sink;
    this.#open = new Map(saved);
  }

  pass(op: number, { to, rpc, message }: OutsideRequest): void {
    this.#open.set(op, to);
    this.#sink.emit({ type: 'client/outside-sent', op, to, rpc, message });
    this.#sink.send(to, { id: outsideCall(op), ...message });
    this.#sink.timer(`${TIMER}${op}`, this.#sink.now + OUTSIDE_TIMEOUT);
  }

  /** Handles a response. Returns false if it is not for a relayed request. */
  onAnswer(answer: OutsideAnswer): boolean {
    if (!isOutsideCall(answer.id)) return false;
    const op = answer.id - FIRST_CALL;
    const from = this.#close(op);
    if (from !== null) this.#sink.emit({ type: 'client/outside-answered', op, from, answer });
    return true;
  }

  onSendFailed(call: number): boolean {
    if (!isOutsideCall(call)) return false;
    this.#giveUp(call - FIRST_CALL, 'unreachable');
    return true;
  }

  onTimer(name: string): boolean {
    if (!name.startsWith(TIMER)) return false;
    this.#giveUp(Number(name.slice(TIMER.length)), 'timed-out');
    return true;
  }

  #giveUp(op: number, why: 'unreachable' | 'timed-out'): void {
    const to = this.#close(op);
    if (to !== null) this.#sink.emit({ type: 'client/outside-unanswered', op, to, why });
  }

  #close(op: number): NodeId | null {
    const to = this.#open.get(op) ?? null;
    if (this.#open.delete(op)) this.#sink.timer(`${TIMER}${op}`, null);
    return to;
  }

  save(): SavedRelay {
    return [...this.#open];
  }
}
