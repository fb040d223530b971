// Finds the messages and disk writes that led to an event on a node, by following each record back to its cause.

import { t } from '../../../language/translate.ts';
import { sameId } from '../../../sim/record-id.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import { during, type Query, having } from '../journal/search.ts';
import { nameIn } from '../../state/format.ts';
import { deliveryOf, type SendRecord } from '../journal/calls.ts';
import { inputOf, triggerOf, type InputRecords } from '../journal/inputs.ts';
import { newSpan, waitSpan, type Timepoint, type SpanFields } from './spans.ts';
import type { SpanFacts, SpanKind, TraceSpan } from './trace.ts';

export function travelSpan(
  { world }: Query,
  sent: SendRecord,
  to: Micros,
  fields: SpanFields,
): TraceSpan {
  const { from: sender, to: receiver } = sent.event;
  return newSpan(sent, to, {
    where: t('{from} to {to}', { from: nameIn(world, sender), to: nameIn(world, receiver) }),
    cost: 'network',
    nodes: [sender, receiver],
    ...fields,
    facts: { ...fields.facts, record: sent.n },
  });
}

export const pausedSpan = (
  { world }: Query,
  node: NodeId,
  since: Timepoint,
  to: Micros,
): TraceSpan => waitSpan(since, to, { wait: 'paused', nodes: [node], name: nameIn(world, node) });

/** Describes one kind of work that a node does to serve a request, and how that work appears in a trace. */
export interface TracedWork {
  readonly kind: SpanKind;
  readonly facts: SpanFacts;
  /** Returns the label for a message that is part of this work, or null if the message is unrelated. */
  readonly labelOf: (message: NodeMessage, receiver: string) => string | null;
}

/**
 * Returns the chain of messages and disk writes that led to the records in `end`, oldest first. The chain is followed
 * backward until a hop does not belong to `work` or began before `since`.
 */
export function hopsTo(
  query: Query,
  end: InputRecords,
  since: Micros,
  work: TracedWork,
): TraceSpan[] {
  const { kind, facts, labelOf } = work;
  const hops: TraceSpan[] = [];
  for (let input = end; input[0].at > since;) {
    const [{ at, id, event }] = input;
    const trigger = triggerOf(query, input, since);
    if (trigger === null) break;
    const node = nameIn(query.world, id.node);
    if (event.type === 'disk/durable') {
      const label = t('{node} saves it', { node });
      const where = t('disk');
      hops.unshift(
        newSpan(trigger, at, { kind: 'disk', label, where, cost: 'disk', nodes: [id.node], facts }),
      );
    } else {
      if (trigger.event.type !== 'network/sent' || trigger.event.to !== id.node) break;
      const sent = { ...trigger, event: trigger.event };
      const label = labelOf(sent.event.message, node);
      const arrival = deliveryOf(query, sent, at);
      if (label === null || arrival?.event.type !== 'network/delivered') break;
      // If the network held this message back, its time counts as a wait and not as a hop.
      if (sent.event.message.type === 'raft' && wasHeld(query, sent, at)) break;
      const hasWaited = arrival.at < at;
      // Only a paused node handles a message late. Any other delay means that the real trigger was a timer, so end the
      // chain. (If handling a message writes no record, the timers set during it name the message as their cause.)
      if (hasWaited && !hasResumed(query, id.node, at)) break;
      if (hasWaited) hops.unshift(pausedSpan(query, id.node, arrival, at));
      hops.unshift(travelSpan(query, sent, arrival.at, { kind, label, facts }));
    }
    input = inputOf(query, trigger);
  }
  return hops;
}

const wasHeld = (query: Query, { at, id }: SendRecord, to: Micros): boolean =>
  during(query, 'network/held', { from: at, to }, ({ event }) => sameId(event.sent, id)).length > 0;

const hasResumed = (query: Query, node: NodeId, at: Micros): boolean =>
  during(query, 'node/resumed', { from: at, to: at }, having({ node })).length > 0;
