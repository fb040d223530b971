// What the opening page says about a cluster, and the one thing that it suggests.

import { availabilityOf, shortfallsOf } from '../../../projections/facts/availability.ts';
import { isAlive, leaderOf, storesOf, termSpans } from '../../../projections/facts/questions.ts';
import { mapRegions, type MappedRegion } from '../../../projections/facts/region-map.ts';
import { capital, counted, nodeName, nodeNames } from '../../../projections/state/format.ts';
import { missingVoters, troubleWords } from '../../../projections/words/outage-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { IconName } from '../../kit/icon.tsx';

interface Next {
  readonly icon: IconName;
  readonly words: string;
  readonly under: string;
  /** Null: a lesson is opened. */
  readonly command: Command | null;
}

interface Plain {
  readonly head: string;
  readonly say: string | null;
  readonly next: Next | null;
  /** Beside the next thing: what is down can be brought back. */
  readonly back: NodeId | null;
}

const word = (count: number): string => capital(counted(count));
const LESSON: Next = {
  icon: 'book',
  words: 'Find out why',
  under: '4-minute lesson',
  command: null,
};

const kill = (node: NodeId, words: string, under: string): Next => ({
  icon: 'kill',
  words,
  under,
  command: { type: 'kill', node },
});

const QUIET = { say: null, next: null, back: null } as const;

/** It is also shown for a cluster that was imported or changed under All tools, so it assumes nothing. */
export function plainVisit(world: World, _now: Micros, id: RegionId): Plain {
  const regions = mapRegions(world);
  const region = regions.find((each) => each.id === id);
  if (region === undefined) return { ...QUIET, head: 'There is no leader yet.' };
  if (shortfallsOf(world).stopped.length > 0) return stopped(world);
  const { working } = availabilityOf(world, region);
  const missing = missingVoters(
    world,
    regions.map((each) => availabilityOf(world, each)),
  );
  const leader = leaderOf(world, id)?.store;
  const trouble = missing.length === 0 ? null : `${troubleWords(world, missing)}.`;
  if (leader === undefined || !working.includes(leader))
    return { ...QUIET, head: trouble ?? 'There is no leader yet.' };
  if (trouble === null) return healthy(world, region, leader);
  const back = missing.find((node) => world.nodes[node]?.status === 'down') ?? null;
  const before = termSpans(world, id).findLast(
    (span) => span.leader !== null && span.leader !== leader,
  )?.leader;
  // With a rule turned off, a new leader may lack a confirmed write.
  if (regions.length === 1 && world.broken.length === 0 && before && missing.includes(before)) {
    const say = `${nodeNames(working)} still have everything, and ${nodeName(leader)} has taken over.`;
    return { head: 'Nothing is lost.', say, next: LESSON, back };
  }
  const enough = `${counted(working.length)} of ${counted(region.voters.length)} are enough`;
  const say =
    regions.length === 1 ? `Nobody has to wait: ${enough}.` : 'Every Region still has a majority.';
  if (back === null)
    return {
      head: 'The cluster still works.',
      say: `${trouble} ${say}`,
      next: mend(world, missing),
      back,
    };
  return {
    head: trouble,
    say,
    next: kill(leader, 'Kill the leader too', 'See what happens then'),
    back,
  };
}

function stopped(world: World): Plain {
  const regions = shortfallsOf(world).stopped;
  const [first] = regions;
  const missing = missingVoters(world, regions);
  const next = mend(world, missing);
  const isOnlyRegion = mapRegions(world).length === 1;
  if (isOnlyRegion && missing.every((node) => !isAlive(world, node))) {
    const head = `${word(missing.length)} of ${counted(first?.voters.length ?? 0)} ${missing.length === 1 ? 'is' : 'are'} down.`;
    return { head, say: 'Nothing can be read or written.', next, back: null };
  }
  const who =
    regions.length === 1
      ? `Region ${first?.region.id} has`
      : `${word(regions.length)} Regions have`;
  const head = `${isOnlyRegion ? 'The cluster has' : who} stopped.`;
  return {
    head,
    say: `${troubleWords(world, missing)}, which leaves no majority.`,
    next,
    back: null,
  };
}

/** The first thing that brings one of these stores back; null where nothing can. */
function mend(world: World, missing: readonly NodeId[]): Next | null {
  for (const node of missing) {
    const { status, diskFault } = world.nodes[node] ?? {};
    const words = `Bring ${nodeName(node)} back`;
    if (status === 'down')
      return {
        icon: 'restart',
        words,
        under: 'Its disk still has everything',
        command: { type: 'restart', node },
      };
    if (status === 'paused')
      return { icon: 'play', words, under: 'Let it run again', command: { type: 'resume', node } };
    if (status !== 'up') continue;
    return diskFault?.type === 'stuck' || diskFault?.type === 'full'
      ? {
          icon: 'disk',
          words,
          under: 'Repair its disk',
          command: { type: 'disk', node, fault: { type: 'none' } },
        }
      : { icon: 'heal', words, under: 'Heal the network', command: { type: 'heal', node: null } };
  }
  return null;
}

function healthy(world: World, { id, stores: holders }: MappedRegion, leader: NodeId): Plain {
  const stores = storesOf(world);
  const regions = mapRegions(world);
  const next = kill(leader, 'Kill the leader', 'See whether anything is lost');
  if (regions.length > 1) {
    const used = new Set(regions.flatMap((region) => region.stores)).size;
    const who = used === 1 ? 'One computer keeps' : `${word(used)} computers share`;
    const say = `Each Region is a range of keys. The picture shows Region ${id}.`;
    return { head: `${who} ${counted(regions.length)} Regions.`, say, next, back: null };
  }
  const wasKilled = world.timeline.faults.some(
    ({ command }) => command.type === 'kill' && holders.includes(command.node),
  );
  if (wasKilled && holders.length > 1 && holders.length === stores.length)
    return {
      head: 'All computers are back.',
      say: `They follow ${nodeName(leader)} now.`,
      next: LESSON,
      back: null,
    };
  const of = holders.length === stores.length ? '' : ` of ${counted(stores.length)}`;
  const keep =
    holders.length > 1
      ? 'computers keep the same'
      : of === ''
        ? 'computer keeps all the'
        : 'computers keeps all the';
  return { ...QUIET, head: `${word(holders.length)}${of} ${keep} data.`, next };
}
