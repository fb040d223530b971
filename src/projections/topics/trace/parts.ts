// Totals a trace by cost category, after flattening its critical path into spans that each have a single cost.

import { costLabel } from './span-words.ts';
import { timeOf } from './spans.ts';
import type { SpanCost, Trace, TracePart, TraceSpan, WaitReason } from './trace.ts';

export type LeafSpan = TraceSpan & { readonly cost: SpanCost };

/** Returns the leaf spans of the critical path, oldest first. Together they cover its whole duration. */
export const leavesOf = ({ spans }: Pick<Trace, 'spans'>): LeafSpan[] =>
  spans.flatMap((span) => {
    if (!span.isDeciding) return [];
    const { cost, children } = span;
    return cost === null ? leavesOf({ spans: children }) : [{ ...span, cost }];
  });

/** Returns the total time in each cost category, in order of first occurrence. */
export function partsOf(trace: Pick<Trace, 'spans'>): TracePart[] {
  const leaves = leavesOf(trace);
  return [...new Set(leaves.map(({ cost }) => cost))].map((cost) => ({
    cost,
    label: costLabel(cost),
    time: timeOf(leaves.filter((leaf) => leaf.cost === cost)),
  }));
}

export const isWait = (cost: SpanCost | null | undefined): cost is WaitReason =>
  cost !== undefined && cost !== null && !['network', 'disk', 'cpu'].includes(cost);

interface CostedSpan extends Pick<TraceSpan, 'from' | 'to' | 'isDeciding'> {
  readonly cost?: SpanCost | null;
  readonly children: readonly CostedSpan[];
}

const waitsIn = (span: CostedSpan): CostedSpan[] =>
  isWait(span.cost) ? [span] : span.children.filter((each) => each.isDeciding).flatMap(waitsIn);

/** Returns the kind of wait that took the most time in these spans. It gives their group its name and its color. */
export function longestWaitIn(spans: readonly CostedSpan[]): Omit<TracePart, 'label'> | undefined {
  const waits = spans.flatMap(waitsIn);
  return [...new Set(waits.flatMap(({ cost }) => cost ?? []))]
    .map((cost) => ({ cost, time: timeOf(waits.filter((each) => each.cost === cost)) }))
    .toSorted((a, b) => b.time - a.time)[0];
}

/** Returns the RPC spans on the critical path, oldest first. An RPC is a span with two nodes and no cost of its own. */
export const callsIn = ({ spans }: Pick<Trace, 'spans'>): TraceSpan[] =>
  spans.flatMap((span) => {
    if (!span.isDeciding || span.cost !== null) return [];
    return span.nodes.length === 2 ? [span] : callsIn({ spans: span.children });
  });
