// Readers ask the leader. Where a transaction is the subject, the same words on every follower would bury what it says.

import { withTiles, type Card, type OpenRows, type Tile } from './cards.ts';

/** A follower keeps its own value and lock, and says only why it differs from the leader. */
const quiet = (tile: Tile): Tile => ({
  ...tile,
  isQuiet: true,
  role: [],
  news: tile.isBehind ? tile.news : [],
});

export function withQuietCopies({ rows, cards }: OpenRows): OpenRows {
  const isCopy = ({ status, region }: Card): boolean =>
    status === 'follower' && cards.some((it) => it.region === region && it.status === 'leader');
  return { rows, cards: cards.map((card) => (isCopy(card) ? withTiles(card, quiet) : card)) };
}
