// Why any record of the journal came about, by the kind of thing that it belongs to.

import { t } from '../../language/translate.ts';
import { sameId } from '../../sim/record-id.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import { storeOfPeer } from '../cluster/region.ts';
import {
  during,
  last,
  lastCommand,
  withId,
  type Asked,
  type Member,
  type RecordOf,
} from '../journal/search.ts';
import { rpcName } from '../network/rpc-name.ts';
import { duration, nameIn, nodeName } from '../state/format.ts';
import { inputOf, recordsIn } from '../trace/inputs.ts';
import { membershipChange, whyBehind } from './catching-up.ts';
import { cause, type Cause } from './cause.ts';
import { whyLocked } from './delays.ts';
import { diskWaits, operatorWaits } from './disk-waits.ts';
import {
  campaign,
  election,
  lastCampaign,
  lastElection,
  leadership,
  stepDown,
  whyTransfer,
} from './elections.ts';
import { commitOf, sourceOf } from './entries.ts';
import { regionAt } from './majority.ts';
import { whyMergeStep } from './merges.ts';
import {
  commandBehind,
  commandCause,
  cuts,
  losses,
  outages,
  stallerOf,
  whyStopped,
} from './obstacles.ts';
import { whyOfPdGroup } from './pd-leadership.ts';
import { whyRecoveryStep } from './recovery.ts';
import { refusal } from './refusals.ts';
import { operationOfMessage, requestOf } from './requests.ts';
import { operator, unheardByPd, whyOrdered, whySlow, whySplit } from './scheduling.ts';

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
      return sourceOf(asked, { region: what.region, index: what.from }, at);
    case 'raftstore/proposed':
    case 'raftstore/admin-proposed':
      return sourceOf(asked, what, at);
    case 'raft/committed':
    case 'raftstore/applied':
      return [commitOf, sourceOf].flatMap((find) =>
        find(asked, { region: what.region, index: what.index }, at),
      );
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
    case 'raftstore/peer-created':
      return whyOrdered(
        asked,
        what.region,
        membershipChange(asked, { store: id.node, region: what.region }, at) ?? record,
      );
    case 'raftstore/region-changed':
    case 'raftstore/order-received':
      return whyOrdered(asked, what.region, record);
    case 'raftstore/slow-leader-resigning':
      return whySlow(asked, what.store, record);
    case 'client/op-started':
      return requestOf(asked, what.op);
    default:
      if ('startTs' in what && what.startTs !== null)
        return whyLocked(asked, what.startTs, { from: at, to: at });
      return triggered(asked, record);
  }
}

/** For the rest, the trigger is the reason: a command, a message that has just arrived, or a write that has just been synced. */
export function triggered(asked: Asked, record: JournalRecord): Cause[] {
  const [first] = inputOf(asked, record);
  if (first.event.type === 'disk/durable') return synced(asked, { ...first, event: first.event });
  const sent = withId(asked, 'network/sent', record, record.cause);
  if (sent === null)
    return commandBehind(asked, record).filter((each) => each.record.at === record.at);
  const arrivals = during(
    asked,
    'network/delivered',
    { from: record.at, to: record.at },
    ({ event }) => sameId(event.sent, sent.id),
  );
  const resumed = last(
    asked,
    'node/resumed',
    record.at,
    (each) => each.event.node === record.id.node,
  );
  // A timer inherits the cause of the step that set it, which says nothing about why it fires.
  return arrivals.length > 0 || (resumed?.at === record.at && sent.event.to === record.id.node)
    ? [sending(asked, sent)]
    : [];
}

function synced(asked: Asked, durable: RecordOf<'disk/durable'>): Cause[] {
  const { id, event: what } = durable;
  const started = last(
    asked,
    'disk/write-started',
    durable,
    (each) =>
      each.id.node === id.node &&
      each.event.queue === what.queue &&
      each.event.write === what.write,
  );
  if (started === null) return [];
  const sentence = t('{node} had to finish a disk write first, which took {time}.', {
    node: nameIn(asked.world, id.node),
    time: duration(durable.at - started.at),
  });
  return [cause('synced', durable, sentence, () => triggered(asked, started))];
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
  const op = content.type === 'raft' ? null : operationOfMessage(asked, sent);
  const trigger = triggered(asked, sent);
  if (op !== null) return [...(from.startsWith('c') ? [] : trigger), ...requestOf(asked, op)];
  const store = nodeName(from);
  if (
    content.type === 'pd-request' &&
    content.call.type.endsWith('heartbeat') &&
    trigger.length === 0
  ) {
    const sentence = t(
      '{store} reports to PD on a timer, so that PD knows where each Region is and which stores are alive.',
      { store },
    );
    return [cause('routine', sent, sentence)];
  }
  if (content.type !== 'raft' || content.extra !== undefined) return trigger;
  const { regionId: region, message: raft } = content;
  const [first] = raft.entries;
  if (raft.msgType === 'MsgAppend' && first !== undefined)
    return sourceOf(asked, { region, index: first.index, term: first.term }, sent.at);
  if (raft.msgType === 'MsgAppend' && recordsIn(inputOf(asked, sent), 'raft/committed').length > 0)
    return commitOf(asked, { region, index: raft.commit }, sent.at);
  if (raft.msgType === 'MsgRequestVote' || raft.msgType === 'MsgRequestPreVote')
    return lastCampaign(asked, { store: from, region }, sent);
  // A leader also sends heartbeats to confirm a read.
  if (raft.msgType !== 'MsgHeartbeat' || trigger.length > 0) return trigger;
  const sentence = t(
    '{store} sends heartbeats as the leader, so that the others do not start an election.',
    { store },
  );
  const won = lastElection(asked, region, sent);
  return [
    cause('routine', sent, sentence, () => (won?.id.node === from ? [election(asked, won)] : [])),
  ];
}

function fate(
  asked: Asked,
  record: RecordOf<'network/delivered' | 'network/lost' | 'network/held'>,
): Cause[] {
  const sent = withId(asked, 'network/sent', record, record.event.sent);
  if (sent === null) return [];
  const { event: what } = record;
  if (what.type === 'network/delivered') return [sending(asked, sent)];
  if (what.type === 'network/held')
    return commandCause(stallerOf(asked, { ...record, event: what }));
  const instant = { from: record.at, to: record.at };
  switch (what.reason) {
    case 'cut':
      // The link was cut either when the message was sent, or while it was under way.
      return [sent.at, record.at]
        .flatMap((at) => cuts(asked, sent.event, { from: at, to: at }))
        .slice(0, 1);
    case 'chance':
      return losses(asked, sent.event, instant);
    case 'dropped':
      return commandCause(lastCommand(asked, record, ({ type }) => type.startsWith('drop')));
    case 'power-cut':
      return commandCause(lastCommand(asked, record, ({ type }) => type === 'power-cut'));
    default:
      return outages(asked, what.to, instant).slice(-1);
  }
}

const behind = (asked: Asked, member: Member, at: Micros): Cause[] =>
  whyBehind(asked, member, lastElection(asked, member.region, at)?.id.node ?? null, at);
