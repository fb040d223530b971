// Adds up a trace: its deciding path as a list of spans that each count as one cost, and the total of each cost.

import { costLabel } from './span-words.ts';
import { timeOf } from './spans.ts';
import type { Cost, Trace, TracePart, TraceSpan } from './trace.ts';

export type Leaf = TraceSpan & { readonly cost: Cost };

/** They cover the spans' time without a gap, oldest first. */
export const leavesOf = ({ spans }: Pick<Trace, 'spans'>): Leaf[] =>
  spans.flatMap((span) => {
    if (!span.isDeciding) return [];
    const { cost, children } = span;
    return cost === null ? leavesOf({ spans: children }) : [{ ...span, cost }];
  });

/** Each cost once, in the order in which they began. */
export function partsOf(trace: Pick<Trace, 'spans'>): TracePart[] {
  const leaves = leavesOf(trace);
  return [...new Set(leaves.map(({ cost }) => cost))].map((cost) => ({
    cost,
    label: costLabel(cost),
    time: timeOf(leaves.filter((leaf) => leaf.cost === cost)),
  }));
}

/** The calls on the deciding path, oldest first. Only a call and a message have two nodes, and only a call has children. */
export const callsIn = ({ spans }: Pick<Trace, 'spans'>): TraceSpan[] =>
  spans.flatMap((span) => {
    if (!span.isDeciding || span.cost !== null) return [];
    return span.nodes.length === 2 ? [span] : callsIn({ spans: span.children });
  });
