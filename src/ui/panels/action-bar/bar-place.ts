// Where a thing's bar stands: at the thing's outer edge if that is free, and never on data.

import { overlaps, within, type Box } from '../../drawing/geometry.ts';
import type { Size } from '../../components/use-size.ts';

export interface Surroundings {
  /** The picture, with the row above it. */
  readonly area: Box;
  /** Null if the view does not draw the thing. */
  readonly thing: Box | null;
  /** What the bar must not cover. */
  readonly taken: readonly Box[];
  readonly row: Size;
  /** Null where the bar cannot be a column. */
  readonly column: Size | null;
}

export interface BarPlace {
  readonly x: number;
  readonly y: number;
  readonly isColumn: boolean;
  /** The line with the cost goes on the side that is away from the thing. */
  readonly isAbove: boolean;
}

const GAP = 10;
/** How far the bar may move along the thing's edge, or away from it, to find a free place. */
const REACH = 96;
/** Further away, a column would look like a part of the picture. */
const COLUMN_REACH = 24;
const STEP = 12;

export const isFree = (box: Box, { area, taken }: Pick<Surroundings, 'area' | 'taken'>): boolean =>
  within(box, area) && !taken.some((each) => overlaps(box, each));

/** Null if no place near the thing is free. */
export function placeBar(around: Surroundings): BarPlace | null {
  const { thing, area, row, column } = around;
  if (thing === null) return null;
  const isLow = thing.y + thing.height / 2 > area.y + area.height / 2;
  const isRight = thing.x + thing.width / 2 > area.x + area.width / 2;
  const clamp = (x: number, { width }: Size) =>
    Math.max(area.x, Math.min(x, area.x + area.width - width));
  const edge = (size: Size, isAbove: boolean, away: number): BarPlace[] => {
    const y = isAbove ? thing.y - GAP - away - size.height : thing.y + thing.height + GAP + away;
    const start = thing.x;
    const end = thing.x + thing.width - size.width;
    const middle = (start + end) / 2;
    const isCentered = Math.abs(thing.x + thing.width / 2 - area.x - area.width / 2) < 48;
    const xs = isRight ? [end, middle, start] : [start, middle, end];
    return [...(isCentered ? [middle] : []), ...xs].map((x) => ({
      x: clamp(x, size),
      y,
      isColumn: size === column,
      isAbove,
    }));
  };
  const beside = (size: Size, away: number): BarPlace[] => {
    const xs = [thing.x + thing.width + GAP + away, thing.x - GAP - away - size.width];
    const ys = [
      thing.y + (thing.height - size.height) / 2,
      thing.y,
      thing.y + thing.height - size.height,
    ];
    return (isRight ? xs : xs.toReversed()).flatMap((x) =>
      ys.map((y) => ({ x, y, isColumn: size === column, isAbove: false })),
    );
  };
  for (let away = 0; away <= REACH; away += STEP) {
    const rows = [...edge(row, !isLow, away), ...edge(row, isLow, away), ...beside(row, away)];
    const columns =
      column === null || away > COLUMN_REACH
        ? []
        : [...edge(column, isLow, away), ...edge(column, !isLow, away), ...beside(column, away)];
    const found = [...rows, ...columns].find(({ x, y, isColumn }) =>
      isFree({ x, y, ...(isColumn && column !== null ? column : row) }, around),
    );
    if (found !== undefined) return found;
  }
  return null;
}

/** A free place in the row above the picture, as near its middle as possible. It is null if there is none. */
export function placeInHead(head: Box, around: Surroundings): BarPlace | null {
  const { row } = around;
  const y = head.y + (head.height - row.height) / 2;
  const middle = head.x + (head.width - row.width) / 2;
  const place = { y, isColumn: false, isAbove: false };
  for (let away = 0; away < head.width / 2; away += STEP)
    for (const x of [middle + away, middle - away])
      if (isFree({ x, y, ...row }, around)) return { ...place, x };
  return null;
}
