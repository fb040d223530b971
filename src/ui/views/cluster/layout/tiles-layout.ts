// Lays out the tiles of a card's keys: as a grid that fills its area, or as small tiles that fill it key by key.

import type { TileModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { clamp } from './layout.ts';

export const TILE_GAP = 4;
/** A tile that is lower than this shows its name and value side by side. */
export const LOW_TILE = 34;

/** The least size of a tile that has only a name, including the gap to the next one. */
export const SMALL_TILE = { width: 44, height: 25 };
const SMALL_GAP = 2;
/** The extra room before the first key after a pending split. */
const CUT_GAP = 8;

/** Uses as few lines as possible, so that the tiles are as tall as they can be. */
export function tileGrid(area: Box, count: number, perLine: number): Box[] {
  const lines = Math.ceil(count / perLine);
  const columns = Math.ceil(count / lines);
  const dx = (area.width + TILE_GAP) / columns;
  const dy = (area.height + TILE_GAP) / lines;
  return Array.from({ length: count }, (_, i) => ({
    x: area.x + (i % columns) * dx,
    y: area.y + Math.floor(i / columns) * dy,
    width: dx - TILE_GAP,
    height: dy - TILE_GAP,
  }));
}

/** The width that a key keeps beside those of a transaction, including its gap. */
const BYSTANDER = 76;

/** Puts the tiles in one line, and gives those that a client is using the width that the others can spare. */
export function favoredTiles(area: Box, tiles: readonly TileModel[]): Box[] {
  const used = tiles.filter(({ isInUse }) => isInUse).length;
  const even = (area.width + TILE_GAP) / tiles.length;
  const small = used === 0 ? even : Math.min(even, Math.max(BYSTANDER, even * 0.6));
  const large = even + ((even - small) * (tiles.length - used)) / used;
  let { x } = area;
  return tiles.map(({ isInUse }) => {
    const pitch = isInUse ? large : small;
    x += pitch;
    return { ...area, x: x - pitch, width: pitch - TILE_GAP };
  });
}

/**
 * Stacks small tiles from left to right, so that `limit` keys fill the area. A pending split starts a new stack, and so
 * one straight cut can divide the card.
 */
export function smallTiles(
  area: Box,
  tiles: readonly TileModel[],
  lines: number,
  limit: number,
): Box[] {
  let stack = 0;
  let line = 0;
  let cuts = 0;
  const places = tiles.map(({ isAfterSplit }) => {
    if (isAfterSplit || line === lines) {
      line = 0;
      stack++;
    }
    if (isAfterSplit) cuts++;
    return { stack, line: line++, cuts };
  });
  const width = area.width + SMALL_GAP - cuts * CUT_GAP;
  const usual = clamp(SMALL_TILE.width, width / Math.ceil(limit / lines), 110);
  const dx = Math.min(usual, width / (stack + 1));
  const dy = (area.height + SMALL_GAP) / lines;
  return places.map((it) => ({
    x: area.x + it.stack * dx + it.cuts * CUT_GAP,
    y: area.y + it.line * dy,
    width: dx - SMALL_GAP,
    height: dy - SMALL_GAP,
  }));
}
