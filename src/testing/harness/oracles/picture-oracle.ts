// Compares the model of the cluster picture with the stores' actual state, at many moments of a recording. The expected
// values come from the engine's memory and disks, and never from a projection.

import { group } from 'd3';
import { cardsOf, timeLeft, type DrawnRange } from '../../../projections/pictures/cluster/cards.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Recording } from '../../../sim/recording.ts';
import { PictureFindings } from './picture-findings.ts';
import { compareLocks, compareMeter, KeyComparison } from './picture-key-oracle.ts';
import {
  isDiskCertain,
  visitMoments,
  type DrawnCard,
  type Moment,
  type SeenCard,
} from './picture-moments.ts';
import { compareGroup, compareReplica } from './picture-raft-oracle.ts';

export interface PictureModel {
  readonly ranges: readonly DrawnRange[];
  readonly cards: readonly DrawnCard[];
}

/** Every card shows all of its keys, and as many log cells as the widest card has. */
export function pictureModelOf(world: World): PictureModel {
  const { ranges, cards } = cardsOf(world, world.at, {
    capacityOf: () => ({ tiles: Infinity, cells: 24 }),
    chosen: [],
    inUse: [],
    detail: 'usual',
  });
  return {
    ranges,
    cards: cards.map((card) => {
      const replica = world.replicas[card.store]![card.region]!;
      return { ...card, rim: timeLeft(world, replica, world.at, true) };
    }),
  };
}

/**
 * Returns null for a replica without data, and for one that is installing a snapshot or merging. Its memory is then ahead
 * of the disk, which the picture follows.
 */
function seenCard({ stores }: Moment, card: DrawnCard): SeenCard | null {
  const seen = stores.find(({ store }) => store === card.store);
  const real = seen?.replicas.get(card.region);
  if (!seen || !real?.range || real.isInstalling || seen.leaving.includes(card.region)) return null;
  return { card, seen, log: real.log };
}

export function compareMoment(found: PictureFindings, moment: Moment, model: PictureModel): void {
  const { world, stores, isScrubbed } = moment;
  found.count(isScrubbed ? 'moments while scrubbing backward' : 'moments');
  found.when = `record ${world.records}${isScrubbed ? ', scrubbing backward' : ''}`;
  new KeyComparison(found, moment).compare(model.cards);
  for (const [region, cards] of group(model.cards, (card) => card.region)) {
    const members = cards.flatMap((card) => seenCard(moment, card) ?? []);
    for (const member of members) {
      found.where = `${member.card.store}${member.seen.hasPower ? '' : ' (down)'} r${region}`;
      compareReplica(found, moment, member);
      compareLocks(found, moment, member);
    }
    const column = model.ranges.findLast((range) => range.region === region);
    const holders = stores.filter(({ replicas }) => replicas.has(region));
    const isAllKnown =
      members.length === cards.length &&
      holders.every((it) => isDiskCertain(it) && members.some(({ seen }) => seen === it));
    if (column === undefined || !isAllKnown) found.count('groups passed over');
    else {
      found.where = `r${region}`;
      compareMeter(found, moment, column, members);
      // A destroyed store has no state left to read, but what it had committed still counts for its column.
      const hasLostStore = Object.values(world.nodes).some(
        ({ id, status }) => status === 'destroyed' && world.replicas[id]?.[region] !== undefined,
      );
      if (hasLostStore) found.count('groups with a destroyed store');
      else compareGroup(found, column, members);
    }
  }
}

/** `perMillion` is the chance of a comparison after each batch of records. Comparing stops once one fails. */
export async function comparePicture(
  recording: Recording,
  perMillion = 40_000,
): Promise<PictureFindings> {
  const found = new PictureFindings();
  await visitMoments(recording, perMillion, (moment) => {
    compareMoment(found, moment, pictureModelOf(moment.world));
    return found.faults.length === 0;
  });
  return found;
}
