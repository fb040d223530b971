// Places the replicas' cards and their keys' tiles where the grid's rows and columns cross.

import type { CardModel, RangeCards } from '../../../../projections/pictures/cluster/cards.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { boxIn, clamp, idOf, type Layout, type PicturePlan } from '../layout/layout.ts';
import { favoredTiles, smallTiles, TILE_GAP, tileGrid } from '../layout/tiles-layout.ts';
import { cardSpace, LOWEST_TILE, ROW_INSET, type CardSpace } from './card-space.ts';
import { expectsNote, notePlace } from './note-place.ts';

/** The widest tile, since one that filled a wide card would look like a part of the card. */
const WIDEST_TILE = { usual: 170, favored: 280 };

/** The tiles' area. It gives up some height to a tag on the card's lower edge. */
function dataOf(layout: Layout, card: CardModel, { data, note, lines }: CardSpace): Box {
  const isBelow = note.kind === 'tag' && note.y > data.y;
  if (!isBelow || !expectsNote(layout, card) || notePlace(layout, card).kind !== 'tag') return data;
  const lowest = lines * (LOWEST_TILE + TILE_GAP) - TILE_GAP;
  return { ...data, height: clamp(lowest, note.y - data.y - 1, data.height) };
}

export function layOutGrid(plan: PicturePlan, { ranges, cards }: RangeCards): Layout {
  const boxes = new Map(plan.boxes);
  const layout = { plan, ranges, cards, boxes };
  const spaces = new Map(ranges.map(({ startKey }) => [startKey, cardSpace(plan, startKey)]));
  const widest = plan.favorsKeys ? WIDEST_TILE.favored : WIDEST_TILE.usual;
  for (const card of cards) {
    const { store, parts } = card;
    const y = boxIn(boxes, store).y + ROW_INSET;
    let left = Infinity;
    for (const { range, tiles } of parts) {
      const space = spaces.get(range);
      if (space === undefined) continue;
      const { x, width, height, perLine, lines } = space;
      const data = dataOf(layout, card, space);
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
  return layout;
}
