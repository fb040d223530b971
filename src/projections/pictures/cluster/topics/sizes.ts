// Adapts the cluster picture to lessons about Region sizes: how full each is, and which boundaries each node knows.

import { t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Region } from '../../../../tikv/raftstore/region.ts';
import type { World } from '../../../state/world.ts';
import { type TileModel, withTiles } from '../cards.ts';
import { saying, type ClientCard, type ClientStep } from '../parts.ts';
import { rangeNames } from '../ranges.ts';
import type { PictureTopic } from './topic.ts';

const MAX_CACHED = 5;

const cachedBy = ({ clients }: World, client: NodeId): Region[] =>
  Object.values(clients[client]?.cache ?? {})
    .map(({ region }) => region)
    .toSorted((a, b) => (a.startKey < b.startKey ? -1 : 1));

const isStale = ({ regions }: World, { id, epoch }: Region): boolean =>
  regions[id]?.region.epoch.version !== epoch.version;

/** Makes a client's card show its Region cache (called its “map” in the UI) instead of its request. */
function withRegionCache(world: World, card: ClientCard): ClientCard {
  const cached = cachedBy(world, card.node);
  if (card.status !== 'up') return card;
  const steps = cached.slice(-MAX_CACHED).map((region): ClientStep => {
    const { id } = region;
    return {
      words: t('Region {id}: {keys}', { id, keys: rangeNames(region)[0] ?? '' }),
      shortWords: t('Region {id}', { id }),
      state: isStale(world, region) ? 'running' : 'done',
    };
  });
  const caption = cached.some((region) => isStale(world, region))
    ? saying(t('has an outdated map'), t('outdated map'))
    : saying(
        t('has {count, plural, =0 {no Region} one {# Region} other {# Regions}} in its map', {
          count: cached.length,
        }),
        ...(cached.length > 0 ? [t('its map')] : []),
      );
  return { ...card, ...caption, phase: undefined, steps, waits: [], startTs: null };
}

/** The variant for students who have not learned about a client's Region cache yet. */
export const SIZES_WITHOUT_MAPS: PictureTopic = {
  name: 'sizes',
  heading: () => ({ title: t('Regions and their sizes'), about: t('each tile is one key') }),
  cards(_world, _now, { ranges, cards }) {
    // Show a key only once some replica has applied it, so that the keys on screen match the Region's size.
    const all = cards.flatMap(({ parts }) => parts.flatMap(({ tiles }) => tiles));
    const applied = new Set(all.flatMap(({ bound, value }) => (value === null ? [] : bound)));
    const counted = (tile: TileModel): TileModel | [] => (applied.has(tile.bound) ? tile : []);
    return { ranges, cards: cards.map((card) => withTiles(card, counted)) };
  },
};

export const SIZES: PictureTopic = {
  ...SIZES_WITHOUT_MAPS,
  overview: (world, usual) => ({
    ...usual,
    clients: usual.clients.map((card) => withRegionCache(world, card)),
  }),
};
