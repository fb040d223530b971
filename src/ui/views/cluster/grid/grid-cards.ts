// Places the replicas' cards and their keys' tiles where the grid's rows and columns cross.

import type { CardModel, RangeCards } from '../../../../projections/pictures/cluster/cards.ts';
import { boxIn, idOf, type Layout, type PicturePlan } from '../layout/layout.ts';
import { favoredTiles, smallTiles, tileGrid } from '../layout/tiles-layout.ts';
import { cardSpace, ROW_INSET, type CardSpace } from './card-space.ts';

/** The widest tile, since one that filled a wide card would look like a part of the card. */
const WIDEST_TILE = { usual: 170, favored: 280 };

/** The space of the column in which a card draws its log: that of its own Region, if it spans several columns. */
export function logSpaceOf({ plan, ranges }: Layout, { parts, region }: CardModel): CardSpace {
  const own = parts.findLast(({ range }) =>
    ranges.some((it) => it.startKey === range && it.region === region),
  );
  return cardSpace(plan, (own ?? parts[0])?.range ?? '');
}

export function layOutGrid(plan: PicturePlan, { ranges, cards }: RangeCards): Layout {
  const boxes = new Map(plan.boxes);
  const spaces = new Map(ranges.map(({ startKey }) => [startKey, cardSpace(plan, startKey)]));
  const widest = plan.favorsKeys ? WIDEST_TILE.favored : WIDEST_TILE.usual;
  for (const card of cards) {
    const { store, parts } = card;
    const y = boxIn(boxes, store).y + ROW_INSET;
    let left = Infinity;
    for (const { range, tiles } of parts) {
      const space = spaces.get(range);
      if (space === undefined) continue;
      const { x, width, height, data, perLine, lines } = space;
      left = Math.min(left, x);
      boxes.set(idOf.card(card), { x: left, y, width: x + width - left, height });
      const area = { ...data, x: x + data.x, y: y + data.y };
      const limit = ranges.find(({ startKey }) => startKey === range)?.fill?.limit ?? 1;
      const filled = { ...area, width: Math.min(area.width, tiles.length * widest) };
      const inLine = Math.max(perLine, Math.ceil(tiles.length / lines));
      const places =
        plan.topic === 'sizes'
          ? smallTiles(area, tiles, lines, limit)
          : plan.favorsKeys && plan.topic === undefined && tiles.length <= inLine
            ? favoredTiles(filled, tiles)
            : tileGrid(filled, tiles.length, inLine);
      places.forEach((place, i) => boxes.set(idOf.tile(store, tiles[i]?.bound ?? ''), place));
    }
  }
  return { plan, ranges, cards, boxes };
}

/** Whether a card's first column already belongs to another Region. */
export const hasYetToSplit = ({ plan }: Layout, { startKey, region }: CardModel): boolean =>
  plan.ranges.some((it) => it.startKey === startKey && it.region !== region);
