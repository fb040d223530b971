// Explains why an event happened, and why a message was sent or lost.

import { t } from '../../../language/translate.ts';
import { idText, sameId, WORLD, type RecordId } from '../../../sim/record-id.ts';
import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { isRoutineCall } from '../../../tikv/pd/message.ts';
import { storeOfPeer } from '../../topics/cluster/region.ts';
import {
  during,
  having,
  instantAt,
  last,
  lastCommand,
  withId,
  type Asked,
  type RecordOf,
} from '../../topics/journal/search.ts';
import { ownCause } from '../../topics/journal/turns.ts';
import { rpcName } from '../../topics/network/rpc-name.ts';
import { duration, nameIn, nodeName } from '../../state/format.ts';
import type { Sent } from '../../topics/journal/calls.ts';
import { inputOf, recordsIn } from '../../topics/journal/inputs.ts';
import { withoutStop } from '../../topics/wording/line.ts';
import { whyBehind, whyMembership } from './causes/catching-up.ts';
import {
  answer,
  cause,
  explained,
  ofKind,
  unexplained,
  type Cause,
  type Root,
  claiming,
} from './answer/cause.ts';
import { whyLocked } from './waits/delays.ts';
import { operatorWaits } from './causes/disk-waits.ts';
import {
  campaign,
  election,
  lastCampaign,
  lastElection,
  leadership,
  stepDown,
  whyTransfer,
} from './causes/elections.ts';
import { commitOf, entryName, sourceOf, type Entry } from './replicas/entry.ts';
import { explain, type Explanation, type Topic } from './blame/explanation.ts';
import {
  commandBehind,
  commandCause,
  namedCause,
  cuts,
  losses,
  outages,
  stallerOf,
  whyStopped,
} from './causes/obstacles.ts';
import { whyOperation } from './clients/operation.ts';
import { pdElection, pdOutages, pdStepDown } from './causes/pd-leadership.ts';
import { whyRecovering } from './causes/recovery.ts';
import { refusal } from './causes/refusals.ts';
import { operationOfCall, operationOfMessage, requestOf } from './causes/requests.ts';
import { roundHold } from './safe-ts/rounds.ts';
import { writtenAnswer } from './blame/rule-causes.ts';
import {
  operator,
  unheardByPd,
  whyChanged,
  whyFrozen,
  whyMerged,
  whyOrdered,
  whyRolledBack,
  whySlow,
  whySplitWanted,
} from './causes/scheduling.ts';
import { commandOf, isWork } from './blame/suspects.ts';
import { treeOf } from './answer/chain.ts';
import { regionAt } from '../../topics/raft/past-state.ts';
import { led } from './answer/claims.ts';
import { avoidance } from './clients/servers.ts';
import { storeNode } from '../../../tikv/ids.ts';
import { ruleAlone } from '../../topics/rules/decisions.ts';
import { rulingBehind } from './causes/rulings.ts';

export function whyMessage(asked: Asked, id: RecordId): Explanation {
  const sent = withId(asked, 'network/sent', asked.world.at, id);
  if (sent === null) return unknown(asked, t('Message {id}', { id: idText(id) }));
  const since = { from: sent.at, to: asked.world.at };
  const [lost] = during(asked, 'network/lost', since, (each) => sameId(each.event.sent, id));
  return whyRecord(asked, lost ?? sent);
}

export function whyEvent(asked: Asked, n: number): Explanation {
  const record = asked.records.numbered(n);
  return record === null ? unknown(asked, t('Event {n}', { n })) : whyRecord(asked, record);
}

function unknown(asked: Asked, name: string): Explanation {
  const sentence = t('{name} is unknown. It never existed, or it is too old to be kept.', { name });
  return explain(asked, { question: t('Why did this happen?'), answer: answer(null, sentence) });
}

function whyRecord(asked: Asked, record: JournalRecord): Explanation {
  const { event, id, n } = record;
  const op = event.type.startsWith('client/') && 'op' in event ? event.op : null;
  if (op !== null && event.type !== 'client/op-started') return whyOperation(asked, op);
  if (event.type === 'raftstore/request-refused' && event.error.type === 'DataIsNotReady') {
    const read = operationOfCall(asked, event.client, event.request, record);
    if (read !== null) return whyOperation(asked, read);
  }
  const own = causesOf(asked, record);
  const causes = own.length > 0 ? own : triggered(asked, record);
  const ruling = event.type === 'node/rule-asked' ? null : rulingBehind(asked, record);
  // If a rule decided this event or the content of this reply, that is a better answer than the message that triggered it.
  const isDecided = ruling !== null && ruling.sentence !== '';
  const root = explained(isDecided ? ruling : rootOf(asked, record, causes), () => causes);
  return explain(asked, {
    question: t('Why did this happen?'),
    answer: root,
    roots: ruling === null || isDecided ? [root] : [root, ruling],
    region: 'region' in event && typeof event.region === 'number' ? event.region : null,
    concerns: (violation) =>
      violation.record === n || violation.witnesses.some((each) => sameId(each, id)),
    until: record.at,
    ...(isDecided ? { isDecided } : reaction(asked, record, causes)),
    ...ownQuestion(asked, record),
  });
}

function rootOf(asked: Asked, record: JournalRecord, causes: readonly Cause[]): Root {
  const { id, event, cause: trigger } = record;
  if (event.type === 'node/rule-asked') return writtenAnswer({ ...record, event });
  if (event.type === 'network/sent' && causes.length > 0)
    return { ...sending(asked, { ...record, event }), because: () => [] };
  // The question has already named the event, so its root needs no sentence.
  if (causes.length > 0) return answer(record, '');
  // No cause was found. The node acted on its own schedule only if the trigger is one of its own records, and is not a
  // message.
  const isOwn =
    id.node !== WORLD &&
    trigger?.node === id.node &&
    !withId(asked, 'network/sent', record, trigger);
  const node = nameIn(asked.world, id.node);
  const sentence = t('{node} did this on its own schedule, and not for a message or a command.', {
    node,
  });
  return isOwn ? answer(record, sentence) : { ...unexplained(asked, null), record };
}

/**
 * Chooses the summary for an ordinary event. A client's call is explained by its request, routine work by its purpose,
 * and a reaction by the message that triggered it.
 */
function reaction(asked: Asked, record: JournalRecord, causes: readonly Cause[]): Partial<Topic> {
  const request = ofKind(causes, 'action');
  if (record.event.type === 'network/sent' && request.some((each) => isWork(commandOf(each))))
    return { causes: request, effect: t('this message belongs to one of its calls') };
  const routine = treeOf(causes).find(
    (each) => each.cause.kind === 'routine' && each.path.every(({ kind }) => kind === 'sent'),
  );
  if (routine !== undefined) return { causes: [], plain: withoutStop(routine.cause.sentence) };
  const [first] = causes;
  const direct = first?.kind === 'synced' ? first.because()[0] : first;
  const trigger = direct?.kind === 'sent' ? direct.record.event : null;
  if (trigger?.type !== 'network/sent') return {};
  const from = nameIn(asked.world, trigger.from);
  const node = nameIn(asked.world, trigger.to);
  const step = record.event.type === 'network/delivered' ? 'arrival' : (first?.kind ?? 'sent');
  const plain = t(
    '{step, select, arrival {{from} had sent {message}} synced {{node} had finished the disk write for {message} from {from}} other {{node} was acting on {message} from {from}}}',
    { step, node, from, message: rpcName(trigger.message) },
  );
  return { plain, isDecided: true };
}

/** Returns custom wording for the question or the outcome, for event types where the generic text is too vague. */
function ownQuestion(asked: Asked, { id, event }: JournalRecord): Partial<Topic> {
  const node = nameIn(asked.world, id.node);
  switch (event.type) {
    case 'network/sent': {
      const message = rpcName(event.message);
      const to = nameIn(asked.world, event.to);
      return { question: t('Why did {from} send {message} to {to}?', { from: node, message, to }) };
    }
    case 'network/lost':
      return { question: t('Why was this message lost?'), effect: t('this message never arrived') };
    case 'raft/committed':
      return { effect: t('{node} committed {entry}', { node, entry: entryName(asked, event) }) };
    case 'raftstore/region-split':
      return { effect: t('{node} carried that out', { node }) };
    case 'raft/truncated':
      return { effect: t('{node} had entries that the new leader’s log does not', { node }) };
    case 'pd/store-changed':
      return isSilent(event.store.state) ? { effect: t('PD stopped hearing from the store') } : {};
    default:
      return {};
  }
}

const isSilent = (state: string): boolean => state === 'Disconnected' || state === 'Down';

// ---- the causes of a record ----------------------------------------------------------------------------------

type Find<Type extends LoomEvent['type']> = (asked: Asked, record: RecordOf<Type>) => Cause[];
type OfRegion = JournalRecord & { readonly event: { readonly region: number } };

export function causesOf(asked: Asked, record: JournalRecord): Cause[] {
  const { event, at } = record;
  // Each function in `CAUSES` takes the record type that it is listed under, but the compiler cannot see that here.
  const find = CAUSES[event.type] as Find<LoomEvent['type']> | undefined;
  if (find !== undefined) return find(asked, record);
  const startTs = 'startTs' in event ? event.startTs : null;
  return startTs === null ? triggered(asked, record) : whyLocked(asked, startTs, instantAt(at));
}

const ordered = (asked: Asked, record: OfRegion): Cause[] =>
  whyOrdered(asked, record.event.region, record);

function committed(asked: Asked, { at, event }: OfRegion & { event: Entry }): Cause[] {
  const entry = { region: event.region, index: event.index };
  return [...commitOf(asked, entry, at), ...sourceOf(asked, entry, at)];
}

/** Explains why the replica on `store` lacked entries. `store` defaults to the node that made the record. */
function behind(asked: Asked, { id, at, event: { region } }: OfRegion, store = id.node): Cause[] {
  return whyBehind(asked, { store, region }, lastElection(asked, region, at)?.id.node ?? null, at);
}

const diverged = (asked: Asked, record: OfRegion): Cause[] => [
  ...leadership(asked, record.event.region, record.at),
  ...behind(asked, record),
];

function snapshotFor(asked: Asked, record: OfRegion & { event: { to: number } }): Cause[] {
  const { id, at, event } = record;
  const known = regionAt(asked, { store: id.node, region: event.region }, at);
  const store = storeOfPeer(known, event.to);
  return store === null ? [] : behind(asked, record, store);
}

const membership = (asked: Asked, { id, at, event: { region } }: OfRegion): Cause[] =>
  whyMembership(asked, { store: id.node, region }, at);

const SAFE_TS_RULES: Readonly<Record<string, string>> = {
  merge: 'resolved-ts/merge-takes-minimum',
  snapshot: 'resolved-ts/pause-for-snapshot',
};

const CAUSES: { readonly [Type in LoomEvent['type']]?: Find<Type> } = {
  'command/given': ({ world }, record) => namedCause(world, record),
  'node/killed': (asked, record) => whyStopped(asked, record, record.event.node),
  'client/op-started': (asked, { event }) => requestOf(asked, event.op),
  'network/sent': whySent,
  'network/delivered': fate,
  'network/lost': fate,
  'network/held': (asked, record) => commandCause(stallerOf(asked, record)),

  'raft/became-leader': (asked, record) => [election(asked, record)],
  'raft/became-candidate': (asked, record) => [campaign(asked, record)],
  'raft/became-pre-candidate': (asked, record) => [campaign(asked, record)],
  'raft/became-follower': (asked, record) => [stepDown(asked, record)],
  'raft/transfer-started': whyTransfer,
  'raftstore/slow-leader-resigning': (asked, record) => whySlow(asked, record.event.store, record),

  'raft/appended': (asked, { at, event: { region, from } }) =>
    sourceOf(asked, { region, index: from }, at),
  'raftstore/proposed': (asked, { at, event }) => sourceOf(asked, event, at),
  'raftstore/admin-proposed': (asked, { at, event }) => sourceOf(asked, event, at),
  'raft/committed': committed,
  'raftstore/applied': committed,
  'raft/truncated': diverged,
  'raft/append-rejected': diverged,
  'raftstore/request-refused': (asked, record) => [refusal(asked, [record])],

  'resolved-ts/resolved': (asked, record) => [roundHold(asked, record) ?? resolving(record)],
  'resolved-ts/stalled': (asked, record) => [roundHold(asked, record) ?? []].flat(),
  'raftstore/safe-ts-changed': (asked, record) => {
    const sentence = t(
      '{why, select, merge {A replica that gains keys keeps only the safe-ts that holds for all of them.} snapshot {A replica has no safe-ts while it installs a snapshot.} other {The replica had its leader’s resolved timestamp, and had applied the entry that goes with it.}}',
      { why: record.event.why },
    );
    const decision = ruleAlone(
      asked,
      SAFE_TS_RULES[record.event.why] ?? 'resolved-ts/wait-for-index',
      record,
    );
    if (decision.override !== null) return triggered(asked, record);
    return [{ ...cause('routine', record, sentence, () => triggered(asked, record)), decision }];
  },

  'raft/snapshot-sent': snapshotFor,
  'raftstore/snapshot-generating': snapshotFor,
  'raftstore/snapshot-generated': snapshotFor,
  'raftstore/snapshot-sending': snapshotFor,
  'raft/snapshot-restored': behind,
  'raftstore/snapshot-receiving': behind,
  'raftstore/snapshot-installing': behind,
  'raftstore/snapshot-installed': behind,

  'raftstore/order-received': ordered,
  'raftstore/region-changed': ordered,
  'raftstore/split-asked': whySplitWanted,
  'raftstore/region-split': ordered,
  'raftstore/peer-created': membership,
  'raftstore/peer-destroyed': (asked, record) => {
    const { region, reason } = record.event;
    if (reason === 'merged') return whyMerged(asked, region, record);
    return reason === 'outdated' ? whyRecovering(asked, record) : membership(asked, record);
  },
  'raftstore/merge-prepared': (asked, record) => whyFrozen(asked, record.event.region, record),
  'raftstore/merge-catching-up': (asked, record) => whyMerged(asked, record.event.region, record),
  'raftstore/region-merged': (asked, record) => whyMerged(asked, record.event.source.id, record),
  'raftstore/merge-doubted': (asked, record) => whyChanged(asked, record.event.target, record),
  'raftstore/merge-rolled-back': (asked, record) =>
    whyRolledBack(asked, record.event.region, record),

  'pd/recovery-stage': whyRecovering,
  'pd/regions-forgotten': whyRecovering,
  'raftstore/leader-forced': whyRecovering,
  'raftstore/force-ended': whyRecovering,
  'raftstore/region-recreated': whyRecovering,
  'raftstore/region-salvaged': whyRecovering,
  'raftstore/members-edited': whyRecovering,

  'pd/became-leader': (asked, record) => [pdElection(asked, record)],
  'pd/stepped-down': (asked, record) => [pdStepDown(asked, record)],
  'pd/lease-awaited': (asked, { at }) => pdOutages(asked, instantAt(at)),
  'pd/member-changed': (asked, { at }) => pdOutages(asked, instantAt(at)),
  'pd/campaign-yielded': (asked, { at }) => pdOutages(asked, instantAt(at)),
  'pd/region-learned': (asked, { at, event }) => leadership(asked, event.region.id, at),
  'pd/store-changed': (asked, { at, event: { store } }) =>
    isSilent(store.state) ? unheardByPd(asked, store.id, { at }) : [],
  'pd/operator-created': (asked, record) => [operator(asked, record)],
  'pd/operator-started': (asked, record) => whyOrdered(asked, record.event.regionId, record),
  'pd/operator-step-finished': (asked, record) => whyOrdered(asked, record.event.regionId, record),
  'pd/operator-ended': (asked, record) => {
    const ended = asked.world.pd.ended.find(({ plan }) => plan.id === record.event.operator);
    const waits = ended === undefined ? [] : operatorWaits(asked, ended);
    return [...waits, ...whyOrdered(asked, record.event.regionId, record)];
  },
};

/**
 * Explains a record by its direct trigger: a command, a message that just arrived, or a write that was just synced.
 * This is the fallback when no more specific cause is known.
 */
function triggered(asked: Asked, record: JournalRecord): Cause[] {
  const { id, at } = record;
  const [first] = inputOf(asked, record);
  if (first.event.type === 'disk/durable') return synced(asked, { ...first, event: first.event });
  const trigger = ownCause(record, (n) => asked.records.numbered(n));
  const sent = withId(asked, 'network/sent', record, trigger);
  if (sent === null) return commandBehind(asked, record).filter((each) => each.record.at === at);
  const arrivals = during(asked, 'network/delivered', instantAt(at));
  const resumptions = during(asked, 'node/resumed', instantAt(at), having({ node: id.node }));
  // A timer inherits the cause of the step that set it, and that message does not explain why the timer fired. So check
  // that the node really handled the message at this instant.
  const isInput =
    trigger !== record.cause ||
    arrivals.some(({ event }) => sameId(event.sent, sent.id)) ||
    (resumptions.length > 0 && sent.event.to === id.node);
  return isInput ? [sending(asked, sent)] : [];
}

function synced(asked: Asked, durable: RecordOf<'disk/durable'>): Cause[] {
  const { id, at, event } = durable;
  const isWrite = having({ queue: event.queue, write: event.write }, id.node);
  const started = last(asked, 'disk/write-started', durable, isWrite);
  if (started === null) return [];
  const node = nameIn(asked.world, id.node);
  const time = duration(at - started.at);
  const sentence = t('{node} had to finish a disk write first, which took {time}.', { node, time });
  return [cause('synced', durable, sentence, () => triggered(asked, started))];
}

function sending(asked: Asked, sent: Sent): Cause {
  const from = nameIn(asked.world, sent.event.from);
  const to = nameIn(asked.world, sent.event.to);
  const message = rpcName(sent.event.message);
  const sentence = t('{from} sent {message} to {to}.', { from, message, to });
  return cause('sent', sent, sentence, () => whySent(asked, sent));
}

function resolving(record: JournalRecord): Cause {
  const { node } = record.id;
  const sentence = t(
    '{isClient, select, true {{node} asks PD on a timer, so that its stale reads need no trip to PD.} other {In each round, {node} gets a timestamp from PD and has a majority confirm that it leads, so that safe-ts can advance.}}',
    { isClient: node.startsWith('c'), node: nodeName(node) },
  );
  return cause('routine', record, sentence);
}

function whySent(asked: Asked, sent: Sent): Cause[] {
  const { from, to, message: content } = sent.event;
  if (content.type === 'pd-order') return whyOrdered(asked, content.regionId, sent);
  if (content.type === 'health-check') {
    const avoided = last(
      asked,
      'client/store-avoided',
      sent.at,
      ({ id, event }) => id.node === from && storeNode(event.store) === to && event.isAvoided,
    );
    return avoided === null ? [] : [avoidance(asked, avoided, sent.at)];
  }
  if (content.type === 'snapshot-chunk')
    return whyBehind(asked, { store: to, region: content.regionId }, from, sent.at);
  if (
    content.type === 'check-leader' ||
    (content.type === 'pd-request' && isRoutineCall(content.id))
  )
    return [resolving(sent)];
  const op = content.type === 'raft' ? null : operationOfMessage(asked, sent);
  const trigger = triggered(asked, sent);
  if (op !== null) return [...(from.startsWith('c') ? [] : trigger), ...requestOf(asked, op)];
  const store = nodeName(from);
  const isReport = content.type === 'pd-request' && content.call.type.endsWith('heartbeat');
  if (isReport && trigger.length === 0) {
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
    claiming(
      cause('routine', sent, sentence, () => (won?.id.node === from ? [election(asked, won)] : [])),
      led({ store: from, region }, sent.at),
    ),
  ];
}

function fate(asked: Asked, record: RecordOf<'network/delivered' | 'network/lost'>): Cause[] {
  const { event, at } = record;
  const sent = withId(asked, 'network/sent', record, event.sent);
  if (sent === null) return [];
  if (event.type === 'network/delivered') return [sending(asked, sent)];
  switch (event.reason) {
    case 'cut':
      // The link was cut either when the message was sent or while it was in flight.
      return [sent.at, at].flatMap((each) => cuts(asked, sent.event, instantAt(each))).slice(0, 1);
    case 'chance':
      return losses(asked, sent.event, instantAt(at));
    case 'dropped':
      return commandCause(lastCommand(asked, record, ({ type }) => type.startsWith('drop')));
    case 'power-cut':
      return commandCause(lastCommand(asked, record, ({ type }) => type === 'power-cut'));
    default:
      return outages(asked, event.to, instantAt(at)).slice(-1);
  }
}
