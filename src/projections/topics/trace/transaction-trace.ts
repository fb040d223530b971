// Builds a transaction's trace from the traces of its operations and the idle time between them.

import { t } from '../../../language/translate.ts';
import { requestWords } from '../clients/request-words.ts';
import { deathsIn, during, newest, type Query, having } from '../journal/search.ts';
import { capital, nodeName } from '../../state/format.ts';
import { marksIn } from './operation-trace.ts';
import { lifetimeOf, isSessionRequest, type OpLifetime } from './critical-path.ts';
import { newSpan, waitSpan, within } from './spans.ts';
import type { Trace, TraceSpan } from './trace.ts';
import { nameWord } from '../transactions/txn-words.ts';

/** Returns a transaction's operations, oldest first. The list is empty if its start is no longer in the journal. */
export function operationsOf(query: Query, startTs: number): OpLifetime[] {
  const begun = newest(query, 'client/txn-begun', having({ startTs }));
  const first = begun && lifetimeOf(query, begun.event.op);
  if (first === null) return [];
  if (first.started.event.request.type === 'move') return [first];
  const { client, started } = first;
  const since = { from: started.at, to: query.world.at };
  const [death] = deathsIn(query, client, since).filter(({ n }) => n > started.n);
  const [ended] = during(query, 'client/txn-ended', since, having({ startTs }));
  const later = during(
    query,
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
  const statements = end < 0 ? later : later.slice(0, end + 1);
  return [first, ...statements.flatMap(({ event }) => lifetimeOf(query, event.op) ?? [])];
}

type Traced = OpLifetime & { readonly trace: Trace };

/** Joins the traces of a transaction's operations. A bank transfer is a single operation, so its trace is used as is. */
export function transactionTrace(
  query: Query,
  startTs: number,
  lifetimes: readonly [Traced, ...Traced[]],
): Trace {
  const [first] = lifetimes;
  const final = lifetimes.at(-1) ?? first;
  if (first.started.event.request.type === 'move') return first.trace;

  const { client, started } = first;
  const name = nodeName(client);
  const spans: TraceSpan[] = [];
  let at = started.at;
  const idleUntil = (to: number, n: number): TraceSpan[] =>
    to > at ? [waitSpan({ at, n }, to, { wait: 'idle', nodes: [client], name })] : [];
  for (const lifetime of lifetimes) {
    const { trace } = lifetime;
    spans.push(...idleUntil(trace.from, lifetime.started.n));
    // Time spent waiting for an earlier operation of the same transaction is not counted twice.
    at = Math.max(at, trace.from);
    const children = trace.spans.flatMap((span) =>
      span.isDeciding ? within([span], { from: at, to: trace.to }) : [span],
    );
    const to = Math.max(at, trace.to);
    spans.push(
      newSpan({ at, n: lifetime.started.n }, to, {
        kind: 'operation',
        label: capital(requestWords(lifetime.started.event.request)),
        where: t('operation {op}', { op: lifetime.op }),
        isOpen: trace.end === 'open',
        nodes: [client],
        facts: { op: lifetime.op },
        children,
      }),
    );
    at = to;
  }
  const isEnded = newest(query, 'client/txn-ended', having({ startTs })) !== null;
  const since = { from: at, to: query.world.at };
  const deaths = deathsIn(query, client, since).filter(({ n }) => n > final.started.n);
  const to = isEnded ? at : Math.min(since.to, ...deaths.map((death) => death.at));
  const unfinished = deaths.length > 0 ? 'abandoned' : 'open';
  const end = isEnded ? 'ended' : unfinished;
  const idle = idleUntil(to, (final.ended ?? final.started).n);
  spans.push(...idle.map((span) => ({ ...span, isOpen: end === 'open' })));
  const txn = 'name' in started.event.request ? (started.event.request.name ?? '') : '';
  const span = { from: started.at, to };
  const title = t('{client}: transaction {txn}', { client: name, txn: nameWord(txn) });
  return { title, op: final.op, client, ...span, end, spans, marks: marksIn(query, span) };
}
