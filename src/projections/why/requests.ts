// From a call or a message back to its operation, and from there to the person who asked for it.

import type { JournalRecord } from '../../sim/record.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { isPdNode, type NodeId } from '../../tikv/ids.ts';
import { last, lastCommand, newest, type Asked } from '../journal/search.ts';
import { callId, routeOf, type Sent } from '../trace/calls.ts';
import { originOf } from '../trace/path.ts';
import type { Cause } from './cause.ts';
import { commandCause } from './obstacles.ts';

/** Who asked for an operation: a person, or a load that a person started. */
export function requestOf(asked: Asked, op: number | null): Cause[] {
  const started =
    op === null ? null : newest(asked, 'client/op-started', ({ event }) => event.op === op);
  if (started === null) return [];
  const client = started.id.node;
  return commandCause(
    isLoadOp(started.event.op)
      ? lastCommand(asked, started, (each) => each.type === 'load' && each.client === client)
      : last(asked, 'command/given', started.at, ({ event }) => event.op === op),
  );
}

/** The request behind a call that a client sent. */
export const requestOfCall = (...call: Parameters<typeof operationOfCall>): Cause[] =>
  requestOf(call[0], operationOfCall(...call));

export function operationOfCall(
  asked: Asked,
  client: NodeId,
  call: number,
  before: JournalRecord,
): number | null {
  const isCall = (sent: Sent): boolean => sent.event.from === client && callId(sent) === call;
  const sent = last(asked, 'network/sent', before.at, isCall);
  if (sent === null) return null;
  const named = isPdNode(sent.event.to) ? originOf(asked, sent).at(-1) : routeOf(asked, sent);
  // An operation that begins as another one ends has no record of its own in that input.
  return named && 'op' in named.event && named.event.type !== 'client/op-ended'
    ? named.event.op
    : null;
}

/** The operation that a message from or to a client belongs to. */
export function operationOfMessage(asked: Asked, sent: Sent): number | null {
  const client = [sent.event.from, sent.event.to].find((node) => node in asked.world.clients);
  const call = callId(sent);
  return client === undefined || call === null ? null : operationOfCall(asked, client, call, sent);
}
