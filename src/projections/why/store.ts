// Answers why a store is a leader, a follower or a candidate, and what holds it up.

import { paragraph, t } from '../../language/translate.ts';
import { storeNode, type RegionId } from '../../tikv/ids.ts';
import { leaderOf } from '../cluster/questions.ts';
import {
  isOf,
  newest,
  present,
  type Asked,
  type Member,
  type RecordOf,
} from '../journal/search.ts';
import { neededWords } from '../raft/quorum-words.ts';
import { votersFor } from '../raft/vote.ts';
import { clock, duration, nodeName, series } from '../state/format.ts';
import { majoritiesOf, membersOf } from '../state/membership.ts';
import type { Replica } from '../state/raft.ts';
import { linkKey } from '../state/world.ts';
import { asSentence } from '../wording/line.ts';
import { catchingUp, lastGrowth } from './catching-up.ts';
import { answer, decided, decisive, explained, unexplained, type Root } from './cause.ts';
import { gapEffect } from './delay-words.ts';
import { diskWaits, regionWaits } from './disk-waits.ts';
import {
  election,
  electionTimeout,
  lastCampaign,
  lastElection,
  leadership,
  votesFor,
} from './elections.ts';
import { heldCommit } from './entries.ts';
import { event } from './events.ts';
import type { Explanation } from './explanation.ts';
import { leaderGaps } from './leader-gaps.ts';
import { messagesFor, noMajority, regionAt, shortfallWords } from './majority.ts';
import { freezeOf } from './merges.ts';
import { linkTroubles, outages } from './obstacles.ts';
import { recoveryOf } from './recovery-waits.ts';
import { forceOrder } from './recovery.ts';
import { mentions } from './rule-causes.ts';
import { explain } from './topic-brief.ts';
import type { Topic } from './topic.ts';
import { voteAnswer } from './vote.ts';
import { silenceWords, whyDown } from './why-down.ts';

export function whyStore(asked: Asked, member: Member): Explanation {
  const down = whyDown(asked, member.store);
  if (down !== null) return down;
  const { region } = member;
  const replica = asked.world.replicas[member.store]?.[region];
  const topic = replica === undefined ? absenceTopic(asked, member) : roleTopic(asked, replica);
  return explain(asked, {
    ...topic,
    roots: [topic.answer, ...(replica === undefined ? [] : refusals(asked, replica))],
    region,
    concerns: (violation) => mentions(violation, ['node', 'nodes', 'leaders'], member.store),
  });
}

function absenceTopic(asked: Asked, member: Member): Topic {
  const { region } = member;
  const store = nodeName(member.store);
  const destroyed = newest(asked, 'raftstore/peer-destroyed', isOf(member));
  const sentence = t('{store} has no replica of Region {region}.', { store, region });
  return {
    question: t('Why does {store} have no replica of Region {region}?', { store, region }),
    answer: answer(null, sentence, () => (destroyed === null ? [] : event(asked, destroyed))),
    orElse: t('{store} lost its replica', { store }),
  };
}

function roleTopic(asked: Asked, replica: Replica): Topic {
  const store = nodeName(replica.store);
  if (replica.role === 'leader')
    return leaderTopic(asked, replica, {
      leads: t('Why is {store} the leader?', { store }),
      isHeldUp: t('Why is {store} held up?', { store }),
    });
  return replica.role === 'follower'
    ? followerTopic(asked, replica)
    : candidateTopic(asked, replica);
}

/** Why a store leads, or what holds it up. `questions` words the question for each case. */
export function leaderTopic(
  asked: Asked,
  replica: Replica,
  questions: { readonly leads: string; readonly isHeldUp: string },
): Topic {
  const { region, term } = replica;
  const store = nodeName(replica.store);
  const now = present(asked);
  const won = newest(
    asked,
    'raft/became-leader',
    (each) => isOf(replica)(each) && each.event.term === term,
  );
  // At one instant every delay would count, so delays are measured against an election timeout.
  const lately = { ...now, whole: { ...now, from: now.to - electionTimeout(asked) } };
  const unanswered = noMajority(asked, replica, lately, 'answers');
  const short =
    unanswered.length > 0
      ? unanswered
      : noMajority(asked, replica, lately, { index: replica.commit + 1 });
  const holdUps = [
    ...outages(asked, replica.store, now),
    ...regionWaits(asked, region, now),
    ...recoveryOf(asked, region, now),
    ...short,
    ...(replica.mergingInto === undefined ? [] : freezeOf(asked, region)),
  ];
  const elected = won === null ? [] : [election(asked, won)];
  const leads =
    won === null
      ? t('{store} is the leader of term {term}.', { store, term })
      : victoryWords(asked, replica, won);
  const topic = {
    answer: answer(won, paragraph([leads, outdatedWords(asked, replica)]), () => [
      ...elected,
      ...holdUps,
    ]),
    claims: [
      { type: 'leads', region, store: replica.store, term, since: won?.at ?? null },
    ] as const,
  };
  const [first] = holdUps;
  if (first === undefined) return { ...topic, question: questions.leads, until: won?.at };
  return {
    ...topic,
    question: questions.isHeldUp,
    causes: holdUps,
    effect: first === short[0] ? shortfallWords(first) : undefined,
    orElse: t('no other store has taken over yet'),
  };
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

/** Why no store leads a Region that exists. */
export function vacancyTopic(asked: Asked, region: RegionId): Topic {
  const { at } = asked.world;
  const question = t('Why does Region {region} have no leader?', { region });
  const known = t('Region {region} has no leader.', { region });
  const [gap] = leaderGaps(asked, region, { from: at, to: at + 1 });
  const causes = leadership(asked, region, at);
  const { from = at, kind = 'vacant' } = gap ?? {};
  const isFirst = gap?.leader === null;
  const hindered = causes.filter((cause) => cause.kind !== 'campaign');
  return {
    question,
    answer:
      causes.length > 0 || isFirst ? answer(null, known, () => causes) : unexplained(asked, known),
    causes: isFirst ? hindered : causes,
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
  const state = followerState(asked, replica);
  const leader = leaderOf(world, region);
  const unled = t('Why does {store} hear from no leader?', { store });
  if (leader === null) {
    const vacancy = vacancyTopic(asked, region);
    return { ...vacancy, question: unled, answer: explained(state, vacancy.answer.because) };
  }
  const lately = { from: now.to - electionTimeout(asked), to: now.to };
  const unheard = [
    ...outages(asked, leader.store, now),
    ...linkTroubles(
      asked,
      { from: leader.store, to: replica.store },
      { ...now, whole: lately, awaited: messagesFor(region, 'answers') },
    ),
  ];
  const holdUps = [
    ...diskWaits(asked, replica, now),
    ...catchingUp(asked, leader, replica, now),
    ...recoveryOf(asked, region, now),
  ];
  const won = lastElection(asked, region, world.at);
  const elected = won?.id.node === leader.store ? [election(asked, won)] : [];
  const root = explained(state, () => [...holdUps, ...unheard, ...elected]);
  if (holdUps.length > 0)
    return { question: t('Why is {store} held up?', { store }), answer: root, causes: holdUps };
  // A heartbeat may still get through a link that is slow or holds back only some messages.
  const isCutOff =
    world.links[linkKey(leader.store, replica.store)]?.cut === true ||
    (unheard.length > 0 && (replica.heardAt ?? 0) < (lately.from + lately.to) / 2);
  if (!isCutOff)
    return { question: t('Why is {store} a follower?', { store }), answer: root, causes: elected };
  const effect = t('no heartbeat from {leader} gets through', { leader: nodeName(leader.store) });
  return { question: unled, answer: root, causes: unheard, effect };
}

function followerState(asked: Asked, replica: Replica): Root {
  const { world } = asked;
  const { term, heardAt, timer, sleep } = replica;
  const store = nodeName(replica.store);
  const leader = nodeName(replica.leader ?? replica.store);
  const time = duration(world.at - (heardAt ?? 0));
  if (replica.leader === leaderOf(world, replica.region)?.store)
    return answer(
      null,
      paragraph([
        t('{store} is a follower of {leader}, the leader of term {term}.', { store, leader, term }),
        heardAt === null ? null : t('It last heard from it {time} ago.', { time }),
        sleep.asleep ? t('The Region is idle, so it hibernates.') : null,
      ]),
    );
  if (replica.described?.peers.some(({ id, role }) => id === replica.peer && role === 'Learner'))
    return answer(
      null,
      t('{store} is a learner that hears from no leader, and a learner cannot start an election.', {
        store,
      }),
    );
  const refused = newest(asked, 'raft/campaign-refused', isOf(replica));
  if (refused?.event.term === term && refused.at >= (heardAt ?? 0))
    return decided(
      refused,
      t('{store} cannot start an election', { store }),
      refused.event.verdict,
    );
  const left =
    timer === null || sleep.asleep || !replica.initialized ? -1 : timer.endsAt - world.at;
  return answer(
    null,
    paragraph([
      replica.leader === null || heardAt === null
        ? t('{store} knows of no leader in term {term}.', { store, term })
        : t('{store} last heard from {leader}, which led term {term}, {time} ago.', {
            store,
            leader,
            term,
            time,
          }),
      left < 0 ? null : t('It will ask for votes in {time}.', { time: duration(left) }),
    ]),
  );
}

function victoryWords(asked: Asked, replica: Replica, won: RecordOf<'raft/became-leader'>): string {
  const { term } = replica;
  const store = nodeName(replica.store);
  const time = clock(won.at);
  if (replica.forcedTerm === term)
    return t(
      '{store} has been the leader of term {term} since {time}: an unsafe recovery made it lead without a majority, and it serves no requests until that is over.',
      { store, term, time },
    );
  const votes = 1 + votesFor(asked, won).filter((peer) => peer !== replica.peer).length;
  // The members may have changed since the election.
  const then = regionAt(asked, replica, won.at);
  const needed = neededWords(majoritiesOf(then === undefined ? replica.members : membersOf(then)));
  return t(
    '{store} has been the leader of term {term} since {time}: it got {votes, plural, one {# vote, its own} other {# votes, its own included}}, and needed {needed}.',
    { store, term, time, votes, needed },
  );
}

function candidateTopic(asked: Asked, replica: Replica): Topic {
  const store = nodeName(replica.store);
  const now = present(asked);
  const since = replica.campaign?.startedAt ?? replica.since;
  const holdUps = [
    ...noMajority(asked, replica, { from: since, to: now.to }, 'votes'),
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
  const tally = tallyWords(store, campaign, order !== null);
  const votersWho = (state: string) =>
    campaign.votes.filter((vote) => vote.answer === state).map((vote) => vote.store);
  const refusers = votersWho('refused');
  const refusal = newest(
    asked,
    'raft/voted',
    ({ id, event: vote }) =>
      vote.region === region &&
      vote.term === campaign.term &&
      !vote.granted &&
      refusers.includes(id.node),
  );
  if (refusal !== null) {
    const statement = t('{tally}; {voter} refused', { tally, voter: nodeName(refusal.id.node) });
    return decided(refusal, statement, decisive(refusal.event.verdicts, false));
  }
  const failed = order?.event.failed.map(storeNode) ?? [];
  const silent = votersWho('coming')
    .filter((voter) => !failed.includes(voter))
    .map((voter) => silenceWords(asked.world, replica, voter));
  const sentence =
    silent.length === 0
      ? asSentence(tally)
      : t('{tally}; {silences}.', { tally, silences: series(silent) });
  return answer(null, sentence);
}

/** Without a final period. */
function tallyWords(
  store: string,
  campaign: NonNullable<Replica['campaign']>,
  isForced: boolean,
): string {
  const { term } = campaign;
  const votes = votersFor(campaign).length;
  if (isForced)
    return t(
      '{store} is asking for votes for term {term}. It has {votes, plural, one {# vote} other {# votes}} and needs that of every surviving voter, because an unsafe recovery told it to lead',
      { store, term, votes },
    );
  const needed = neededWords(campaign.majorities);
  return campaign.kind === 'pre-vote'
    ? t(
        '{store} is asking for pre-votes for term {term}. It has {votes, plural, one {# pre-vote} other {# pre-votes}} and needs {needed}',
        { store, term, votes, needed },
      )
    : t(
        '{store} is asking for votes for term {term}. It has {votes, plural, one {# vote} other {# votes}} and needs {needed}',
        { store, term, votes, needed },
      );
}

/** The two newest refusals of this replica that still stand. One of each kind is considered. */
function refusals(asked: Asked, replica: Replica): Root[] {
  const { term } = replica;
  const store = nodeName(replica.store);
  const lately = asked.world.at - electionTimeout(asked);
  const append = newest(asked, 'raft/append-rejected', isOf(replica));
  const vote = newest(asked, 'raft/voted', isOf(replica));
  const change = newest(asked, 'raft/conf-change-refused', isOf(replica));
  const stale = newest(asked, 'raft/stale-ignored', isOf(replica));
  const held = heldCommit(asked, replica);
  return [
    held &&
      decided(
        held,
        t('{store} could not commit entry {index}', { store, index: held.event.index }),
        held.event.verdict,
      ),
    append &&
    append.at >= replica.since &&
    append.n > (lastGrowth(asked, replica, asked.world.at)?.n ?? -1)
      ? decided(
          append,
          t('{store} rejected entries after {index}', { store, index: append.event.index }),
          append.event.verdict,
        )
      : null,
    vote?.event.granted === false && vote.at >= lately ? voteAnswer(asked, vote) : null,
    change && change.event.index >= 0 && change.at >= lately
      ? decided(change, t('{store} rejected a membership change', { store }), change.event.verdict)
      : null,
    stale?.event.term === term && stale.at >= lately
      ? answer(
          stale,
          t('{store} ignored a {message} from term {oldTerm}, because the term is now {term}.', {
            store,
            message: stale.event.message,
            oldTerm: stale.event.messageTerm,
            term,
          }),
        )
      : null,
  ]
    .filter((each) => each !== null)
    .toSorted((a, b) => (b.record?.n ?? 0) - (a.record?.n ?? 0))
    .slice(0, 2);
}
