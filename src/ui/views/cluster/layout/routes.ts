// Computes the paths of messages and lines in the cluster picture, and where along them a label would cover nothing.

import { range } from 'd3';
import { equalPlain } from '../../../../base/plain.ts';
import { textWidth } from '../../../../language/text-width.ts';
import type { OpenRow } from '../../../../projections/pictures/cluster/cards.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { along, centreOf, overlaps, type Box, type Point } from '../../../drawing/geometry.ts';
import { laneBetween, type Lane } from '../../../drawing/lane-route.ts';
import { pointOn } from '../../../drawing/message-path.ts';
import type { Layout } from './cards-layout.ts';
import { boundingBox } from './glide.ts';
import { boxIn, CAPTION, clamp, idOf, LABEL_HEIGHT, RING_FOOTER } from './layout.ts';

export interface Routes {
  /** Returns a message's path, or null if either node is not drawn or its Region's row is collapsed. */
  readonly between: (from: NodeId, to: NodeId, region: RegionId | null) => Lane | null;
  /** The path of the link itself. Between columns, it is an arc over their headers. */
  readonly link: (from: NodeId, to: NodeId) => Lane | null;
  /** The positions along a lane, from 0 to 1, at which a label of this width covers nothing static. */
  readonly clearParts: (lane: Lane, width: number) => readonly number[];
  readonly labelAt: (spot: Point, width: number) => Box;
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
const bottomOf = (box: Box): Point => ({ x: centreOf(box).x, y: box.y + box.height });

/** Returns the box for a row's name: beside or above the row or, in the ring layout, below the stores. */
export function nameBox({ plan, boxes }: Layout, { startKey }: OpenRow): Box {
  if (plan.shape === 'ring') {
    const { x, y, height } = boundingBox(plan.stores.map((store) => boxIn(boxes, store)));
    return { x, y: y + height + (plan.tear ? CAPTION : 0), width: 280, height: RING_FOOTER };
  }
  const box = boxIn(boxes, idOf.row(startKey));
  return plan.gutter > 0 ? { ...box, width: plan.gutter - 4 } : { ...box, height: LABEL_HEIGHT };
}

export function routesOf(layout: Layout, rows: readonly OpenRow[]): Routes {
  const { plan, boxes, cards } = layout;
  const nodes = [...plan.boxes.keys()].filter((id) => !id.startsWith(idOf.row('')));
  const isStore = (node: NodeId): boolean => plan.stores.includes(node);
  const isRing = plan.shape === 'ring';
  const { caption } = plan;
  const occupied = [
    ...cards.map((card) => boxIn(boxes, idOf.card(card))),
    ...nodes.map((node) => {
      const box = boxIn(boxes, node);
      if (!isStore(node)) return box;
      return {
        ...box,
        y: box.y - caption,
        height: (isRing ? box.height : plan.storeHead) + caption,
      };
    }),
    ...rows.map((row) => nameBox(layout, row)),
  ];
  const anchorOf = (node: NodeId): Point => (isStore(node) ? topOf : bottomOf)(boxIn(boxes, node));
  const alongLane = (from: NodeId, to: NodeId): Lane =>
    steppedPath(anchorOf(from), plan.laneY, anchorOf(to));

  /** With two stacks, the first leg of the path to `other`: from `node` into the gap (tear) between the stacks. */
  function toTear(node: NodeId, other: NodeId): Lane {
    const middle = plan.width / 2;
    const centre = centreOf(boxIn(boxes, isStore(node) ? node : other));
    const side = Math.sign(centre.x - middle);
    const x = middle + (side * (plan.tear?.width ?? 0)) / 4;
    if (!isStore(node)) return steppedPath(anchorOf(node), plan.laneY, { x, y: plan.laneY });
    return [
      { x: centre.x - (side * boxIn(boxes, node).width) / 2, y: centre.y },
      { x, y: centre.y },
    ];
  }

  function link(from: NodeId, to: NodeId): Lane | null {
    const a = boxes.get(from);
    const b = boxes.get(to);
    if (a === undefined || b === undefined) return null;
    if (plan.tear && (isStore(from) || isStore(to))) {
      const path = [...toTear(from, to), ...toTear(to, from).toReversed()];
      return path.filter((point, i) => !equalPlain(point, path[i - 1]));
    }
    if (isRing && (isStore(from) || isStore(to))) {
      const others = plan.stores.filter((store) => store !== from && store !== to);
      const obstacles = others.map((store) => boxIn(boxes, store));
      const lane = laneBetween(a, b, obstacles);
      if (lane.length === 2 || isStore(from) === isStore(to)) return lane;
      // Route a client's request above the stores and then straight down, if no other store is in the way.
      const { x, y } = anchorOf(isStore(from) ? from : to);
      const drop = { x: x - 4, y: 0, width: 8, height: y };
      return obstacles.some((box) => overlaps(box, drop)) ? lane : alongLane(from, to);
    }
    if (!isStore(from) || !isStore(to)) return alongLane(from, to);
    const rise = clamp(20, Math.abs(a.x - b.x) / 9, a.y - caption - plan.laneY + 14);
    return curveThrough(steppedPath(anchorOf(from), a.y - caption - rise, anchorOf(to)));
  }

  function between(from: NodeId, to: NodeId, region: RegionId | null): Lane | null {
    if (!isStore(from) || !isStore(to) || region === null) return link(from, to);
    const row = rows.findLast((each) => each.region === region);
    if (row === undefined) return null;
    if (isRing) return link(from, to);
    const rowCards = cards.filter((card) => card.endKey === row.endKey);
    const bottoms = rowCards.map((card) => bottomOf(boxIn(boxes, idOf.card(card))).y);
    const y = Math.max(0, ...bottoms) || plan.cardTop(from, row.startKey) + plan.card.height;
    const { y: top, height } = boxIn(plan.boxes, idOf.row(row.startKey));
    const below = top + height - plan.cardTop(from, row.startKey) - plan.card.height;
    const start = anchorOf(from);
    const end = anchorOf(to);
    return steppedPath({ ...start, y }, y + Math.min(20, below / 2), { ...end, y });
  }

  const labelAt = ({ x, y }: Point, width: number): Box => ({
    x: clamp(0, x - width / 2, plan.width - width),
    y: clamp(0, y - LABEL_HEIGHT / 2, plan.height - LABEL_HEIGHT),
    width,
    height: LABEL_HEIGHT,
  });
  const isClear = (box: Box): boolean => !occupied.some((other) => overlaps(other, box));
  // Cache the lanes, because every message looks up its path in every frame.
  const lanes = new Map<string, Lane | null>();
  return {
    between(from, to, region) {
      const key = `${from} ${to} ${region}`;
      if (!lanes.has(key)) lanes.set(key, between(from, to, region));
      return lanes.get(key) ?? null;
    },
    link,
    clearParts: (lane, width) =>
      range(0, 1.01, 1 / 32).filter((part) => isClear(labelAt(pointOn(lane, part), width))),
    labelAt,
    isClear,
  };
}
