// Computes the paths in the grid. An entry travels along its own index, and other Raft messages on arcs left of the discs.
// A client's messages come down on the column's other side, so that the two never tangle.

import { textWidth } from '../../../../language/text-width.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { StoreHeader } from '../../../../projections/pictures/cluster/store-groups.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { centreOf, grown, type Box, type Point } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import {
  boxIn,
  clamp,
  idOf,
  isNarrow,
  tileIds,
  type Layout,
  type PicturePlan,
} from '../layout/layout.ts';
import { bottomOf, curveThrough, routesAlong, steppedPath, type Routes } from '../layout/routes.ts';
import { logSpaceOf } from './card-columns.ts';
import { cardSpace, ROW_INSET } from './card-space.ts';
import { COLUMN_HEAD } from './grid-layout.ts';
import { expectsNote, notePlace } from './note-place.ts';

/** How far a link's arc bulges. Its label may need a wider margin, but the arcs would then dominate the picture. */
const LINK_ARC = 36;

/** An arc between two points that bulges to the left. It is wider for every row that it passes. */
function arc(from: Point, to: Point, room: number, rowsApart: number): Lane {
  const x = Math.min(from.x, to.x) - room * clamp(0.55, 0.55 * rowsApart, 1.15);
  return curveThrough([from, { x, y: from.y }, { x, y: to.y }, to]);
}

/** The height at which a client's or PD's lines run. Beside a side's caption, that is just below its card. */
export function laneBelow({ boxes, laneY }: PicturePlan, actor: NodeId): number {
  const { y, height } = boxIn(boxes, actor);
  return y > laneY ? y + height + 5 : laneY;
}

/** The boxes of a card's tiles, and of its note if it is likely to have one. */
function textsOf(layout: Layout, card: CardModel): Box[] {
  const tiles = tileIds(card).map((id) => boxIn(layout.boxes, id));
  const { x, y } = boxIn(layout.boxes, idOf.card(card));
  const note = notePlace(layout, card);
  if (note.width === 0 || (note.kind !== 'caption' && !expectsNote(layout, card))) return tiles;
  // A note's place may be as tall as the card, with at most two lines of text in its middle.
  const height = Math.min(note.height, 32);
  return [
    ...tiles,
    { x: x + note.x, y: y + centreOf(note).y - height / 2, width: note.width, height },
  ];
}

/** The middle of each named entry in a card's log. A short pill passes between those, but a long one would hide them. */
function entriesOf(layout: Layout, card: CardModel): Box[] {
  const { x, log, cellWidth, isLogNamed } = logSpaceOf(layout, card);
  if (!isLogNamed) return [];
  const y = boxIn(layout.boxes, idOf.card(card)).y + log.y;
  return card.log.flatMap(({ state }, place) => {
    const cell = { x: x + log.x + place * cellWidth, y, width: cellWidth, height: log.height };
    return state === 'missing' ? [] : grown(cell, -cellWidth / 4, -4);
  });
}

/** On a phone, a store's fault is written on the lower edge of its row, where the pills wait. */
function edgeRemarks({ plan, boxes }: Layout, heads: readonly StoreHeader[]): Box[] {
  if (!isNarrow(plan.width)) return [];
  return heads.flatMap(({ node, remark }) => {
    if (remark === null || remark.tone === 'plain') return [];
    const { x, y, height } = boxIn(boxes, node);
    const width = textWidth(remark.words, 12, true) + 8;
    return { x: x + 4, y: y + height - 8, width, height: 14 };
  });
}

export function gridRoutes(layout: Layout, heads: readonly StoreHeader[]): Routes {
  const { plan, boxes, ranges, cards } = layout;
  const { stores, storeHead } = plan;
  const isStore = (node: NodeId): boolean => stores.includes(node);
  const rowsApart = (a: NodeId, b: NodeId): number =>
    Math.abs(stores.indexOf(a) - stores.indexOf(b));

  /** The path between an actor and a store, which leaves the lane at `x` and ends at `end`. */
  function fromAbove(from: NodeId, to: NodeId, x: number, end: Point): Lane {
    const actor = isStore(from) ? to : from;
    const card = boxIn(boxes, actor);
    // The card of the client that sends the traffic may be above the column, and its line then drops straight down.
    const isAbove = plan.topic === 'load' && x > card.x && x <= card.x + card.width;
    const start = { ...bottomOf(card), ...(isAbove && { x }) };
    const lane = [...steppedPath(start, laneBelow(plan, actor), { x, y: end.y }), end];
    return isStore(from) ? lane.toReversed() : lane;
  }

  function link(from: NodeId, to: NodeId): Lane | null {
    const a = boxes.get(from);
    const b = boxes.get(to);
    if (a === undefined || b === undefined) return null;
    if (!isStore(from) && !isStore(to))
      return steppedPath(bottomOf(a), laneBelow(plan, from), bottomOf(b));
    const edge = (row: Box): Point => ({ x: row.x, y: centreOf(row).y });
    if (isStore(from) && isStore(to))
      return arc(edge(a), edge(b), Math.min(LINK_ARC, a.x - 4), rowsApart(from, to));
    const row = isStore(from) ? a : b;
    const x = row.x + storeHead - 3;
    return fromAbove(from, to, x, { x: x - 10, y: row.y + 5 });
  }

  function between(
    from: NodeId,
    to: NodeId,
    region: RegionId | null,
    carries?: number | 'data',
  ): Lane | null {
    if (region === null || (!isStore(from) && !isStore(to))) return link(from, to);
    const range = ranges.findLast((each) => each.region === region);
    if (range === undefined || !boxes.has(from) || !boxes.has(to)) return null;
    const { x, width, size, gutter, drop, disc, log, data, cellWidth } = cardSpace(
      plan,
      range.startKey,
    );
    const at = (store: NodeId, left: number, part: Box): Point => ({
      x: left,
      y: boxIn(boxes, store).y + ROW_INSET + centreOf(part).y,
    });
    const edge = drop < x ? x : x + (size === 'disc' ? disc.x + disc.width : width - 2);
    if (!isStore(from) || !isStore(to))
      return fromAbove(from, to, drop, at(isStore(from) ? from : to, edge, disc));
    const place = range.indexes.findIndex((index) => index === carries);
    const isDown = stores.indexOf(to) > stores.indexOf(from);
    /** A straight path from the edge of one part to the edge of the same part in the other row. */
    const straight = (left: number, part: Box): Lane => {
      const half = ((isDown ? 1 : -1) * part.height) / 2;
      const start = at(from, left, part);
      const end = at(to, left, part);
      return [
        { ...start, y: start.y + half },
        { ...end, y: end.y - half },
      ];
    };
    // A snapshot runs along the tiles' edge, so that it crosses none of them on the stores in between.
    if (carries === 'data' && data.width > 0) return straight(x + data.x - 3, data);
    if (place >= 0) return straight(x + log.x + (place + 0.5) * cellWidth, log);
    if (gutter === 0) return straight(x + centreOf(disc).x, disc);
    return arc(at(from, x, disc), at(to, x, disc), Math.max(gutter - 12, 10), rowsApart(from, to));
  }

  const occupied = [
    ...cards.map((card) => boxIn(boxes, idOf.card(card))),
    ...[...plan.boxes].map(([id, box]) => {
      if (isStore(id)) return { ...box, width: storeHead };
      return id.startsWith(idOf.column('')) ? { ...box, height: COLUMN_HEAD } : box;
    }),
  ];
  const first = boxIn(boxes, stores[0] ?? '');
  // Under traffic, a client's link runs past the queues, so its label goes above their heading.
  const corner = plan.topic === 'load' ? [{ ...first, y: plan.laneY, width: storeHead }] : [];
  const headings = corner.map((box) => ({ ...box, y: first.y - 20, height: 20 }));
  const gutters = ranges
    .map(({ startKey }) => cardSpace(plan, startKey))
    // Left of the first column, a label may also reach in between the stores' names.
    .filter(({ gutter }, i) => gutter >= (i === 0 ? 1 : 60))
    .map(({ x, gutter }) => ({ ...first, x: x - gutter, width: gutter }));
  const texts = [
    ...cards.flatMap((card) => [...textsOf(layout, card), ...entriesOf(layout, card)]),
    ...edgeRemarks(layout, heads),
  ];
  return routesAlong(
    plan,
    { between, link, texts },
    [...occupied, ...headings],
    [{ ...first, x: 0, width: first.x }, ...corner, ...gutters],
  );
}
