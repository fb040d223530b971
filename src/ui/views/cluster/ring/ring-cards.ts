// Divides a large card in the ring between its header and its keys.

import type { RangeCards } from '../../../../projections/pictures/cluster/cards.ts';
import { boundingBox, grown, type Box } from '../../../drawing/geometry.ts';
import {
  boxIn,
  CAPTION,
  clamp,
  idOf,
  isNarrow,
  tileIds,
  type Layout,
  type PicturePlan,
} from '../layout/layout.ts';
import { TILE_GAP, tileGrid } from '../layout/tiles-layout.ts';
import { BORDER, RING_FOOTER } from './ring-layout.ts';

/** A single tile that filled its card would look like the card itself. */
const WIDEST_TILE = 160;
/** More tiles are squeezed into one line for as long as each gets this width. */
const NARROWEST_TILE = 36;

export interface RingCardSpace {
  /** The height of the header. */
  readonly head: number;
  readonly padding: number;
  readonly tiles: number;
}

export function ringCardSpace({ boxes, stores, width: all }: PicturePlan): RingCardSpace {
  const { width, height } = grown(boxIn(boxes, stores[0] ?? ''), -BORDER);
  const padding = width < 186 ? 4 : 8;
  const tileWidth = isNarrow(all) ? 50 : clamp(54, width / 3.4, 84);
  const tiles = Math.max(1, Math.floor((width - 2 * padding + TILE_GAP) / tileWidth));
  return { head: height < 100 ? 26 : height < 130 ? 31 : 40, padding, tiles };
}

export function layOutRing(plan: PicturePlan, { ranges, cards }: RangeCards): Layout {
  const boxes = new Map(plan.boxes);
  const { head, padding } = ringCardSpace(plan);
  for (const card of cards) {
    const box = grown(boxIn(boxes, card.store), -BORDER);
    boxes.set(idOf.card(card), box);
    const ids = tileIds(card);
    const width = Math.min(box.width - 2 * padding, ids.length * WIDEST_TILE);
    const x = box.x + (box.width - width) / 2;
    const area = { x, y: box.y + head, width, height: box.height - head - padding };
    const places = tileGrid(area, ids.length, Math.floor(width / NARROWEST_TILE));
    places.forEach((place, i) => boxes.set(ids[i] ?? '', place));
  }
  return { plan, ranges, cards, boxes };
}

/** The line below the stores, which says how many keys are not shown. */
export function footerOf({ stores, boxes, tear }: PicturePlan): Box {
  const { x, y, height } = boundingBox(stores.map((store) => boxIn(boxes, store)));
  return { x, y: y + height + (tear ? CAPTION : 0), width: 280, height: RING_FOOTER };
}
