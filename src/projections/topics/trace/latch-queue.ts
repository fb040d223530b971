// Finds the raw writes that hold or wait for one key's latch. The journal has no records of latches for raw writes, so
// this is inferred from their messages.

import type { Bytes } from '../../../base/bytes.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isRawWrite } from '../../../tikv/raftstore/message.ts';
import { having, last, type Query } from '../journal/search.ts';
import { callId, deliveryOf, type SendRecord } from '../journal/calls.ts';

/** Returns the key that a request writes, or null if the request is not a raw write of a single key. */
export const keyWritten = ({ event: { message } }: SendRecord): Bytes | null =>
  message.type === 'kv-request' && isRawWrite(message.request) && 'key' in message.request
    ? message.request.key
    : null;

/** Returns the writes to the same key that reached the store before `request` and were still unanswered at `at`. */
export function writesAhead(query: Query, request: SendRecord, at: Micros): SendRecord[] {
  const key = keyWritten(request);
  if (key === null) return [];
  const store = request.event.to;
  const booted = last(query, 'node/booted', at, having({ node: store }))?.at ?? 0;
  const timeout = microsOf(query.world.settings['client.rpc-timeout']);
  const answers = new Map<string, boolean>();
  const open: SendRecord[] = [];
  let since = booted;
  // Latches are granted in arrival order, so writes older than the newest finished one are done. Search one RPC timeout
  // further back anyway, because a write that was sent slightly earlier may have arrived later.
  last(query, 'network/sent', at, (sent) => {
    const { from, to, message } = sent.event;
    if (from === store && message.type === 'kv-response')
      answers.set(`${to} ${message.id}`, message.result.ok);
    else if (to === store && sent.n !== request.n && keyWritten(sent) === key) {
      const isDone = answers.get(`${from} ${callId(sent)}`);
      if (isDone === undefined) open.unshift(sent);
      else if (isDone) since = Math.max(since, sent.at);
    }
    return sent.at < since - timeout;
  });
  const requestArrival = deliveryOf(query, request, at)?.n ?? -1;
  return open.filter((sent) => {
    const delivery = deliveryOf(query, sent, at);
    return (
      delivery?.event.type === 'network/delivered' &&
      booted <= delivery.at &&
      delivery.n < requestArrival
    );
  });
}
