// The moment of a Region for somebody who knows nothing yet: who leads, who asks, and what that means. No terms, no indexes.

import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { votersWho, votesOf } from '../facts/vote.ts';
import { hasWrite, recentWrites } from '../facts/writes.ts';
import {
  canDecide,
  candidatesOf,
  hasManyRegions,
  isAlive,
  leaderOf,
  leadersOf,
  replicasOf,
  votingReplicas,
} from '../facts/questions.ts';
import type { Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { duration, nodeName, nodeNames, shown } from '../state/format.ts';
import { shortfallsOf } from '../facts/availability.ts';
import { missingVoters, troubleWords } from './outage-words.ts';
import { neededWords } from './quorum-words.ts';

export interface PlainMoment {
  readonly title: string;
  readonly lines: readonly string[];
}

const COUNT = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven'];
const count = (n: number): string => COUNT[n] ?? `${n}`;

export function plainMoment(world: World, region: RegionId): PlainMoment {
  if (replicasOf(world, region).length === 0)
    return { title: 'Starting', lines: ['The stores are finding each other.'] };
  const [leader, ...older] = leadersOf(world, region);
  const candidate = candidatesOf(world, region)[0];
  const voters = votingReplicas(world, region);
  const up = voters.filter(({ store }) => isAlive(world, store));
  if (!canDecide(world, region, (store) => isAlive(world, store)))
    return {
      title: 'Nobody can read or write',
      lines: [
        `${count(voters.length - up.length)} of ${count(voters.length).toLowerCase()} stores are down.`,
      ],
    };
  const stopped = shortfallsOf(world).stopped.filter((each) => each.region.id === region);
  if (stopped.length > 0)
    return {
      title: 'No majority',
      lines: [`${troubleWords(world, missingVoters(world, stopped))}.`],
    };
  if (leader !== undefined && older.length > 0)
    return {
      title: `${nodeName(leader.store)} is the new leader`,
      lines: [`${nodeNames(older.map(({ store }) => store))} does not know yet.`],
    };
  if (candidate !== undefined && leaderOf(world, region) === null) {
    const me = nodeName(candidate.store);
    const has = votersWho(votesOf(world, candidate) ?? [], 'has').length;
    const needed = neededWords(candidate.campaign?.majorities ?? []);
    const lacks = lackedBy(world, candidate);
    return {
      title: `${me} asks for votes`,
      lines: [
        `It has ${has} and needs ${needed}.`,
        ...(lacks === null ? [] : [`It does not have ${lacks}.`]),
      ],
    };
  }
  if (leader === undefined) {
    const names = nodeNames(up.map(({ store }) => store));
    return { title: 'No leader', lines: [`${names} will ask`, 'each other for a vote.'] };
  }
  const replaced = replacedBy(world, region, leader.store);
  const lacked = lackedBy(world, leader);
  if (replaced !== null)
    return {
      title: `${nodeName(leader.store)} is the new leader`,
      lines: [
        lacked !== null
          ? `It does not have ${lacked}.`
          : `It took ${duration(replaced.took)} to replace ${nodeName(replaced.store)}.`,
      ],
    };
  return {
    title: `${nodeName(leader.store)} is the leader`,
    lines: [
      hasManyRegions(world) ? `It takes each write to Region ${region}` : 'It takes every write',
      'and copies it to the others.',
    ],
  };
}

/** The newest write that others have and this replica lacks: why it may be refused. */
function lackedBy(world: World, replica: Replica): string | null {
  const lacked = recentWrites(world, replica.region, 3).findLast(
    (write) => hasWrite(world, replica, write) === 'no',
  );
  return lacked === undefined ? null : shown(lacked.key);
}

/** The leader before this one, where it died and is still down, and how long nobody led. */
function replacedBy(
  world: World,
  region: RegionId,
  leader: NodeId,
): { store: NodeId; took: number } | null {
  const spans = (world.timeline.terms[region] ?? []).filter((span) => span.leader !== null);
  const [before, now] = spans.slice(-2);
  if (now?.leader !== leader || !before?.leader || before.leader === leader) return null;
  if (before.leaderTo === null || now.leaderFrom === null || isAlive(world, before.leader))
    return null;
  return { store: before.leader, took: now.leaderFrom - before.leaderTo };
}
