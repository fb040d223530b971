// From a call or a message back to its operation, and from there to the person who asked for it.

import type { JournalRecord } from '../../sim/record.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { isPdNode, type NodeId } from '../../tikv/ids.ts';
import { last, lastCommand, newest, type Asked } from '../journal/search.ts';
import { callId, routeOf, type Sent } from '../trace/calls.ts';
import { operationOfLookup } from '../trace/path.ts';
import type { Cause } from './cause.ts';
import { commandCause } from './obstacles.ts';

/** Who asked for an operation: a person, or a load that a person started. */
export function requestOf(asked: Asked, op: number): Cause[] {
  const started = newest(asked, 'client/op-started', ({ event }) => event.op === op);
  if (started === null) return [];
  const client = started.id.node;
  return commandCause(
    isLoadOp(op)
      ? lastCommand(
          asked,
          started,
          (command) => command.type === 'load' && command.client === client,
        )
      : last(asked, 'command/given', started.at, ({ event }) => event.op === op),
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

export function operationOfCall(
  asked: Asked,
  client: NodeId,
  call: number,
  before: JournalRecord,
): number | null {
  const isCall = (sent: Sent): boolean => sent.event.from === client && callId(sent) === call;
  const sent = last(asked, 'network/sent', before.at, isCall);
  if (sent === null) return null;
  return isPdNode(sent.event.to)
    ? operationOfLookup(asked, sent)
    : (routeOf(asked, sent)?.event.op ?? null);
}

/** The operation that a message from or to a client belongs to. */
export function operationOfMessage(asked: Asked, sent: Sent): number | null {
  const client = [sent.event.from, sent.event.to].find((node) => node in asked.world.clients);
  const call = callId(sent);
  return client === undefined || call === null ? null : operationOfCall(asked, client, call, sent);
}
