// Explains why an election started, why a store won it, and why a leader lost its leadership.

import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { microsOf } from '../../../../tikv/config.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import { hasManyRegions } from '../../../topics/cluster/questions.ts';
import { storeOfPeer } from '../../../topics/cluster/region.ts';
import {
  during,
  having,
  instantAt,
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
} from '../../../topics/journal/search.ts';
import { duration, nodeName, nodeNames } from '../../../state/format.ts';
import { whyMembership } from './catching-up.ts';
import { cause, claiming, isWhole, withDecision, type Cause } from '../answer/cause.ts';
import { messagesFor, noMajority } from './majority.ts';
import {
  clockTroubles,
  commandBehind,
  commandCause,
  diskTroubles,
  FULL_DISK,
  linkTroubles,
  outages,
  SLOW_DISK,
  stopsOf,
  whyStopped,
} from './obstacles.ts';
import { recoveryOf } from './recovery-waits.ts';
import { forcedLeadership, forceEndedAt, forceOrder, lastPlanFor, stageCause } from './recovery.ts';
import { whyMerged, whyOrdered, whySlow } from './scheduling.ts';
import { lastRole, regionAt, stateAt, stateBehind } from '../../../topics/raft/past-state.ts';
import { led, was, type Claim } from '../answer/claims.ts';
import { impliedDecision, ruleAlone } from '../../../topics/rules/decisions.ts';

export type Won = RecordOf<'raft/became-leader'>;
type Campaign = RecordOf<'raft/became-candidate' | 'raft/became-pre-candidate'>;

const memberOf = ({ id, event }: Won | Campaign | RecordOf<'raft/became-follower'>): Member => ({
  store: id.node,
  region: event.region,
});

export const lastElection = (asked: Asked, region: RegionId, limit: Limit): Won | null =>
  last(asked, 'raft/became-leader', limit, having({ region }));

/** Returns the minimum election timeout. Each store picks a random timeout between this and the maximum. */
export const electionTimeout = ({ world: { settings } }: Asked): Micros =>
  microsOf(settings['raftstore.raft-base-tick-interval']) *
  settings['raftstore.raft-election-timeout-ticks'];

/**
 * Adds a reference period, `whole`, that is at least one election timeout long. A delay is judged by its share of that
 * period, because any delay would look significant if it were compared with a very short span.
 */
export function patiently(asked: Asked, { from, to }: Span) {
  return { from, to, whole: { from: Math.min(from, to - electionTimeout(asked)), to } };
}

export function election(asked: Asked, won: Won): Cause {
  const member = memberOf(won);
  const forced = last(asked, 'raftstore/leader-forced', won, isOf(member));
  if (forced?.at === won.at) return forcedLeadership(asked, forced);
  const { region, term } = won.event;
  const store = nodeName(member.store);
  const others = votersOf(asked, won);
  const count = others.length;
  const voters = nodeNames(others);
  const sentence = t(
    '{store} became the leader{isOneOfMany, select, true { of Region {region}} other {}} in term {term}{count, plural, =0 {} one {, with the vote of {voters}} other {, with the votes of {voters}}}.',
    { store, isOneOfMany: hasManyRegions(asked.world), region, term, count, voters },
  );
  const before = lastElection(asked, region, won);
  const span = { from: before?.at ?? 0, to: won.at };
  const rounds = unwonRounds(asked, region, term, span);
  const ties = splitVotes(asked, rounds, span);
  const isFirst = before === null && rounds.length === 0 && isWhole(asked);
  const effect = t(
    '{node} won {which, select, first {the Region’s first election} tied {the election after a split vote} other {the election in term {term}}}',
    { node: store, which: isFirst ? 'first' : ties.length > 0 ? 'tied' : 'later', term },
  );
  const failed = ties.length > 0 ? ties : rounds.slice(-1).map((round) => noWinner(asked, round));
  const elected = cause('elected', won, sentence, () => [
    ...lastCampaign(asked, member, won),
    ...failed,
  ]);
  const unwon = rounds.map(([{ event }]) => event.term);
  return {
    ...withDecision(asked, elected),
    effect,
    claims: [{ type: 'won', ...member, term, voters: others, unwon }],
  };
}

/** The other stores whose votes the winner had counted when it won. */
export function votersOf(asked: Asked, won: Won): NodeId[] {
  const member = memberOf(won);
  const from = last(asked, 'raft/became-candidate', won, isOf(member))?.at ?? 0;
  const known = regionAt(asked, member, won.at);
  return during(asked, 'raft/vote-received', { from, to: won.at }, isOf(member))
    .filter(
      ({ n, event }) => n < won.n && event.term === won.event.term && event.granted && !event.pre,
    )
    .flatMap(({ event }) => storeOfPeer(known, event.from) ?? [])
    .filter((store) => store !== member.store);
}

const CAMPAIGNS = ['raft/became-candidate', 'raft/became-pre-candidate'] as const;

/** Explains the last election or pre-vote that a store started up to `limit`. The result is empty if there was none. */
export function lastCampaign(asked: Asked, member: Member, limit: Limit): Cause[] {
  const found = latest<Campaign>(CAMPAIGNS.map((type) => last(asked, type, limit, isOf(member))));
  return found === null ? [] : [campaign(asked, found)];
}

/** The type of the Raft message that triggered a record, if one did. */
export function raftTrigger(asked: Asked, record: JournalRecord): string | null {
  const message = withId(asked, 'network/sent', record, record.cause)?.event.message;
  return message?.type === 'raft' ? message.message.msgType : null;
}

/** Returns the pre-vote that led to this campaign, or the campaign itself if there was none. */
function firstRound(asked: Asked, asking: Campaign): Campaign {
  const isSecond =
    asking.event.type === 'raft/became-candidate' &&
    raftTrigger(asked, asking) === 'MsgRequestPreVoteResponse';
  const first = last(asked, 'raft/became-pre-candidate', asking, isOf(memberOf(asking)));
  return isSecond && first !== null ? first : asking;
}

/** The command that made a store start this election at once, if one did. */
function orderFor(asked: Asked, asking: Campaign): Cause[] {
  const given = withId(asked, 'command/given', asking, asking.cause);
  const isOrder = given?.event.command.type === 'campaign' && given.at === asking.at;
  return isOrder ? commandCause(given) : [];
}

export function campaign(asked: Asked, round: Campaign): Cause {
  const asking = firstRound(asked, round);
  const store = nodeName(asking.id.node);
  const [reason, because, ...claims] = occasionOf(asked, asking) ?? timedOut(asked, asking);
  const sentence = t('{store} started an election, because {reason}.', { store, reason });
  return claiming(withDecision(asked, cause('campaign', asking, sentence, because)), ...claims);
}

/** The reason for an event as a clause, followed by its causes and claims. */
type Grounds = readonly [reason: string, because: Cause['because'], ...claims: Claim[]];

/** Explains an election that had a special trigger, such as a leader transfer. Returns null for an ordinary timeout. */
function occasionOf(asked: Asked, asking: Campaign): Grounds | null {
  const member = memberOf(asking);
  const { store, region } = member;
  if (raftTrigger(asked, asking) === 'MsgTimeoutNow') {
    const leader = asking.cause?.node ?? store;
    const started = last(asked, 'raft/transfer-started', asking, isOf({ store: leader, region }));
    const reason = t('{leader} was transferring its leadership', { leader: nodeName(leader) });
    if (started === null) return [reason, () => []];
    return [reason, () => whyTransfer(asked, started), was(stateBehind(asked, started))];
  }
  const ordered = orderFor(asked, asking);
  if (ordered.length > 0) return [t('it was told to'), () => ordered];
  const released = forceEndedAt(asked, member, asking.at);
  if (released !== null) return [t('its forced leadership had ended'), () => [released]];
  // A forced election has no pre-vote.
  const order =
    asking.event.type === 'raft/became-candidate' && forceOrder(asked, member, asking.at);
  if (order) return [t('an unsafe recovery told it to lead'), () => [stageCause(asked, order)]];
  if (lastElection(asked, region, asking) !== null) return null;

  const split = splitOff(asked, region, asking.at);
  const birth = (): Cause[] => (split === null ? [] : whyOrdered(asked, split.event.region, split));
  const parent = { store, region: split?.event.region ?? 0 };
  if (last(asked, 'raftstore/region-split', asking, isOf(parent))?.at === asking.at)
    return [t('a split had just made the Region'), birth];
  const unled = t('the Region had no leader yet');
  const plan = lastPlanFor(asked, region, asking);
  if (plan !== null) return [unled, () => [stageCause(asked, plan)]];
  // Without the start of the history, an earlier leader may simply no longer be on record.
  if (split === null && !isWhole(asked)) return null;
  return [unled, () => [...birth(), ...whyNow(asked, asking, split?.at ?? 0)]];
}

function timedOut(asked: Asked, asking: Campaign): Grounds {
  const member = memberOf(asking);
  const heard = lastHeard(asked, member, asking);
  const won = lastElection(asked, member.region, asking);
  const isOwn = won?.id.node === member.store;
  const since = Math.max(won?.at ?? 0, isOwn ? 0 : (heard?.at ?? 0));
  const span = { from: since, to: asking.at };
  const because = (): Cause[] => {
    const old = won?.id.node ?? heard?.event.sent.node;
    const lost = won === null ? [] : leaderLost(asked, won, isOwn ? instantAt(asking.at) : span);
    const silent = lost.length > 0 || !old ? lost : unheard(asked, old, member, span);
    return [...silent, ...whyNow(asked, asking, since)];
  };
  if (heard === null || heard.at < since) return [t('it had heard from no leader'), because];
  const time = duration(asking.at - heard.at);
  const leader = nodeName(heard.event.sent.node);
  const store = nodeName(member.store);
  const lastWord = t('The last heartbeat or entry from {leader} reached {store}.', {
    leader,
    store,
  });
  const reason = t('it had heard from no leader for {time}', { time });
  return [reason, () => [cause('fact', heard, lastWord), ...because()]];
}

export function whyTransfer(asked: Asked, started: RecordOf<'raft/transfer-started'>): Cause[] {
  const { region } = started.event;
  const store = nodeName(started.id.node);
  // Search earlier records for the transfer request. The leader first asks the follower whether it is ready, so the
  // transfer starts a round trip after the request.
  const given = lastCommand(
    asked,
    started,
    (each) =>
      each.type === 'admin' && each.region === region && each.request.type === 'transfer-leader',
  );
  const isOrder = having({ region, order: 'transfer-leader' });
  const order = last(asked, 'raftstore/order-received', started, isOrder);
  const slow = last(asked, 'raftstore/slow-leader-resigning', started, having({ region }));
  const elected = lastElection(asked, region, started);
  const newest = latest<JournalRecord>([given, order, slow, elected]);
  const leads = led({ store: started.id.node, region }, started.at);
  if (slow !== null && newest === slow) {
    const sentence = t('{store} gave up its leadership, because PD had evicted it as slow.', {
      store,
    });
    return [
      claiming(
        cause('stepped-down', slow, sentence, () => whySlow(asked, slow.event.store, slow)),
        leads,
      ),
    ];
  }
  const full = diskTroubles(asked, started.id.node, instantAt(started.at), FULL_DISK);
  if (full.length > 0 && newest === elected) {
    const sentence = t('{store} gave up its leadership, because its disk had no room.', { store });
    return [
      claiming(
        cause('stepped-down', started, sentence, () => full),
        leads,
      ),
    ];
  }
  return (order?.n ?? -1) > (given?.n ?? -1)
    ? whyOrdered(asked, region, order)
    : commandCause(given);
}

/** Finds the record of the split that created a Region, from the first replica that applied the split. */
export const splitOff = (asked: Asked, region: RegionId, at: Micros) =>
  during(asked, 'raftstore/region-split', { from: 0, to: at }, ({ event }) =>
    event.regions.some(({ id }) => id === region && id !== event.region),
  )[0] ?? null;

/** Finds the last heartbeat or append that reached this store. Both reset its election timer. */
function lastHeard(asked: Asked, { store, region }: Member, before: JournalRecord) {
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

/** Explains why a store heard nothing from a leader that was still leading. */
function unheard(asked: Asked, leader: NodeId, { store, region }: Member, span: Span): Cause[] {
  const way = { from: leader, to: store };
  const link = linkTroubles(asked, way, { ...span, awaited: messagesFor(region, 'answers') });
  if (link.length > 0) return link;
  const clocks = [store, leader].flatMap((node) => clockTroubles(asked, node, span));
  return [
    ...outages(asked, store, span),
    ...clocks,
    ...diskTroubles(asked, leader, span, SLOW_DISK),
  ];
}

/** Explains why the earlier campaigns after `since` failed, and why this store was the next to campaign. */
function whyNow(asked: Asked, asking: Campaign, since: Micros): Cause[] {
  const member = memberOf(asking);
  const span = { from: since, to: asking.at };
  const [first = asking] = during(asked, asking.event.type, span, isOf(member));
  const lost =
    first.n < asking.n ? noMajority(asked, member, { ...span, from: first.at }, 'votes') : [];
  const { type, term } = asking.event;
  const rounds = unwonRounds(
    asked,
    member.region,
    type === 'raft/became-pre-candidate' ? term + 1 : term,
    span,
  );
  return [...lost, ...splitVotes(asked, rounds, span), ...whyFirst(asked, asking, since)];
}

type Candidacy = RecordOf<'raft/became-candidate'>;
/** One election round: the records of all the stores that became candidates in the same term. */
type Round = readonly [Candidacy, ...Candidacy[]];

/** Returns the election rounds in `span` that nobody won. Only terms before `next` are considered. */
function unwonRounds(asked: Asked, region: RegionId, next: number, span: Span): Round[] {
  const rivals = during(asked, 'raft/became-candidate', span, having({ region }));
  const terms = new Set(rivals.map(({ event }) => event.term).filter((term) => term < next));
  return [...terms].flatMap((term): Round[] => {
    const [first, ...others] = rivals.filter(having({ term }));
    const won = last(asked, 'raft/became-leader', asked.world.at, having({ region, term }));
    return first === undefined || won !== null ? [] : [[first, ...others]];
  });
}

function noWinner(asked: Asked, round: Round): Cause {
  const [first] = round;
  const { region, term } = first.event;
  const stores = round.map(({ id }) => id.node);
  const sentence = t('{stores} asked for votes in term {term}, but nobody won it.', {
    stores: nodeNames(stores),
    term,
  });
  const since = { from: first.at, to: asked.world.at };
  const [next] = during(asked, 'raft/became-leader', since, having({ region }));
  return {
    ...cause('unwon', first, sentence),
    decision: ruleAlone(asked, 'raft/vote-majority', first),
    election: { region, at: next?.at ?? since.to },
    claims: [{ type: 'unwon', region, term, stores }],
  };
}

/** Describes the split votes: the rounds with several candidates, each of which could reach a majority. */
function splitVotes(asked: Asked, rounds: readonly Round[], span: Span): Cause[] {
  return rounds.flatMap((tied) => {
    const [first, second] = tied;
    const { term } = first.event;
    if (second === undefined) return [];
    const instant = { ...instantAt(second.at), whole: span };
    if (tied.some((rival) => noMajority(asked, memberOf(rival), instant, 'votes').length > 0))
      return [];
    const ordered = tied
      .map((rival) => firstRound(asked, rival))
      .flatMap((rival) => orderFor(asked, rival)[0] ?? whyFirst(asked, rival, span.from))
      .filter(({ kind }) => kind === 'action');
    const isChance = ordered.length < tied.length;
    const sentence = t(
      '{isChance, select, true {By chance, } other {}}{stores} asked for votes in the same term, {term}, and split the vote.',
      { isChance, stores: nodeNames(tied.map(({ id }) => id.node)), term },
    );
    const kind = isChance ? 'split-vote' : 'ordered-tie';
    return {
      ...noWinner(asked, tied),
      ...cause(kind, first, sentence, () => (isChance ? [] : ordered)),
    };
  });
}

/** Explains why this store started an election before any other store did. */
function whyFirst(asked: Asked, asking: Campaign, since: Micros): Cause[] {
  const { store, region } = memberOf(asking);
  const set = last(asked, 'raft/timeout-set', asking.at - 1, isOf({ store, region }));
  if (set === null) return [];
  const given = lastCommand(
    asked,
    asking,
    (each) =>
      each.type === 'set-timer' &&
      each.region === region &&
      each.timers.some(([node]) => node === store),
  );
  // If a user set the timeout and the store has not picked a random one since, the user's command is the cause.
  if (given !== null && set.at <= given.at) return commandCause(given);
  const sentence = t('By chance, {store}’s election timeout was {ticks} ticks.', {
    store: nodeName(store),
    ticks: set.event.randomizedElectionTimeout,
  });
  return [cause('timeout-drawn', set.at < since ? asking : set, sentence)];
}

/** Finds the record that ended the leadership gained in `won`. Returns undefined if it had not ended by `to`. */
function leadershipEnd(asked: Asked, won: Won, to: Micros): JournalRecord | undefined {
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

export const ledUntil = (asked: Asked, won: Won, to: Micros): Micros | null =>
  leadershipEnd(asked, won, to)?.at ?? null;

/**
 * Explains why the leader elected in `won` was not leading for some of `span`. The result is empty if it kept leading.
 */
export function leaderLost(asked: Asked, won: Won, span: Span): Cause[] {
  const member = memberOf(won);
  const { store, region } = member;
  const ended = leadershipEnd(asked, won, span.to);
  const until = ended?.at ?? span.to;
  // A stop at exactly `until` counts too, because it may be what ended the leadership.
  const stops = stopsOf(asked, store, { from: Math.min(span.from, until), to: until });
  const stopped = stops.flatMap((stop) => whyStopped(asked, stop, store));
  if (ended?.event.type === 'raft/became-follower')
    return [...stopped, stepDown(asked, { ...ended, event: ended.event })];
  if (ended?.event.type !== 'raftstore/peer-destroyed') return stopped;
  const sentence = t('{store} stopped leading, because its replica was removed.', {
    store: nodeName(store),
  });
  const isMerged = ended.event.reason === 'merged';
  const because = (): Cause[] =>
    isMerged ? whyMerged(asked, region, ended) : whyMembership(asked, member, until);
  return [claiming(cause('stepped-down', ended, sentence, because), led(member, ended.at))];
}

/** Explains why a leader or a candidate became a follower. */
export function stepDown(asked: Asked, record: RecordOf<'raft/became-follower'>): Cause {
  const store = nodeName(record.id.node);
  const released = forceEndedAt(asked, memberOf(record), record.at);
  if (released !== null) return released;
  const [reason, because, rule] = whyFollower(asked, record) ?? [];
  const after = stateAt(asked, memberOf(record), record.at);
  const { state } = after;
  const sentence =
    reason === undefined
      ? t(
          '{store} {state, select, learner {went on as a learner} other {became a follower}} in term {term}.',
          { store, state, term: record.event.term },
        )
      : t(
          '{store} {state, select, learner {went on as a learner} other {became a follower}}, because {reason}.',
          { store, state, reason },
        );
  const given = (): Cause[] =>
    commandBehind(asked, record).filter((each) => each.record.at === record.at);
  const decision =
    rule === undefined ? impliedDecision(asked, record) : ruleAlone(asked, rule, record);
  return claiming(
    { ...cause('stepped-down', record, sentence, because ?? given), decision },
    was(after),
  );
}

/**
 * Explains why a store became a follower, or returns null if no reason is found. The result holds the reason as a
 * clause, the causes behind it, and the deciding rule's id if that cannot be inferred from the record.
 */
function whyFollower(
  asked: Asked,
  record: RecordOf<'raft/became-follower'>,
): readonly [reason: string, because: Cause['because'], rule?: string] | null {
  const member = memberOf(record);
  const { region, term, leader } = record.event;
  const before = lastRole(asked, member, record)?.event;
  const isSameTerm = before?.term === term && leader === 0;
  const trigger = withId(asked, 'network/sent', record, record.cause)?.event;
  if (!isSameTerm && trigger?.message.type === 'raft' && trigger.message.message.term >= term) {
    const won = last(asked, 'raft/became-leader', record, having({ region, term }));
    const asking = last(asked, 'raft/became-candidate', record, having({ region, term }));
    const reason = t('{sender} told it of term {term}', { sender: nodeName(trigger.from), term });
    return [reason, () => (won ? [election(asked, won)] : asking ? [campaign(asked, asking)] : [])];
  }
  const instant = instantAt(record.at);
  if (during(asked, 'raft/vote-received', instant, isOf(member)).length > 0)
    return [
      t('too many voters had refused'),
      () => lastCampaign(asked, member, record),
      'raft/vote-majority',
    ];
  if (!isSameTerm || before.type !== 'raft/became-leader') return null;
  const [changed] = during(asked, 'raftstore/region-changed', instant, isOf(member));
  if (changed) return [t('it was no longer a voter'), () => whyOrdered(asked, region, changed)];
  // Apart from a merge or a recovery, only a failed quorum check makes a leader step down within its term.
  const isMerging = during(asked, 'raftstore/merge-catching-up', instant, isOf(member)).length > 0;
  if (isMerging || forceOrder(asked, member, record.at) !== null) return null;
  const span = { from: record.at - electionTimeout(asked), to: record.at };
  return [
    t('no majority had answered it for an election timeout'),
    () => [...outages(asked, member.store, span), ...noMajority(asked, member, span, 'answers')],
    'raft/check-quorum',
  ];
}

/** Explains why a Region had its leader at this time, or why it had none. */
export function leadership(asked: Asked, region: RegionId, at: Micros): Cause[] {
  const won = lastElection(asked, region, at);
  const lost = won === null ? [] : leaderLost(asked, won, instantAt(at));
  if (won !== null && lost.length === 0) return [election(asked, won)];
  const asking = latest<Campaign>(
    CAMPAIGNS.map((type) => last(asked, type, at, having({ region }))),
  );
  const recovery = recoveryOf(asked, region, instantAt(at));
  if (asking === null || asking.n < (won?.n ?? -1)) return [...lost, ...recovery];
  const round = patiently(asked, { from: asking.at, to: at });
  const failing = noMajority(asked, memberOf(asking), round, 'votes');
  return [...(won === null ? [campaign(asked, asking)] : lost), ...failing, ...recovery];
}

/**
 * Like `whyLeader`, but with hindsight. If the Region had no leader at `at` and has elected one since, that election is
 * the explanation.
 */
export function vacancy(asked: Asked, region: RegionId, at: Micros): Cause[] {
  const won = lastElection(asked, region, at);
  const later = { from: at + 1, to: asked.world.at };
  const [next] = during(asked, 'raft/became-leader', later, having({ region }));
  const isLed = won !== null && leaderLost(asked, won, instantAt(at)).length === 0;
  if (isLed || next === undefined) return leadership(asked, region, at);
  const sentence = t('The Region had no leader at that time.');
  return [cause('vacancy', next, sentence, () => [election(asked, next)])];
}
