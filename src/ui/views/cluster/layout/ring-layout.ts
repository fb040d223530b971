// The layout of one Region: the stores that hold it stand in a ring, with room for their messages between them.

import { range } from 'd3';
import type { Overview } from '../../../../projections/picture/overview.ts';
import type { Size } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { planActors } from './actors-layout.ts';
import { boxIn, clamp, isNarrow, marginOf, type Plan } from './layout.ts';

const INSET = 6;

/**
 * It is null where columns say it better: they show the sides of a partition, zones, the two kinds of keys and the first
 * split, and they need less height.
 */
export function planRing(overview: Overview, size: Size): Plan | null {
  const { heads, stripes, rows, groupedBy, scope, remarks } = overview;
  const isSplitting = rows.some(({ region }) => remarks[region]?.kind === 'splitting');
  if (scope === 'cluster' || groupedBy !== 'nothing' || rows.length > 1) return null;
  if (scope === 'only-region' && isSplitting) return null;
  const stores = heads
    .map(({ node }) => node)
    .filter((store) => scope === 'only-region' || stripes[store]?.[0]);
  const narrow = isNarrow(size.width);
  // A finger needs higher heads and tiles.
  const [storeHead, lowest] = narrow ? [44, 78] : [34, 68];
  const margin = marginOf(size.width);
  const across = size.width - 2 * margin;
  const actors = planActors(overview, { ...size, x: margin, y: 4, width: across });
  const top = actors.bottom + 34;
  const levels = Math.max(1, Math.ceil(stores.length / 2));
  const room = size.height - top - 10;
  const gap = clamp(36, (room * 0.36) / levels, 110);
  const fitting = (room - (levels - 1) * gap) / levels - storeHead - INSET;
  // A phone keeps its ring and scrolls, because a bar of actions takes some of its height with every tap.
  if (fitting < lowest && !narrow) return null;
  const card = Math.floor(clamp(lowest, fitting, 190));
  const height = storeHead + card + INSET;
  const width = Math.min(440, (across - (narrow ? 28 : 190)) / 2);
  const at = (side: number, level: number): Box => {
    const y = top + level * (height + gap);
    return { x: margin + side * (across - width), y, width, height };
  };
  // The places run clockwise from the top.
  const isOdd = stores.length % 2;
  const places = [
    at(isOdd / 2, 0),
    ...range(isOdd, levels).map((level) => at(1, level)),
    ...range(levels - 1, 0, -1).map((level) => at(0, level)),
  ];
  const boxes = new Map(actors.boxes);
  stores.forEach((store, i) => boxes.set(store, places[i] ?? at(0, 0)));
  return {
    shape: 'ring',
    width: size.width,
    height: Math.max(size.height, Math.floor(top + levels * (height + gap) - gap + 10)),
    boxes,
    stores,
    laneY: actors.bottom + 17,
    storeHead,
    caption: 0,
    gutter: 0,
    card: { width: width - 2 * INSET, height: card, inset: INSET },
    cardTop: (store) => boxIn(boxes, store).y + storeHead,
  };
}
