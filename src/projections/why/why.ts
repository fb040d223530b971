// Why something is as it is, in two parts: the answer, with the rule that blocks or decided, and the chain of reasons behind it.
// The engine wrote its verdicts into the journal, so nothing is decided again here.

import { byType, type ByType } from '../../base/by-type.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { RecordId } from '../../sim/record-id.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { storeOfKey } from '../facts/key-home.ts';
import { leaderOf } from '../facts/questions.ts';
import { rpcName } from '../facts/rpc-name.ts';
import { clock, nodeName } from '../state/format.ts';
import { versionsOn } from '../state/mvcc.ts';
import type { Replica } from '../state/raft.ts';
import { linkKey } from '../state/world.ts';
import { reasonedRule } from '../words/rule-words.ts';
import { chainOf, type Cause, type Step } from './cause.ts';
import { whyClient, whyKey, whyOperation, whyTransaction } from './client-answers.ts';
import { diskWaits, operatorWaits, regionWaits } from './disk-waits.ts';
import { isOf, lastCampaign, leadership } from './elections.ts';
import { entry, event, message } from './events.ts';
import { noMajority } from './majority.ts';
import { linkTroubles, outages } from './obstacles.ts';
import { operation } from './operations.ts';
import { whyRoute } from './pd-answers.ts';
import { pdLeadership } from './pd-leadership.ts';
import { groupWords, memberSentence } from '../words/pd-group-words.ts';
import { pdInaction } from './pd-inaction.ts';
import { whyEntry, whyStore, whyVote } from './raft-answers.ts';
import { plainly, reason, type Asked, type Reason } from './reason.ts';
import { requestOf } from './requests.ts';
import { recoveryOf } from './recovery-waits.ts';
import { whyEntryLost, whyKeyLost } from './recovery.ts';
import { last, latest, withId } from './search.ts';
import { whyLocked } from './transactions.ts';
import { answerReason, writtenReasons } from './written-rules.ts';

export type WhySubject =
  | { readonly type: 'store'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'vote'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'entry'; readonly index: number; readonly region: RegionId }
  /** Why it has this leader, or none. */
  | { readonly type: 'region'; readonly region: RegionId }
  /** What PD believes of a Region, and why it does or does not move it. */
  | { readonly type: 'route'; readonly region: RegionId }
  /** Why a PD group has this leader, or none, and what one of its members is. */
  | { readonly type: 'member'; readonly member: NodeId }
  | { readonly type: 'client'; readonly client: NodeId }
  | { readonly type: 'operation'; readonly op: number }
  | { readonly type: 'key'; readonly key: Bytes }
  | { readonly type: 'transaction'; readonly name: string }
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'message'; readonly sent: RecordId }
  /** A record, by its place in the journal. */
  | { readonly type: 'event'; readonly n: number };

export interface WhyAnswer {
  readonly reasons: readonly Reason[];
  readonly chain: readonly Step[];
}

type Found = readonly [reasons: readonly Reason[], causes: readonly Cause[]];

const SUBJECTS: ByType<WhySubject, Found, [asked: Asked]> = {
  store: (subject, asked) => [whyStore(asked, subject), storeCauses(asked, subject)],
  vote: (subject, asked) => [whyVote(asked, subject), voteCauses(asked, subject)],
  entry: (subject, asked) => [whyEntry(asked, subject), entryCauses(asked, subject)],
  region: ({ region }, asked) => {
    const { world } = asked;
    if (world.regions[region] === undefined)
      return [[plainly(`There is no Region ${region}.`)], []];
    const store = leaderOf(world, region)?.store;
    const reasons =
      store === undefined
        ? [plainly(`Region ${region} has no leader.`)]
        : whyStore(asked, { store, region }).slice(0, 1);
    const now = { from: world.at, to: world.at };
    // Without a leader, the reasons for that already name a recovery.
    const waits =
      store === undefined
        ? []
        : [...recoveryOf(asked, region, now), ...regionWaits(asked, region, now)];
    return [reasons, [...leadership(asked, region, world.at), ...waits]];
  },
  route: ({ region }, asked) => {
    const inaction = pdInaction(asked, region);
    const more = inaction === null ? [] : [plainly(inaction.sentence)];
    const ended = asked.world.pd.ended.findLast(({ plan }) => plan.regionId === region);
    const givenUp = ended === undefined || ended.why === null ? [] : operatorWaits(asked, ended);
    return [
      [...whyRoute(asked, region), ...more],
      [...(inaction?.causes ?? []), ...givenUp],
    ];
  },
  member: ({ member }, asked) => {
    const { world } = asked;
    const role = plainly(memberSentence(world, member));
    const own = outages(asked, member, { from: world.at, to: world.at });
    return [
      [role, plainly(groupWords(world).join(' '))],
      [...pdLeadership(asked), ...own],
    ];
  },
  client: ({ client }, asked) => {
    const { clients, nodes, at } = asked.world;
    const newest = clients[client]?.open[0] ?? clients[client]?.ended.at(-1);
    const causes =
      nodes[client]?.status === 'up' && newest !== undefined
        ? operation(asked, newest.op)
        : outages(asked, client, { from: at, to: at });
    return [whyClient(asked, client), causes];
  },
  operation: ({ op }, asked) => [whyOperation(asked, op), operation(asked, op)],
  key: ({ key }, asked) => [whyKey(asked, key), keyCauses(asked, key)],
  transaction: ({ name }, asked) => [whyTransaction(asked, name), transactionCauses(asked, name)],
  link: (way, asked) => {
    const { links, at } = asked.world;
    const causes = linkTroubles(asked, way, { from: at, to: at });
    const state =
      links[linkKey(way.from, way.to)]?.cut === true
        ? 'is cut'
        : causes.length > 0
          ? 'is impaired'
          : 'is open';
    return [
      [plainly(`The link from ${nodeName(way.from)} to ${nodeName(way.to)} ${state}.`)],
      causes,
    ];
  },
  message: ({ sent: id }, asked) => {
    const sent = withId(asked, 'network/sent', asked.world.at, id);
    if (sent === null) return [[plainly(`Message ${id.node}#${id.n} ${UNKNOWN}`)], []];
    const { from, to, message: content } = sent.event;
    const lost = last(
      asked,
      'network/lost',
      asked.world.at,
      ({ event: { sent: other } }) => other.n === id.n && other.node === id.node,
    );
    const sentence = `${nodeName(from)} sent ${rpcName(content)} to ${nodeName(to)}${lost === null ? '' : ', and it was lost'}`;
    return [
      [reason(sentence, sent)],
      [...message(asked, sent), ...(lost === null ? [] : event(asked, lost))],
    ];
  },
  event: ({ n }, asked) => {
    const record = asked.records.numbered(n);
    if (record === null) return [[plainly(`Event ${n} ${UNKNOWN}`)], []];
    const causes = event(asked, record);
    if (record.event.type === 'node/rule-asked')
      return [[answerReason({ ...record, event: record.event })], causes];
    return [
      causes.length > 0
        ? []
        : [
            reason(
              'This is routine work on a timer, or its reasons are too old to be kept',
              record,
            ),
          ],
      causes,
    ];
  },
};

const UNKNOWN = 'is unknown. It never existed, or it is too old to be kept.';

/** Never empty. */
export function why(asked: Asked, subject: WhySubject): WhyAnswer {
  const [reasons, causes] = byType(SUBJECTS, subject, asked);
  const isDecided = !['link', 'route', 'message', 'event'].includes(subject.type);
  const written = isDecided ? writtenReasons(asked, 'store' in subject ? subject.store : null) : [];
  return { reasons: [...reasons, ...written], chain: chainOf(causes) };
}

function storeCauses(asked: Asked, member: { store: NodeId; region: RegionId }): Cause[] {
  const { store, region } = member;
  const { world } = asked;
  const now = { from: world.at, to: world.at };
  if (world.nodes[store]?.status !== 'up') return outages(asked, store, now);
  const replica = world.replicas[store]?.[region];
  if (replica === undefined) {
    const destroyed = last(asked, 'raftstore/peer-destroyed', world.at, isOf(member));
    return destroyed === null ? [] : event(asked, destroyed);
  }
  return [
    ...roleCauses(asked, replica),
    ...diskWaits(asked, member, now),
    ...recoveryOf(asked, region, now),
  ];
}

function entryCauses(asked: Asked, which: { index: number; region: RegionId }): Cause[] {
  const { world } = asked;
  const { index, region } = which;
  const isApplied = index <= (leaderOf(world, region)?.applied ?? Infinity);
  return [
    ...whyEntryLost(asked, region, index),
    ...entry(asked, which, world.at),
    ...(isApplied ? [] : regionWaits(asked, region, { from: world.at, to: world.at })),
  ];
}

function roleCauses(asked: Asked, replica: Replica): Cause[] {
  const { store, region } = replica;
  const member = { store, region };
  const { world } = asked;
  const now = { from: world.at, to: world.at };
  if (replica.campaign !== null)
    return [
      ...lastCampaign(asked, member, world.at),
      ...noMajority(asked, member, { ...now, from: replica.campaign.startedAt }),
    ];
  const won = last(
    asked,
    'raft/became-leader',
    world.at,
    ({ id, event: what }) => id.node === store && what.region === region,
  );
  if (replica.role === 'leader' && won !== null)
    return [...event(asked, won), ...noMajority(asked, member, now)];
  const leader = leaderOf(world, region)?.store;
  return [
    ...leadership(asked, region, world.at),
    ...(leader === undefined ? [] : linkTroubles(asked, { from: leader, to: store }, now)),
  ];
}

/** A vote answers a request, so its reason is the candidate's. */
function voteCauses(asked: Asked, { store, region }: { store: NodeId; region: RegionId }): Cause[] {
  const request = last(
    asked,
    'network/sent',
    asked.world.at,
    ({ event: { to, message: content, arrivesAt } }) =>
      to === store &&
      content.type === 'raft' &&
      content.regionId === region &&
      /^MsgRequest(Pre)?Vote$/.test(content.message.msgType) &&
      (arrivesAt ?? Infinity) <= asked.world.at,
  );
  return request === null ? [] : message(asked, request);
}

function keyCauses(asked: Asked, key: Bytes): Cause[] {
  const lost = whyKeyLost(asked, key);
  if (lost.length > 0) return lost;
  const { world } = asked;
  const store = storeOfKey(world, key);
  const lock = store === null ? null : versionsOn(world.transactions, store, key)?.lock;
  if (lock) return whyLocked(asked, lock.startTs, { from: world.at, to: world.at });
  const written = last(
    asked,
    'client/op-ended',
    world.at,
    ({ event: { request, outcome } }) =>
      outcome.status === 'ok' &&
      ['put', 'delete', 'cas'].includes(request.type) &&
      'key' in request &&
      request.key === key,
  );
  const version = last(
    asked,
    'mvcc/write-written',
    world.at,
    ({ event: what }) => what.key === key && what.writeType !== 'Rollback',
  );
  if (version !== null)
    return whyLocked(asked, version.event.startTs, { from: version.at, to: version.at });
  return written === null ? [] : requestOf(asked, written.event.op);
}

/** A transaction stands where its newest operation that reached a store has left it. */
function transactionCauses(asked: Asked, name: string): Cause[] {
  const { world } = asked;
  const txn = world.transactions.list.findLast((each) => each.name === name);
  const steps = (
    [
      'client/txn-begun',
      'client/txn-locking',
      'client/txn-prewriting',
      'client/lock-met',
      'client/txn-ended',
    ] as const
  ).map((type) => last(asked, type, world.at, ({ event: what }) => what.startTs === txn?.startTs));
  const newest = latest(steps);
  return newest === null ? [] : operation(asked, newest.event.op);
}

/** As the console prints it: each reason with where to look it up, then the chain, indented by depth. */
export function whyText({ reasons, chain }: WhyAnswer): string {
  const answer = reasons.flatMap(({ sentence, rule, record, at }) => {
    const sources = [
      ...(rule === null ? [] : [`rule ${rule}`]),
      ...(record === null || at === null
        ? []
        : [`record ${record.node}#${record.n}, at ${clock(at)}`]),
    ];
    return [
      sentence,
      ...(rule === null ? [] : [`  ${reasonedRule(rule)}`]),
      ...(sources.length === 0 ? [] : [`  ${sources.join(', ')}`]),
    ];
  });
  const steps = chain.map(
    ({ depth, at, sentence }) => `${'  '.repeat(depth + 1)}${clock(at)}  ${sentence}`,
  );
  return [...answer, ...(steps.length > 0 && answer.length > 0 ? ['Because:'] : []), ...steps].join(
    '\n',
  );
}
