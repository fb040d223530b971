// Why there was an election, why this store won it, and why a leader lost its leadership.

import type { JournalRecord } from '../../sim/record.ts';
import { microsOf } from '../../tikv/config.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { storeOfPeer } from '../facts/region.ts';
import { hasManyRegions } from '../facts/questions.ts';
import { duration, nodeName, nodeNames } from '../state/format.ts';
import { chance, fact, type Cause } from './cause.ts';
import { recoveryOf } from './recovery-waits.ts';
import { forcedLeadership, forceEndedAt, forceOrder, lastPlanFor, stageCause } from './recovery.ts';
import { noMajority, regionAt } from './majority.ts';
import {
  clockTroubles,
  commandBehind,
  commandCause,
  diskTroubles,
  FULL_DISK,
  linkTroubles,
  outages,
  SLOW_DISK,
} from './obstacles.ts';
import type { Asked, Member, RecordOf } from './reason.ts';
import { whyOrdered, whySplit, whySlow } from './scheduling.ts';
import { during, last, lastCommand, latest, withId, type Limit, type Span } from './search.ts';

type Won = RecordOf<'raft/became-leader'>;
type Campaign = RecordOf<'raft/became-candidate' | 'raft/became-pre-candidate'>;

export const isOf =
  ({ store, region }: Member) =>
  ({ id, event }: { id: { node: NodeId }; event: { region: RegionId } }): boolean =>
    id.node === store && event.region === region;

const memberOf = ({ id, event }: Won | Campaign | RecordOf<'raft/became-follower'>): Member => ({
  store: id.node,
  region: event.region,
});

export const lastElection = (asked: Asked, region: RegionId, limit: Limit): Won | null =>
  last(asked, 'raft/became-leader', limit, ({ event }) => event.region === region);

/** The shortest election timeout. A store draws its own between this and twice this. */
const electionTimeout = ({ world: { settings } }: Asked): Micros =>
  microsOf(settings['raftstore.raft-base-tick-interval']) *
  settings['raftstore.raft-election-timeout-ticks'];

export function election(asked: Asked, won: Won): Cause {
  const member = memberOf(won);
  const { region, term } = won.event;
  const forced = last(
    asked,
    'raftstore/leader-forced',
    won,
    ({ id, event }) => id.node === member.store && event.region === region,
  );
  if (forced?.at === won.at) return forcedLeadership(asked, forced);
  const asking = last(asked, 'raft/became-candidate', won, isOf(member));
  const known = regionAt(asked, member, won.at);
  const voters = during(
    asked,
    'raft/vote-received',
    { from: asking?.at ?? 0, to: won.at },
    isOf(member),
  )
    .filter(({ n, event }) => n < won.n && event.term === term && event.granted && !event.pre)
    .flatMap(({ event }) => storeOfPeer(known, event.from) ?? [])
    .filter((store) => store !== member.store);
  const where = hasManyRegions(asked.world) ? ` of Region ${region}` : '';
  const votes =
    voters.length === 0
      ? ''
      : `, with the ${voters.length === 1 ? 'vote' : 'votes'} of ${nodeNames(voters)}`;
  return fact(
    won,
    `${nodeName(member.store)} became the leader${where} in term ${term}${votes}`,
    () => (asking === null ? [] : [campaign(asked, asking)]),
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

export function campaign(asked: Asked, asking: Campaign): Cause {
  const member = memberOf(asking);
  const me = nodeName(member.store);
  const trigger = withId(asked, 'network/sent', asking, asking.cause);
  const type =
    trigger?.event.message.type === 'raft' ? trigger.event.message.message.msgType : null;
  if (trigger !== null && type === 'MsgTimeoutNow') {
    const old = { store: trigger.event.from, region: member.region };
    const sentence = `${me} started an election, because ${nodeName(old.store)} was transferring its leadership`;
    const started = last(asked, 'raft/transfer-started', trigger, isOf(old));
    return fact(asking, sentence, () => (started === null ? [] : whyTransfer(asked, started)));
  }
  const preVote =
    asking.event.type === 'raft/became-candidate' && type === 'MsgRequestPreVoteResponse'
      ? last(asked, 'raft/became-pre-candidate', asking, isOf(member))
      : null;
  if (preVote !== null) return campaign(asked, preVote);
  const given = withId(asked, 'command/given', asking, asking.cause);
  if (given?.event.command.type === 'campaign' && given.at === asking.at)
    return fact(asking, `${me} started an election`, () => commandCause(given));
  const released = forceEndedAt(asked, member, asking.at);
  if (released !== null)
    return fact(
      asking,
      `${me} started an ordinary election, because its forced leadership had ended`,
      () => [released],
    );
  // A forced election has no pre-vote.
  const order =
    asking.event.type === 'raft/became-candidate' ? forceOrder(asked, member, asking.at) : null;
  if (order !== null)
    return fact(
      asking,
      `${me} asked the survivors for their votes, because an unsafe recovery told it to lead`,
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
    const sentence = `${nodeName(started.id.node)} gave up its leadership, because PD had evicted it as slow`;
    return [fact(slow, sentence, () => whySlow(asked, slow.event.store, slow))];
  }
  if (full.length > 0 && (latest<JournalRecord>([given, order])?.n ?? -1) <= elected) {
    const sentence = `${nodeName(started.id.node)} gave up its leadership, because its disk had no room`;
    return [fact(started, sentence, () => full)];
  }
  return order !== null && order.n > (given?.n ?? -1)
    ? whyOrdered(asked, region, order)
    : commandCause(given);
}

function firstCampaign(asked: Asked, asking: Campaign): Cause {
  const { store, region } = memberOf(asking);
  const split = last(asked, 'raftstore/region-split', asking, ({ event }) =>
    event.regions.some(({ id }) => id === region && id !== event.region),
  );
  if (split !== null)
    return fact(
      asking,
      `${nodeName(store)} started an election, because a split had just made the Region`,
      () => whySplit(asked, split),
    );
  const plan = lastPlanFor(asked, region, asking);
  if (plan !== null)
    return fact(
      asking,
      `${nodeName(store)} started an election, because an unsafe recovery had left the Region without a leader`,
      () => [stageCause(asked, plan)],
    );
  // Without the start of the history, an earlier leader may simply no longer be on record.
  if (asked.records.ofType('world/started').length === 0) return timedOut(asked, asking);
  return fact(
    asking,
    `${nodeName(store)} started an election, because the Region had no leader yet`,
    () => whyFirst(asked, asking, 0),
  );
}

function timedOut(asked: Asked, asking: Campaign): Cause {
  const member = memberOf(asking);
  const heard = lastHeard(asked, member, asking);
  const won = lastElection(asked, member.region, asking);
  const isOwn = won?.id.node === member.store;
  const since = Math.max(won?.at ?? 0, isOwn ? 0 : (heard?.at ?? 0));
  const span = { from: since, to: asking.at };
  const wait = heard === null || heard.at < since ? '' : ` for ${duration(asking.at - heard.at)}`;
  const me = nodeName(member.store);
  return fact(
    asking,
    `${me} started an election, because it had heard from no leader${wait}`,
    () => {
      const leader = won?.id.node ?? (heard === null ? null : heard.event.sent.node);
      const lost =
        won === null ? [] : leaderLost(asked, won, isOwn ? { ...span, from: asking.at } : span);
      const reasons =
        lost.length > 0 || leader === null
          ? lost
          : unheard(asked, { from: leader, to: member.store }, span);
      const lastWord =
        heard === null || heard.at < since
          ? reasons
          : [
              fact(
                heard,
                `The last heartbeat or entry from ${nodeName(heard.event.sent.node)} reached ${me}`,
              ),
              ...reasons,
            ];
      return [
        ...lastWord,
        ...slowElection(asked, asking, span),
        ...splitVotes(asked, asking, span),
        ...whyFirst(asked, asking, since),
      ];
    },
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
function unheard(asked: Asked, way: { from: NodeId; to: NodeId }, span: Span): Cause[] {
  const link = linkTroubles(asked, way, span);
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
    : noMajority(asked, member, { from: first.at, to: asking.at });
}

/** Earlier terms of this vacancy in which several stores asked for votes. None of them won, or the vacancy would have ended. */
function splitVotes(asked: Asked, asking: Campaign, span: Span): Cause[] {
  const rivals = during(
    asked,
    'raft/became-candidate',
    span,
    ({ n, event }) => event.region === asking.event.region && n < asking.n,
  );
  return [...new Set(rivals.map(({ event }) => event.term))].flatMap((term) => {
    const [first, ...others] = rivals.filter(({ event }) => event.term === term);
    if (first === undefined || others.length === 0) return [];
    const stores = nodeNames([first, ...others].map(({ id }) => id.node));
    return [
      chance(
        first,
        `By chance, ${stores} asked for votes in the same term, ${term}, and split the vote`,
      ),
    ];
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
  const sentence = `By chance, ${nodeName(store)} had drawn an election timeout of ${set.event.randomizedElectionTimeout} ticks`;
  return [chance(set.at < since ? asking : set, sentence)];
}

/** Why the winner of that election stopped acting as the leader during this time. Empty if it did not. */
export function leaderLost(asked: Asked, won: Won, span: Span): Cause[] {
  const member = memberOf(won);
  const since = { from: won.at, to: span.to };
  const ended = [
    ...during(asked, 'node/killed', since, ({ event }) => event.node === member.store),
    ...during(asked, 'raft/became-follower', since, isOf(member)),
  ]
    .filter(({ n }) => n > won.n)
    .toSorted((a, b) => a.n - b.n)[0];
  const until = Math.min(span.to, ended?.at ?? span.to);
  const stopped = outages(asked, member.store, { from: Math.min(span.from, until), to: until });
  if (ended?.event.type !== 'raft/became-follower') return stopped;
  return [...stopped, stepDown(asked, ended as RecordOf<'raft/became-follower'>)];
}

/** Why a leader or a candidate became a follower. */
export function stepDown(asked: Asked, record: RecordOf<'raft/became-follower'>): Cause {
  const member = memberOf(record);
  const me = nodeName(member.store);
  const { term } = record.event;
  const released = forceEndedAt(asked, member, record.at);
  if (released !== null) return released;
  const trigger = withId(asked, 'network/sent', record, record.cause);
  const message = trigger?.event.message;
  if (trigger !== null && message?.type === 'raft' && message.message.term >= term) {
    const inTerm = ({ event }: { event: { region: RegionId; term: number } }): boolean =>
      event.region === member.region && event.term === term;
    const won = last(asked, 'raft/became-leader', record, inTerm);
    const asking = last(asked, 'raft/became-candidate', record, inTerm);
    if (won?.id.node !== member.store)
      return fact(
        record,
        `${me} became a follower, because ${nodeName(trigger.event.from)} told it of term ${term}`,
        () => {
          if (won !== null) return [election(asked, won)];
          return asking === null ? [] : [campaign(asked, asking)];
        },
      );
  }
  const span = { from: record.at - electionTimeout(asked), to: record.at };
  const alone = [...outages(asked, member.store, span), ...noMajority(asked, member, span)];
  if (alone.length > 0)
    return fact(
      record,
      `${me} stepped down, because no majority had answered it for an election timeout`,
      () => alone,
    );
  const changed = last(asked, 'raftstore/region-changed', record.at, isOf(member));
  return changed?.at === record.at
    ? fact(record, `${me} stepped down, because it was no longer a voter`, () =>
        whyOrdered(asked, member.region, changed),
      )
    : fact(record, `${me} became a follower in term ${term}`, () => commandBehind(asked, record));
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
  const failing = noMajority(asked, memberOf(asking), { from: asking.at, to: at });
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
    fact(next, 'The Region had no leader until its next election', () => [election(asked, next)]),
  ];
}
