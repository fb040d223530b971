// Emphasizes the leaders when the cluster diagram shows a transaction. Reads go to the leader, and repeating the same
// text on every follower would only distract from it.

import { withTiles, type CardModel, type OpenRows, type TileModel } from './cards.ts';
import type { Overview } from './stores-overview.ts';

/** De-emphasizes a follower's tile. It keeps its value, its lock, and any notes on why it differs from the leader. */
const weak = (tile: TileModel): TileModel => ({
  ...tile,
  emphasis: 'weak',
  role: [],
  news: tile.outcome !== null || tile.state === 'memory' || tile.state === 'disk' ? tile.news : [],
});

const strong = (tile: TileModel): TileModel => ({ ...tile, emphasis: 'strong' });

export function withEmphasis({ rows, cards }: OpenRows): OpenRows {
  const isFollower = ({ status, region }: CardModel): boolean =>
    status === 'follower' &&
    cards.some((each) => each.region === region && each.status === 'leader');
  return { rows, cards: cards.map((card) => withTiles(card, isFollower(card) ? weak : strong)) };
}

/** Narrows the columns of stores that lead no Region, except during an election, when any store may become the leader. */
export function favoringLeaders(overview: Overview): Overview {
  const { rows, stripes } = overview;
  const stores = Object.keys(stripes);
  const isLed = rows.every((_, i) => stores.some((store) => stripes[store]?.[i] === 'leader'));
  const minor = stores.filter((store) => !stripes[store]?.includes('leader'));
  // A lone Region with both kinds of keys has all the accounts in one row, and a narrow card would hide all but one.
  const isOneRegion =
    rows.length > 1 && rows.every((row) => row.space !== null && row.region === rows[0]?.region);
  return { ...overview, minor: isLed && !isOneRegion ? minor : [] };
}
