// The status of a Region for a beginner: who leads, who asks for votes, and what that means. It names no terms or indexes.

import { assertNever } from '../../../base/assert.ts';
import { t } from '../../../language/translate.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import {
  canDecide,
  hasManyRegions,
  isAlive,
  termSpans,
  votingReplicas,
} from '../cluster/questions.ts';
import {
  lastLeadership,
  regionStatus,
  type Candidate,
  type Impairment,
  type StatusOfKind,
} from './region-status.ts';
import { canServe } from '../cluster/store-status.ts';
import { freshEntry } from '../raft/fresh-write.ts';
import { votersWho, votesOf, tieBefore } from '../raft/vote.ts';
import { hasWrite, recentWrites } from '../raft/writes.ts';
import { capital, counted, duration, nodeName, nodeNames, shown } from '../../state/format.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { absentSentence, forcedSentence, missingVoters, troubleSentence } from './outage-words.ts';
import { neededWords } from '../raft/quorum-words.ts';

export interface PlainMoment {
  readonly title: string;
  /** The view wraps them. */
  readonly sentences: readonly string[];
}

const plain = (title: string, ...sentences: (string | null)[]): PlainMoment => ({
  title,
  sentences: sentences.filter((sentence) => sentence !== null),
});

export function plainMoment(world: World, region: RegionId): PlainMoment {
  const status = regionStatus(world, region);
  switch (status.kind) {
    case 'starting':
      return plain(t('Starting'), t('The stores are finding each other.'));
    case 'absent':
      return plain(t('No Region'), absentSentence(region, status));
    case 'forced': {
      const store = nodeName(status.leader.store);
      return plain(t('{store} leads by force', { store }), forcedSentence());
    }
    case 'no-majority':
      return noMajority(world, status);
    case 'electing':
      return electing(world, status.candidates[0]);
    case 'leaderless':
      return leaderless(world, region);
    case 'impaired':
      return IMPAIRED[status.impairment](nodeName(status.leader.store));
    case 'rivals':
      return rivals(status);
    case 'led':
      return led(world, status.leader);
  }
  return assertNever(status);
}

function noMajority(world: World, status: StatusOfKind<'no-majority'>): PlainMoment {
  const { availability, alive, tooFewAlive } = status;
  if (!tooFewAlive)
    return plain(t('No majority'), troubleSentence(world, missingVoters(world, [availability])));
  const voters = availability.voters.length;
  const count = voters - alive.length;
  return plain(
    t('Nobody can read or write'),
    voters === 1
      ? t('The only store is down.')
      : t('{down} of {voters} stores {count, plural, one {is} other {are}} down.', {
          down: capital(counted(count)),
          voters: counted(voters),
          count,
        }),
  );
}

const electing = (world: World, candidate: Candidate): PlainMoment =>
  plain(
    t('{store} asks for votes', { store: nodeName(candidate.store) }),
    t('It has {count} and needs {needed}.', {
      count: votersWho(votesOf(world, candidate) ?? [], 'has').length,
      needed: neededWords(candidate.campaign.majorities),
    }),
    lackedWriteSentence(world, candidate),
  );

function leaderless(world: World, region: RegionId): PlainMoment {
  const voters = votingReplicas(world, region)
    .map(({ store }) => store)
    .filter((store) => canServe(world, store));
  const title = t('There is no leader');
  if (voters.length === 0) return plain(title);
  const stores = nodeNames(voters);
  const count = voters.length;
  const last = lastLeadership(world, region)?.store;
  const isExpected = voters.every((store) => world.replicas[store]?.[region]?.leader === last);
  return plain(
    title,
    last !== undefined && isExpected
      ? t(
          '{stores} {count, plural, one {is} other {are}} still waiting for a heartbeat from {leader}.',
          { stores, count, leader: nodeName(last) },
        )
      : t(
          '{count, plural, one {{stores} will ask for votes.} other {{stores} will ask each other for a vote.}}',
          { stores, count },
        ),
  );
}

/** Which stores have the write of the newest command, and why that is enough. It is empty unless that write is committed. */
export function freshWriteSentences(world: World, region: RegionId): string[] {
  const entry = freshEntry(world, region);
  if (entry === null || regionStatus(world, region).kind !== 'led') return [];
  const voters = votingReplicas(world, region);
  const holders = voters
    .filter((replica) => hasWrite(world, replica, { entry }) === 'yes')
    .map(({ store }) => store);
  if (!canDecide(world, region, (store) => holders.includes(store))) return [];
  const count = holders.length;
  const who = t('{stores} {count, plural, one {has} other {have}} the new write.', {
    stores: nodeNames(holders),
    count,
  });
  if (count === voters.length) return [who];
  return [
    who,
    t('{holders} of {voters} are a majority.', {
      holders: capital(counted(count)),
      voters: counted(voters.length),
    }),
  ];
}

const IMPAIRED: Readonly<Record<Impairment, (store: string) => PlainMoment>> = {
  paused: (store) =>
    plain(
      t('{store} is paused', { store }),
      t('It is still the leader, but it answers no requests.'),
    ),
  'cut-off': (store) =>
    plain(
      t('{store} is cut off', { store }),
      t('It is still the leader, but it cannot finish a write.'),
    ),
  'disk-stuck': (store) =>
    plain(
      t('{store}’s disk is stuck', { store }),
      t('It is still the leader, but it cannot save a write.'),
    ),
  'disk-full': (store) =>
    plain(
      t('{store}’s disk is full', { store }),
      t('It is still the leader, but it refuses new writes.'),
    ),
  'disk-almost-full': (store) =>
    plain(
      t('{store} is low on space', { store }),
      t('It is still the leader, but it refuses new writes.'),
    ),
};

const newLeaderTitle = ({ store }: Replica): string =>
  t('{store} is the new leader', { store: nodeName(store) });

function rivals({ leader, rivals: others, isSameTerm }: StatusOfKind<'rivals'>): PlainMoment {
  if (isSameTerm) {
    const stores = nodeNames([leader.store, others[0].store]);
    return plain(t('Two leaders'), t('{stores} won the same election.', { stores }));
  }
  return plain(
    newLeaderTitle(leader),
    t('{stores} {count, plural, one {does} other {do}} not know yet.', {
      stores: nodeNames(others.map(({ store }) => store)),
      count: others.length,
    }),
  );
}

function led(world: World, leader: Replica): PlainMoment {
  const { region, mergingInto } = leader;
  const replaced = replacedLeader(world, leader);
  if (replaced !== null)
    return plain(
      newLeaderTitle(leader),
      lackedWriteSentence(world, leader) ??
        t(
          'It took {time} to replace {store}{isTied, select, true {, after an election that nobody won} other {}}.',
          {
            isTied: tieBefore(world, region, leader.term) !== null,
            time: duration(replaced.took),
            store: nodeName(replaced.store),
          },
        ),
    );
  const title = t('{store} is the leader', { store: nodeName(leader.store) });
  if (mergingInto !== undefined)
    return plain(title, t('Writes wait while Region {region} is merging.', { region }));
  return plain(
    title,
    hasManyRegions(world)
      ? t('It takes each write to Region {region} and copies it to the others.', { region })
      : t('It takes every write and copies it to the others.'),
  );
}

/** Names the newest write that others have and this replica lacks, because that is why they may refuse it their votes. */
function lackedWriteSentence(world: World, replica: Replica): string | null {
  const lacked = recentWrites(world, replica.region, 3).findLast(
    (write) => hasWrite(world, replica, write) === 'no',
  );
  return lacked === undefined ? null : t('It does not have {key}.', { key: shown(lacked.key) });
}

/** The previous leader, if it died and is still down, and how long the Region had none. */
function replacedLeader(
  world: World,
  { region, store: leader }: Replica,
): { store: NodeId; took: number } | null {
  const spans = termSpans(world, region).filter((span) => span.leader !== null);
  const [before, now] = spans.slice(-2);
  if (now?.leader !== leader || !before?.leader || before.leader === leader) return null;
  if (before.leaderTo === null || now.leaderFrom === null || isAlive(world, before.leader))
    return null;
  return { store: before.leader, took: now.leaderFrom - before.leaderTo };
}
