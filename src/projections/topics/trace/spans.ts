// Creates and groups trace spans, and clips them to a time interval.

import type { JournalRecord } from '../../../sim/record.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { Interval } from '../journal/search.ts';
import { waitLabel } from './span-words.ts';
import type { SpanFacts, TraceSpan, WaitReason } from './trace.ts';

export const lengthOf = ({ from, to }: Interval): Micros => to - from;

export const timeOf = (spans: readonly Interval[]): Micros =>
  spans.reduce((sum, span) => sum + lengthOf(span), 0);

/** A position in the journal: a virtual time and a record number. */
export type Timepoint = Pick<JournalRecord, 'at' | 'n'>;

export type SpanFields = Pick<TraceSpan, 'kind' | 'label'> & Partial<TraceSpan>;

export const newSpan = ({ at, n }: Timepoint, to: Micros, fields: SpanFields): TraceSpan => ({
  where: '',
  from: at,
  to,
  isOpen: false,
  isDeciding: true,
  cost: null,
  n,
  nodes: [],
  facts: {},
  children: [],
  ...fields,
});

export interface WaitDetails {
  readonly wait: WaitReason;
  /** The first node is the one that is waiting. `name` is its display name. */
  readonly nodes: readonly NodeId[];
  readonly name: string;
  readonly facts?: SpanFacts;
}

export const waitSpan = (since: Timepoint, to: Micros, waiting: WaitDetails): TraceSpan => {
  const { wait, nodes, name, facts = {} } = waiting;
  const label = waitLabel(wait, name);
  return newSpan(since, to, { kind: 'wait', label, cost: wait, nodes, facts });
};

/** Creates a parent span for `children`, which must not be empty. */
export function groupOf(children: readonly TraceSpan[], fields: SpanFields): TraceSpan {
  const deciding = children.filter(({ isDeciding }) => isDeciding);
  const { from = 0, n = 0 } = deciding[0] ?? {};
  const { to = from, isOpen = false } = deciding.at(-1) ?? {};
  return newSpan({ at: from, n }, to, { isOpen, children, ...fields });
}

/** Clips spans to an interval. With `isOpen`, those that reach its end are marked as still open. */
export const within = (
  spans: readonly TraceSpan[],
  bounds: Interval,
  isOpen = false,
): TraceSpan[] =>
  spans.flatMap((span) => {
    const from = Math.max(span.from, bounds.from);
    const to = Math.min(span.to, bounds.to);
    if (from >= to) return [];
    const children = within(span.children, bounds, isOpen);
    return [{ ...span, from, to, isOpen: to === bounds.to && (isOpen || span.isOpen), children }];
  });

/** Returns a copy of the span that is marked as off the critical path. */
export const offPath = (span: TraceSpan): TraceSpan => ({
  ...span,
  isDeciding: false,
  children: span.children.map(offPath),
});
