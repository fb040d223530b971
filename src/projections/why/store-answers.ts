// Answers why a store is a leader, a follower, a candidate or down, and why it voted as it did.

import { paragraph, t } from '../../language/translate.ts';
import { storeNode, type RegionId } from '../../tikv/ids.ts';
import { leaderOf } from '../cluster/questions.ts';
import { peerName } from '../cluster/region.ts';
import { votersFor } from '../raft/vote.ts';
import { clock, duration, nodeName, series } from '../state/format.ts';
import { majoritiesOf, membersOf } from '../state/membership.ts';
import type { Replica } from '../state/raft.ts';
import { asSentence } from '../wording/line.ts';
import { neededWords } from '../raft/quorum-words.ts';
import { answer, decided, decisive, explained, type Cause, type Root } from './cause.ts';
import { diskWaits, regionWaits } from './disk-waits.ts';
import { election, lastCampaign, leadership, votesFor } from './elections.ts';
import { event, message } from './events.ts';
import { noMajority, regionAt } from './majority.ts';
import { silenceWords, whyNotUp } from './why-down.ts';
import { linkTroubles } from './obstacles.ts';
import { recoveryOf } from './recovery-waits.ts';
import { forceOrder } from './recovery.ts';
import {
  isOf,
  latest,
  newest,
  present,
  withId,
  type Asked,
  type Member,
  type RecordOf,
} from '../journal/search.ts';

export function whyStore(asked: Asked, member: Member): Root[] {
  const { world } = asked;
  const { region } = member;
  const store = nodeName(member.store);
  const node = world.nodes[member.store];
  if (node === undefined) return [answer(null, t('There is no store {store}.', { store }))];
  if (node.status !== 'up') return [whyNotUp(asked, member.store)];
  const replica = world.replicas[member.store]?.[region];
  if (replica === undefined) {
    const destroyed = newest(asked, 'raftstore/peer-destroyed', isOf(member));
    const sentence = t('{store} has no replica of Region {region}.', { store, region });
    return [answer(null, sentence, () => (destroyed === null ? [] : event(asked, destroyed)))];
  }
  const now = present(asked);
  const waits = (): Cause[] => [
    ...diskWaits(asked, member, now),
    ...recoveryOf(asked, region, now),
  ];
  return [explained(whyRole(asked, replica), waits), ...refusals(asked, replica)];
}

export function whyRegion(asked: Asked, region: RegionId): Root {
  const { world } = asked;
  if (world.regions[region] === undefined)
    return answer(null, t('There is no Region {region}.', { region }));
  const store = leaderOf(world, region)?.store;
  const led = (): Cause[] => leadership(asked, region, world.at);
  // The causes of a missing leader already name a recovery.
  if (store === undefined)
    return answer(null, t('Region {region} has no leader.', { region }), led);
  const now = present(asked);
  return {
    ...whyStore(asked, { store, region })[0]!,
    because: () => [
      ...led(),
      ...recoveryOf(asked, region, now),
      ...regionWaits(asked, region, now),
    ],
  };
}

function whyRole(asked: Asked, replica: Replica): Root {
  if (replica.role === 'leader') return whyLeader(asked, replica);
  if (replica.role !== 'follower') return whyCandidate(asked, replica);
  return explained(whyFollower(asked, replica), () => leaderInReach(asked, replica));
}

/** Why the Region has its leader or none, and what keeps that leader's messages from this store. */
function leaderInReach(asked: Asked, { store, region }: Member): Cause[] {
  const leader = leaderOf(asked.world, region)?.store;
  return [
    ...leadership(asked, region, asked.world.at),
    ...(leader === undefined
      ? []
      : linkTroubles(asked, { from: leader, to: store }, present(asked))),
  ];
}

function whyFollower(asked: Asked, replica: Replica): Root {
  const { world } = asked;
  const { term, heardAt, timer, sleep } = replica;
  const store = nodeName(replica.store);
  const leader = leaderOf(world, replica.region)?.store;
  if (replica.leader === leader)
    return answer(
      null,
      paragraph([
        t('{store} is a follower of {leader}, the leader of term {term}.', {
          store,
          leader: nodeName(leader),
          term,
        }),
        heardAt === null
          ? null
          : t('It last heard from it {time} ago.', { time: duration(world.at - heardAt) }),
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
  if (refused?.event.term === term)
    return decided(
      refused,
      t('{store} cannot start an election', { store }),
      refused.event.verdict,
    );
  const left = timer === null || sleep.asleep ? -1 : timer.endsAt - world.at;
  return answer(
    null,
    paragraph([
      t('{store} has heard from no leader in term {term}.', { store, term }),
      left < 0 ? null : t('It will ask for votes in {time}.', { time: duration(left) }),
    ]),
  );
}

function whyLeader(asked: Asked, replica: Replica): Root {
  const { term } = replica;
  const store = nodeName(replica.store);
  const won = newest(
    asked,
    'raft/became-leader',
    (each) => isOf(replica)(each) && each.event.term === term,
  );
  const newer = leaderOf(asked.world, replica.region);
  const outdated =
    newer === null || newer.store === replica.store
      ? null
      : t('{leader} is already the leader of term {term}, but {store} does not know it yet.', {
          leader: nodeName(newer.store),
          term: newer.term,
          store,
        });
  if (won === null) {
    const leads = t('{store} is the leader of term {term}.', { store, term });
    return answer(null, paragraph([leads, outdated]), () => leaderInReach(asked, replica));
  }
  return answer(won, paragraph([victoryWords(asked, replica, won), outdated]), () => [
    election(asked, won),
    ...noMajority(asked, replica, present(asked)),
  ]);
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

function whyCandidate(asked: Asked, replica: Replica): Root {
  const { region, campaign } = replica;
  const { at } = asked.world;
  const store = nodeName(replica.store);
  if (campaign === null) {
    const sentence = t('{store} is asking for votes in term {term}.', {
      store,
      term: replica.term,
    });
    return answer(null, sentence, () => leaderInReach(asked, replica));
  }
  const because = (): Cause[] => [
    ...lastCampaign(asked, replica, at),
    ...noMajority(asked, replica, { from: campaign.startedAt, to: at }),
  ];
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
    return explained(decided(refusal, statement, decisive(refusal.event.verdicts, false)), because);
  }
  const failed = order?.event.failed.map(storeNode) ?? [];
  const silent = votersWho('coming')
    .filter((voter) => !failed.includes(voter))
    .map((voter) => silenceWords(asked.world, replica.store, voter));
  const sentence =
    silent.length === 0
      ? asSentence(tally)
      : t('{tally}; {silences}.', { tally, silences: series(silent) });
  return answer(null, sentence, because);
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

/** The two newest things that rules have refused on this replica, at most one of each kind. */
function refusals(asked: Asked, replica: Replica): Root[] {
  const { term } = replica;
  const store = nodeName(replica.store);
  const held = newest(asked, 'raft/commit-held', isOf(replica));
  const append = newest(asked, 'raft/append-rejected', isOf(replica));
  const vote = newest(asked, 'raft/voted', isOf(replica));
  const change = newest(asked, 'raft/conf-change-refused', isOf(replica));
  const stale = newest(asked, 'raft/stale-ignored', isOf(replica));
  return [
    held &&
      decided(
        held,
        t('{store} could not commit entry {index}', { store, index: held.event.index }),
        held.event.verdict,
      ),
    append &&
      decided(
        append,
        t('{store} rejected entries after {index}', { store, index: append.event.index }),
        append.event.verdict,
      ),
    vote?.event.granted === false ? voteAnswer(asked, vote) : null,
    change !== null && change.event.index >= 0
      ? decided(change, t('{store} rejected a membership change', { store }), change.event.verdict)
      : null,
    stale?.event.term === term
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

/** The last time that this store was asked for its vote. A vote answers a request, so its causes are the candidate's. */
export function whyVote(asked: Asked, member: Member): Root {
  const record = latest<RecordOf<'raft/voted'> | RecordOf<'raft/vote-ignored'>>([
    newest(asked, 'raft/voted', isOf(member)),
    newest(asked, 'raft/vote-ignored', isOf(member)),
  ]);
  const { region } = member;
  const store = nodeName(member.store);
  if (record === null)
    return answer(
      null,
      t('No store has asked {store} for its vote in Region {region}.', { store, region }),
    );
  const request = withId(asked, 'network/sent', record, record.cause);
  const because = (): Cause[] => (request === null ? [] : message(asked, request));
  const { event: what } = record;
  if (what.type === 'raft/voted')
    return explained(voteAnswer(asked, { ...record, event: what }), because);
  const candidate = peerName(asked.world, region, what.candidate);
  const statement = t('{store} ignored {candidate}’s vote request for term {term}', {
    store,
    candidate,
    term: what.term,
  });
  return explained(decided(record, statement, what.verdict), because);
}

function voteAnswer({ world }: Asked, voted: RecordOf<'raft/voted'>): Root {
  const { region, term, pre: isPre, granted, verdicts } = voted.event;
  const store = nodeName(voted.id.node);
  const candidate = peerName(world, region, voted.event.candidate);
  const statement = granted
    ? t(
        '{isPre, select, true {{store} granted a pre-vote to {candidate} in term {term}} other {{store} voted for {candidate} in term {term}}}',
        { isPre, store, candidate, term },
      )
    : t(
        '{isPre, select, true {{store} refused {candidate} a pre-vote in term {term}} other {{store} refused to vote for {candidate} in term {term}}}',
        { isPre, store, candidate, term },
      );
  return decided(voted, statement, decisive(verdicts, granted));
}
