// Builds spans for the heartbeats that renew a transaction's locks. No operation waits for them, so they are in no
// operation's trace.

import { microsOf } from '../../../tikv/config.ts';
import { isPdNode, type NodeId } from '../../../tikv/ids.ts';
import { nodeName } from '../../state/format.ts';
import { callsOf, fateOf, type Call, type Sent } from '../journal/calls.ts';
import type { Asked, Span } from '../journal/search.ts';
import { callSpan } from './call-span.ts';
import { isRoutine } from './path.ts';
import { waitSpan } from './spans.ts';
import type { TraceSpan } from './trace.ts';
import { withWaits, type Row } from './waits.ts';

/** The time to live that this message asks for, or null if it is not a heartbeat of that transaction. */
export function ttlAskedIn({ event: { message } }: Sent, startTs: number): number | null {
  const request = message.type === 'txn-request' ? message.request : null;
  return request?.type === 'txn-heart-beat' && request.startTs === startTs
    ? request.adviseTtl
    : null;
}

/**
 * The spans of a transaction's heartbeats during `span`, followed by those of its client's calls to PD. Each heartbeat
 * needs a timestamp, and a call to PD does not say what it is for.
 */
export function heartbeatSpans(
  asked: Asked,
  { client, startTs }: { readonly client: NodeId; readonly startTs: number },
  span: Span,
): TraceSpan[] {
  const calls = callsOf(asked, client, span);
  return [
    calls.filter(({ sent }) => ttlAskedIn(sent, startTs) !== null),
    calls.filter(({ sent }) => isPdNode(sent.event.to) && !isRoutine(sent)),
  ].flatMap((series) =>
    withWaits(
      asked,
      series.flatMap((call, i) => rowsOf(asked, call, series[i + 1]?.sent.at ?? null, span)),
    ),
  );
}

/** Returns a call's rows. After a failure, the time until the `next` call counts toward the cost of that failure. */
function rowsOf(asked: Asked, call: Call, next: number | null, { to }: Span): Row[] {
  const { sent, reply } = call;
  const timeout = sent.at + microsOf(asked.world.settings['client.rpc-timeout']);
  const fate = fateOf(asked, reply ?? sent, Math.min(timeout, to));
  const isHeard = reply !== null && fate?.event.type === 'network/delivered';
  const end = isHeard ? fate.at : Math.min(timeout, to, next ?? to);
  const error = isHeard || end === to ? undefined : end === timeout ? 'timed-out' : 'unreachable';
  const span = callSpan(asked, call, { to: end, isOpen: false, error });
  if (span.kind !== 'failed') return [{ span }];
  const client = sent.event.from;
  const rest = waitSpan({ at: end, n: sent.n }, Math.max(end, next ?? to), {
    wait: 'backoff',
    nodes: [client],
    name: nodeName(client),
  });
  return [{ span }, { span: rest, backoff: 'error' }];
}
