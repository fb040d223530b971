// Serves timestamps from a reserved batch while the playground restarts its cluster for a new recording segment. They are
// the last ones that PD issued, and no store runs until PD is back, so they are still higher than every commit timestamp.

import type { OutsideAnswer, OutsideRequest } from '../../tikv/client/outside.ts';
import type { NodeId } from '../../tikv/ids.ts';

const RESERVED = 10_000;

export const reserveRequest = (to: NodeId): OutsideRequest => ({
  to,
  rpc: 'Tso',
  message: { type: 'pd-request', call: { type: 'tso', count: RESERVED } },
});

export const timestampsAsked = ({ message }: OutsideRequest): number =>
  message.type === 'pd-request' && message.call.type === 'tso' ? message.call.count : 0;

export class TimestampReserve {
  /** The first usable timestamp. The batch's very first is skipped, because an async commit may have committed at it. */
  readonly first: number;
  readonly #from: NodeId;
  readonly #last: number;
  #given: number;

  /** `last` is the timestamp that PD returned for `reserveRequest`. */
  constructor(from: NodeId, last: number) {
    this.#from = from;
    this.#last = last;
    this.#given = last - RESERVED + 1;
    this.first = this.#given + 1;
  }

  /** Answers a TSO request from the reserve, or returns null if the request has to wait for PD. */
  answer(request: OutsideRequest): OutsideAnswer | null {
    const count = timestampsAsked(request);
    if (count === 0 || request.to !== this.#from || this.#given + count > this.#last) return null;
    this.#given += count;
    return { type: 'pd-response', id: 0, answer: { type: 'tso', timestamp: this.#given, count } };
  }
}
