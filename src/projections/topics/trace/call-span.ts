// Builds the span of one call. Its children show the request in transit, the node's work, and the answer in transit.

import { t } from '../../../language/translate.ts';
import { isPdNode, type Micros, type NodeId } from '../../../tikv/ids.ts';
import { deathsIn, during, last, type Asked, having } from '../journal/search.ts';
import { nameIn } from '../../state/format.ts';
import { fateOf, refusalIn, type Call, type Sent, callId } from '../journal/calls.ts';
import { hopsTo, pausedSpan, travelSpan } from './hops.ts';
import { inputOf, recordsIn } from '../journal/inputs.ts';
import { callKind, callLabel, failureLabel } from './span-words.ts';
import { spanOf, waitSpan, within, type Moment } from './spans.ts';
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

export function callSpan(asked: Asked, call: Call, { to, isOpen, error }: CallEnd): TraceSpan {
  const { sent, reply } = call;
  const { from: client, message } = sent.event;
  const node = reply?.event.from ?? (call.repeats.at(-1) ?? sent).event.to;
  const isHeard = reply !== null && fateOf(asked, reply, to)?.event.type === 'network/delivered';
  const failure = error ?? (isHeard ? refusalIn(reply) : null);
  const isOurs = having({ client, request: callId(sent) });
  const refusal =
    failure === null || error !== undefined
      ? undefined
      : recordsIn(reply && inputOf(asked, reply), 'raftstore/request-refused').find(isOurs);

  const facts: SpanFacts = {
    ...('context' in message && { region: message.context.regionId }),
    ...(failure !== null && { error: failure }),
    ...(refusal && refusalFacts(asked, refusal, sent)),
    record: sent.n,
  };
  const children = within(partsOfCall(asked, call, to), { from: sent.at, to }, isOpen);
  return spanOf(sent, to, {
    kind: failure === null ? callKind(message) : 'failed',
    label: failure === null ? callLabel(message) : failureLabel(call, facts.hidden ?? failure),
    where: nameIn(asked.world, node),
    isOpen,
    nodes: [client, node],
    facts,
    children,
  });
}

function partsOfCall(
  asked: Asked,
  { sent: first, repeats, reply: given }: Call,
  to: Micros,
): TraceSpan[] {
  const reply = given !== null && given.at <= to ? given : null;
  // If the request was sent several times, the reply belongs to a copy that had reached the replying node. That need
  // not be the last copy, which may still be on its way.
  const isAnswered = (each: Sent): boolean =>
    reply === null
      ? each.at <= to
      : each.event.to === reply.event.from &&
        fateOf(asked, each, reply.at)?.event.type === 'network/delivered';
  const sent = repeats.findLast(isAnswered) ?? first;
  const { from: client, to: node, message } = sent.event;
  const unanswered = (since: Moment, until: Micros): TraceSpan =>
    waitSpan(since, until, {
      wait: isPdNode(node) ? 'pd' : 'answer',
      nodes: [client, node],
      name: nameIn(asked.world, client),
      facts: { ...('context' in message && { region: message.context.regionId }), record: first.n },
    });
  // A lost message achieves nothing, so its time in transit counts as waiting rather than as network time.
  const inVain = (span: TraceSpan, lost: Moment): TraceSpan[] => {
    const wait = unanswered(lost, to);
    return [{ ...span, cost: wait.cost, facts: wait.facts }, wait];
  };
  const request = way(asked, sent, to, [t('The request travels'), t('The request is lost')]);
  const spans = [unanswered(first, sent.at)];
  if (request.lost !== null) return [...spans, ...inVain(request.span, request.lost)];
  spans.push(request.span);
  if (request.arrived === null) return spans;

  const stop = reply === null ? stopOf(asked, node, request.arrived, to) : null;
  const until = reply?.at ?? stop?.at ?? to;
  const begun = resumeOf(asked, node, request.arrived, until);
  spans.push(pausedSpan(asked, node, request.arrived, begun.at));
  if ('context' in message) {
    const { regionId: region } = message.context;
    spans.push(...storeSpans(asked, { sent, store: node, region, begun, reply, to: until }));
  } else {
    const hops = reply === null ? [] : pdHops(asked, reply, begun.at);
    spans.push(unanswered(begun, hops[0]?.from ?? until), ...hops);
  }
  if (reply === null) return stop === null ? spans : [...spans, unanswered(stop, to)];

  const answer = way(asked, reply, to, [t('The answer travels'), t('The answer is lost')]);
  if (answer.lost !== null) return [...spans, ...inVain(answer.span, answer.lost)];
  return [...spans, answer.span, ...(answer.arrived ? [unanswered(answer.arrived, to)] : [])];
}

function way(asked: Asked, sent: Sent, to: Micros, [travels, isLost]: readonly [string, string]) {
  const fate = fateOf(asked, sent, to);
  const lost = fate?.event.type === 'network/lost' ? fate : null;
  const label = lost === null ? travels : isLost;
  const span = travelSpan(asked, sent, fate?.at ?? to, { kind: 'travel', label });
  return { span, lost, arrived: lost === null ? fate : null };
}

/**
 * Returns when the node stopped working on a call, because it died or entered a pause that lasted until `to`. Returns
 * null if neither happened.
 */
function stopOf(asked: Asked, node: NodeId, arrival: Moment, to: Micros): Moment | null {
  const pause = pauseAt(asked, node, to);
  const stops: Moment[] = deathsIn(asked, node, { from: arrival.at, to });
  if (pause !== null) stops.push(pause.n > arrival.n ? pause : arrival);
  return stops.toSorted((a, b) => a.n - b.n)[0] ?? null;
}

/** If the node was paused just before `at`, returns the start of that pause. */
export function pauseAt(asked: Asked, node: NodeId, at: Micros): Moment | null {
  const isOurs = ({ event }: { event: { node: NodeId } }): boolean => event.node === node;
  const pause = last(asked, 'node/paused', at - 1, isOurs);
  const isOver = (['node/resumed', 'node/killed', 'node/destroyed'] as const).some(
    (type) => (last(asked, type, at - 1, isOurs)?.n ?? -1) > (pause?.n ?? -1),
  );
  return isOver ? null : pause;
}

/** Returns when the node began to handle a message: on arrival or, if the node was paused, when it resumed. */
function resumeOf(asked: Asked, node: NodeId, arrival: Moment, until: Micros): Moment {
  if (pauseAt(asked, node, arrival.at) === null) return arrival;
  const later = { from: arrival.at, to: until };
  const [resumed] = during(asked, 'node/resumed', later, ({ event }) => event.node === node);
  return resumed ?? { n: arrival.n, at: until };
}

const pdHops = (asked: Asked, reply: Sent, since: Micros): TraceSpan[] =>
  hopsTo(asked, inputOf(asked, reply), since, {
    kind: 'replicate',
    facts: {},
    labelOf: ({ type }) => (type === 'pd-raft' ? t('PD’s members exchange a message') : null),
  });
