// Merges the spans on a trace's critical path into segments, each of which needs one explanation.

import type { NodeId } from '../../../../tikv/ids.ts';
import { leavesOf, type LeafSpan } from '../../../topics/trace/parts.ts';
import { lengthOf } from '../../../topics/trace/spans.ts';
import type { Trace, TraceSpan } from '../../../topics/trace/trace.ts';

/**
 * A part of the critical path: adjacent spans of the same wait, one slow message or disk write, or a discarded
 * transaction attempt with all its waits.
 */
export interface PathSegment extends LeafSpan {
  readonly client: NodeId;
  /** The node that the client had called. */
  readonly node: NodeId;
}

/** Whether the span is a single message or disk write, as opposed to a wait. */
export const isHop = ({ cost }: LeafSpan): boolean => cost === 'network' || cost === 'disk';

/** Returns the ten longest waits. The limit leaves room in the list of causes to explain each one. */
export const longestFirst = <Item extends PathSegment>(segments: readonly Item[]): Item[] =>
  segments.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, 10);

/** Returns a grouping key for what a segment waited for, so that similar waits can be summed in one sentence. */
export function awaitedKey(segment: PathSegment): string {
  const { cost, nodes, facts, node } = segment;
  const particulars: Partial<Record<LeafSpan['cost'], unknown>> = {
    lock: facts.lock?.key,
    paused: nodes[0],
    conflict: facts.error,
    room: [node, facts.hidden === 'expired'],
    leader: facts.region,
    store: [node, facts.error === undefined, facts.hidden === 'latched'],
  };
  const isGeneral = isHop(segment) || ['queue', 'pd', 'route', 'transfer'].includes(cost);
  return JSON.stringify([cost, isGeneral ? null : (particulars[cost] ?? node)]);
}

const continues = (before: PathSegment, next: PathSegment): boolean =>
  !isHop(next) &&
  before.to === next.from &&
  awaitedKey(before) === awaitedKey(next) &&
  before.facts.op === next.facts.op &&
  before.facts.lock?.startTs === next.facts.lock?.startTs;

/**
 * Drops the waits inside a discarded transaction attempt, which counts as a single segment. Its messages and disk
 * writes are kept, so that a slow one is still explained.
 */
function outsideAttempt(leaf: LeafSpan): LeafSpan[] {
  if (leaf.cost !== 'conflict') return [leaf];
  return leaf.kind === 'wait' ? [] : [{ ...leaf, cost: leaf.kind === 'disk' ? 'disk' : 'network' }];
}

export function pathSegmentsOf(
  trace: Pick<Trace, 'client' | 'spans'>,
  calls: readonly TraceSpan[],
): PathSegment[] {
  const { client, spans } = trace;
  const segments: PathSegment[] = [];
  for (const leaf of leavesOf(trace).flatMap(outsideAttempt)) {
    const { facts, from, to, isOpen } = leaf;
    const call =
      calls.find(({ n }) => n === facts.record) ?? calls.findLast((each) => each.from <= from);
    const next = { ...leaf, client, node: call?.nodes[1] ?? client };
    const before = segments.at(-1);
    if (before && continues(before, next)) segments.splice(-1, 1, { ...before, to, isOpen });
    else segments.push(next);
  }
  const attempts = spans
    .filter(({ kind }) => kind === 'attempt')
    .map((span): PathSegment => ({ ...span, cost: 'conflict', client, node: client }));
  return [...attempts, ...segments];
}
