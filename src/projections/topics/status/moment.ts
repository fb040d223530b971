// The status of one Region in a few words, for the center of the ring and the chip in the title. Both have little room.

import { assertNever } from '../../../base/assert.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import {
  canDecide,
  commitOf,
  isAlive,
  membersIn,
  newestTerm,
  replicasOf,
  votingReplicas,
} from '../cluster/questions.ts';
import {
  lastLeadership,
  regionStatus,
  type Candidate,
  type Impairment,
  type StatusOfKind,
} from './region-status.ts';
import { votersWho, votesOf } from '../raft/vote.ts';
import { duration, nodeName, nodeNames, series } from '../../state/format.ts';
import { entryAt } from '../../state/log-window.ts';
import { majoritiesOf } from '../../state/membership.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import {
  absentSentence,
  forcedSentence,
  impairedSentence,
  missingVoters,
  troubleSentence,
} from './outage-words.ts';
import { neededCount, neededVotes } from '../raft/quorum-words.ts';
import { asSentence } from '../wording/line.ts';

/** A shorter time is not worth a number. */
export const NOTICED: Micros = 10_000;

export type MomentTone = 'calm' | 'election' | 'replication' | 'fault';

export interface Moment {
  /** The center of the ring shows a title of a word or two, and up to two lines of whole sentences. */
  readonly title: string;
  readonly lines: readonly string[];
  /** The chip shows one phrase. */
  readonly chip: string;
  readonly tone: MomentTone;
}

/** What is going on in a Region at the instant `at`, which is not before the newest record. */
export function momentOf(world: World, region: RegionId, at: Micros): Moment {
  const status = regionStatus(world, region);
  switch (status.kind) {
    case 'starting': {
      const lines = [t('The stores are registering with PD.')];
      return { title: t('Starting'), lines, chip: t('starting'), tone: 'calm' };
    }
    case 'absent': {
      const lines = [absentSentence(region, status)];
      return { title: t('No Region'), lines, chip: t('no such Region'), tone: 'calm' };
    }
    case 'forced':
      return forcedMoment(status.leader);
    case 'no-majority':
      return noMajorityMoment(world, status, at);
    case 'electing':
      return electingMoment(world, status, at);
    case 'leaderless':
      return leaderlessMoment(world, region, at);
    case 'impaired':
      return impairedMoment(world, status);
    case 'rivals':
      return rivalsMoment(status, at);
    case 'led':
      return ledMoment(world, status.leader, at);
  }
  return assertNever(status);
}

const termTitle = (term: number): string => t('Term {term}', { term });

const leaderSentence = ({ store }: Replica): string =>
  t('{store} is the leader.', { store: nodeName(store) });

function leaderChip({ store: node, term, since }: Replica, at: Micros): string {
  const store = nodeName(node);
  return at - since < NOTICED
    ? t('{store} leads term {term}', { store, term })
    : t('{store} has led term {term} for {time}', { store, term, time: duration(at - since) });
}

/** `state` is a label, such as `electing`. */
function leaderlessChip(world: World, region: RegionId, at: Micros, state: string): string {
  const time = at - (lastLeadership(world, region)?.endedAt ?? 0);
  return time < NOTICED
    ? t('no leader, {state}', { state })
    : t('no leader for {time}, {state}', { time: duration(time), state });
}

function ledMoment(world: World, leader: Replica, at: Micros): Moment {
  const pending = pendingEntryLine(world, leader);
  return {
    title: termTitle(leader.term),
    lines: [leaderSentence(leader), pending ?? followersLine(world, leader)],
    chip: leaderChip(leader, at),
    tone: pending === null ? 'calm' : 'replication',
  };
}

/** How far the first uncommitted entry has come. Null if the leader has committed its whole log. */
function pendingEntryLine(world: World, leader: Replica): string | null {
  const { region, commit, log, members } = leader;
  if (log.lastIndex <= commit) return null;
  const index = commit + 1;
  const holders = disksWith(world, region, index).map(({ store }) => store);
  const voters = votingReplicas(world, region).length;
  return paragraph([
    holders.length === 0
      ? t('Entry {index} is on no disk yet.', { index })
      : t('Entry {index} is on {count} of {voters} disks.', {
          index,
          count: holders.length,
          voters,
        }),
    canDecide(world, region, (store) => holders.includes(store))
      ? t('{store} does not know yet.', { store: nodeName(leader.store) })
      : t('It needs {needed}.', { needed: neededCount(majoritiesOf(members)) }),
  ]);
}

function followersLine(world: World, { region, commit, log }: Replica): string {
  const lags = replicasOf(world, region)
    .filter((replica) => isAlive(world, replica.store) && replica.log.lastIndex < log.lastIndex)
    .map((replica) =>
      t('{store} is {count} behind', {
        store: nodeName(replica.store),
        count: log.lastIndex - replica.log.lastIndex,
      }),
    );
  return lags.length === 0
    ? t('Entries up to {commit} are committed.', { commit })
    : asSentence(series(lags));
}

/** The voters that have the entry at `index` on disk. If disks hold different entries, the one of the latest term counts. */
function disksWith(world: World, region: RegionId, index: number): Replica[] {
  const holders = votingReplicas(world, region)
    .filter(
      ({ store, persistedIndex }) =>
        persistedIndex >= index && world.nodes[store]?.status !== 'destroyed',
    )
    .map((replica) => ({ replica, term: entryAt(replica.log, index)?.term ?? 0 }));
  const latest = Math.max(0, ...holders.map(({ term }) => term));
  return holders.filter(({ term }) => term === latest).map(({ replica }) => replica);
}

function rivalsMoment({ leader, rivals, isSameTerm }: StatusOfKind<'rivals'>, at: Micros): Moment {
  const stores = nodeNames(rivals.map(({ store }) => store));
  const count = rivals.length;
  const others = isSameTerm
    ? t('{store} leads the same term.', { store: nodeName(rivals[0].store) })
    : t(
        '{count, plural, one {{stores} still thinks it is} other {{stores} still think they are}}, in an older term.',
        { stores, count },
      );
  return {
    title: termTitle(leader.term),
    lines: [leaderSentence(leader), others],
    chip: leaderChip(leader, at),
    tone: 'fault',
  };
}

const IMPAIRED_CHIPS: Readonly<Record<Impairment, (store: string, term: number) => string>> = {
  paused: (store, term) => t('{store}, leader of term {term}, is paused', { store, term }),
  'cut-off': (store, term) => t('{store}, leader of term {term}, is cut off', { store, term }),
  'disk-stuck': (store, term) =>
    t('{store}, leader of term {term}, has a stuck disk', { store, term }),
  'disk-full': (store, term) =>
    t('{store}, leader of term {term}, has a full disk', { store, term }),
  'disk-almost-full': (store, term) =>
    t('{store}, leader of term {term}, has an almost full disk', { store, term }),
};

function impairedMoment(world: World, status: StatusOfKind<'impaired'>): Moment {
  const { leader, impairment } = status;
  const pending = impairment === 'paused' ? null : pendingEntryLine(world, leader);
  return {
    title: termTitle(leader.term),
    lines: [impairedSentence(status), pending].filter((line) => line !== null),
    chip: IMPAIRED_CHIPS[impairment](nodeName(leader.store), leader.term),
    tone: 'fault',
  };
}

function forcedMoment({ store: node, term }: Replica): Moment {
  const store = nodeName(node);
  return {
    title: termTitle(term),
    lines: [t('{store} is the forced leader.', { store }), forcedSentence()],
    chip: t('{store} leads term {term} by force', { store, term }),
    tone: 'fault',
  };
}

function noMajorityMoment(world: World, status: StatusOfKind<'no-majority'>, at: Micros): Moment {
  const { availability, alive, tooFewAlive, leader } = status;
  const { id } = availability.region;
  const cause = tooFewAlive
    ? t('{count} of {voters} stores {count, plural, one {is} other {are}} up. It needs {needed}.', {
        count: alive.length,
        voters: availability.voters.length,
        needed: neededCount(majoritiesOf(membersIn(world, id))),
      })
    : troubleSentence(world, missingVoters(world, [availability]));
  const title = t('No majority');
  if (leader === null) {
    const chip = leaderlessChip(world, id, at, t('no majority'));
    return { title, lines: [cause, t('Reads and writes have to wait.')], chip, tone: 'fault' };
  }
  // Reads are not mentioned, because the leader may still answer them from its lease.
  const stuck = t('{store} leads, but cannot commit.', { store: nodeName(leader.store) });
  const lines = [stuck, pendingEntryLine(world, leader) ?? cause];
  // Stores with full disks still vote and answer their leader.
  const missing = missingVoters(world, [availability]).map((store) => world.nodes[store]);
  const isFull = missing.every((node) => node?.status === 'up' && node.diskFault.type === 'full');
  const full = t('{count} of {voters} disks {count, plural, one {is} other {are}} full', {
    count: missing.length,
    voters: availability.voters.length,
  });
  if (isFull) return { title: t('No room'), lines, chip: full, tone: 'fault' };
  return { title, lines, chip: t('no majority'), tone: 'fault' };
}

function electingMoment(world: World, status: StatusOfKind<'electing'>, at: Micros): Moment {
  const [candidate, ...others] = status.candidates;
  const { store, region, campaign } = candidate;
  const competition =
    others.length === 0
      ? null
      : t('{stores} {count, plural, one {is a candidate} other {are candidates}} too.', {
          stores: nodeNames(others.map((other) => other.store)),
          count: others.length,
        });
  return {
    title: termTitle(campaign.kind === 'pre-vote' ? candidate.term : campaign.term),
    lines: [
      t('{store} needs {votes}.', { store: nodeName(store), votes: neededVotes(campaign) }),
      paragraph([tallySentence(world, candidate), competition]),
    ],
    chip: status.leader === null ? leaderlessChip(world, region, at, t('electing')) : t('electing'),
    tone: 'election',
  };
}

/** `It has 1, 1 more is coming.` A vote counts as coming only if it is really on its way. */
function tallySentence(world: World, candidate: Candidate): string {
  const votes = votesOf(world, candidate) ?? [];
  const coming = votersWho(votes, 'coming').length;
  const refused = votersWho(votes, 'refused');
  const clauses = [
    t('It has {count}', { count: votersWho(votes, 'has').length }),
    coming === 0
      ? null
      : t('{coming, plural, one {# more is coming} other {# more are coming}}', { coming }),
    refused.length === 0 ? null : t('{stores} refused', { stores: nodeNames(refused) }),
  ];
  return asSentence(series(clauses.filter((clause) => clause !== null)));
}

function leaderlessMoment(world: World, region: RegionId, at: Micros): Moment {
  const [first] = votingReplicas(world, region)
    .filter(({ store, sleep }) => world.nodes[store]?.status === 'up' && !sleep.asleep)
    .flatMap(({ store, timer }) => (timer === null ? [] : { store, left: timer.endsAt - at }))
    .toSorted((a, b) => a.left - b.left);
  const next =
    first === undefined || first.left <= 0
      ? t('The stores are waiting.')
      : t('{store} will ask for votes in {time}.', {
          store: nodeName(first.store),
          time: duration(first.left),
        });
  return {
    title: termTitle(newestTerm(world, region)),
    lines: [t('There is no leader.'), next],
    chip: leaderlessChip(world, region, at, t('waiting')),
    tone: 'election',
  };
}

/** The first entry that is not committed yet, and the voters that have it on disk. Null if no disk has it. */
export function unsettled(
  world: World,
  region: RegionId,
): { index: number; disks: Replica[] } | null {
  const index = commitOf(world, region) + 1;
  const disks = disksWith(world, region, index);
  return disks.length === 0 ? null : { index, disks };
}
