// Finds where a message's pill waits between two rows of the grid, so that it hides as little text as it can.

import { cross, least, range, sum } from 'd3';
import { grown, overlaps, type Box } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { pointOn } from '../../../drawing/message-path.ts';
import { LABEL_HEIGHT } from './layout.ts';
import type { Routes } from './routes.ts';

/** How far a pill may move from its lane, as shares of its width. It always touches the lane. The first choice wins a tie. */
const SIDEWAYS = [0, -0.2, 0.2, -0.4, 0.4, -0.5, 0.5];
const UP_OR_DOWN = [0, 3, -3, 6, -6, 9, -9];

const shared = (a: number, aLength: number, b: number, bLength: number): number =>
  Math.max(0, Math.min(a + aLength, b + bLength) - Math.max(a, b));

const coveredArea = (box: Box, texts: readonly Box[]): number =>
  sum(
    texts,
    (it) => shared(box.x, box.width, it.x, it.width) * shared(box.y, box.height, it.y, it.height),
  );

/** Returns the places for a pill in the gap at the height `y`, which all hide the least text that is possible there. */
export function placesInGap(routes: Routes, lane: Lane, y: number, width: number): Box[] {
  const points = range(0, 1.01, 1 / 16).map((part) => pointOn(lane, part));
  const { x = 0 } = least(points, (point) => Math.abs(point.y - y)) ?? {};
  const around = grown(routes.labelAt({ x, y }, width), width, LABEL_HEIGHT);
  const texts = routes.texts.filter((it) => overlaps(it, around));
  const places = cross(UP_OR_DOWN, SIDEWAYS, (dy, share) =>
    routes.labelAt({ x: x + share * width, y: y + dy }, width),
  );
  const areas = places.map((box) => coveredArea(box, texts));
  const smallest = Math.min(...areas);
  return places.filter((_, i) => areas[i] === smallest);
}
