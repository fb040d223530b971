// Builds the trace spans for a call's time in a store's request queue and on its CPU.

import { t } from '../../../language/translate.ts';
import { BACKLOG_MAX } from '../../../tikv/cpu/processor.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { nodeName } from '../../state/format.ts';
import { during, having, last, next, type Asked, type RecordOf } from '../journal/search.ts';
import type { Turn } from '../journal/turns.ts';
import { pausedSpan } from './hops.ts';
import { spanOf, waitSpan, within } from './spans.ts';
import type { TraceSpan } from './trace.ts';

export type Queued = RecordOf<'cpu/queued'>;

/** Returns the record with which the request left the queue, or null if it is still waiting or died with its store. */
export function turnAfter(asked: Asked, queued: Queued): Turn | null {
  const { client, request } = queued.event;
  const isOurs = having({ client, request }, queued.id.node);
  return next(asked, 'cpu/served', queued, isOurs) ?? next(asked, 'cpu/dropped', queued, isOurs);
}

/** Returns the record at which the request reached the front of its queue, or null if it never did. */
export function frontOf(asked: Asked, queued: Queued): Queued | Turn | null {
  if (queued.event.length === 1) return queued;
  const before = last(asked, 'cpu/queued', queued, having({}, queued.id.node));
  return before && turnAfter(asked, before);
}

/**
 * Returns when the CPU started on the request. Before the request finishes, this is known only if there was no
 * replication backlog.
 */
export function startOf(asked: Asked, queued: Queued): Micros | null {
  const turn = turnAfter(asked, queued);
  const front = frontOf(asked, queued);
  if (turn?.event.type === 'cpu/dropped') return turn.at;
  const copied = front && last(asked, 'cpu/copied', front, having({}, queued.id.node));
  if (front !== null && (copied === null || copied.at + BACKLOG_MAX <= front.at)) return front.at;
  return turn && Math.max((front ?? queued).at, turn.at - turn.event.cost);
}

/** Returns the spans of a request that stays in the queue until `to`. It remains queued while its store is paused. */
export function queueSpans(asked: Asked, queued: Queued, to: Micros): TraceSpan[] {
  const store = queued.id.node;
  const name = nodeName(store);
  const { region, length } = queued.event;
  const about = { nodes: [store], facts: { region, queued: queued.n } };
  const start = startOf(asked, queued) ?? to;
  const where =
    length === 1
      ? ''
      : t('{count, plural, one {# request} other {# requests}} ahead', { count: length - 1 });
  const work = [
    { ...waitSpan(queued, start, { wait: 'busy', name, ...about }), where },
    spanOf({ n: queued.n, at: start }, to, {
      kind: 'cpu',
      cost: 'cpu',
      label: t('{store} serves it', { store: name }),
      where: t('processor'),
      ...about,
    }),
  ];
  const isHere = having({ node: store });
  const spans: TraceSpan[] = [];
  let from = queued.at;
  for (const pause of during(asked, 'node/paused', { from, to }, isHere)) {
    if (pause.n < queued.n) continue;
    spans.push(...within(work, { from, to: pause.at }));
    from = Math.min(to, next(asked, 'node/resumed', pause, isHere)?.at ?? to);
    spans.push(pausedSpan(asked, store, pause, from));
  }
  return [...spans, ...within(work, { from, to })];
}
