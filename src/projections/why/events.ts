// Why any record of the journal came about, by the kind of thing that it belongs to.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { type Micros } from '../../tikv/ids.ts';
import { storeOfPeer } from '../cluster/region.ts';
import { rpcName } from '../network/rpc-name.ts';
import { nodeName } from '../state/format.ts';
import { whyMergeStep } from './merges.ts';
import { whyBehind } from './catching-up.ts';
import { cause, type Cause } from './cause.ts';
import {
  campaign,
  election,
  lastCampaign,
  lastElection,
  leadership,
  stepDown,
  whyTransfer,
} from './elections.ts';
import { diskWaits, operatorWaits } from './disk-waits.ts';
import { commitOf, sourceOf, type Entry } from './entries.ts';
import { regionAt } from './majority.ts';
import { commandBehind, commandCause, linkTroubles, outages, whyStopped } from './obstacles.ts';
import { operationCauses } from './failures.ts';
import { refusal } from './refusals.ts';
import { whyOfPdGroup } from './pd-leadership.ts';
import { whyRecoveryStep } from './recovery.ts';
import { operationOfMessage, requestOf, requestOfCall } from './requests.ts';
import { operator, unheardByPd, whyOrdered, whySlow, whySplit } from './scheduling.ts';
import { last, withId, type Asked, type Member, type RecordOf } from '../journal/search.ts';
import { whyLocked } from './delays.ts';

/** Why an entry is in the log, and how it was committed or why it is not. */
export const entry = (asked: Asked, which: Entry, at: Micros): Cause[] => [
  ...commitOf(asked, which, at),
  ...origin(asked, which, at),
];

const origin = (asked: Asked, which: Entry, at: Micros): Cause[] =>
  sourceOf(asked, which, at, (proposed) =>
    requestOfCall(asked, proposed.event.client, proposed.event.request, proposed),
  );

/** TypeScript narrows an event by its type, but not the record around it. */
const as = <T extends JournalRecord['event']['type']>(
  record: JournalRecord,
  _event: { type: T },
): RecordOf<T> => record as RecordOf<T>;

export const event = (asked: Asked, record: JournalRecord): Cause[] =>
  whyMergeStep(asked, record) ??
  whyRecoveryStep(asked, record) ??
  whyOfPdGroup(asked, record) ??
  pdEvent(asked, record) ??
  otherEvent(asked, record);

/** Null unless the record is one of PD's decisions. */
function pdEvent(asked: Asked, record: JournalRecord): Cause[] | null {
  const { event: what, at } = record;
  switch (what.type) {
    case 'pd/operator-created':
      return [operator(asked, as(record, what))];
    case 'pd/operator-started':
    case 'pd/operator-step-finished':
      return whyOrdered(asked, what.regionId, record);
    case 'pd/operator-ended': {
      const ended = asked.world.pd.ended.find(({ plan }) => plan.id === what.operator);
      return [
        ...(ended === undefined ? [] : operatorWaits(asked, ended)),
        ...whyOrdered(asked, what.regionId, record),
      ];
    }
    case 'pd/region-learned':
      return leadership(asked, what.region.id, at);
    case 'pd/store-changed':
      if (what.store.state === 'Disconnected' || what.store.state === 'Down')
        return unheardByPd(asked, what.store.id, record);
      return triggered(asked, record);
    default:
      return null;
  }
}

function otherEvent(asked: Asked, record: JournalRecord): Cause[] {
  const { event: what, at, id } = record;
  switch (what.type) {
    case 'command/given':
      return commandCause(as(record, what));
    case 'node/killed':
      return whyStopped(asked, record, what.node);
    case 'network/sent':
      return message(asked, as(record, what));
    case 'network/delivered':
    case 'network/lost':
    case 'network/held':
      return fate(asked, as(record, what));
    case 'raft/became-leader':
      return [election(asked, as(record, what))];
    case 'raft/became-candidate':
    case 'raft/became-pre-candidate':
      return [campaign(asked, as(record, what))];
    case 'raft/became-follower':
      return [stepDown(asked, as(record, what))];
    case 'raft/transfer-started':
      return whyTransfer(asked, as(record, what));
    case 'raft/appended':
      return origin(asked, { region: what.region, index: what.from }, at);
    case 'raftstore/proposed':
    case 'raftstore/admin-proposed':
      return origin(asked, what, at);
    case 'raft/committed':
    case 'raftstore/applied':
      return entry(asked, { region: what.region, index: what.index }, at);
    case 'raft/truncated':
    case 'raft/append-rejected':
      return [
        ...leadership(asked, what.region, at),
        ...behind(asked, { store: id.node, region: what.region }, at),
      ];
    case 'raft/snapshot-sent':
    case 'raftstore/snapshot-generating':
    case 'raftstore/snapshot-generated':
    case 'raftstore/snapshot-sending': {
      const store = storeOfPeer(
        regionAt(asked, { store: id.node, region: what.region }, at),
        what.to,
      );
      return store === null ? [] : behind(asked, { store, region: what.region }, at);
    }
    case 'raft/snapshot-restored':
    case 'raftstore/snapshot-receiving':
    case 'raftstore/snapshot-installing':
    case 'raftstore/snapshot-installed': {
      const member = { store: id.node, region: what.region };
      return [...behind(asked, member, at), ...diskWaits(asked, member, { from: at - 1, to: at })];
    }
    case 'raftstore/request-refused':
      return [refusal(asked, [as(record, what)])];
    case 'raftstore/region-split':
      return whySplit(asked, as(record, what));
    case 'raftstore/peer-destroyed':
    case 'raftstore/region-changed':
    case 'raftstore/peer-created':
    case 'raftstore/order-received':
      return whyOrdered(asked, what.region, record);
    case 'raftstore/slow-leader-resigning':
      return whySlow(asked, what.store, record);
    case 'client/op-started':
      return requestOf(asked, what.op);
    default:
      if ('op' in what) return operationCauses(asked, what.op);
      if ('startTs' in what && what.startTs !== null)
        return whyLocked(asked, what.startTs, { from: at, to: at });
      return triggered(asked, record);
  }
}

/** For the rest, the trigger is the reason: a command, or a message that has just arrived. */
function triggered(asked: Asked, record: JournalRecord): Cause[] {
  const sent = withId(asked, 'network/sent', record, record.cause);
  if (sent === null)
    return commandBehind(asked, record).filter((each) => each.record.at === record.at);
  const arrival = last(
    asked,
    'network/delivered',
    record,
    (each) => each.event.sent.n === sent.id.n && each.event.sent.node === sent.id.node,
  );
  // A timer inherits the cause of the step that set it, which says nothing about why it fires.
  return arrival?.at === record.at ? [sending(asked, sent)] : [];
}

export function sending(asked: Asked, sent: RecordOf<'network/sent'>): Cause {
  const { from, to, message: content } = sent.event;
  return cause(
    'sent',
    sent,
    t('{from} sent {message} to {to}.', {
      from: nodeName(from),
      message: rpcName(content),
      to: nodeName(to),
    }),
    () => message(asked, sent),
  );
}

/** Why a message was sent. */
export function message(asked: Asked, sent: RecordOf<'network/sent'>): Cause[] {
  const { from, to, message: content } = sent.event;
  if (content.type === 'pd-order') return whyOrdered(asked, content.regionId, sent);
  if (content.type === 'snapshot-chunk')
    return behind(asked, { store: to, region: content.regionId }, sent.at);
  if (content.type !== 'raft') {
    const op = operationOfMessage(asked, sent);
    if (op !== null)
      return from.startsWith('c') ? requestOf(asked, op) : operationCauses(asked, op);
    return from.startsWith('s') && content.type === 'pd-request'
      ? [
          cause(
            'routine',
            sent,
            t(
              '{store} reports to PD on a timer, so that PD knows where each Region is and which stores are alive.',
              { store: nodeName(from) },
            ),
          ),
        ]
      : triggered(asked, sent);
  }
  const { regionId: region, message: raft } = content;
  const [first] = raft.entries;
  if (raft.msgType === 'MsgAppend' && first !== undefined)
    return origin(asked, { region, index: first.index, term: first.term }, sent.at);
  if (raft.msgType === 'MsgAppend') return commitOf(asked, { region, index: raft.commit }, sent.at);
  if (raft.msgType === 'MsgRequestVote' || raft.msgType === 'MsgRequestPreVote')
    return lastCampaign(asked, { store: from, region }, sent);
  if (raft.msgType !== 'MsgHeartbeat') return answer(asked, sent);
  const sentence = t(
    '{store} sends heartbeats as the leader, so that the others do not start an election.',
    { store: nodeName(from) },
  );
  const won = lastElection(asked, region, sent);
  return [
    cause('routine', sent, sentence, () => (won?.id.node === from ? [election(asked, won)] : [])),
  ];
}

/** An answer leaves when the request arrives, or when the write that the request caused is on disk. */
function answer(asked: Asked, sent: RecordOf<'network/sent'>): Cause[] {
  const { from, to, message: content } = sent.event;
  const wanted = rpcName(content).replace(/Response$/, '');
  const request = last(
    asked,
    'network/sent',
    sent,
    ({ event: { message: other, ...way } }) =>
      way.from === to &&
      way.to === from &&
      (way.arrivesAt ?? Infinity) <= sent.at &&
      rpcName(other) === wanted &&
      other.type === 'raft' &&
      content.type === 'raft' &&
      other.regionId === content.regionId,
  );
  return request === null ? triggered(asked, sent) : [sending(asked, request)];
}

function fate(
  asked: Asked,
  record: RecordOf<'network/delivered' | 'network/lost' | 'network/held'>,
): Cause[] {
  const sent = withId(asked, 'network/sent', record, record.event.sent);
  if (sent === null) return [];
  const { event: what } = record;
  if (what.type === 'network/delivered') return [sending(asked, sent)];
  const instant = { from: record.at, to: record.at };
  if (
    what.type === 'network/lost' &&
    ['receiver-down', 'receiver-full', 'power-cut'].includes(what.reason)
  )
    return outages(asked, what.to, instant);
  return linkTroubles(asked, sent.event, {
    from: what.type === 'network/lost' && what.reason === 'cut' ? sent.at : record.at,
    to: record.at,
  });
}

const behind = (asked: Asked, member: Member, at: Micros): Cause[] =>
  whyBehind(asked, member, lastElection(asked, member.region, at)?.id.node ?? null, at);
