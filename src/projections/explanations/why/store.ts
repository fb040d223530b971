// Answers Why questions about stores and Regions: why a store has its role, why it voted as it did, why a Region has its
// leader or none, and what is blocking a store or a Region.

import { paragraph, t } from '../../../language/translate.ts';
import { storeNode, type RegionId } from '../../../tikv/ids.ts';
import { leaderOf } from '../../topics/cluster/questions.ts';
import {
  having,
  isOf,
  newest,
  present,
  withId,
  type Asked,
  type Member,
} from '../../topics/journal/search.ts';
import { neededWords } from '../../topics/raft/quorum-words.ts';
import { votersFor } from '../../topics/raft/vote.ts';
import { clock, duration, nodeName, series } from '../../state/format.ts';
import { majoritiesOf, membersOf } from '../../state/membership.ts';
import type { Replica } from '../../state/raft.ts';
import { linkKey } from '../../state/world.ts';
import { asSentence } from '../../topics/wording/line.ts';
import { catchingUp, whyMembership, whyBehind } from './causes/catching-up.ts';
import {
  answer,
  claiming,
  decided,
  decisive,
  explained,
  isWhole,
  unexplained,
  withDecision,
  type Cause,
  type Root,
} from './answer/cause.ts';
import { gapEffect } from './waits/delay-words.ts';
import { diskWaits, regionWaits } from './causes/disk-waits.ts';
import {
  election,
  electionTimeout,
  lastCampaign,
  lastElection,
  leadership,
  patiently,
  votersOf,
  type Won,
} from './causes/elections.ts';
import { causesOf } from './event.ts';
import { explain, type Explanation, type Topic } from './blame/explanation.ts';
import { leaderGaps, regionEnd } from './replicas/leader-gaps.ts';
import { messagesFor, noMajority, shortfallWords } from './causes/majority.ts';
import { freezeOf } from './causes/scheduling.ts';
import { diskTroubles, linkTroubles, outages } from './causes/obstacles.ts';
import { recoveryOf } from './causes/recovery-waits.ts';
import { forceOrder } from './causes/recovery.ts';
import { mentions } from './blame/rule-causes.ts';
import { silenceWords, whyDown } from './replicas/why-down.ts';
import { withProcessor } from './replicas/why-busy.ts';
import { withRange } from './replicas/region-range.ts';
import { regionAt, pastPeerName } from '../../topics/raft/past-state.ts';
import { stateIn } from '../../topics/cluster/replica-state.ts';
import { led, was } from './answer/claims.ts';
import { whyStarting } from './causes/starting.ts';
import { ruleAlone } from '../../topics/rules/decisions.ts';
import { electionRuling } from './causes/election-ruling.ts';
import { voteRuling } from './causes/rulings.ts';

export function whyStore(asked: Asked, member: Member): Explanation {
  const down = whyDown(asked, member.store);
  if (down !== null) return down;
  const { region } = member;
  const replica = asked.world.replicas[member.store]?.[region];
  const state = stateIn(asked.world, member);
  const topic =
    state === 'starting'
      ? startTopic(asked, member)
      : replica === undefined
        ? absenceTopic(asked, member)
        : roleTopic(asked, replica);
  const role = explain(asked, {
    ...topic,
    claims: [
      ...(topic.claims ?? []),
      was({ store: member.store, region, state, at: asked.world.at, n: null }),
    ],
    region,
    concerns: (violation) => mentions(violation, ['node', 'nodes', 'leaders'], member.store),
  });
  return withProcessor(asked, member.store, role, replica !== undefined && !topic.isWell);
}

export function whyRegion(asked: Asked, region: RegionId): Explanation {
  const usual = explain(asked, {
    ...regionTopic(asked, region),
    region,
    concerns: (violation) => mentions(violation, ['region', 'regions'], region),
  });
  return withRange(asked, region, usual);
}

function regionTopic(asked: Asked, region: RegionId): Topic {
  if (asked.world.regions[region] === undefined) {
    const missing = t('There is no Region {region}.', { region });
    const end = regionEnd(asked, region);
    const known = answer(null, missing, () => (end === null ? [] : [end]));
    const question = t('Why is there no Region {region}?', { region });
    return {
      question,
      answer: end || isWhole(asked) ? known : unexplained(asked, missing),
      until: end?.record.at,
    };
  }
  const leader = leaderOf(asked.world, region);
  const topic = leader === null ? vacancyTopic(asked, region) : leaderTopic(asked, leader);
  // A paused or isolated leader keeps its role while the other stores hold a new election. In that case, show the rule
  // behind the new election, not the rule that elected the old leader.
  const ruling = topic.isWell ? null : electionRuling(asked, region);
  return ruling === null
    ? topic
    : { ...topic, roots: [{ ...topic.answer, decision: null }, ruling], grounds: undefined };
}

function startTopic(asked: Asked, member: Member): Topic {
  const store = nodeName(member.store);
  const effect = t('{store} is still starting', { store });
  const causes = whyStarting(asked, member.store, asked.world.at);
  return {
    question: t('Why is {store} held up?', { store }),
    answer: answer(null, asSentence(effect), () => causes),
    effect,
  };
}

function absenceTopic(asked: Asked, member: Member): Topic {
  const { region } = member;
  const store = nodeName(member.store);
  const destroyed = newest(asked, 'raftstore/peer-destroyed', isOf(member));
  const sentence = t('{store} has no replica of Region {region}.', { store, region });
  // A store that the leader has added has no replica until the leader's first message reaches it.
  const leader = leaderOf(asked.world, region);
  const isAwaited = leader?.progress.some((each) => each.store === member.store) === true;
  const because = (): Cause[] => {
    if (isAwaited) return whyBehind(asked, member, leader.store, asked.world.at);
    return destroyed === null ? [] : causesOf(asked, destroyed);
  };
  return {
    question: t('Why does {store} have no replica of Region {region}?', { store, region }),
    answer: answer(null, sentence, because),
  };
}

function roleTopic(asked: Asked, replica: Replica): Topic {
  if (replica.role === 'leader') return leaderTopic(asked, replica);
  return (replica.role === 'follower' ? followerTopic : candidateTopic)(asked, replica);
}

/** Explains why a store leads, or what is blocking it. */
function leaderTopic(asked: Asked, replica: Replica): Topic {
  const { region, term, commit } = replica;
  const store = nodeName(replica.store);
  const now = present(asked);
  const won = newest(asked, 'raft/became-leader', having({ region, term }, replica.store));
  const lately = patiently(asked, now);
  const unanswered = noMajority(asked, replica, lately, 'answers');
  const short =
    unanswered.length > 0 ? unanswered : noMajority(asked, replica, lately, { index: commit + 1 });
  const paused = outages(asked, replica.store, now);
  const holdUps = [
    ...paused,
    ...regionWaits(asked, region, now),
    ...recoveryOf(asked, region, now),
    ...short,
    ...(replica.mergingInto === undefined ? [] : freezeOf(asked, region)),
  ];
  const sentence = paragraph([victoryWords(asked, replica, won), outdatedWords(asked, replica)]);
  const root = withDecision(
    asked,
    answer(won, sentence, () => [...(won ? [election(asked, won)] : []), ...holdUps]),
  );
  const claims = [
    { type: 'leads', region, store: replica.store, term, since: won?.at ?? null },
    led(leaderOf(asked.world, region) ?? replica, now.to),
  ] as const;
  const [first] = holdUps;
  const leads = t('Why is {store} the leader of Region {region}?', { store, region });
  if (first === undefined)
    return { question: leads, answer: root, claims, until: won?.at, isWell: true };
  const question = t('Why is {store} held up in Region {region}?', { store, region });
  // The election is not what is blocking the leader, so its rule is not cited.
  const held = { ...root, decision: null };
  const topic = { question, answer: held, claims, causes: holdUps, grounds: holdUps };
  if (first === paused[0]) return { ...topic, effect: t('no other store has taken over yet') };
  if (first !== short[0]) return topic;
  const idle = t('{store} has nothing to commit, but the next write would wait for a majority', {
    store,
  });
  return { ...topic, effect: replica.log.lastIndex > commit ? shortfallWords(first) : idle };
}

function outdatedWords({ world }: Asked, { store, region }: Member): string | null {
  const newer = leaderOf(world, region);
  if (newer === null || newer.store === store) return null;
  return t('{leader} is already the leader of term {term}, but {store} does not know it yet.', {
    leader: nodeName(newer.store),
    term: newer.term,
    store: nodeName(store),
  });
}

/** Explains why an existing Region has no leader. */
function vacancyTopic(asked: Asked, region: RegionId): Topic {
  const { at } = asked.world;
  const known = t('Region {region} has no leader.', { region });
  const [gap] = leaderGaps(asked, region, { from: at, to: at + 1 });
  const causes = leadership(asked, region, at);
  const { from = at, kind = 'vacant' } = gap ?? {};
  const isFirst = gap?.leader === null;
  return {
    question: t('Why does Region {region} have no leader?', { region }),
    answer:
      causes.length > 0 || isFirst ? answer(null, known, () => causes) : unexplained(asked, known),
    causes: causes.filter((cause) => !isFirst || cause.kind !== 'campaign'),
    plain: isFirst ? t('No store has won the Region’s first election yet') : undefined,
    since: from,
    effect: gap && gapEffect(asked, gap),
    claims: [{ type: 'leaderless', region, from, to: at, isWorking: kind !== 'vacant' }],
  };
}

function followerTopic(asked: Asked, replica: Replica): Topic {
  const { world } = asked;
  const { region } = replica;
  const store = nodeName(replica.store);
  const now = present(asked);
  const role = stateIn(world, replica);
  const state = followerState(asked, replica);
  const leader = leaderOf(world, region);
  const unled = t('Why does {store} hear from no leader?', { store });
  if (leader === null) {
    const vacancy = vacancyTopic(asked, region);
    return { ...vacancy, question: unled, answer: explained(state, vacancy.answer.because) };
  }
  const way = { from: leader.store, to: replica.store };
  const wait = { ...patiently(asked, now), awaited: messagesFor(region, 'answers') };
  const unheard = [...outages(asked, leader.store, now), ...linkTroubles(asked, way, wait)];
  const full = diskTroubles(asked, replica.store, now, ['full']);
  const holdUps = [
    ...diskWaits(asked, replica, now),
    // A replica on a full disk accepts no entries, so it is not catching up.
    ...catchingUp(asked, leader, replica, now).filter(
      ({ kind }) => kind !== 'behind' || full.length === 0,
    ),
    ...full,
    ...recoveryOf(asked, region, now),
  ];
  const won = lastElection(asked, region, world.at);
  const elected = won?.id.node === leader.store ? [election(asked, won)] : [];
  // A replica that was added after the election took no part in it.
  const added = whyMembership(asked, replica, world.at).filter(
    ({ record }) => role !== 'follower' || record.n > (won?.n ?? -1),
  );
  const causes = added.length > 0 ? added : elected;
  const root = explained(state, () => [...holdUps, ...unheard, ...causes]);
  if (holdUps.length > 0) {
    const question = t('Why is {store} held up?', { store });
    return { question, answer: root, causes: holdUps, grounds: holdUps };
  }
  // A heartbeat may still get through a link that is slow or holds back only some messages.
  const isCutOff =
    world.links[linkKey(leader.store, replica.store)]?.cut === true ||
    (unheard.length > 0 && (replica.heardAt ?? 0) < now.to - electionTimeout(asked) / 2);
  const question = t(
    'Why is {store} {role, select, empty {waiting for its data} learner {a learner} other {a follower}}?',
    {
      store,
      role,
    },
  );
  if (!isCutOff) return { question, answer: root, causes, isWell: true };
  const effect = t('no heartbeat from {leader} gets through', { leader: nodeName(leader.store) });
  return { question: unled, answer: root, causes: unheard, grounds: unheard, effect };
}

function followerState(asked: Asked, replica: Replica): Root {
  const { world } = asked;
  const { term, heardAt, timer, sleep } = replica;
  const store = nodeName(replica.store);
  const leader = nodeName(replica.leader ?? replica.store);
  const time = duration(world.at - (heardAt ?? 0));
  if (replica.leader === leaderOf(world, replica.region)?.store) {
    const sentences = [
      t(
        '{store} is {role, select, empty {waiting for its data from} learner {a learner that follows} other {a follower of}} {leader}, the leader of term {term}.',
        { store, role: stateIn(world, replica), leader, term },
      ),
      heardAt === null ? null : t('It last heard from it {time} ago.', { time }),
      sleep.asleep ? t('The Region is idle, so it hibernates.') : null,
    ];
    return claiming(
      answer(null, paragraph(sentences)),
      led({ ...replica, store: replica.leader }, world.at),
    );
  }
  const known =
    replica.leader === null || heardAt === null
      ? t('{store} knows of no leader in term {term}.', { store, term })
      : t('{store} last heard from {leader} about {time} ago.', { store, leader, time });
  const learner = t('{store} is a learner, so it cannot start an election.', { store });
  if (stateIn(world, replica) === 'learner') return answer(null, paragraph([learner, known]));
  const refused = newest(asked, 'raft/campaign-refused', isOf(replica));
  if (refused?.event.term === term && refused.at >= (heardAt ?? 0))
    return decided(
      asked,
      refused,
      t('{store} cannot start an election', { store }),
      refused.event.verdict,
    );
  const left =
    timer === null || sleep.asleep || !replica.initialized ? -1 : timer.endsAt - world.at;
  const next = left < 0 ? null : t('It will ask for votes in {time}.', { time: duration(left) });
  const decision = next === null ? null : ruleAlone(asked, 'raft/election-timeout');
  const heading = t('{store}’s election timer is running.', { store });
  return { ...answer(null, paragraph([known, next])), decision, heading };
}

function victoryWords(asked: Asked, replica: Replica, won: Won | null): string {
  const { term } = replica;
  const store = nodeName(replica.store);
  if (won === null) return t('{store} is the leader of term {term}.', { store, term });
  const time = clock(won.at);
  if (replica.forcedTerm === term)
    return t(
      '{store} has been the leader of term {term} since {time}: an unsafe recovery made it lead without a majority, and it serves no requests until that is over.',
      { store, term, time },
    );
  // The members may have changed since the election.
  const then = regionAt(asked, replica, won.at);
  const needed = neededWords(majoritiesOf(then === undefined ? replica.members : membersOf(then)));
  return t(
    '{store} has been the leader of term {term} since {time}: it got {votes, plural, one {# vote, its own} other {# votes, its own included}}, and needed {needed}.',
    { store, term, time, votes: 1 + votersOf(asked, won).length, needed },
  );
}

function candidateTopic(asked: Asked, replica: Replica): Topic {
  const store = nodeName(replica.store);
  const now = present(asked);
  const since = replica.campaign?.startedAt ?? replica.since;
  const holdUps = [
    ...noMajority(asked, replica, patiently(asked, { from: since, to: now.to }), 'votes'),
    ...diskWaits(asked, replica, now),
    ...recoveryOf(asked, replica.region, now),
  ];
  const causes = [...lastCampaign(asked, replica, now.to), ...holdUps];
  return {
    question: t('Why is {store} asking for votes?', { store }),
    answer: explained(candidateState(asked, replica), () => causes),
    causes: holdUps.length > 0 ? holdUps : causes,
    effect: holdUps.length > 0 ? t('{store} cannot get enough votes', { store }) : undefined,
    since,
  };
}

function candidateState(asked: Asked, replica: Replica): Root {
  const { region, campaign, term } = replica;
  const { at } = asked.world;
  const store = nodeName(replica.store);
  if (campaign === null)
    return answer(null, t('{store} is asking for votes in term {term}.', { store, term }));
  const order = campaign.kind === 'vote' ? forceOrder(asked, replica, at) : null;
  const needed =
    order === null
      ? neededWords(campaign.majorities)
      : t('that of every surviving voter, for an unsafe recovery');
  const tally = t(
    '{store} is asking for {isPre, select, true {pre-votes} other {votes}} for term {term}. It has {votes} and needs {needed}',
    {
      store,
      isPre: campaign.kind === 'pre-vote',
      term: campaign.term,
      votes: votersFor(campaign).length,
      needed,
    },
  );
  const votersWho = (state: string) =>
    campaign.votes.filter((vote) => vote.answer === state).map((vote) => vote.store);
  const isRefusal = having({ region, term: campaign.term, granted: false });
  const refusers = votersWho('refused');
  const refusal = newest(
    asked,
    'raft/voted',
    (vote) => isRefusal(vote) && refusers.includes(vote.id.node),
  );
  if (refusal !== null) {
    const statement = t('{tally}; {voter} refused', { tally, voter: nodeName(refusal.id.node) });
    return decided(asked, refusal, statement, decisive(refusal.event.verdicts, false));
  }
  const failed = order?.event.failed.map(storeNode) ?? [];
  const silent = votersWho('coming')
    .filter((voter) => !failed.includes(voter))
    .map((voter) => silenceWords(asked.world, replica, voter));
  const sentence =
    silent.length === 0
      ? asSentence(tally)
      : t('{tally}; {silences}.', { tally, silences: series(silent) });
  const rule = order === null ? 'raft/vote-majority' : 'raftstore/force-needs-survivors';
  const heading = t('{store} does not have enough votes yet.', { store });
  return { ...answer(null, sentence), decision: ruleAlone(asked, rule), heading };
}

export function whyVote(asked: Asked, member: Member): Explanation {
  const { region } = member;
  const store = nodeName(member.store);
  const voted = newest(asked, 'raft/voted', isOf(member));
  const ignored = newest(asked, 'raft/vote-ignored', isOf(member));
  const record = (ignored?.n ?? -1) > (voted?.n ?? -1) ? ignored : voted;
  const question = t('How did {store} vote in Region {region}, and why?', { store, region });
  if (record === null) {
    const never = answer(null, t('{store} has not answered any request for its vote.', { store }));
    return explain(asked, { question, answer: isWhole(asked) ? never : unexplained(asked, null) });
  }
  const { event, at } = record;
  const { term } = event;
  const candidate = pastPeerName(asked, region, event.candidate);
  const isGranted = event.type === 'raft/voted' && event.granted;
  const claim = { region, store: member.store, candidate: event.candidate, term, isGranted, at };
  // A vote is explained by whatever made the candidate send its request.
  const request = withId(asked, 'network/sent', record, record.cause);
  const causes = request === null ? [] : causesOf(asked, request);
  const effect = isGranted
    ? t('{store} voted for {candidate}', { store, candidate })
    : t('{store} did not vote for {candidate}', { store, candidate });
  const root = explained(voteRuling(asked, record), () => causes);
  const claims = [{ type: 'voted', ...claim }] as const;
  return explain(asked, { question, answer: root, effect, isDecided: true, region, claims });
}
