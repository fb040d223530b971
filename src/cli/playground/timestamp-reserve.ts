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

export const requestedTimestampCount = ({ message }: OutsideRequest): number =>
  message.type === 'pd-request' && message.call.type === 'tso' ? message.call.count : 0;

export class TimestampReserve {
  /** The first usable timestamp. The batch's very first is skipped, because an async commit may have committed at it. */
  readonly first: number;
  readonly #pdNode: NodeId;
  readonly #last: number;
  #lastIssued: number;

  /** `last` is the timestamp that PD returned for `reserveRequest`. */
  constructor(pdNode: NodeId, last: number) {
    this.#pdNode = pdNode;
    this.#last = last;
    this.#lastIssued = last - RESERVED + 1;
    this.first = this.#lastIssued + 1;
  }

  /** Answers a TSO request from the reserve, or returns null if the request has to wait for PD. */
  answer(request: OutsideRequest): OutsideAnswer | null {
    const count = requestedTimestampCount(request);
    if (count === 0 || request.to !== this.#pdNode || this.#lastIssued + count > this.#last)
      return null;
    this.#lastIssued += count;
    const timestamp = this.#lastIssued;
    return { type: 'pd-response', id: 0, answer: { type: 'tso', timestamp, count } };
  }
}
