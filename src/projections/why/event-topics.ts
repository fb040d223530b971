// The questions about one message, and about one event.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { sameId, type RecordId } from '../../sim/record-id.ts';
import { rpcName } from '../network/rpc-name.ts';
import { nameIn } from '../state/format.ts';
import { withoutStop } from '../wording/line.ts';
import type { Root } from './cause.ts';
import { ofKind } from './cause.ts';
import { event as eventCauses } from './events.ts';
import { newest, withId, type Asked } from '../journal/search.ts';
import { suspectsIn, workAmong } from './suspects.ts';
import type { Topic } from './topic.ts';

export function messageTopic(asked: Asked, id: RecordId, answer: Root): Topic {
  const { world } = asked;
  const sent = withId(asked, 'network/sent', world.at, id);
  const lost = newest(asked, 'network/lost', ({ event }) => sameId(event.sent, id));
  if (lost !== null) return { ...lossTopic(asked, lost), answer };
  if (sent === null) return { question: t('Why was this message sent?'), answer };
  const from = nameIn(world, sent.event.from);
  const to = nameIn(world, sent.event.to);
  const message = rpcName(sent.event.message);
  const topic = {
    question: t('Why did {from} send {message} to {to}?', { from, message, to }),
    answer,
  };
  if (sent.event.from.startsWith('c'))
    return { ...topic, effect: t('{from} needed this call for that', { from }) };
  // Whatever else held an operation up is not why one of its calls was answered.
  if (sent.event.to.startsWith('c'))
    return {
      ...topic,
      causes: workAmong(answer.because()).slice(-1),
      effect: t('{from} answered one of its calls', { from }),
    };
  return { ...topic, ...reaction(asked, sent, answer), ...routine(answer) };
}

/** A node that acts on a message has its reason in that message. What led to the message is only history. */
function reaction({ world }: Asked, record: JournalRecord, answer: Root): Partial<Topic> {
  const [first] = answer.because();
  const trigger = first?.kind === 'sent' ? first.record.event : null;
  if (trigger?.type !== 'network/sent') return {};
  const from = nameIn(world, trigger.from);
  const message = rpcName(trigger.message);
  const plain =
    record.event.type === 'network/delivered'
      ? t('{from} had sent {message}', { from, message })
      : t('{node} was acting on {message} from {from}', {
          node: nameIn(world, trigger.to),
          message,
          from,
        });
  return { plain, isDecided: true };
}

const lossTopic = (asked: Asked, lost: JournalRecord): Omit<Topic, 'answer'> => ({
  question: t('Why was this message lost?'),
  causes: eventCauses(asked, lost),
  effect: t('this message never arrived'),
});

/** Routine work has its reason in itself, whatever once made its store the leader. */
function routine(answer: Root): Pick<Topic, 'causes' | 'plain'> {
  const found = suspectsIn(answer.because()).find(
    ({ cause, path }) => cause.kind === 'routine' && path.every(({ kind }) => kind === 'sent'),
  );
  return found === undefined ? {} : { causes: [], plain: withoutStop(found.cause.sentence) };
}

export function eventTopic(asked: Asked, n: number, answer: Root): Topic {
  const record = asked.records.numbered(n);
  const question = t('Why did this happen?');
  if (record === null) return { question, answer };
  const { event, id } = record;
  if (event.type === 'network/sent') return messageTopic(asked, id, answer);
  return {
    question,
    answer,
    region: 'region' in event && typeof event.region === 'number' ? event.region : null,
    concerns: (violation) =>
      violation.record === n || violation.witnesses.some((each) => sameId(each, id)),
    ...reaction(asked, record, answer),
    ...routine(answer),
    ...knownEvent(asked, record),
  };
}

/** The events that have a question of their own. */
function knownEvent(asked: Asked, record: JournalRecord): Partial<Topic> {
  const { event } = record;
  const node = nameIn(asked.world, record.id.node);
  switch (event.type) {
    case 'network/lost':
      return lossTopic(asked, record);
    case 'raft/became-leader':
    case 'pd/became-leader':
      return { question: t('Why did {node} become the leader?', { node }) };
    case 'raft/became-candidate':
    case 'raft/became-pre-candidate':
      return { question: t('Why did {node} start an election?', { node }) };
    case 'raft/became-follower':
      return { question: t('Why did {node} become a follower?', { node }) };
    case 'raft/committed':
      return {
        question: t('Why did {node} commit entry {index}?', { node, index: event.index }),
        effect: t('{node} committed entry {index}', { node, index: event.index }),
        ends: ofKind(eventCauses(asked, record), 'committed'),
      };
    case 'raft/truncated':
      return {
        question: t('Why did {node} delete entries?', { node }),
        effect: t('{node} had entries that the new leader’s log does not', { node }),
      };
    case 'raftstore/request-refused':
      return { question: t('Why did {node} reject this request?', { node }) };
    case 'raftstore/region-split':
      return {
        question: t('Why did Region {region} split?', { region: event.region }),
        orElse: t('{node} carried that out', { node }),
      };
    case 'raftstore/region-merged':
      return {
        question: t('Why was Region {region} merged?', { region: event.source.id }),
        orElse: t('{node} carried that out', { node }),
      };
    case 'raftstore/merge-rolled-back':
      return {
        question: t('Why was this merge rolled back?'),
        effect: t('the merge’s target was no longer the Region that it had expected'),
      };
    case 'pd/operator-created':
      return { question: t('Why did PD plan this?') };
    case 'pd/store-changed':
      return ['Disconnected', 'Down'].includes(event.store.state)
        ? { orElse: t('PD stopped hearing from the store') }
        : {};
    default:
      return {};
  }
}
