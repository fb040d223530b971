// Emphasizes the leaders in pictures about a transaction. Readers ask the leader, and repeating the same text on every
// follower would bury it.

import { withTiles, type CardModel, type OpenRows, type TileModel } from './cards.ts';
import type { Overview } from './stores-overview.ts';

/** A follower keeps its own value and lock, and shows only why it differs from the leader. */
const weak = (tile: TileModel): TileModel => ({
  ...tile,
  emphasis: 'weak',
  role: [],
  news: tile.outcome !== null || tile.state === 'memory' || tile.state === 'disk' ? tile.news : [],
});

const strong = (tile: TileModel): TileModel => ({ ...tile, emphasis: 'strong' });

export function withEmphasis({ rows, cards }: OpenRows): OpenRows {
  const isCopy = ({ status, region }: CardModel): boolean =>
    status === 'follower' && cards.some((it) => it.region === region && it.status === 'leader');
  return { rows, cards: cards.map((card) => withTiles(card, isCopy(card) ? weak : strong)) };
}

/** Narrows the stores that lead no Region, except during an election, when any store may need the width. */
export function favoringLeaders(overview: Overview): Overview {
  const { rows, stripes } = overview;
  const stores = Object.keys(stripes);
  const isLed = rows.every((_, i) => stores.some((store) => stripes[store]?.[i] === 'leader'));
  const minor = stores.filter((store) => !stripes[store]?.includes('leader'));
  return { ...overview, minor: isLed ? minor : [] };
}
