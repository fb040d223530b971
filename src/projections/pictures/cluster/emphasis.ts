// Emphasizes the leaders when the cluster diagram shows a transaction. Reads go to the leader, and repeating the same
// text on every follower would only distract from it.

import { withTiles, type CardModel, type RangeCards, type TileModel } from './cards.ts';

/** De-emphasizes a follower's tile. It keeps its value, its lock, and any notes on why it differs from the leader. */
const weak = (tile: TileModel): TileModel => ({
  ...tile,
  emphasis: 'weak',
  role: [],
  news: tile.outcome !== null || tile.state === 'memory' || tile.state === 'disk' ? tile.news : [],
});

const strong = (tile: TileModel): TileModel => ({ ...tile, emphasis: 'strong' });

export function withEmphasis({ ranges, cards }: RangeCards): RangeCards {
  const isFollower = ({ status, region }: CardModel): boolean =>
    status === 'follower' &&
    cards.some((each) => each.region === region && each.status === 'leader');
  return { ranges, cards: cards.map((card) => withTiles(card, isFollower(card) ? weak : strong)) };
}
