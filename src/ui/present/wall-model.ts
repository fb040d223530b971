// What cards show on the wall: the newest writes, or, once there are several Regions, which of them each store has and leads.

import { isAlive } from '../../projections/questions.ts';
import { mapRegions } from '../../projections/region-map.ts';
import { plural } from '../../projections/words/format.ts';
import type { World } from '../../projections/world.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import type { TellerModel } from '../bank/bank-model.ts';
import { cardsModel, type CardsModel, type WriteBox } from '../learn/card-model.ts';

/** More are counted. */
const REGIONS_SHOWN = 3;
/** Characters of a key or value that fit a box. */
const LONGEST = 5;

/** The end of a long key tells more than its beginning. */
const short = (text: string): string =>
  text.length <= LONGEST ? text : `…${text.slice(1 - LONGEST)}`;

export function wallModel(world: World, now: Micros, focus: RegionId): CardsModel {
  const model = cardsModel(world, now, focus);
  const regions = mapRegions(world);
  if (regions.length < 2) {
    const fits = ({ key, value, has }: WriteBox) => ({ key: short(key), value: short(value), has });
    return {
      ...model,
      cards: model.cards.map((card) => ({ ...card, writes: card.writes.map(fits) })),
    };
  }
  const cards = model.cards.map((card) => {
    const runs = isAlive(world, card.node);
    const replicas = regions.map(({ id }) => world.replicas[card.node]?.[id]);
    const leads = replicas.map((replica) => runs && replica?.role === 'leader');
    const [held, led] = [replicas, leads].map((each) => each.filter(Boolean).length);
    const writes = regions.map(({ id }, i) => ({
      key: 'Region',
      value: `${id}`,
      has: leads[i] ? ('leads' as const) : replicas[i] ? ('yes' as const) : ('no' as const),
    }));
    const counts = [
      { key: 'has', value: `${held}`, has: 'yes' as const },
      { key: 'leads', value: `${led}`, has: led ? ('leads' as const) : ('yes' as const) },
    ];
    return {
      ...card,
      // Of several Regions it may lead some and follow others.
      look: runs ? ('follower' as const) : card.look,
      word: runs && !card.paused ? '' : card.word,
      writes: regions.length > REGIONS_SHOWN ? counts : writes,
      asks: null,
      says: `${card.name}${runs ? '' : `, ${card.word}`}: has ${plural(held ?? 0, 'Region')}, leads ${led}`,
    };
  });
  return { ...model, cards, title: plural(regions.length, 'Region'), lines: [] };
}

/** What follows a client's name in one line. Nobody is invited to act: a wall and paper have no buttons. */
export function afterName({ dead, tone, words }: TellerModel): string {
  if (dead) return ' is dead';
  if (tone === 'quiet') return ' is ready';
  return words.startsWith('reads ') ? ` ${words}` : `: transaction ${words}`;
}
