// Finds room for words in the figure Merge, whose boxes can have any size and are crossed by arrows.

import type { Hue } from '../../../../projections/figures/kit/figure.ts';
import {
  centreOf,
  grown,
  overlaps,
  within,
  type Box,
  type Point,
} from '../../../drawing/geometry.ts';
import { textWidth } from '../../../../language/text-width.ts';
import type { Size } from '../../../components/use-size.ts';

export interface Words {
  readonly text: string;
  readonly size: number;
  readonly weight?: 600 | 700;
  /** Words without a hue or a weight are muted. */
  readonly hue?: Hue;
  readonly refs?: readonly string[];
}

/** A row with one tile for each store. */
export interface Tally {
  readonly size: number;
  readonly kind: 'ballots' | 'stores';
  readonly tiles: readonly { readonly store: string; readonly isDone: boolean }[];
}

export type Line = Words | Tally;

export type PlacedLine = Line & { readonly box: Box; readonly isCentered: boolean };

export const tileOf = ({ size }: Tally) => ({ width: 2.7 * size, height: 1.7 * size, gap: 6 });

function sizeOf(line: Line): Size {
  if ('text' in line)
    return {
      width: textWidth(line.text, line.size, line.weight !== undefined),
      height: Math.ceil(1.3 * line.size),
    };
  const { width, height, gap } = tileOf(line);
  return { width: line.tiles.length * (width + gap) - gap, height: height + gap };
}

interface Wish {
  /** The wordings, from the fullest to the shortest. */
  readonly stacks: readonly (readonly Line[])[];
  readonly area: Box;
  /** The free place that is nearest to this point wins. */
  readonly near: Point;
  readonly isCentered?: boolean;
  /** The words may be at most this far from the point. */
  readonly reach?: number;
  /** Later words keep this much more distance at its sides. */
  readonly margin?: number;
}

const GAP = 5;

const distance = ({ x, y, width, height }: Box, to: Point): number =>
  Math.hypot(Math.max(x - to.x, 0, to.x - x - width), Math.max(y - to.y, 0, to.y - y - height));

export class Placer {
  readonly lines: PlacedLine[] = [];
  readonly #taken: Box[] = [];

  reserve(...boxes: readonly Box[]): void {
    this.#taken.push(...boxes);
  }

  /** Places the first wording that has room, or none. */
  put(wish: Wish): void {
    for (const stack of wish.stacks) {
      const sizes = stack.map(sizeOf);
      const width = Math.max(...sizes.map((size) => size.width));
      const height = sizes.reduce((sum, size) => sum + size.height, 0);
      const spot = stack.length === 0 ? undefined : this.#spotFor({ width, height }, wish);
      if (spot === undefined) continue;
      const { margin = 0, isCentered = false } = wish;
      this.reserve({ ...spot, x: spot.x - margin, width: width + 2 * margin });
      let { y } = spot;
      for (const line of stack) {
        const size = sizeOf(line);
        const x = spot.x + (isCentered ? (width - size.width) / 2 : 0);
        this.lines.push({ ...line, isCentered, box: { x, y, ...size } });
        y += size.height;
      }
      return;
    }
  }

  #spotFor({ width, height }: Size, { area, near, reach = Infinity }: Wish): Box | undefined {
    const others = this.#taken.filter((box) => overlaps(box, area));
    const start = (middle: number, from: number, room: number, length: number): number =>
      Math.max(from, Math.min(middle - length / 2, from + room - length));
    const xs = [
      start(near.x, area.x, area.width, width),
      ...others.flatMap((box) => [box.x + box.width + GAP, box.x - GAP - width]),
    ];
    const ys = [
      start(near.y, area.y, area.height, height),
      ...others.flatMap((box) => [box.y + box.height + 1, box.y - 1 - height]),
    ];
    // Words that label a point stand level with it and touch it. Others come as near as their middle can.
    const away = (box: Box): number => {
      const { x, y } = centreOf(box);
      const isBeside = reach > 0 && reach < Infinity;
      return 2 * Math.abs(y - near.y) + (isBeside ? distance(box, near) : Math.abs(x - near.x));
    };
    return xs
      .flatMap((x) => ys.map((y) => ({ x, y, width, height })))
      .filter((box) => within(box, grown(area, 0.01)) && distance(box, near) <= reach)
      .filter((box) => others.every((other) => !overlaps(box, other)))
      .toSorted((a, b) => away(a) - away(b))[0];
  }
}
