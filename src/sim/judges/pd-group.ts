// Checks PD's own invariants: one leader at a time, and timestamps and ids that only increase across all members.

import { phrase } from '../../base/phrase.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { PdAnswer } from '../../tikv/pd/message.ts';
import type { RecordId } from '../record-id.ts';
import { nodeLabel, judgeOf, type Finding, type Judge } from './judge.ts';

/** Checks that only PD's current leader responds or gives orders. A paused old leader may still believe that it leads. */
export function onePdLeader(): Judge {
  const memory = { leader: null as RecordId | null };
  return judgeOf({
    id: 'inv:one-pd-leader',
    name: 'one-pd-leader',
    reads: ['pd/became-leader', 'network/sent'],
    skipsReplication: true,
    memory,
    find({ event, id }) {
      if (event.type === 'pd/became-leader') memory.leader = id;
      const { leader } = memory;
      if (event.type !== 'network/sent' || leader === null || event.from === leader.node)
        return null;
      const { message, from, to } = event;
      const isAnswer = message.type === 'pd-response' && !('revision' in message.answer);
      if (!isAnswer && message.type !== 'pd-order') return null;
      const store = nodeLabel(from);
      const receiver = nodeLabel(to);
      const otherStore = nodeLabel(leader.node);
      return {
        says: isAnswer
          ? phrase(
              '{store} answered {receiver} as PD’s leader, after {otherStore} had taken over.',
              { store, receiver, otherStore },
            )
          : phrase(
              '{store} gave an order to {receiver} as PD’s leader, after {otherStore} had taken over.',
              { store, receiver, otherStore },
            ),
        facts: { node: from, leader: leader.node, to },
        witnesses: [leader],
      };
    },
  });
}

interface Allocation {
  readonly value: number;
  readonly by: RecordId;
}

export function pdMonotonic(): Judge {
  const newest = new Map<'timestamp' | 'id', Allocation>();
  const checkAllocation = (
    what: 'timestamp' | 'id',
    first: number,
    last: Allocation,
  ): Finding | null => {
    const before = newest.get(what);
    newest.set(what, last);
    if (before === undefined || first > before.value) return null;
    const nodes: NodeId[] = [before.by.node, last.by.node];
    const store = nodeLabel(last.by.node);
    const otherStore = nodeLabel(before.by.node);
    return {
      says:
        what === 'id'
          ? phrase(
              '{store} gave out the id {first}, although {otherStore} had already given out {value}.',
              { store, first, otherStore, value: before.value },
            )
          : phrase(
              '{store} gave out the timestamp {first}, although {otherStore} had already given out {value}.',
              { store, first, otherStore, value: before.value },
            ),
      facts: { what, before: before.value, now: first, nodes },
      witnesses: [before.by],
    };
  };
  return judgeOf({
    id: 'inv:pd-monotonic',
    name: 'pd-monotonic',
    reads: ['pd/tso-given', 'network/sent'],
    skipsReplication: true,
    memory: { newest },
    find({ event, id: by }) {
      if (event.type === 'pd/tso-given')
        return checkAllocation('timestamp', event.timestamp - event.count + 1, {
          value: event.timestamp,
          by,
        });
      if (event.message.type !== 'pd-response') return null;
      const ids = idsIn(event.message.answer);
      return ids === null
        ? null
        : checkAllocation('id', Math.min(...ids), { value: Math.max(...ids), by });
    },
  });
}

function idsIn(answer: PdAnswer): number[] | null {
  if (answer.type === 'alloc-id') return [answer.id];
  if (answer.type !== 'ask-batch-split') return null;
  return answer.ids.flatMap(({ regionId, peerIds }) => [regionId, ...peerIds]);
}
