// The paths of messages and lines in the cluster picture, and where along them a label would cover nothing. The grid and
// the ring each supply their own paths.

import { range } from 'd3';
import { textWidth } from '../../../../language/text-width.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { along, centreOf, overlaps, type Box, type Point } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { pointOn } from '../../../drawing/message-path.ts';
import { clamp, LABEL_HEIGHT, type PicturePlan } from './layout.ts';

interface Paths {
  /**
   * Returns a message's path, or null if either node or the Region's cards are not drawn. A message that carries the
   * entry at an index travels along that index, if the logs show it, and a snapshot's `data` travels beside the keys.
   */
  readonly between: (
    from: NodeId,
    to: NodeId,
    region: RegionId | null,
    carries?: number | 'data',
  ) => Lane | null;
  /** The path of the link itself. In the grid, it is an arc between two stores' names. */
  readonly link: (from: NodeId, to: NodeId) => Lane | null;
  /** The tiles, notes and log entries, which a pill avoids even where it has to cover a card. */
  readonly texts?: readonly Box[];
}

export interface Routes extends Paths {
  /** The positions along a lane, from 0 to 1, at which a label of this width covers nothing static. */
  readonly clearParts: (lane: Lane, width: number) => readonly number[];
  readonly labelAt: (spot: Point, width: number) => Box;
  readonly texts: readonly Box[];
  readonly isClear: (box: Box) => boolean;
}

export const labelWidth = (words: string, hasArrow: boolean): number =>
  Math.ceil(textWidth(words, 14, true)) + (hasArrow ? 32 : 22);

export const pathOf = (lane: Lane): string =>
  `M${lane.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;

/** Smooths a path by cutting its corners. Each round doubles the points, and the result approaches a B-spline. */
export function curveThrough(points: Lane, rounds = 3): Lane {
  if (rounds === 0) return points;
  const finer = points.flatMap((from, i) => {
    const before = points[i - 1];
    const to = points[i + 1];
    if (to === undefined) return from;
    const inside = before ? along({ from: before, to }, 0.5) : from;
    return [along({ from, to: inside }, 0.25), along({ from, to }, 0.5)];
  });
  return curveThrough(finer, rounds - 1);
}

/** A path that goes vertically from one point to the height `y`, then across, and then to the other point. */
export const steppedPath = (from: Point, y: number, to: Point): Lane => [
  from,
  { x: from.x, y },
  { x: to.x, y },
  to,
];

export const topOf = (box: Box): Point => ({ x: centreOf(box).x, y: box.y });
export const bottomOf = (box: Box): Point => ({ x: centreOf(box).x, y: box.y + box.height });

/** Completes a shape's paths. `gutters` are free areas left of something, in which a label moves left to stay clear. */
export function routesAlong(
  plan: PicturePlan,
  { between, link, texts = [] }: Paths,
  occupied: readonly Box[],
  gutters: readonly Box[] = [],
): Routes {
  function labelAt({ x, y }: Point, width: number): Box {
    const gutter = gutters.find((it) => y >= it.y && x >= it.x && x <= it.x + it.width);
    const right = gutter ? gutter.x + gutter.width - 2 : plan.width - 4;
    return {
      x: clamp(0, x - width / 2, right - width),
      y: clamp(0, y - LABEL_HEIGHT / 2, plan.height - LABEL_HEIGHT),
      width,
      height: LABEL_HEIGHT,
    };
  }
  const isClear = (box: Box): boolean => !occupied.some((other) => overlaps(other, box));
  // Cache the lanes, because every message looks up its path in every frame.
  const lanes = new Map<string, Lane | null>();
  return {
    between(from, to, region, carries) {
      const key = `${from} ${to} ${region} ${carries}`;
      if (!lanes.has(key)) lanes.set(key, between(from, to, region, carries));
      return lanes.get(key) ?? null;
    },
    link,
    texts,
    clearParts: (lane, width) =>
      range(0, 1.01, 1 / 32).filter((part) => isClear(labelAt(pointOn(lane, part), width))),
    labelAt,
    isClear,
  };
}
