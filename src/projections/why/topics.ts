// The questions without a duration. Each says which of its causes answer it, and what to say if none can be blamed.

import { byType, type ByType } from '../../base/by-type.ts';
import { t } from '../../language/translate.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { leaderOf, replicasOf } from '../cluster/questions.ts';
import { peerName } from '../cluster/region.ts';
import { nameIn, nodeName } from '../state/format.ts';
import { linkKey } from '../state/world.ts';
import type { Cause, Root } from './cause.ts';
import { gapEffect } from './delay-words.ts';
import { ofKind } from './cause.ts';
import { electionTimeout } from './elections.ts';
import { eventTopic, messageTopic } from './event-topics.ts';
import { leaderGaps } from './leader-gaps.ts';
import { noMajority } from './majority.ts';
import { outages } from './obstacles.ts';
import { mentions } from './rule-causes.ts';
import { present, type Asked, type Member } from '../journal/search.ts';
import type { WhySubject } from './subject.ts';
import type { Topic } from './topic.ts';

export type Layered = Exclude<WhySubject, { type: 'client' | 'operation' | 'transaction' | 'key' }>;

type Roots = readonly [Root, ...Root[]];

export const topicOf = (asked: Asked, subject: Layered, roots: Roots): Topic =>
  byType(TOPICS, subject, asked, roots);

const TOPICS: ByType<Layered, Topic, [asked: Asked, roots: Roots]> = {
  store: (member, asked, [answer]) => ({
    ...storeTopic(asked, member, answer),
    concerns: (violation) => mentions(violation, ['node', 'nodes', 'leaders'], member.store),
  }),
  vote: (member, asked, [answer]) => voteTopic(asked, member, answer),
  entry: ({ region, index }, asked, [answer]) => ({
    ...entryTopic(asked, region, index, answer),
    region,
    concerns: (violation) =>
      mentions(violation, ['region'], region) && mentions(violation, ['index', 'from'], index),
  }),
  region: ({ region }, asked, [answer]) => ({
    ...regionTopic(asked, region, answer),
    region,
    concerns: (violation) => mentions(violation, ['region', 'regions'], region),
  }),
  route: (_subject, _asked, [answer]) => ({ question: '', answer }),
  member: (_subject, _asked, [answer]) => ({ question: '', answer }),
  link: (way, asked, [answer]) => linkTopic(asked, way, answer),
  message: ({ sent }, asked, [answer]) => messageTopic(asked, sent, answer),
  event: ({ n }, asked, [answer]) => eventTopic(asked, n, answer),
};

const HOLD_UPS = ['disk-wait', 'frozen', 'recovery-wait', 'recovery-stage'] as const;

/** At one instant every delay counts, so a leader's majority is also judged over an election timeout. */
function holdUpsOf(asked: Asked, leader: Member, causes: readonly Cause[]): Cause[] {
  const now = present(asked);
  const lately = { ...now, from: now.to - electionTimeout(asked) };
  const isShort = noMajority(asked, leader, now).length > 0;
  return [...ofKind(causes, ...HOLD_UPS), ...(isShort ? noMajority(asked, leader, lately) : [])];
}

/** A wait for a majority that goes on. Any other hold-up says its own effect. */
function waitWords([first]: readonly Cause[]): string | undefined {
  const [store, ...others] = first?.kind === 'no-majority' ? first.details : [];
  return store === undefined || others.length === 0
    ? undefined
    : t('{store} is waiting for a majority', { store: nodeName(String(store)) });
}

function storeTopic(asked: Asked, member: Member, answer: Root): Topic {
  const { world } = asked;
  const { region } = member;
  const store = nodeName(member.store);

  const replica = world.replicas[member.store]?.[region];
  if (replica === undefined) {
    const question = t('Why does {store} have no replica of Region {region}?', { store, region });
    return { question, answer, orElse: t('{store} lost its replica', { store }) };
  }
  const causes = answer.because();
  const isLeader = replica.role === 'leader';
  const holdUps = isLeader
    ? holdUpsOf(asked, member, causes)
    : ofKind(causes, 'no-majority', ...HOLD_UPS);
  const leader = leaderOf(world, region)?.store;
  if (replica.role !== 'leader' && replica.role !== 'follower') {
    const question = t('Why is {store} asking for votes?', { store });
    const effect = holdUps.length > 0 ? t('{store} cannot get enough votes', { store }) : undefined;
    const since = replica.campaign?.startedAt;
    return {
      question,
      answer,
      region,
      effect,
      since,
      causes: holdUps.length > 0 ? holdUps : causes,
    };
  }
  if (holdUps.length > 0 && leader !== undefined)
    return {
      question: t('Why is {store} held up?', { store }),
      answer,
      region,
      causes: holdUps,
      effect: waitWords(holdUps),
    };
  if (isLeader)
    return {
      question: t('Why is {store} the leader?', { store }),
      answer,
      region,
      causes: ofKind(causes, 'elected'),
    };
  const isCut = leader !== undefined && world.links[linkKey(leader, member.store)]?.cut === true;
  const elected = ofKind(causes, 'elected');
  if (leader !== undefined && !isCut)
    return {
      question: t('Why is {store} a follower?', { store }),
      answer,
      region,
      causes: elected,
    };
  const question = t('Why does {store} hear from no leader?', { store });
  if (leader === undefined) return { ...regionTopic(asked, region, answer), question, region };
  const effect = t('no heartbeat from {leader} gets through', { leader: nodeName(leader) });
  return { question, answer, effect, causes: ofKind(causes, 'action') };
}

function regionTopic(asked: Asked, region: RegionId, answer: Root): Topic {
  const store = leaderOf(asked.world, region)?.store;
  if (store === undefined) {
    const [gap] = leaderGaps(asked, region, { from: asked.world.at, to: asked.world.at + 1 });
    const question = t('Why does Region {region} have no leader?', { region });
    if (gap === undefined) return { question, answer };
    const plain =
      gap.leader === null ? t('No store has won the Region’s first election yet') : undefined;
    const causes = gap.leader === null ? [] : answer.because();
    return { question, answer, causes, plain, since: gap.from, effect: gapEffect(asked, gap) };
  }
  const causes = answer.because();
  const holdUps = [
    ...holdUpsOf(asked, { store, region }, causes),
    ...outages(asked, store, present(asked)),
  ];
  if (holdUps.length > 0) {
    const orElse = t('no other store has taken over yet');
    return {
      question: t('Why is Region {region} held up?', { region }),
      answer,
      causes: holdUps,
      effect: waitWords(holdUps),
      orElse,
    };
  }
  return {
    question: t('Why does {store} lead Region {region}?', { store: nodeName(store), region }),
    answer,
  };
}

function voteTopic({ world }: Asked, member: Member, answer: Root): Topic {
  const store = nodeName(member.store);
  const event = answer.record?.event;
  const topic = { answer, isDecided: true, region: member.region };
  if (event?.type !== 'raft/voted' && event?.type !== 'raft/vote-ignored')
    return { ...topic, question: t('Why has {store} not voted?', { store }) };
  const candidate = peerName(world, member.region, event.candidate);
  return event.type === 'raft/voted' && event.granted
    ? {
        ...topic,
        question: t('Why did {store} vote for {candidate}?', { store, candidate }),
        effect: t('{store} voted for {candidate}', { store, candidate }),
      }
    : {
        ...topic,
        question: t('Why did {store} not vote for {candidate}?', { store, candidate }),
        effect: t('{store} did not vote for {candidate}', { store, candidate }),
      };
}

function entryTopic({ world }: Asked, region: RegionId, index: number, answer: Root): Topic {
  const causes = answer.because();
  const lost = ofKind(causes, 'lost-entry');
  if (lost.length > 0)
    return { question: t('Why was entry {index} lost?', { index }), answer, causes: lost };
  const appended = ofKind(causes, 'appended');
  const ends = ofKind(causes, 'committed');
  const replicas = replicasOf(world, region);
  if (replicas.every(({ log }) => log.lastIndex < index))
    return { question: t('Why is there no entry {index}?', { index }), answer, isDecided: true };
  if (replicas.every(({ commit }) => commit < index))
    return {
      question: t('Why is entry {index} not committed?', { index }),
      answer,
      causes: causes.filter(({ kind }) => kind !== 'appended'),
      effect: waitWords(ofKind(causes, 'no-majority')),
      since: appended[0]?.record.at,
      orElse: t('entry {index} cannot be committed', { index }),
      plain:
        answer.record === null && leaderOf(world, region) !== null
          ? t(
              'Nothing has gone wrong so far: entry {index} is not on a majority of the disks yet',
              { index },
            )
          : undefined,
    };
  const [committed] = ends;
  if (committed === undefined || appended[0]?.record.event.type !== 'raftstore/proposed')
    return {
      question: t('Why is entry {index} in the log?', { index }),
      answer,
      causes: appended,
      ends,
    };
  const isForced =
    committed.record.event.type === 'raft/committed' && committed.record.event.by === 'force';
  const effect = t('{store} committed it once a majority had it on disk', {
    store: nodeName(committed.record.id.node),
  });
  return {
    question: t('Why is entry {index} committed?', { index }),
    answer,
    causes: appended,
    ends,
    effect,
    isDecided: isForced,
  };
}

function linkTopic({ world }: Asked, way: { from: NodeId; to: NodeId }, answer: Root): Topic {
  const from = nameIn(world, way.from);
  const to = nameIn(world, way.to);
  if (world.links[linkKey(way.from, way.to)]?.cut === true) {
    const effect = t('no message gets from {from} to {to}', { from, to });
    return {
      question: t('Why is the link from {from} to {to} cut?', { from, to }),
      answer,
      effect,
    };
  }
  return answer.because().length > 0
    ? {
        question: t('Why is the link from {from} to {to} impaired?', { from, to }),
        answer,
        orElse: t('that is still in force'),
      }
    : {
        question: t('What is wrong with the link from {from} to {to}?', { from, to }),
        answer,
        plain: t('Nothing is wrong: the link is open'),
      };
}
