// The raw writes that hold or await one key's latch. A raw latch leaves no record, so they are found from their messages.

import type { Bytes } from '../../../base/bytes.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isRawWrite } from '../../../tikv/raftstore/message.ts';
import { having, last, type Asked } from '../journal/search.ts';
import { callId, fateOf, type Sent } from '../journal/calls.ts';

/** Null unless the call is a raw write of one key. */
export const keyWritten = ({ event: { message } }: Sent): Bytes | null =>
  message.type === 'kv-request' && isRawWrite(message.request) && 'key' in message.request
    ? message.request.key
    : null;

/** The other writes of this call's key that reached its store before it, and had no answer at that moment. */
export function writesAhead(asked: Asked, own: Sent, at: Micros): Sent[] {
  const key = keyWritten(own);
  if (key === null) return [];
  const store = own.event.to;
  const booted = last(asked, 'node/booted', at, having({ node: store }))?.at ?? 0;
  const patience = microsOf(asked.world.settings['client.rpc-timeout']);
  const answers = new Map<string, boolean>();
  const open: Sent[] = [];
  let since = booted;
  // The latch serves in order, so the search ends at a write that is done, apart from those that it overtook on its way.
  last(asked, 'network/sent', at, (sent) => {
    const { from, to, message } = sent.event;
    if (from === store && message.type === 'kv-response')
      answers.set(`${to} ${message.id}`, message.result.ok);
    else if (to === store && sent.n !== own.n && keyWritten(sent) === key) {
      const isDone = answers.get(`${from} ${callId(sent)}`);
      if (isDone === undefined) open.unshift(sent);
      else if (isDone) since = Math.max(since, sent.at);
    }
    return sent.at < since - patience;
  });
  const ownArrival = fateOf(asked, own, at)?.n ?? -1;
  return open.filter((sent) => {
    const fate = fateOf(asked, sent, at);
    return fate?.event.type === 'network/delivered' && booted <= fate.at && fate.n < ownArrival;
  });
}
