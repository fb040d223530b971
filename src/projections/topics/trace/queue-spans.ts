// Builds the trace spans for a call's time in a store's request queue and on its CPU.

import { t } from '../../../language/translate.ts';
import { BACKLOG_MAX } from '../../../tikv/cpu/processor.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { nodeName } from '../../state/format.ts';
import { during, having, last, next, type Query, type RecordOf } from '../journal/search.ts';
import type { QueueTurn } from '../journal/queue-turns.ts';
import { pausedSpan } from './hops.ts';
import { newSpan, waitSpan, within } from './spans.ts';
import type { TraceSpan } from './trace.ts';

export type QueuedRecord = RecordOf<'cpu/queued'>;

/** Returns the record of the request leaving the queue, or null if it is still queued or its store died first. */
export function turnAfter(query: Query, queued: QueuedRecord): QueueTurn | null {
  const { client, request } = queued.event;
  const isOurs = having({ client, request }, queued.id.node);
  return next(query, 'cpu/served', queued, isOurs) ?? next(query, 'cpu/dropped', queued, isOurs);
}

/** Returns the record at which the request reached the front of its queue, or null if it never did. */
export function frontOf(query: Query, queued: QueuedRecord): QueuedRecord | QueueTurn | null {
  if (queued.event.length === 1) return queued;
  const before = last(query, 'cpu/queued', queued, having({}, queued.id.node));
  return before && turnAfter(query, before);
}

/**
 * Returns when the CPU started on the request. If the request had to wait behind replication work, this is null until
 * the request has been served.
 */
export function serviceStartOf(query: Query, queued: QueuedRecord): Micros | null {
  const turn = turnAfter(query, queued);
  const front = frontOf(query, queued);
  if (turn?.event.type === 'cpu/dropped') return turn.at;
  const copied = front && last(query, 'cpu/copied', front, having({}, queued.id.node));
  if (front !== null && (copied === null || copied.at + BACKLOG_MAX <= front.at)) return front.at;
  return turn && Math.max((front ?? queued).at, turn.at - turn.event.cost);
}

/** Returns the spans for a request's time in the queue up to `to`, including any periods when its store was paused. */
export function queueSpans(query: Query, queued: QueuedRecord, to: Micros): TraceSpan[] {
  const store = queued.id.node;
  const name = nodeName(store);
  const { region, length } = queued.event;
  const common = { nodes: [store], facts: { region, queued: queued.n } };
  const start = serviceStartOf(query, queued) ?? to;
  const where =
    length === 1
      ? ''
      : t('{count, plural, one {# request} other {# requests}} ahead', { count: length - 1 });
  const work = [
    { ...waitSpan(queued, start, { wait: 'busy', name, ...common }), where },
    newSpan({ n: queued.n, at: start }, to, {
      kind: 'cpu',
      cost: 'cpu',
      label: t('{store} serves it', { store: name }),
      where: t('processor'),
      ...common,
    }),
  ];
  const isHere = having({ node: store });
  const spans: TraceSpan[] = [];
  let from = queued.at;
  for (const pause of during(query, 'node/paused', { from, to }, isHere)) {
    if (pause.n < queued.n) continue;
    spans.push(...within(work, { from, to: pause.at }));
    from = Math.min(to, next(query, 'node/resumed', pause, isHere)?.at ?? to);
    spans.push(pausedSpan(query, store, pause, from));
  }
  return [...spans, ...within(work, { from, to })];
}
