// Computes the lane (path) that a message follows between two boxes: straight if possible, and otherwise the shortest
// route around the other boxes.

import {
  along,
  centreOf,
  crosses,
  grown,
  insidePart,
  segmentLength,
  type Box,
  type Point,
} from './geometry.ts';

/** A message's path, with at least two points. */
export type Lane = readonly Point[];

/** A lane ends this far from a card's border, to leave a visible gap. */
const GAP = 5;
/** The minimum distance from a card that a lane goes around. */
const CLEARANCE = 6;
/** Where a detour may start or end, as fractions along each edge of a box. */
const PORTS = [0.5, 0.2, 0.8];

/** Returns the lane from one box to another that avoids the others. */
export function laneBetween(a: Box, b: Box, others: readonly Box[]): Lane {
  const path = pathBetween(a, b, others);
  const withoutStart = cutBefore(path.toReversed(), a).toReversed();
  return cutBefore(withoutStart, b);
}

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

/** Returns a path between two boxes that avoids the others, or a straight line if no such path exists. */
function pathBetween(a: Box, b: Box, others: readonly Box[]): Lane {
  const straight = [centreOf(a), centreOf(b)] as const;
  const obstacles = others.map((box) => grown(box, CLEARANCE));
  if (isFree(...straight, obstacles)) return straight;
  return routeAround(a, b, others, obstacles) ?? straight;
}

const isFree = (from: Point, to: Point, obstacles: readonly Box[]): boolean =>
  obstacles.every((box) => !crosses({ from, to }, box));

/** Finds the shortest path (Dijkstra) via points on the two boxes' edges and the obstacles' corners. */
function routeAround(
  a: Box,
  b: Box,
  others: readonly Box[],
  obstacles: readonly Box[],
): Lane | null {
  const starts = portsOf(a);
  const ends = portsOf(b);
  const corners = [...others, a, b].flatMap((box) => cornersOf(grown(box, CLEARANCE + 1)));
  const points = [...starts, ...corners, ...ends];
  const walls = [...obstacles, grown(a, -6), grown(b, -6)];
  const cost = points.map((_, i) => (i < starts.length ? 0 : Infinity));
  const previous = points.map(() => -1);
  const open = new Set(points.keys());
  for (;;) {
    let nearest = -1;
    for (const i of open) if ((cost[i] as number) < (cost[nearest] ?? Infinity)) nearest = i;
    if (nearest < 0) return null;
    if (nearest >= points.length - ends.length) return pathTo(nearest, points, previous);
    open.delete(nearest);
    const here = points[nearest] as Point;
    for (const i of open) {
      const there = points[i] as Point;
      const through =
        (cost[nearest] as number) + segmentLength({ from: here, to: there }) + BEND_COST;
      if (through < (cost[i] as number) && isFree(here, there, walls)) {
        cost[i] = through;
        previous[i] = nearest;
      }
    }
  }
}

/** Each bend costs as much as a detour of this many pixels. */
const BEND_COST = 24;

function pathTo(end: number, points: readonly Point[], previous: readonly number[]): Lane {
  const path: Point[] = [];
  for (let i = end; i >= 0; i = previous[i] as number) path.unshift(points[i] as Point);
  return path;
}

/** Returns the candidate endpoints of a path: points along the box's four edges, slightly inset. */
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
