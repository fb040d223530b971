// Answers why an event happened, and why a message was sent or lost.

import { t } from '../../language/translate.ts';
import { sameId, WORLD, type RecordId } from '../../sim/record-id.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { during, withId, type Asked, type RecordOf } from '../journal/search.ts';
import { rpcName } from '../network/rpc-name.ts';
import { nameIn } from '../state/format.ts';
import { withoutStop } from '../wording/line.ts';
import { answer, explained, unexplained, type Cause, type Root } from './cause.ts';
import { event, message, sending, triggered } from './events.ts';
import type { Explanation } from './explanation.ts';
import { whyOperation } from './operation.ts';
import { suspectsIn } from './suspects.ts';
import { explain } from './topic-brief.ts';
import type { Topic } from './topic.ts';
import { writtenAnswer } from './written-rules.ts';

export function whyMessage(asked: Asked, id: RecordId): Explanation {
  const { world } = asked;
  const sent = withId(asked, 'network/sent', world.at, id);
  if (sent === null) {
    const unknown = t('Message {id} is unknown. It never existed, or it is too old to be kept.', {
      id: `${id.node}#${id.n}`,
    });
    return explain(asked, {
      question: t('Why was this message sent?'),
      answer: answer(null, unknown),
    });
  }
  const since = { from: sent.at, to: world.at };
  const [lost] = during(asked, 'network/lost', since, (each) => sameId(each.event.sent, id));
  if (lost === undefined) return whySent(asked, sent);
  const causes = event(asked, lost);
  const sentence = t('{from} sent {message} to {to}, and it was lost.', {
    from: nameIn(world, sent.event.from),
    message: rpcName(sent.event.message),
    to: nameIn(world, sent.event.to),
  });
  const root = answer(sent, sentence, () => [...message(asked, sent), ...causes]);
  return explain(asked, { ...lossTopic(), answer: root, causes, until: lost.at });
}

function whySent(asked: Asked, sent: RecordOf<'network/sent'>): Explanation {
  const from = nameIn(asked.world, sent.event.from);
  const to = nameIn(asked.world, sent.event.to);
  const name = rpcName(sent.event.message);
  const root = sending(asked, sent);
  const causes = root.because();
  const topic = {
    question: t('Why did {from} send {message} to {to}?', { from, message: name, to }),
    answer: root,
    until: sent.at,
  };
  const request = causes.filter(({ kind }) => kind === 'action');
  if (request.length > 0 && sent.event.from.startsWith('c'))
    return explain(asked, { ...topic, effect: t('{from} needed this call for that', { from }) });
  if (request.length > 0 && sent.event.to.startsWith('c'))
    return explain(asked, {
      ...topic,
      causes: request,
      effect: t('{from} answered one of its calls', { from }),
    });
  return explain(asked, {
    ...topic,
    ...reaction(asked, sent, causes),
    ...(causes.length === 0 && { answer: unprompted(asked, sent) }),
  });
}

/** A record without a cause was a node's own work only if one of that node's own steps had set it up. */
function unprompted(asked: Asked, record: JournalRecord): Root {
  const { id, cause } = record;
  const isOwn =
    id.node !== WORLD &&
    cause?.node === id.node &&
    withId(asked, 'network/sent', record, cause) === null;
  if (!isOwn) return { ...unexplained(asked, null), record };
  const node = nameIn(asked.world, id.node);
  return answer(
    record,
    t('{node} did this on its own schedule, and not for a message or a command.', { node }),
  );
}

const lossTopic = (): Pick<Topic, 'question' | 'effect'> => ({
  question: t('Why was this message lost?'),
  effect: t('this message never arrived'),
});

export function whyEvent(asked: Asked, n: number): Explanation {
  const record = asked.records.numbered(n);
  const question = t('Why did this happen?');
  if (record === null) {
    const unknown = t('Event {n} is unknown. It never existed, or it is too old to be kept.', {
      n,
    });
    return explain(asked, { question, answer: answer(null, unknown) });
  }
  const { event: what, id } = record;
  if (what.type === 'network/sent') return whySent(asked, { ...record, event: what });
  const op = what.type.startsWith('client/') && 'op' in what ? what.op : null;
  if (op !== null && what.type !== 'client/op-started') return whyOperation(asked, op);
  const own = event(asked, record);
  const causes = own.length > 0 ? own : triggered(asked, record);
  // The question has already named the event, so its root needs no sentence.
  const root =
    what.type === 'node/rule-asked'
      ? writtenAnswer({ ...record, event: what })
      : causes.length > 0
        ? answer(record, '')
        : unprompted(asked, record);
  return explain(asked, {
    question,
    answer: explained(root, () => causes),
    region: 'region' in what && typeof what.region === 'number' ? what.region : null,
    concerns: (violation) =>
      violation.record === n || violation.witnesses.some((each) => sameId(each, id)),
    until: record.at,
    ends: causes.filter(({ kind }) => kind === 'committed'),
    ...reaction(asked, record, causes),
    ...knownEvent(asked, record),
  });
}

/** Routine work has its reason in itself, and a reaction in its trigger. What led to either is only history. */
function reaction(
  { world }: Asked,
  record: JournalRecord,
  causes: readonly Cause[],
): Partial<Topic> {
  const routine = suspectsIn(causes).find(
    ({ cause, path }) => cause.kind === 'routine' && path.every(({ kind }) => kind === 'sent'),
  );
  if (routine !== undefined) return { causes: [], plain: withoutStop(routine.cause.sentence) };
  const [first] = causes;
  const direct = first?.kind === 'synced' ? first.because()[0] : first;
  const trigger = direct?.kind === 'sent' ? direct.record.event : null;
  if (trigger?.type !== 'network/sent') return {};
  const from = nameIn(world, trigger.from);
  const node = nameIn(world, trigger.to);
  const name = rpcName(trigger.message);
  const plain =
    record.event.type === 'network/delivered'
      ? t('{from} had sent {message}', { from, message: name })
      : direct === first
        ? t('{node} was acting on {message} from {from}', { node, message: name, from })
        : t('{node} had finished the disk write for {message} from {from}', {
            node,
            message: name,
            from,
          });
  return { plain, isDecided: true };
}

/** The events that have a question of their own. */
function knownEvent(asked: Asked, record: JournalRecord): Partial<Topic> {
  const { event: what } = record;
  const node = nameIn(asked.world, record.id.node);
  switch (what.type) {
    case 'network/lost':
      return lossTopic();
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
        question: t('Why did {node} commit entry {index}?', { node, index: what.index }),
        effect: t('{node} committed entry {index}', { node, index: what.index }),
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
        question: t('Why did Region {region} split?', { region: what.region }),
        orElse: t('{node} carried that out', { node }),
      };
    case 'raftstore/region-merged':
      return {
        question: t('Why was Region {region} merged?', { region: what.source.id }),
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
      return ['Disconnected', 'Down'].includes(what.store.state)
        ? { orElse: t('PD stopped hearing from the store') }
        : {};
    default:
      return {};
  }
}
