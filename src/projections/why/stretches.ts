// Joins the spans of a deciding path into stretches that each need one reason, and says what each was spent on.

import { t } from '../../language/translate.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Asked } from '../journal/search.ts';
import { duration, nameIn, nodeName } from '../state/format.ts';
import { leavesOf, type Leaf } from '../trace/parts.ts';
import type { Course } from '../trace/path.ts';
import { awaitedWords } from '../trace/span-words.ts';
import { lengthOf } from '../trace/spans.ts';
import type { Trace, TraceSpan } from '../trace/trace.ts';

/** Neighboring spans that count as the same wait, or one slow hop. */
export interface Stretch extends Leaf {
  readonly op: number;
  readonly client: NodeId;
  /** The node that the client had called. */
  readonly node: NodeId | null;
}

export function stretchesOf(
  { op, client }: Course,
  trace: Trace,
  calls: readonly TraceSpan[],
): Stretch[] {
  const stretches: Stretch[] = [];
  let previous = null;
  for (const leaf of leavesOf(trace)) {
    const { cost, facts, from, to, isOpen } = leaf;
    const call =
      calls.find(({ n }) => n === facts.record) ?? calls.findLast((each) => each.from <= from);
    const node = call?.nodes[1] ?? null;
    const isHop = cost === 'network' || cost === 'disk';
    const awaited = {
      lock: facts.lock?.startTs,
      queue: facts.op,
      paused: leaf.nodes[0],
      conflict: facts.record,
      leader: facts.region,
      route: facts.region,
      pd: 0,
    };
    const key = isHop
      ? null
      : `${cost} ${cost in awaited ? awaited[cost as keyof typeof awaited] : node}`;
    const before = key !== null && key === previous ? stretches.pop() : undefined;
    stretches.push(
      before === undefined ? { ...leaf, op, client, node } : { ...before, to, isOpen },
    );
    previous = key;
  }
  return stretches;
}

export function stretchWords({ world }: Asked, stretch: Stretch): string {
  const {
    cost,
    nodes: [first = '', second = ''],
    isOpen,
    facts,
  } = stretch;
  const time = duration(lengthOf(stretch));
  const client = nodeName(stretch.client);
  const node = nameIn(world, first);
  switch (cost) {
    case 'network':
      return t(
        'A message from {from} to {to} {isOpen, select, true {has been on its way for} other {took}} {time}.',
        { from: node, to: nameIn(world, second), isOpen, time },
      );
    case 'disk':
      return t('{node}’s disk took {time} for a write.', { node, time });
    case 'paused':
      return t('{node} was paused for {time} of this operation.', { node, time });
    case 'queue':
      return t('{client} was busy with operation {op} for {time}.', {
        client,
        op: facts.op ?? 0,
        time,
      });
    case 'answer':
      return t('{client} spent {time} without an answer from {node}.', {
        client,
        node: nameIn(world, stretch.node ?? second),
        time,
      });
    case 'conflict':
      return t('{client} spent {time} on an attempt that ended in {error}.', {
        client,
        time,
        error: facts.error ?? '',
      });
    case 'backoff':
      return t('{client} paused for {time}, as its protocol requires.', { client, time });
    case 'route':
      return t('{client} spent {time} finding the right store.', { client, time });
    case 'store':
      return t('{node} did not serve the request for {time}.', {
        node: nameIn(world, stretch.node ?? first),
        time,
      });
    case 'unknown':
      return t('The records of {time} of this operation are no longer kept.', { time });
    default: {
      const waiter = stretch.kind === 'wait' && facts.error === undefined ? node : client;
      return t('{node} spent {time} waiting for {awaited}.', {
        node: waiter,
        time,
        awaited: awaitedWords(cost),
      });
    }
  }
}
