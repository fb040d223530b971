// Finds a free place for each label, the most important first. A label that fits nowhere is left out, so none overlap.

import type { Hue } from '../../../../projections/figures/kit/figure.ts';
import {
  crosses,
  grown,
  overlaps,
  within,
  type Box,
  type Point,
  type Segment,
} from '../../../drawing/geometry.ts';
import { textWidth } from '../../../../language/text-width.ts';
import type { Size } from '../../../components/use-size.ts';

/** The top left corners at which a label of this size may stand, the best first. */
export type Spots = (size: Size) => Point[];

export interface Wish {
  readonly key: string;
  /** The wordings, from the longest to the shortest. A line break in one starts a second line. */
  readonly texts: readonly string[];
  /** The sizes of type, from the largest to the smallest. */
  readonly sizes: readonly number[];
  /** A label without a hue is muted. */
  readonly hue?: Hue;
  readonly isBold?: boolean;
  readonly refs?: readonly string[];
  readonly spots: Spots;
}

export interface Note extends Omit<Wish, 'texts' | 'sizes' | 'spots'> {
  readonly box: Box;
  readonly lines: readonly string[];
  readonly size: number;
}

export const LEADING = 1.25;
const APART = 7;

type Side =
  | 'inside'
  | 'right'
  | 'left'
  | 'above'
  | 'below'
  | 'above-left'
  | 'above-right'
  | 'below-right';

/** The spots on these sides of a box. */
export const beside =
  (box: Box, ...sides: Side[]): Spots =>
  ({ width, height }) => {
    const left = box.x - width - APART;
    const right = box.x + box.width + APART;
    const above = box.y - height - 2;
    const below = box.y + box.height + 2;
    const centre = box.x + (box.width - width) / 2;
    const middle = box.y + (box.height - height) / 2;
    const spots: Record<Side, Point> = {
      inside: { x: centre, y: middle },
      right: { x: right, y: middle },
      left: { x: left, y: middle },
      above: { x: centre, y: above },
      below: { x: centre, y: below },
      'above-left': { x: left, y: above },
      'above-right': { x: right, y: above },
      'below-right': { x: right, y: below },
    };
    return sides.map((side) => spots[side]);
  };

export const around = ({ x, y }: Point, radius: number): Box =>
  grown({ x, y, width: 0, height: 0 }, radius);

export interface Obstacles {
  /** Labels stay inside this box. */
  readonly area: Box;
  readonly boxes: readonly Box[];
  readonly lines: readonly Segment[];
}

export function placeNotes(wishes: readonly Wish[], { area, boxes, lines }: Obstacles): Note[] {
  const taken = [...boxes];
  const isFree = (box: Box): boolean =>
    within(box, area) &&
    !taken.some((other) => overlaps(box, other)) &&
    !lines.some((line) => crosses(line, box));
  return wishes.flatMap(({ texts, sizes, spots, ...wish }) => {
    for (const size of sizes)
      for (const text of texts) {
        const rows = text.split('\n');
        const width = Math.max(...rows.map((row) => textWidth(row, size, true)));
        const height = rows.length * size * LEADING;
        const box = spots({ width, height })
          .map(({ x, y }) => {
            const inside = Math.max(area.x, Math.min(x, area.x + area.width - width - 0.5));
            return { x: inside, y, width, height };
          })
          .find(isFree);
        if (box === undefined) continue;
        taken.push({ ...box, x: box.x - APART, width: width + 2 * APART });
        return [{ ...wish, box, lines: rows, size }];
      }
    return [];
  });
}
