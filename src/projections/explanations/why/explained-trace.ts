// Pairs the trace of an operation or transaction with its “Why?” summary, and formats both for the console.

import { t } from '../../../language/translate.ts';
import { atNow, type Query } from '../../topics/journal/search.ts';
import { namesIn } from '../../state/format.ts';
import { leavesOf } from '../../topics/trace/parts.ts';
import { partsText, traceLines } from '../../topics/trace/trace-text.ts';
import type { Trace } from '../../topics/trace/trace.ts';
import { AS_USER, type PerspectiveAt } from '../../topics/wording/perspective.ts';
import { reasonSentence, type WhySummary } from './answer/summary.ts';
import { commandClause } from './answer/command-clauses.ts';
import { tracedOpOf, tracedTxnOf } from './waits/delays.ts';
import { whyTracedOp, whyTook } from './clients/operation.ts';
import type { WhySubject } from './answer/subject.ts';
import { nodesNamed } from './blame/suspects.ts';
import { transactionNamed } from './clients/transaction.ts';

/** The operation or transaction to trace. Without `startTs`, the newest transaction with the given name is used. */
export type TraceSubject = Extract<WhySubject, { type: 'operation' | 'transaction' }> & {
  readonly startTs?: number;
};

export interface ExplainedTrace {
  readonly trace: Trace;
  readonly brief: WhySummary;
}

/** Returns null if there is no such operation or transaction, or if the journal has dropped its start. */
export function explainTrace(question: Query, subject: TraceSubject): ExplainedTrace | null {
  const query = atNow(question);
  const traced = traceOf(query, subject);
  if (!traced) return null;
  const isOneRequest = subject.type === 'operation' || traced.started.event.request.type === 'move';
  const hasFailed = traced.ended?.event.outcome.status === 'failed';
  const { brief } = isOneRequest ? whyTracedOp(query, traced, !hasFailed) : whyTook(query, traced);
  return { trace: brief.trace ?? traced.trace, brief };
}

function traceOf(query: Query, subject: TraceSubject) {
  if (subject.type === 'operation') return tracedOpOf(query, subject.op);
  const startTs = subject.startTs ?? transactionNamed(query, subject.name)?.startTs;
  return startTs === undefined ? null : tracedTxnOf(query, startTs)?.whole;
}

/** Describes faults that had no effect, because after them the operation neither waited nor used the affected nodes. */
export function harmlessFaultWords(
  trace: Trace,
  perspectiveAt: PerspectiveAt = () => AS_USER,
): string[] {
  const leaves = trace.end === 'ended' ? leavesOf(trace) : [];
  return trace.marks.flatMap(({ given, at }) => {
    // Skip faults injected before the last delay ended. Such a fault may have slowed one follower, forcing the
    // operation to wait for another.
    if (at < (trace.delayedUntil ?? 0)) return [];
    const affected = nodesNamed(given.command);
    const later = leaves.filter(({ to }) => to > at);
    const isUntouched = later.every(
      ({ cost, nodes }) =>
        ['network', 'disk', 'cpu', 'idle'].includes(cost) &&
        !nodes.some((node) => affected.includes(node)),
    );
    if (affected.length === 0 || later.length === 0 || !isUntouched) return [];
    return t('{action} meanwhile, but the answer was no longer waiting for {nodes}.', {
      action: commandClause(given, perspectiveAt(at, given.command)),
      nodes: namesIn(given, affected),
    });
  });
}

export const explainedTraceText = ({ trace, brief }: ExplainedTrace): string =>
  [
    trace.title,
    reasonSentence(brief.reason),
    ...brief.remarks,
    ...harmlessFaultWords(trace),
    partsText(trace),
    ...traceLines(trace),
  ]
    .filter((line) => line !== '')
    .join('\n');
