// The way between two boxes. It is straight where it can be, and otherwise the shortest way around the other boxes.

import {
  along,
  centreOf,
  crosses,
  grown,
  insidePart,
  lengthOf,
  type Box,
  type Point,
} from './geometry.ts';

/** The way of a message: at least two points. */
export type Lane = readonly Point[];

/** A lane ends this far before a card's border, so that paper shows between. */
const GAP = 5;
/** A way around a card keeps this far away from it. */
const CLEARANCE = 6;
const PORTS = [0.5, 0.2, 0.8];

/** The way from one box to another that goes around the others. */
export const laneBetween = (a: Box, b: Box, others: readonly Box[]): Lane =>
  cutBefore(cutBefore(axisBetween(a, b, others).toReversed(), a).toReversed(), b);

/** Ends the lane where it first comes near the box. */
function cutBefore(lane: Lane, box: Box): Lane {
  const near = grown(box, GAP);
  for (let i = 1; i < lane.length; i++) {
    const segment = { from: lane[i - 1] as Point, to: lane[i] as Point };
    const inside = insidePart(segment, near);
    if (inside !== null && inside[0] > 0) return [...lane.slice(0, i), along(segment, inside[0])];
  }
  return lane;
}

/** It is also straight if no way leads around the other boxes. */
function axisBetween(a: Box, b: Box, others: readonly Box[]): Lane {
  const straight = [centreOf(a), centreOf(b)];
  const obstacles = others.map((box) => grown(box, CLEARANCE));
  if (isFree(straight[0] as Point, straight[1] as Point, obstacles)) return straight;
  return wayAround(a, b, others, obstacles) ?? straight;
}

const isFree = (from: Point, to: Point, obstacles: readonly Box[]): boolean =>
  obstacles.every((box) => !crosses({ from, to }, box));

/** The shortest way over ports of both boxes and corners of the obstacles. (Dijkstra) */
function wayAround(a: Box, b: Box, others: readonly Box[], obstacles: readonly Box[]): Lane | null {
  const starts = portsOf(a);
  const ends = portsOf(b);
  const corners = [...others, a, b].flatMap((box) => cornersOf(grown(box, CLEARANCE + 1)));
  const points = [...starts, ...corners, ...ends];
  const walls = [...obstacles, grown(a, -6), grown(b, -6)];
  const cost = points.map((_, i) => (i < starts.length ? 0 : Number.POSITIVE_INFINITY));
  const from = points.map(() => -1);
  const open = new Set(points.keys());
  for (;;) {
    let nearest = -1;
    for (const i of open)
      if ((cost[i] as number) < (cost[nearest] ?? Number.POSITIVE_INFINITY)) nearest = i;
    if (nearest < 0) return null;
    if (nearest >= points.length - ends.length) return wayTo(nearest, points, from);
    open.delete(nearest);
    const here = points[nearest] as Point;
    for (const i of open) {
      const there = points[i] as Point;
      const through = (cost[nearest] as number) + lengthOf({ from: here, to: there }) + BEND;
      if (through < (cost[i] as number) && isFree(here, there, walls)) {
        cost[i] = through;
        from[i] = nearest;
      }
    }
  }
}

/** A bend is worth a detour of this many pixels. */
const BEND = 24;

function wayTo(end: number, points: readonly Point[], from: readonly number[]): Lane {
  const way: Point[] = [];
  for (let i = end; i >= 0; i = from[i] as number) way.unshift(points[i] as Point);
  return way;
}

/** Points along the four edges, a little inside. */
function portsOf(box: Box): Point[] {
  const inner = grown(box, -5);
  return PORTS.flatMap((part) => [
    { x: inner.x + inner.width * part, y: inner.y },
    { x: inner.x + inner.width * part, y: inner.y + inner.height },
    { x: inner.x, y: inner.y + inner.height * part },
    { x: inner.x + inner.width, y: inner.y + inner.height * part },
  ]);
}

const cornersOf = (box: Box): Point[] => [
  { x: box.x, y: box.y },
  { x: box.x + box.width, y: box.y },
  { x: box.x, y: box.y + box.height },
  { x: box.x + box.width, y: box.y + box.height },
];
