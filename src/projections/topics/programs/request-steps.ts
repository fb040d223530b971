// Describes an external program's request as part of a trace: its kind, and the steps shown when it is expanded.

import { outsideCall } from '../../../tikv/client/outside.ts';
import type { Query } from '../journal/search.ts';
import type { ProgramRpc } from '../../state/program.ts';
import { callSpan } from '../trace/call-span.ts';
import { callId, callsOf } from '../journal/calls.ts';
import { callKind } from '../trace/span-words.ts';
import type { SpanKind, TraceSpan } from '../trace/trace.ts';

export const requestKind = ({ op, message }: ProgramRpc): SpanKind =>
  callKind({ ...message, id: outsideCall(op) });

/** Returns the trace spans for the steps of a request. The list is empty if its journal records have been discarded. */
export function requestSteps(query: Query, exchange: ProgramRpc): readonly TraceSpan[] {
  const { op, sentAt, endedAt } = exchange;
  const to = endedAt ?? query.world.at;
  const calls = callsOf(query, query.world.program?.client ?? '', { from: sentAt, to });
  const call = calls.find(({ sent }) => callId(sent) === outsideCall(op));
  return call === undefined ? [] : callSpan(query, call, { to, isOpen: endedAt === null }).children;
}
