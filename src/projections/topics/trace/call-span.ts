// Builds the trace span of one RPC. Its children show the request in transit, the node's work, and the response.

import { t } from '../../../language/translate.ts';
import { isPdNode, type Micros, type NodeId } from '../../../tikv/ids.ts';
import { deathsIn, during, last, type Query, having } from '../journal/search.ts';
import { nameIn } from '../../state/format.ts';
import { deliveryOf, refusalIn, type RpcCall, type SendRecord, callId } from '../journal/calls.ts';
import { hopsTo, pausedSpan, travelSpan } from './hops.ts';
import { inputOf, recordsIn } from '../journal/inputs.ts';
import { callKind, callLabel, failureLabel } from './span-words.ts';
import { newSpan, waitSpan, within, type Timepoint } from './spans.ts';
import { storeSpans } from './store-spans.ts';
import type { SpanFacts, TraceSpan } from './trace.ts';
import { refusalFacts } from './refusal-facts.ts';

export interface CallEnd {
  /** When the client received the response or stopped waiting for it. */
  readonly to: Micros;
  readonly isOpen: boolean;
  /** Why the client stopped waiting, if it did. */
  readonly error?: 'timed-out' | 'unreachable' | undefined;
}

export function callSpan(query: Query, call: RpcCall, { to, isOpen, error }: CallEnd): TraceSpan {
  const { sent, reply } = call;
  const { from: client, message } = sent.event;
  const node = reply?.event.from ?? (call.repeats.at(-1) ?? sent).event.to;
  const isReceived =
    reply !== null && deliveryOf(query, reply, to)?.event.type === 'network/delivered';
  const failure = error ?? (isReceived ? refusalIn(reply) : null);
  const isForCall = having({ client, request: callId(sent) });
  const refusal =
    failure === null || error !== undefined
      ? undefined
      : recordsIn(reply && inputOf(query, reply), 'raftstore/request-refused').find(isForCall);

  const facts: SpanFacts = {
    ...('context' in message && { region: message.context.regionId }),
    ...(failure !== null && { error: failure }),
    ...(refusal && refusalFacts(query, refusal, sent)),
    record: sent.n,
  };
  const children = within(partsOfCall(query, call, to), { from: sent.at, to }, isOpen);
  return newSpan(sent, to, {
    kind: failure === null ? callKind(message) : 'failed',
    label: failure === null ? callLabel(message) : failureLabel(call, facts.hidden ?? failure),
    where: nameIn(query.world, node),
    isOpen,
    nodes: [client, node],
    facts,
    children,
  });
}

/** Returns the child spans of a call, up to the time `to`: the request in transit, the node's work, and the reply. */
function partsOfCall(
  query: Query,
  { sent: first, repeats, reply: sentReply }: RpcCall,
  to: Micros,
): TraceSpan[] {
  const reply = sentReply !== null && sentReply.at <= to ? sentReply : null;
  // If the request was sent several times, match the reply to a copy that actually reached the replying node. That may
  // not be the last copy, which could still be in flight.
  const mayBeAnsweredCopy = (each: SendRecord): boolean =>
    reply === null
      ? each.at <= to
      : each.event.to === reply.event.from &&
        deliveryOf(query, each, reply.at)?.event.type === 'network/delivered';
  const sent = repeats.findLast(mayBeAnsweredCopy) ?? first;
  const { from: client, to: node, message } = sent.event;
  const waitForAnswer = (since: Timepoint, until: Micros): TraceSpan =>
    waitSpan(since, until, {
      wait: isPdNode(node) ? 'pd' : 'answer',
      nodes: [client, node],
      name: nameIn(query.world, client),
      facts: { ...('context' in message && { region: message.context.regionId }), record: first.n },
    });
  // Count a lost message's transit time as waiting rather than network time, because it achieved nothing.
  const lostSpans = (span: TraceSpan, lost: Timepoint): TraceSpan[] => {
    const wait = waitForAnswer(lost, to);
    return [{ ...span, cost: wait.cost, facts: wait.facts }, wait];
  };
  const request = transit(query, sent, to, [t('The request travels'), t('The request is lost')]);
  const spans = [waitForAnswer(first, sent.at)];
  if (request.lost !== null) return [...spans, ...lostSpans(request.span, request.lost)];
  spans.push(request.span);
  if (request.arrived === null) return spans;

  const stop = reply === null ? stopOf(query, node, request.arrived, to) : null;
  const until = reply?.at ?? stop?.at ?? to;
  const begun = resumeOf(query, node, request.arrived, until);
  spans.push(pausedSpan(query, node, request.arrived, begun.at));
  if ('context' in message) {
    const { regionId: region } = message.context;
    spans.push(...storeSpans(query, { sent, store: node, region, begun, reply, to: until }));
  } else {
    const hops = reply === null ? [] : pdHops(query, reply, begun.at);
    spans.push(waitForAnswer(begun, hops[0]?.from ?? until), ...hops);
  }
  if (reply === null) return stop === null ? spans : [...spans, waitForAnswer(stop, to)];

  const answer = transit(query, reply, to, [t('The answer travels'), t('The answer is lost')]);
  if (answer.lost !== null) return [...spans, ...lostSpans(answer.span, answer.lost)];
  return [...spans, answer.span, ...(answer.arrived ? [waitForAnswer(answer.arrived, to)] : [])];
}

function transit(
  query: Query,
  sent: SendRecord,
  to: Micros,
  [travels, isLost]: readonly [string, string],
) {
  const delivery = deliveryOf(query, sent, to);
  const lost = delivery?.event.type === 'network/lost' ? delivery : null;
  const label = lost === null ? travels : isLost;
  const span = travelSpan(query, sent, delivery?.at ?? to, { kind: 'travel', label });
  return { span, lost, arrived: lost === null ? delivery : null };
}

/** Returns when the node stopped working on a call because it died or stayed paused until `to`, or else null. */
function stopOf(query: Query, node: NodeId, arrival: Timepoint, to: Micros): Timepoint | null {
  const pause = pauseAt(query, node, to);
  const stops: Timepoint[] = deathsIn(query, node, { from: arrival.at, to });
  if (pause !== null) stops.push(pause.n > arrival.n ? pause : arrival);
  return stops.toSorted((a, b) => a.n - b.n)[0] ?? null;
}

/** If the node was paused just before `at`, returns the start of that pause. */
export function pauseAt(query: Query, node: NodeId, at: Micros): Timepoint | null {
  const isOnNode = having({ node });
  const pause = last(query, 'node/paused', at - 1, isOnNode);
  const isOver = (['node/resumed', 'node/killed', 'node/destroyed'] as const).some(
    (type) => (last(query, type, at - 1, isOnNode)?.n ?? -1) > (pause?.n ?? -1),
  );
  return isOver ? null : pause;
}

/** Returns when the node began to handle a message: on arrival or, if the node was paused, when it resumed. */
function resumeOf(query: Query, node: NodeId, arrival: Timepoint, until: Micros): Timepoint {
  if (pauseAt(query, node, arrival.at) === null) return arrival;
  const later = { from: arrival.at, to: until };
  const [resumed] = during(query, 'node/resumed', later, having({ node }));
  return resumed ?? { n: arrival.n, at: until };
}

const pdHops = (query: Query, reply: SendRecord, since: Micros): TraceSpan[] =>
  hopsTo(query, inputOf(query, reply), since, {
    kind: 'replicate',
    facts: {},
    labelOf: ({ type }) => (type === 'pd-raft' ? t('PD’s members exchange a message') : null),
  });
