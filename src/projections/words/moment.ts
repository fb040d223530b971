// The moment of one Region in a few words: for the center of the ring and the chip in the title. Room is short there.

import type { Micros, RegionId } from '../../tikv/ids.ts';
import type { Campaign, Replica } from '../state/raft.ts';
import {
  candidatesOf,
  commitOf,
  isAlive,
  leaderlessSince,
  leaderOf,
  leadersOf,
  newestTerm,
  membersIn,
  canDecide,
  votingReplicas,
  replicasOf,
} from '../facts/questions.ts';
import { votersWho, votesOf } from '../facts/vote.ts';
import { majoritiesOf } from '../state/membership.ts';
import { entryAt } from '../state/log-window.ts';
import type { World } from '../state/world.ts';
import { neededCount, neededWords } from './quorum-words.ts';
import { duration, nodeName, nodeNames } from '../state/format.ts';

/** A shorter time is not worth a number. */
export const NOTICED: Micros = 10_000;

export type MomentTone = 'calm' | 'election' | 'replication' | 'fault';

export interface Moment {
  /** The centre: a word or two, and up to two short lines. */
  readonly title: string;
  readonly lines: readonly string[];
  /** The chip: one phrase. */
  readonly chip: string;
  readonly tone: MomentTone;
}

/** What is going on in a Region at the instant `at`, which is not before the newest record. */
export function momentOf(world: World, region: RegionId, at: Micros): Moment {
  const replicas = replicasOf(world, region);
  if (replicas.length === 0)
    return {
      title: 'Starting',
      lines: ['The stores are registering with PD.'],
      chip: 'starting',
      tone: 'calm',
    };
  const candidate = candidatesOf(world, region)[0];
  const leader = leaderOf(world, region);
  const asksLater =
    candidate !== undefined && (candidate.campaign?.term ?? 0) > (leader?.term ?? 0);
  if (leader !== null && !(asksLater && candidate.campaign?.kind === 'vote'))
    return leaderMoment(world, leader, at);
  if (candidate !== undefined) return campaignMoment(world, candidate, at);
  return leaderlessMoment(world, region, at);
}

function leaderMoment(world: World, leader: Replica, at: Micros): Moment {
  const me = nodeName(leader.store);
  const title = `Term ${leader.term}`;
  const paused = world.nodes[leader.store]?.status === 'paused';
  const chip = paused
    ? `${me}, leader of term ${leader.term}, is paused`
    : at - leader.since < NOTICED
      ? `${me} leads term ${leader.term}`
      : `${me} has led term ${leader.term} for ${duration(at - leader.since)}`;
  const rivals = leadersOf(world, leader.region).slice(1);
  if (rivals.length > 0) {
    const others = nodeNames(rivals.map(({ store }) => store));
    const still = `${others} still ${rivals.length === 1 ? 'thinks it is' : 'think they are'}`;
    const lines = [`${me} is the leader.`, `${still}, in an older term.`];
    return { title, lines, chip, tone: 'fault' };
  }
  if (paused) return { title, lines: [`${me} is the leader, but paused.`], chip, tone: 'fault' };
  return { title, chip, ...replicationLines(world, leader, me) };
}

function replicationLines(
  world: World,
  leader: Replica,
  me: string,
): Pick<Moment, 'lines' | 'tone'> {
  const { region } = leader;
  const last = leader.log.lastIndex;
  if (last > leader.commit) {
    const from = leader.commit + 1;
    const on = disksWith(world, region, from);
    const voters = votingReplicas(world, region).length;
    const where = on.length === 0 ? 'no disk yet' : `${on.length} of ${voters} disks`;
    const needed = neededCount(majoritiesOf(leader.members));
    const enough = canDecide(world, region, (store) => on.some((each) => each.store === store));
    const next = enough ? `${me} does not know yet.` : `It needs ${needed}.`;
    return {
      lines: [`${me} is the leader.`, `Entry ${from} is on ${where}. ${next}`],
      tone: 'replication',
    };
  }
  const behind = replicasOf(world, region).filter(
    (replica) => isAlive(world, replica.store) && replica.log.lastIndex < last,
  );
  const others = behind.map(
    (replica) => `${nodeName(replica.store)} is ${last - replica.log.lastIndex} behind`,
  );
  const lines = [
    `${me} is the leader.`,
    others.length === 0 ? `Entries up to ${leader.commit} are committed.` : `${others.join(', ')}.`,
  ];
  return { lines, tone: 'calm' };
}

/** The voters that have the entry at `index` on disk. Where disks hold different ones, the one of the latest term counts. */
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

function campaignMoment(world: World, candidate: Replica, at: Micros): Moment {
  const campaign = candidate.campaign as Campaign;
  const me = nodeName(candidate.store);
  const pre = campaign.kind === 'pre-vote';
  const needed = neededWords(campaign.majorities, pre ? 'pre-votes' : 'votes');
  const also = candidatesOf(world, candidate.region).slice(1);
  const rivals =
    also.length === 0
      ? ''
      : ` ${nodeNames(also.map(({ store }) => store))} ${also.length === 1 ? 'is a candidate' : 'are candidates'} too.`;
  return {
    title: `Term ${pre ? candidate.term : campaign.term}`,
    lines: [`${me} needs ${needed}.`, `It has ${tally(world, candidate)}.${rivals}`],
    chip: leaderlessChip(world, candidate.region, at, 'electing'),
    tone: 'election',
  };
}

/** `1, 1 more is coming`: only a vote that is really on its way. */
function tally(world: World, candidate: Replica): string {
  const votes = votesOf(world, candidate) ?? [];
  const coming = votersWho(votes, 'coming').length;
  const refused = votersWho(votes, 'refused');
  return [
    `${votersWho(votes, 'has').length}`,
    ...(coming === 0 ? [] : [`${coming} more ${coming === 1 ? 'is' : 'are'} coming`]),
    ...(refused.length === 0 ? [] : [`${nodeNames(refused)} refused`]),
  ].join(', ');
}

function leaderlessChip(world: World, region: RegionId, at: Micros, doing: string): string {
  const since = leaderlessSince(world, region);
  if (since === null) return doing;
  return `no leader${at - since < NOTICED ? '' : ` for ${duration(at - since)}`}, ${doing}`;
}

function leaderlessMoment(world: World, region: RegionId, at: Micros): Moment {
  const replicas = votingReplicas(world, region);
  const alive = replicas.filter((replica) => isAlive(world, replica.store));
  const title = `Term ${newestTerm(world, region)}`;
  if (!canDecide(world, region, (store) => isAlive(world, store))) {
    const needed = neededCount(majoritiesOf(membersIn(world, region)));
    const up = `${alive.length} of ${replicas.length} stores ${alive.length === 1 ? 'is' : 'are'} up. It needs ${needed}.`;
    return {
      title: 'No majority',
      lines: [up, 'Reads and writes have to wait.'],
      chip: leaderlessChip(world, region, at, 'no majority'),
      tone: 'fault',
    };
  }
  const isUp = (store: string) => world.nodes[store]?.status === 'up';
  const waiting = alive
    .filter(({ store, timer, sleep }) => isUp(store) && timer !== null && !sleep.asleep)
    .toSorted((a, b) => (a.timer?.endsAt ?? 0) - (b.timer?.endsAt ?? 0));
  const first = waiting[0];
  const next =
    first?.timer === null || first === undefined || first.timer.endsAt <= at
      ? 'The stores are waiting.'
      : `${nodeName(first.store)} will ask for votes in ${duration(first.timer.endsAt - at)}.`;
  return {
    title,
    lines: ['There is no leader.', next],
    chip: leaderlessChip(world, region, at, 'waiting'),
    tone: 'election',
  };
}

/** The first entry that is not committed yet, and the voters that have it on disk; null where no disk has it. */
export function unsettled(
  world: World,
  region: RegionId,
): { index: number; disks: Replica[] } | null {
  const index = commitOf(world, region) + 1;
  const disks = disksWith(world, region, index);
  return disks.length === 0 ? null : { index, disks };
}
