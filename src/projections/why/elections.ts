// Why there was an election, why this store won it, and why a leader lost its leadership.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { microsOf } from '../../tikv/config.ts';
import type { Micros, NodeId, PeerId, RegionId } from '../../tikv/ids.ts';
import { hasManyRegions } from '../cluster/questions.ts';
import { storeOfPeer } from '../cluster/region.ts';
import {
  during,
  isOf,
  last,
  lastCommand,
  latest,
  withId,
  type Asked,
  type Limit,
  type Member,
  type RecordOf,
  type Span,
} from '../journal/search.ts';
import { duration, nodeName, nodeNames } from '../state/format.ts';
import { cause, isWhole, type Cause } from './cause.ts';
import { lastRole, messagesFor, noMajority, regionAt } from './majority.ts';
import {
  clockTroubles,
  commandBehind,
  commandCause,
  diskTroubles,
  FULL_DISK,
  linkTroubles,
  outages,
  outagesThrough,
  SLOW_DISK,
  stopsOf,
} from './obstacles.ts';
import { recoveryOf } from './recovery-waits.ts';
import { forcedLeadership, forceEndedAt, forceOrder, lastPlanFor, stageCause } from './recovery.ts';
import { whyOrdered, whySlow, whySplit } from './scheduling.ts';

type Won = RecordOf<'raft/became-leader'>;
type Campaign = RecordOf<'raft/became-candidate' | 'raft/became-pre-candidate'>;

const memberOf = ({ id, event }: Won | Campaign | RecordOf<'raft/became-follower'>): Member => ({
  store: id.node,
  region: event.region,
});

export const lastElection = (asked: Asked, region: RegionId, limit: Limit): Won | null =>
  last(asked, 'raft/became-leader', limit, ({ event }) => event.region === region);

/** The shortest election timeout. A store draws its own between this and the maximum. */
export const electionTimeout = ({ world: { settings } }: Asked): Micros =>
  microsOf(settings['raftstore.raft-base-tick-interval']) *
  settings['raftstore.raft-election-timeout-ticks'];

export function election(asked: Asked, won: Won): Cause {
  const member = memberOf(won);
  const forced = last(asked, 'raftstore/leader-forced', won, isOf(member));
  if (forced?.at === won.at) return forcedLeadership(asked, forced);
  const asking = last(asked, 'raft/became-candidate', won, isOf(member));
  const known = regionAt(asked, member, won.at);
  const voters = votesFor(asked, won)
    .flatMap((peer) => storeOfPeer(known, peer) ?? [])
    .filter((store) => store !== member.store);
  const sentence = electionWords(won, voters, hasManyRegions(asked.world));
  return cause('elected', won, sentence, () => (asking === null ? [] : [campaign(asked, asking)]));
}

/** The peers whose votes the winner had counted when it won. */
export function votesFor(asked: Asked, won: Won): PeerId[] {
  const isOurs = isOf(memberOf(won));
  const from = last(asked, 'raft/became-candidate', won, isOurs)?.at ?? 0;
  return during(asked, 'raft/vote-received', { from, to: won.at }, isOurs)
    .filter(
      ({ n, event }) => n < won.n && event.term === won.event.term && event.granted && !event.pre,
    )
    .map(({ event }) => event.from);
}

function electionWords(
  { id, event }: Won,
  others: readonly NodeId[],
  namesRegion: boolean,
): string {
  const { region, term } = event;
  const store = nodeName(id.node);
  const count = others.length;
  const voters = nodeNames(others);
  if (count === 0)
    return namesRegion
      ? t('{store} became the leader of Region {region} in term {term}.', { store, region, term })
      : t('{store} became the leader in term {term}.', { store, term });
  return namesRegion
    ? t(
        '{store} became the leader of Region {region} in term {term}, with the {count, plural, one {vote} other {votes}} of {voters}.',
        { store, region, term, count, voters },
      )
    : t(
        '{store} became the leader in term {term}, with the {count, plural, one {vote} other {votes}} of {voters}.',
        { store, term, count, voters },
      );
}

/** The newest campaign of a store, up to that point. */
export function lastCampaign(asked: Asked, member: Member, limit: Limit): Cause[] {
  const found = latest<Campaign>([
    last(asked, 'raft/became-candidate', limit, isOf(member)),
    last(asked, 'raft/became-pre-candidate', limit, isOf(member)),
  ]);
  return found === null ? [] : [campaign(asked, found)];
}

/** A campaign that follows a pre-vote has the reasons of that pre-vote. */
function firstRound(asked: Asked, asking: Campaign): Campaign {
  const trigger = withId(asked, 'network/sent', asking, asking.cause)?.event.message;
  const isSecond =
    asking.event.type === 'raft/became-candidate' &&
    trigger?.type === 'raft' &&
    trigger.message.msgType === 'MsgRequestPreVoteResponse';
  return (
    (isSecond && last(asked, 'raft/became-pre-candidate', asking, isOf(memberOf(asking)))) || asking
  );
}

/** The command that made a store start this election at once, if one did. */
function orderFor(asked: Asked, asking: Campaign): Cause[] {
  const given = withId(asked, 'command/given', asking, asking.cause);
  return given?.event.command.type === 'campaign' && given.at === asking.at
    ? commandCause(given)
    : [];
}

export function campaign(asked: Asked, round: Campaign): Cause {
  const asking = firstRound(asked, round);
  const member = memberOf(asking);
  const store = nodeName(member.store);
  const trigger = withId(asked, 'network/sent', asking, asking.cause);
  const type =
    trigger?.event.message.type === 'raft' ? trigger.event.message.message.msgType : null;
  if (trigger !== null && type === 'MsgTimeoutNow') {
    const old = { store: trigger.event.from, region: member.region };
    const sentence = t(
      '{store} started an election, because {leader} was transferring its leadership.',
      { store, leader: nodeName(old.store) },
    );
    const started = last(asked, 'raft/transfer-started', trigger, isOf(old));
    return cause('campaign', asking, sentence, () =>
      started === null ? [] : whyTransfer(asked, started),
    );
  }
  const ordered = orderFor(asked, asking);
  if (ordered.length > 0)
    return cause('campaign', asking, t('{store} started an election.', { store }), () => ordered);
  const released = forceEndedAt(asked, member, asking.at);
  if (released !== null)
    return cause(
      'campaign',
      asking,
      t('{store} started an ordinary election, because its forced leadership had ended.', {
        store,
      }),
      () => [released],
    );
  // A forced election has no pre-vote.
  const order =
    asking.event.type === 'raft/became-candidate' ? forceOrder(asked, member, asking.at) : null;
  if (order !== null)
    return cause(
      'campaign',
      asking,
      t(
        '{store} asked the survivors for their votes, because an unsafe recovery told it to lead.',
        { store },
      ),
      () => [stageCause(asked, order)],
    );
  return lastElection(asked, member.region, asking) === null
    ? firstCampaign(asked, asking)
    : timedOut(asked, asking);
}

export function whyTransfer(asked: Asked, started: RecordOf<'raft/transfer-started'>): Cause[] {
  const { region } = started.event;
  const instant = { from: started.at, to: started.at };
  const full = diskTroubles(asked, started.id.node, instant, FULL_DISK);
  // A store asks the follower whether it is ready first, so the request lies a round trip back.
  const given = lastCommand(
    asked,
    started,
    (command) =>
      command.type === 'admin' &&
      command.region === region &&
      command.request.type === 'transfer-leader',
  );
  const order = last(
    asked,
    'raftstore/order-received',
    started,
    ({ event }) => event.region === region && event.order === 'transfer-leader',
  );
  const elected = lastElection(asked, region, started)?.n ?? -1;
  const slow = last(
    asked,
    'raftstore/slow-leader-resigning',
    started,
    ({ event }) => event.region === region,
  );
  if (slow !== null && slow.n > Math.max(elected, given?.n ?? -1, order?.n ?? -1)) {
    const sentence = t('{store} gave up its leadership, because PD had evicted it as slow.', {
      store: nodeName(started.id.node),
    });
    return [cause('stepped-down', slow, sentence, () => whySlow(asked, slow.event.store, slow))];
  }
  if (full.length > 0 && (latest<JournalRecord>([given, order])?.n ?? -1) <= elected) {
    const sentence = t('{store} gave up its leadership, because its disk had no room.', {
      store: nodeName(started.id.node),
    });
    return [cause('stepped-down', started, sentence, () => full)];
  }
  return order !== null && order.n > (given?.n ?? -1)
    ? whyOrdered(asked, region, order)
    : commandCause(given);
}

/** The split that made a Region, as the first replica applied it. */
export const splitOff = (
  asked: Asked,
  region: RegionId,
  at: Micros,
): RecordOf<'raftstore/region-split'> | null =>
  during(asked, 'raftstore/region-split', { from: 0, to: at }, ({ event }) =>
    event.regions.some(({ id }) => id === region && id !== event.region),
  )[0] ?? null;

function firstCampaign(asked: Asked, asking: Campaign): Cause {
  const { store, region } = memberOf(asking);
  const split = splitOff(asked, region, asking.at);
  const born =
    split &&
    last(asked, 'raftstore/region-split', asking, isOf({ store, region: split.event.region }));
  if (split !== null && born?.at === asking.at)
    return cause(
      'campaign',
      asking,
      t('{store} started an election, because a split had just made the Region.', {
        store: nodeName(store),
      }),
      () => whySplit(asked, split),
    );
  const plan = lastPlanFor(asked, region, asking);
  if (plan !== null)
    return cause(
      'campaign',
      asking,
      t(
        '{store} started an election, because an unsafe recovery had left the Region without a leader.',
        { store: nodeName(store) },
      ),
      () => [stageCause(asked, plan)],
    );
  // Without the start of the history, an earlier leader may simply no longer be on record.
  if (split === null && !isWhole(asked)) return timedOut(asked, asking);
  const span = { from: split?.at ?? 0, to: asking.at };
  return cause(
    'campaign',
    asking,
    t('{store} started an election, because the Region had no leader yet.', {
      store: nodeName(store),
    }),
    () => [
      ...(split === null ? [] : whySplit(asked, split)),
      ...slowElection(asked, asking, span),
      ...splitVotes(asked, asking, span),
      ...whyFirst(asked, asking, span.from),
    ],
  );
}

function timedOut(asked: Asked, asking: Campaign): Cause {
  const member = memberOf(asking);
  const heard = lastHeard(asked, member, asking);
  const won = lastElection(asked, member.region, asking);
  const isOwn = won?.id.node === member.store;
  const since = Math.max(won?.at ?? 0, isOwn ? 0 : (heard?.at ?? 0));
  const span = { from: since, to: asking.at };
  const lastWord = heard === null || heard.at < since ? null : heard;
  const store = nodeName(member.store);
  const sentence =
    lastWord === null
      ? t('{store} started an election, because it had heard from no leader.', { store })
      : t('{store} started an election, because it had heard from no leader for {time}.', {
          store,
          time: duration(asking.at - lastWord.at),
        });
  return cause('campaign', asking, sentence, () => {
    const leader = won?.id.node ?? heard?.event.sent.node;
    const lost =
      won === null ? [] : leaderLost(asked, won, isOwn ? { ...span, from: asking.at } : span);
    return [
      ...(lastWord === null ? [] : [lastHeartbeat(lastWord)]),
      ...(lost.length > 0 || leader === undefined ? lost : unheard(asked, leader, member, span)),
      ...slowElection(asked, asking, span),
      ...splitVotes(asked, asking, span),
      ...whyFirst(asked, asking, since),
    ];
  });
}

function lastHeartbeat(arrival: RecordOf<'network/delivered'>): Cause {
  const { sent, to } = arrival.event;
  return cause(
    'last-heard',
    arrival,
    t('The last heartbeat or entry from {leader} reached {store}.', {
      leader: nodeName(sent.node),
      store: nodeName(to),
    }),
  );
}

/** The last arrival from a leader that reset this store's election timer. */
function lastHeard(
  asked: Asked,
  { store, region }: Member,
  before: JournalRecord,
): RecordOf<'network/delivered'> | null {
  return last(asked, 'network/delivered', before, (arrival) => {
    if (arrival.event.to !== store || !arrival.event.sent.node.startsWith('s')) return false;
    const message = withId(asked, 'network/sent', arrival, arrival.event.sent)?.event.message;
    return (
      message?.type === 'raft' &&
      message.regionId === region &&
      message.extra === undefined &&
      ['MsgHeartbeat', 'MsgAppend'].includes(message.message.msgType)
    );
  });
}

/** Why a store heard nothing from a leader that was still leading. */
function unheard(asked: Asked, leader: NodeId, { store, region }: Member, span: Span): Cause[] {
  const way = { from: leader, to: store };
  const link = linkTroubles(asked, way, { ...span, awaited: messagesFor(region, 'answers') });
  return link.length > 0
    ? link
    : [
        ...outages(asked, way.to, span),
        ...clockTroubles(asked, way.to, span),
        ...clockTroubles(asked, way.from, span),
        ...diskTroubles(asked, way.from, span, SLOW_DISK),
      ];
}

/** What kept earlier campaigns of this store from winning. */
function slowElection(asked: Asked, asking: Campaign, span: Span): Cause[] {
  const member = memberOf(asking);
  const [first] = during(asked, asking.event.type, span, isOf(member));
  return first === undefined || first.n >= asking.n
    ? []
    : noMajority(asked, member, { from: first.at, to: asking.at }, 'votes');
}

/**
 * Earlier terms of this vacancy in which several stores asked for votes, each with a majority in reach. None of them won,
 * or the vacancy would have ended.
 */
export function splitVotes(asked: Asked, before: Won | Campaign, span: Span): Cause[] {
  const { region, term: own, type } = before.event;
  const rivals = during(
    asked,
    'raft/became-candidate',
    span,
    (rival) =>
      rival.event.region === region &&
      rival.event.term < (type === 'raft/became-pre-candidate' ? own + 1 : own),
  );
  return [...new Set(rivals.map(({ event }) => event.term))].flatMap((term) => {
    const tied = rivals.filter(({ event }) => event.term === term);
    const [first, second] = tied;
    if (first === undefined || second === undefined) return [];
    const instant = { from: second.at, to: second.at, whole: span };
    if (tied.some((rival) => noMajority(asked, memberOf(rival), instant, 'votes').length > 0))
      return [];
    const stores = nodeNames(tied.map(({ id }) => id.node));
    const ordered = tied
      .map((rival) => firstRound(asked, rival))
      .flatMap((rival) =>
        [...orderFor(asked, rival), ...whyFirst(asked, rival, span.from)].slice(0, 1),
      )
      .filter(({ kind }) => kind === 'action');
    if (ordered.length === tied.length) {
      const sentence = t('{stores} asked for votes in the same term, {term}, and split the vote.', {
        stores,
        term,
      });
      return [cause('ordered-tie', first, sentence, () => ordered)];
    }
    const sentence = t(
      'By chance, {stores} asked for votes in the same term, {term}, and split the vote.',
      { stores, term },
    );
    return [cause('split-vote', first, sentence)];
  });
}

/** Why this store, and not another one, was the first to ask. */
function whyFirst(asked: Asked, asking: Campaign, since: Micros): Cause[] {
  const { store, region } = memberOf(asking);
  const set = last(asked, 'raft/timeout-set', asking.at - 1, isOf({ store, region }));
  const given = lastCommand(
    asked,
    asking,
    (command) =>
      command.type === 'set-timer' &&
      command.region === region &&
      command.timers.some(([node]) => node === store),
  );
  // A timer that a person set keeps its length until the store draws a new one.
  if (given !== null && set !== null && set.at <= given.at) return commandCause(given);
  if (set === null) return [];
  const sentence = t('By chance, {store} had drawn an election timeout of {ticks} ticks.', {
    store: nodeName(store),
    ticks: set.event.randomizedElectionTimeout,
  });
  return [cause('timeout-drawn', set.at < since ? asking : set, sentence)];
}

/** The record with which the winner of an election left its office, if it did by then. */
function officeLeft(asked: Asked, won: Won, to: Micros): JournalRecord | undefined {
  const member = memberOf(won);
  const term = { from: won.at, to };
  return [
    ...stopsOf(asked, member.store, term).filter(({ event }) => event.type !== 'node/paused'),
    ...during(asked, 'raft/became-follower', term, isOf(member)),
    ...during(asked, 'raftstore/peer-destroyed', term, isOf(member)),
  ]
    .filter(({ n }) => n > won.n)
    .toSorted((a, b) => a.n - b.n)[0];
}

export const officeEnd = (asked: Asked, won: Won, to: Micros): Micros | null =>
  officeLeft(asked, won, to)?.at ?? null;

/** Why the winner of that election stopped acting as the leader during this time. Empty if it did not. */
export function leaderLost(asked: Asked, won: Won, span: Span): Cause[] {
  const { store, region } = memberOf(won);
  const ended = officeLeft(asked, won, span.to);
  const until = ended?.at ?? span.to;
  const stopped = outagesThrough(asked, store, { from: Math.min(span.from, until), to: until });
  if (ended?.event.type === 'raft/became-follower')
    return [...stopped, stepDown(asked, { ...ended, event: ended.event })];
  if (ended?.event.type !== 'raftstore/peer-destroyed') return stopped;
  const sentence = t('{store} stopped leading, because its replica was removed.', {
    store: nodeName(store),
  });
  return [cause('stepped-down', ended, sentence, () => whyOrdered(asked, region, ended))];
}

/** Why a leader or a candidate became a follower. */
export function stepDown(asked: Asked, record: RecordOf<'raft/became-follower'>): Cause {
  const member = memberOf(record);
  const store = nodeName(member.store);
  const { term, leader } = record.event;
  const released = forceEndedAt(asked, member, record.at);
  if (released !== null) return released;
  const because = (sentence: string, causes: Cause['because']): Cause =>
    cause('stepped-down', record, sentence, causes);
  const before = lastRole(asked, member, record)?.event;
  const isSameTerm = before?.term === term && leader === 0;
  const trigger = withId(asked, 'network/sent', record, record.cause)?.event;
  if (!isSameTerm && trigger?.message.type === 'raft' && trigger.message.message.term >= term) {
    const inTerm = ({ event }: { event: { region: RegionId; term: number } }): boolean =>
      event.region === member.region && event.term === term;
    const won = last(asked, 'raft/became-leader', record, inTerm);
    const asking = last(asked, 'raft/became-candidate', record, inTerm);
    return because(
      t('{store} became a follower, because {sender} told it of term {term}.', {
        store,
        sender: nodeName(trigger.from),
        term,
      }),
      () => (won ? [election(asked, won)] : asking ? [campaign(asked, asking)] : []),
    );
  }
  const instant = { from: record.at, to: record.at };
  if (during(asked, 'raft/vote-received', instant, isOf(member)).length > 0)
    return because(
      t('{store} gave up its election, because too many voters had refused.', { store }),
      () => lastCampaign(asked, member, record),
    );
  const wasLeader = isSameTerm && before.type === 'raft/became-leader';
  const [changed] = during(asked, 'raftstore/region-changed', instant, isOf(member));
  if (wasLeader && changed !== undefined)
    return because(t('{store} stepped down, because it was no longer a voter.', { store }), () =>
      whyOrdered(asked, member.region, changed),
    );
  // Apart from a merge and a recovery, only the check of its majority takes a leader's office within its term.
  const isForced = forceOrder(asked, member, record.at) !== null;
  const isMerging = during(asked, 'raftstore/merge-catching-up', instant, isOf(member)).length > 0;
  if (!wasLeader || isForced || isMerging)
    return because(t('{store} became a follower in term {term}.', { store, term }), () =>
      commandBehind(asked, record).filter((each) => each.record.at === record.at),
    );
  const span = { from: record.at - electionTimeout(asked), to: record.at };
  return because(
    t('{store} stepped down, because no majority had answered it for an election timeout.', {
      store,
    }),
    () => [...outages(asked, member.store, span), ...noMajority(asked, member, span, 'answers')],
  );
}

/** Why a Region had the leader that it had at this moment, or why it had none. */
export function leadership(asked: Asked, region: RegionId, at: Micros): Cause[] {
  const won = lastElection(asked, region, at);
  const lost = won === null ? [] : leaderLost(asked, won, { from: at, to: at });
  if (won !== null && lost.length === 0) return [election(asked, won)];
  const asking = latest<Campaign>(
    (['raft/became-candidate', 'raft/became-pre-candidate'] as const).map((type) =>
      last(asked, type, at, ({ n, event }) => event.region === region && n > (won?.n ?? -1)),
    ),
  );
  const recovery = recoveryOf(asked, region, { from: at, to: at });
  if (asking === null) return [...lost, ...recovery];
  const failing = noMajority(asked, memberOf(asking), { from: asking.at, to: at }, 'votes');
  return [...(won === null ? [campaign(asked, asking)] : lost), ...failing, ...recovery];
}

/** The same in hindsight: a time without a leader is explained by the election that ended it, once there is one. */
export function vacancy(asked: Asked, region: RegionId, at: Micros): Cause[] {
  const won = lastElection(asked, region, at);
  const later = { from: at + 1, to: asked.world.at };
  const [next] = during(asked, 'raft/became-leader', later, ({ event }) => event.region === region);
  const isLed = won !== null && leaderLost(asked, won, { from: at, to: at }).length === 0;
  if (isLed || next === undefined) return leadership(asked, region, at);
  return [
    cause('vacancy', next, t('The Region had no leader until its next election.'), () => [
      election(asked, next),
    ]),
  ];
}
