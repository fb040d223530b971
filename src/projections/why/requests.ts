// From a call or a message back to its operation, and from there to the person who asked for it.

import type { JournalRecord } from '../../sim/record.ts';
import { isPdNode, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { Cause } from './cause.ts';
import { commandCause } from './obstacles.ts';
import {
  during,
  last,
  lastCommand,
  newest,
  withId,
  type Asked,
  type RecordOf,
} from '../journal/search.ts';

type Sent = RecordOf<'network/sent'>;

export const startOf = (asked: Asked, op: number): RecordOf<'client/op-started'> | null =>
  newest(asked, 'client/op-started', ({ event }) => event.op === op);

/** Who asked for an operation: a person, or a load that a person started. */
export function requestOf(asked: Asked, op: number): Cause[] {
  const started = startOf(asked, op);
  if (started === null) return [];
  const given = last(asked, 'command/given', started.at, ({ event }) => event.op === op);
  return commandCause(
    given ??
      lastCommand(
        asked,
        started,
        (command) => command.type === 'load' && command.client === started.id.node,
      ),
  );
}

/** The request behind a call that a client sent. */
export function requestOfCall(
  asked: Asked,
  client: NodeId,
  call: number,
  before: JournalRecord,
): Cause[] {
  const op = operationOfCall(asked, client, call, before);
  return op === null ? [] : requestOf(asked, op);
}

/** A client records where it routes an operation, and then sends the call, in the same step and order. */
export function operationOfCall(
  asked: Asked,
  client: NodeId,
  call: number,
  before: JournalRecord,
): number | null {
  const isCall = ({ id, event }: RecordOf<'network/sent'>): boolean =>
    id.node === client && !isPdNode(event.to);
  const sent = last(asked, 'network/sent', before.at, (record) => {
    const { message } = record.event;
    return isCall(record) && 'id' in message && message.id === call;
  });
  if (sent === null) return null;
  const instant = { from: sent.at, to: sent.at };
  const place = during(asked, 'network/sent', instant, isCall).indexOf(sent);
  const routed = during(asked, 'client/routed', instant, ({ id }) => id.node === client);
  return (routed[place] ?? routed.at(-1))?.event.op ?? null;
}

/** Tests whether a store's record is about this operation's newest call. The cleanup that follows its end does not count. */
export function isOfNewestCall(
  asked: Asked,
  { op, client }: { op: number; client: NodeId },
): (record: { event: { client: NodeId; request: number } }) => boolean {
  const isOurs = ({ event }: { event: { op: number } }): boolean => event.op === op;
  const ended = newest(asked, 'client/op-ended', isOurs);
  // The cleanup may begin in the very step that ends the operation, and no answer comes that fast.
  const routed = last(
    asked,
    'client/routed',
    ended === null ? asked.world.at : ended.at - 1,
    isOurs,
  );
  const sent = routed === null ? null : callOf(asked, routed);
  const call = sent === null ? null : callId(sent);
  return ({ event }) => event.client === client && event.request === call;
}

export const callId = ({ event: { message } }: Sent): number | null =>
  'id' in message ? message.id : null;

/** The call that a client sent where it had routed an operation. */
export function callOf(asked: Asked, routed: RecordOf<'client/routed'>): Sent | null {
  const { node, n } = routed.id;
  const instant = { from: routed.at, to: routed.at };
  return (
    during(
      asked,
      'network/sent',
      instant,
      ({ id, event }) => id.node === node && id.n > n && event.to === routed.event.to,
    )[0] ?? null
  );
}

/** When a call's answer arrived, or `until` if it had not by then. */
export const awaitedUntil = (asked: Asked, call: Sent | null, until: Micros): Micros =>
  (call === null ? null : replyTo(asked, call, until))?.arrivedAt ?? until;

/** A call's answer, if it had arrived by then. */
export function replyTo(
  asked: Asked,
  call: Sent,
  until: Micros,
): { sent: Sent; arrivedAt: Micros } | null {
  const { from, to } = call.event;
  const arrivals = during(
    asked,
    'network/delivered',
    { from: call.at, to: until },
    ({ event }) => event.to === from && event.sent.node === to,
  );
  for (const arrival of arrivals) {
    const sent = withId(asked, 'network/sent', arrival, arrival.event.sent);
    if (sent !== null && callId(sent) === callId(call)) return { sent, arrivedAt: arrival.at };
  }
  return null;
}

/** The operation that a message between a client and a store belongs to. */
export function operationOfMessage(asked: Asked, sent: RecordOf<'network/sent'>): number | null {
  const { from, to, message } = sent.event;
  if (!('id' in message)) return null;
  if (isPdNode(from) || isPdNode(to)) {
    const call = isPdNode(from) ? withId(asked, 'network/sent', sent, sent.cause) : sent;
    const client = isPdNode(from) ? to : from;
    return (
      last(asked, 'client/op-started', call ?? sent, ({ id }) => id.node === client)?.event.op ??
      null
    );
  }
  return operationOfCall(asked, from.startsWith('c') ? from : to, message.id, sent);
}
