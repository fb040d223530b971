// What the opening page says about a cluster, and the one thing that it suggests.

import { assertNever, must } from '../../../base/assert.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { availabilityOf, type Availability } from '../../../projections/status/availability.ts';
import { isAlive, storesOf, termSpans } from '../../../projections/cluster/questions.ts';
import { mapRegions, type MappedRegion } from '../../../projections/cluster/region-map.ts';
import { regionStatus } from '../../../projections/status/region-status.ts';
import { storeStatus } from '../../../projections/cluster/store-status.ts';
import { capital, counted, nodeName, nodeNames } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  absentSentence,
  impairedSentence,
  missingVoters,
  troubleSentence,
  troubleWords,
} from '../../../projections/status/outage-words.ts';
import type { Command } from '../../../sim/command.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { sameDataHeadline } from '../../../projections/narrator/same-data.ts';
import { killLeaderLabel, type NextLabel } from './opening-words.ts';

interface Suggestion extends NextLabel {
  /** Null opens the first lesson. */
  readonly command: Command | null;
}

interface Visit {
  readonly head: string;
  readonly say: string | null;
  readonly next: Suggestion | null;
  /** A store that is down, which a second button offers to restart. */
  readonly back: NodeId | null;
}

const headline = (head: string): Visit => ({ head, say: null, next: null, back: null });

/** A count at the beginning of a sentence. */
const opening = (count: number): string => capital(counted(count));

const lesson = (): Suggestion => ({
  icon: 'book',
  words: t('Find out why'),
  under: t('4-minute lesson'),
  command: null,
});

const kill = (node: NodeId, label: NextLabel): Suggestion => ({
  ...label,
  command: { type: 'kill', node },
});

/** It is also shown for a cluster that was imported or changed under All tools, so it assumes nothing. */
export function plainVisit(world: World, _now: Micros, id: RegionId): Visit {
  const regions = mapRegions(world);
  // A Region that has stopped is the news, even if the picture shows another one.
  const outages = regions.flatMap((region) => {
    const status = regionStatus(world, region.id);
    return status.kind === 'no-majority' ? status.availability : [];
  });
  const status = regionStatus(world, id);
  if (status.kind === 'no-majority' || outages.length > 0) return stopped(world, outages);
  const availabilities = regions.map((region) => availabilityOf(world, region));
  const missing = missingVoters(world, availabilities);
  const trouble = missing.length === 0 ? null : troubleSentence(world, missing);
  switch (status.kind) {
    case 'starting':
    case 'leaderless':
      return headline(trouble ?? t('There is no leader yet.'));
    case 'absent':
      return headline(absentSentence(id, status));
    case 'forced':
      return headline(t('An unsafe recovery is under way.'));
    case 'electing':
      if (trouble !== null) return headline(trouble);
      return headline(
        status.leader === null
          ? t('There is no leader yet.')
          : t('The stores are electing a new leader.'),
      );
    case 'impaired':
      return headline(
        trouble !== null && missing.includes(status.leader.store)
          ? trouble
          : impairedSentence(status),
      );
    case 'rivals':
    case 'led': {
      const own = must(
        availabilities.find(({ region }) => region.id === id),
        'a Region that has a leader',
      );
      const leader = status.leader.store;
      return trouble === null
        ? healthy(world, own.region, leader)
        : weakened(world, own, leader, missing);
    }
  }
  return assertNever(status);
}

/** The Region has a working leader, although the cluster is missing some voters. */
function weakened(
  world: World,
  { region, working, voters }: Availability,
  leader: NodeId,
  missing: readonly NodeId[],
): Visit {
  const isOnlyRegion = mapRegions(world).length === 1;
  const back = missing.find((node) => storeStatus(world, node).kind === 'down') ?? null;
  const before = termSpans(world, region.id).findLast(
    (span) => span.leader !== null && span.leader !== leader,
  )?.leader;
  // With a rule turned off, a new leader may lack a confirmed write.
  if (isOnlyRegion && world.broken.length === 0 && before && missing.includes(before)) {
    const say = t('{stores} still have everything, and {leader} has taken over.', {
      stores: nodeNames(working),
      leader: nodeName(leader),
    });
    return { head: t('Nothing is lost.'), say, next: lesson(), back };
  }
  const trouble = troubleSentence(world, missing);
  const say = isOnlyRegion
    ? t('Nobody has to wait: {working} of {voters} are enough.', {
        working: counted(working.length),
        voters: counted(voters.length),
      })
    : t('Every Region still has a majority.');
  if (back === null)
    return {
      head: t('The cluster still works.'),
      say: paragraph([trouble, say]),
      next: firstRepair(world, missing),
      back,
    };
  const next = kill(leader, {
    icon: 'kill',
    words: t('Kill the leader too'),
    under: t('See what happens then'),
  });
  return { head: trouble, say, next, back };
}

function stopped(world: World, outages: readonly Availability[]): Visit {
  const [first] = outages;
  const missing = missingVoters(world, outages);
  const next = firstRepair(world, missing);
  const isOnlyRegion = mapRegions(world).length === 1;
  if (isOnlyRegion && missing.every((node) => !isAlive(world, node))) {
    const head = t('{down} of {voters} {count, plural, one {is} other {are}} down.', {
      down: opening(missing.length),
      voters: counted(first?.voters.length ?? 0),
      count: missing.length,
    });
    return { head, say: t('Nothing can be read or written.'), next, back: null };
  }
  const head = isOnlyRegion
    ? t('The cluster has stopped.')
    : t(
        '{count, plural, one {Region {region} has stopped.} other {{number} Regions have stopped.}}',
        { count: outages.length, region: first?.region.id ?? 0, number: opening(outages.length) },
      );
  const say = t('{trouble}, which leaves no majority.', { trouble: troubleWords(world, missing) });
  return { head, say, next, back: null };
}

/** The first thing that brings one of these stores back. Null if nothing can. */
const firstRepair = (world: World, missing: readonly NodeId[]): Suggestion | null =>
  missing.flatMap((node) => repairOf(world, node) ?? [])[0] ?? null;

function repairOf(world: World, node: NodeId): Suggestion | null {
  const words = t('Bring {store} back', { store: nodeName(node) });
  const status = storeStatus(world, node);
  switch (status.kind) {
    case 'destroyed':
      return null;
    case 'down':
      return {
        icon: 'restart',
        words,
        under: t('Its disk still has everything'),
        command: { type: 'restart', node },
      };
    case 'paused':
      return {
        icon: 'play',
        words,
        under: t('Let it run again'),
        command: { type: 'resume', node },
      };
    case 'disk-trouble':
      return {
        icon: 'disk',
        words,
        under: t('Repair its disk'),
        command: { type: 'disk', node, fault: { type: 'none' } },
      };
    // A store that works can be missing only because some of its links are cut.
    case 'cut-off':
    case 'retiring':
    case 'retired':
    case 'running':
      return {
        icon: 'heal',
        words,
        under: t('Heal the network'),
        command: { type: 'heal', node: null },
      };
  }
  return assertNever(status);
}

function healthy(world: World, { stores: holders }: MappedRegion, leader: NodeId): Visit {
  const stores = storesOf(world).length;
  const regions = mapRegions(world);
  const next = kill(leader, killLeaderLabel());
  if (regions.length > 1) {
    const count = new Set(regions.flatMap((region) => region.stores)).size;
    const head = t(
      '{count, plural, one {One computer keeps {regions} Regions.} other {{number} computers share {regions} Regions.}}',
      { count, number: opening(count), regions: counted(regions.length) },
    );
    const say = t('Each Region is a range of keys.');
    return { head, say, next, back: null };
  }
  const wasKilled = world.timeline.faults.some(
    ({ command }) => command.type === 'kill' && holders.includes(command.node),
  );
  const count = holders.length;
  if (wasKilled && count > 1 && count === stores) {
    const say = t('They follow {leader} now.', { leader: nodeName(leader) });
    return { head: t('All computers are back.'), say, next: lesson(), back: null };
  }
  const number = opening(count);
  const head =
    count === stores
      ? sameDataHeadline(count)
      : t(
          '{count, plural, one {One of {stores} computers keeps all the data.} other {{number} of {stores} computers keep the same data.}}',
          { count, number, stores: counted(stores) },
        );
  return { head, say: null, next, back: null };
}
