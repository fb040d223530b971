// Lays out the special key tiles for two lesson topics: small tiles that fill a card key by key (`sizes`), and large
// tiles with lock details (`locks`).

import type { TileModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { TopicName } from '../../../../projections/pictures/views/view-row.ts';
import type { Size } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { clamp } from './layout.ts';

/** These sizes include the gap to the next tile. */
const SMALL = { width: 54, fourLetters: 42, height: 24 };
const LARGE = { width: 110, height: 56 };
const GAP = 2;
/** Small tiles get narrower until this many fit in a line. */
const FULL_LINE = 5;
/** The height that the line for a pending split needs for its label. */
export const CUT_HEIGHT = 30;

/** Returns the range of card heights for a lesson topic, or null to use the default. */
export function cardHeights(
  topic: TopicName | undefined,
  rows: number,
  isNarrow = false,
): { lowest: number; highest: number } | null {
  if (topic === 'sizes') return { lowest: 78, highest: 364 };
  if (topic === 'zones') return { lowest: 70, highest: 270 };
  return topic === 'locks' ? { lowest: isNarrow ? 73 : 90, highest: rows > 1 ? 220 : 300 } : null;
}

/** The number of tiles that fit in an area, if the topic has special tiles. */
export function topicGrid(
  topic: TopicName | undefined,
  { width, height }: Size,
): { perLine: number; tiles: number; perCut: number } | null {
  if (topic === 'stores' || topic === 'load') return { perLine: 1, tiles: 0, perCut: 0 };
  if (topic !== 'sizes' && topic !== 'locks') return null;
  const tile = topic === 'locks' ? LARGE : SMALL;
  const across = (tileWidth: number): number => Math.floor((width + GAP) / tileWidth);
  // The columns depend only on the width, so that no key changes its column when a split halves the card's height.
  const narrowed = topic === 'sizes' ? Math.min(across(SMALL.fourLetters), FULL_LINE) : 0;
  const perLine = Math.max(1, across(tile.width), narrowed);
  const lines = Math.max(1, Math.floor((height + GAP) / tile.height));
  return { perLine, tiles: perLine * lines, perCut: topic === 'sizes' ? 2 * perLine : 0 };
}

/** Returns how many large tiles go in each row. They are stacked where possible, because their details need the width. */
export const largePerLine = ({ height }: Size, count: number): number =>
  Math.ceil(count / Math.max(1, Math.floor((height + GAP) / LARGE.height)));

/** Lays out small tiles so that `limit` keys fill the card; more are squeezed in. A pending split starts a new row. */
export function smallTiles(
  area: Box,
  tiles: readonly TileModel[],
  perLine: number,
  limit: number,
): Box[] {
  const dx = (area.width + GAP) / perLine;
  let column = 0;
  let line = 0;
  let splitsHeight = 0;
  const places = tiles.map(({ isAfterSplit }) => {
    if (isAfterSplit || column === perLine) {
      column = 0;
      line++;
    }
    if (isAfterSplit) splitsHeight += CUT_HEIGHT;
    return { x: area.x + dx * column++, line, below: splitsHeight };
  });
  const usual = clamp(SMALL.height, (area.height + GAP) / Math.ceil(limit / perLine), 56);
  // On a short card, the split lines get at most half of the height.
  const squeeze = Math.min(1, area.height / 2 / splitsHeight);
  const dy = Math.min(usual, (area.height + GAP - splitsHeight * squeeze) / (line + 1));
  const size = { width: dx - GAP, height: dy - GAP };
  return places.map((it) => ({ ...size, x: it.x, y: area.y + it.line * dy + it.below * squeeze }));
}
