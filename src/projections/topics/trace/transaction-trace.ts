// Builds a transaction's trace from the traces of its operations and the idle time between them.

import { t } from '../../../language/translate.ts';
import { requestWords } from '../clients/request-words.ts';
import { deathsIn, during, newest, type Asked } from '../journal/search.ts';
import { capital, nodeName } from '../../state/format.ts';
import { marksIn } from './operation-trace.ts';
import { courseOf, isSessionRequest, type Course } from './path.ts';
import { spanOf, waitSpan, within } from './spans.ts';
import type { Trace, TraceSpan } from './trace.ts';

/** Returns a transaction's operations, oldest first. The list is empty if its start is no longer in the journal. */
export function operationsOf(asked: Asked, startTs: number): Course[] {
  const begun = newest(asked, 'client/txn-begun', ({ event }) => event.startTs === startTs);
  const first = begun && courseOf(asked, begun.event.op);
  if (first === null) return [];
  if (first.started.event.request.type === 'move') return [first];
  const { client, started } = first;
  const since = { from: started.at, to: asked.world.at };
  const [death] = deathsIn(asked, client, since).filter(({ n }) => n > started.n);
  const [ended] = during(
    asked,
    'client/txn-ended',
    since,
    ({ event }) => event.startTs === startTs,
  );
  const later = during(
    asked,
    'client/op-started',
    { ...since, to: ended?.at ?? since.to },
    ({ n, id, event: { request } }) =>
      id.node === client &&
      n > started.n &&
      n < (death?.n ?? Infinity) &&
      isSessionRequest(request),
  );
  const end = later.findIndex(({ event }) =>
    ended === undefined
      ? ['commit', 'rollback'].includes(event.request.type)
      : event.op === ended.event.op,
  );
  const own = end < 0 ? later : later.slice(0, end + 1);
  return [first, ...own.flatMap(({ event }) => courseOf(asked, event.op) ?? [])];
}

type Traced = Course & { readonly trace: Trace };

/** Joins the traces of a transaction's operations. A transfer has just one operation, whose trace is used as is. */
export function transactionTrace(
  asked: Asked,
  startTs: number,
  courses: readonly [Traced, ...Traced[]],
): Trace {
  const [first] = courses;
  const final = courses.at(-1) ?? first;
  if (first.started.event.request.type === 'move') return first.trace;

  const { client, started } = first;
  const name = nodeName(client);
  const spans: TraceSpan[] = [];
  let at = started.at;
  const idleUntil = (to: number, n: number): TraceSpan[] =>
    to > at ? [waitSpan({ at, n }, to, { wait: 'idle', nodes: [client], name })] : [];
  for (const course of courses) {
    const { trace } = course;
    spans.push(...idleUntil(trace.from, course.started.n));
    // Time spent waiting for an earlier operation of the same transaction is not counted twice.
    at = Math.max(at, trace.from);
    const children = trace.spans.flatMap((span) =>
      span.isDeciding ? within([span], { from: at, to: trace.to }) : [span],
    );
    const label = capital(requestWords(course.started.event.request));
    const where = t('operation {op}', { op: course.op });
    const to = Math.max(at, trace.to);
    const fields = {
      label,
      where,
      isOpen: trace.end === 'open',
      nodes: [client],
      facts: { op: course.op },
      children,
    };
    spans.push(spanOf({ at, n: course.started.n }, to, { kind: 'operation', ...fields }));
    at = to;
  }
  const isEnded =
    newest(asked, 'client/txn-ended', ({ event }) => event.startTs === startTs) !== null;
  const since = { from: at, to: asked.world.at };
  const deaths = deathsIn(asked, client, since).filter(({ n }) => n > final.started.n);
  const to = isEnded ? at : Math.min(since.to, ...deaths.map((death) => death.at));
  const end = isEnded ? 'ended' : deaths.length > 0 ? 'abandoned' : 'open';
  spans.push(
    ...idleUntil(to, (final.ended ?? final.started).n).map((span) => ({
      ...span,
      isOpen: end === 'open',
    })),
  );
  const txn = 'name' in started.event.request ? (started.event.request.name ?? '') : '';
  const span = { from: started.at, to };
  const title = t('{client}: transaction {txn}', { client: name, txn });
  return { title, op: final.op, client, ...span, end, spans, marks: marksIn(asked, span) };
}
