// Places labels in a picture without overlaps. Each label takes its first free candidate position, so the most important
// must be placed first. A label that fits nowhere is omitted.

import type { Size } from '../components/use-size.ts';
import {
  centreOf,
  crosses,
  grown,
  overlaps,
  isWithin,
  type Box,
  type Point,
  type Segment,
} from './geometry.ts';

/** Returns the candidate top left corners for a label of this size, best first. */
export type Positions = (size: Size, taken: readonly Box[]) => Point[];

/** The horizontal gap between a label and its neighbors. */
const SIDE_GAP = 7;

const clamped = (start: number, length: number, from: number, space: number): number =>
  Math.max(from, Math.min(start, from + space - length));

export class Placer {
  readonly #area: Box;
  readonly #taken: Box[];
  readonly #lines: readonly Segment[];

  /** Labels stay inside the area, and clear of the boxes and the lines. */
  constructor(area: Box, boxes: readonly Box[] = [], lines: readonly Segment[] = []) {
    this.#area = area;
    this.#taken = [...boxes];
    this.#lines = lines;
  }

  avoid(...boxes: readonly Box[]): void {
    this.#taken.push(...boxes);
  }

  /** Places the first of the label variants that fits. As a last resort, a position is shifted sideways into the area. */
  place<Choice extends Size>(
    choices: readonly Choice[],
    positions: Positions,
  ): (Choice & Point) | null {
    const area = this.#area;
    for (const choice of choices) {
      const { width, height } = choice;
      const offered = positions(choice, this.#taken);
      const shifted = offered.map(({ x, y }) => ({ x: clamped(x, width, area.x, area.width), y }));
      const position = [...offered, ...shifted].find(({ x, y }) =>
        this.#isFree({ x, y, width, height }),
      );
      if (position === undefined) continue;
      this.avoid({ x: position.x - SIDE_GAP, y: position.y, width: width + 2 * SIDE_GAP, height });
      return { ...choice, x: position.x, y: position.y };
    }
    return null;
  }

  #isFree(box: Box): boolean {
    // Rounding errors must not make touching boxes count as overlapping.
    const core = grown(box, -0.01);
    return (
      isWithin(core, this.#area) &&
      !this.#taken.some((other) => overlaps(core, other)) &&
      !this.#lines.some((line) => crosses(line, core))
    );
  }
}

export type LabelSide = 'right' | 'left' | `${'above' | 'below'}${'' | '-left' | '-right'}`;

/** Positions on the given sides of a box. */
export const beside =
  (box: Box, ...sides: readonly LabelSide[]): Positions =>
  ({ width, height }) =>
    sides.map((side) => {
      let x = box.x + (box.width - width) / 2;
      let y = box.y + (box.height - height) / 2;
      if (side.endsWith('left')) x = box.x - width - SIDE_GAP;
      if (side.endsWith('right')) x = box.x + box.width + SIDE_GAP;
      if (side.startsWith('above')) y = box.y - height - 2;
      if (side.startsWith('below')) y = box.y + box.height + 2;
      return { x, y };
    });

const distance = ({ x, y, width, height }: Box, to: Point): number =>
  Math.hypot(Math.max(x - to.x, 0, to.x - x - width), Math.max(y - to.y, 0, to.y - y - height));

/** Returns candidate positions inside `area` that avoid other labels, nearest to `near` first and at most `reach` away. */
export const inside =
  (area: Box, near: Point = centreOf(area), reach = Infinity): Positions =>
  ({ width, height }, taken) => {
    const others = taken.filter((box) => overlaps(box, area));
    const xs = [
      clamped(near.x - width / 2, width, area.x, area.width),
      ...others.flatMap((box) => [box.x + box.width + SIDE_GAP / 2, box.x - SIDE_GAP / 2 - width]),
    ];
    const ys = new Set([
      clamped(near.y - height / 2, height, area.y, area.height),
      ...others.flatMap((box) => [box.y + box.height + 1, box.y - 1 - height]),
    ]);
    // Penalize vertical distance, because a label is easier to match with a point at the same height.
    const cost = (box: Box): number => 2 * Math.abs(centreOf(box).y - near.y) + distance(box, near);
    return [...ys]
      .flatMap((y) => xs.map((x) => ({ x, y, width, height })))
      .filter((box) => isWithin(box, grown(area, 0.01)) && distance(box, near) <= reach)
      .toSorted((a, b) => cost(a) - cost(b));
  };

/** Concatenates several lists of positions, in order of preference. */
export const either =
  (...all: readonly Positions[]): Positions =>
  (size, taken) =>
    all.flatMap((positions) => positions(size, taken));
