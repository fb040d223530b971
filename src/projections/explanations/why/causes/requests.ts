// Traces a call to its records, to the operation that made it, and to the command that started that operation.

import type { JournalRecord } from '../../../../sim/record.ts';
import { isLoadOp } from '../../../../tikv/client/load-runner.ts';
import { isPdNode, type NodeId } from '../../../../tikv/ids.ts';
import { isRoutineCall } from '../../../../tikv/pd/message.ts';
import {
  during,
  last,
  lastCommand,
  type Limit,
  type Query,
  type RecordOf,
} from '../../../topics/journal/search.ts';
import { callId, callSent, routeOf, type SendRecord } from '../../../topics/journal/calls.ts';
import { originOf } from '../../../topics/trace/critical-path.ts';
import type { TraceSpan } from '../../../topics/trace/trace.ts';
import type { Cause } from '../answer/cause.ts';
import { commandCause } from './obstacles.ts';
import { clientsOfLoad } from '../../../../sim/commands/clients.ts';

/** Returns the journal record of each call's request message. */
export const requestsOf = ({ records }: Query, calls: readonly TraceSpan[]): SendRecord[] =>
  calls.flatMap(({ n }) => (records.numbered(n) as SendRecord | null) ?? []);

/** Returns a predicate that matches the requests and responses of these calls. */
export function ofCalls(
  query: Query,
  calls: readonly TraceSpan[],
): (message: SendRecord) => boolean {
  const ids = requestsOf(query, calls).map(callId);
  return (message) => ids.includes(callId(message));
}

/** Finds the records of the given type that stores emitted while handling these calls. */
export const handlingRecords = <
  Type extends `raftstore/${'proposed' | 'read-served' | 'request-refused'}`,
>(
  query: Query,
  calls: readonly TraceSpan[],
  type: Type,
): RecordOf<Type>[] =>
  calls.flatMap((call) => {
    const [sent] = requestsOf(query, [call]);
    return during(query, type, call, (record) => {
      const { client, request } = record.event as RecordOf<'raftstore/proposed'>['event'];
      return client === sent?.event.from && request === callId(sent);
    });
  });

export const lastLoadCommand = (query: Query, limit: Limit, client: NodeId) =>
  lastCommand(query, limit, (each) => each.type === 'load' && clientsOfLoad(each).includes(client));

/** Finds the command that started an operation. For an operation of a workload, that is the `load` command. */
export function requestOf(
  query: Query,
  op: number | null,
  before: Limit = query.world.at,
): Cause[] {
  const started =
    op === null ? null : last(query, 'client/op-started', before, ({ event }) => event.op === op);
  if (started === null) return [];
  if (isLoadOp(started.event.op))
    return commandCause(lastLoadCommand(query, started, started.id.node));
  return commandCause(last(query, 'command/given', started.at, ({ event }) => event.op === op));
}

/** Finds the operation for which `client` made the call with this id. Returns null for a routine background call. */
export function operationOfCall(
  query: Query,
  client: NodeId,
  call: number,
  before: JournalRecord,
): number | null {
  const sent = callSent(query, client, call, before);
  if (sent === null || isRoutineCall(call)) return null;
  const origin = isPdNode(sent.event.to) ? originOf(query, sent).at(-1) : routeOf(query, sent);
  // Ignore an `op-ended` record. It belongs to the previous operation, which ended just as this one began.
  return origin && 'op' in origin.event && origin.event.type !== 'client/op-ended'
    ? origin.event.op
    : null;
}

/** The operation that a message from or to a client belongs to. */
export function operationOfMessage(query: Query, sent: SendRecord): number | null {
  const client = [sent.event.from, sent.event.to].find((node) => node in query.world.clients);
  const call = callId(sent);
  return client === undefined || call === null ? null : operationOfCall(query, client, call, sent);
}
