// Where the cards of a Region, its clients and PD stand, along which lanes they talk, and where a sentence has room. The
// layout depends only on the area and on who is there, so nothing moves when the cluster's state or the selection changes.

import { must } from '../../../base/assert.ts';
import {
  centreOf,
  crosses,
  grown,
  overlaps,
  within,
  type Box,
  type Segment,
} from '../../drawing/geometry.ts';
import { routeLanes, type Lanes, type Place } from '../../drawing/lane-route.ts';
import {
  arrangements,
  everyPlace,
  type Arrangement,
  type ClusterNodes,
  type LayoutWishes,
} from './arrangements.ts';

export interface ClusterLayout extends Arrangement {
  /** No card and no lane enters this box. It is null if there is no room for a sentence. */
  readonly words: Box | null;
  /** The radius of a message. */
  readonly radius: number;
  readonly lanes: Lanes;
}

/** Boxes for the sentence, the most useful first. The last two hold only a head. */
const WORD_BOXES = [
  [320, 96],
  [280, 96],
  [250, 92],
  [340, 70],
  [280, 70],
  [240, 70],
  [300, 50],
  [200, 70],
  [240, 48],
  [180, 66],
  [200, 48],
  [160, 64],
  [180, 46],
  [160, 44],
  [200, 26],
  [140, 24],
] as const;

/** The cards may lose this much of their merit to make room for a whole sentence. */
const PRICE_OF_WORDS = 0.72;
/** No more arrangements than these are searched for that room. */
const MOST_TRIED = 8;

export function layoutCluster(nodes: ClusterNodes, area: Box, wishes: LayoutWishes): ClusterLayout {
  const all = arrangements(nodes, area, wishes);
  const best = must(all[0], 'an arrangement');
  if (wishes.hasWords !== true) return withLanes(best, null);
  const good = all.filter(({ merit }) => merit >= best.merit * PRICE_OF_WORDS);
  for (const arrangement of good.slice(0, MOST_TRIED)) {
    const words = roomForWords(arrangement, area);
    if (words !== null && words.height >= 44) return withLanes(arrangement, words);
  }
  return withLanes(best, roomForWords(best, area));
}

export function withLanes(arrangement: Arrangement, words: Box | null): ClusterLayout {
  const { stores, clients, pd, members } = arrangement;
  const height = stores[0]?.box.height ?? 0;
  return {
    stores,
    clients,
    pd,
    members,
    words,
    radius: height >= 120 ? 10 : height >= 96 ? 8 : 6,
    lanes: routeLanes({ stores, all: everyPlace(arrangement), words, wish: wishAmong(stores) }),
  };
}

/** The ends of a wished way lie this far inside their cards. */
const INSET = 8;

/** The two sides of a triangle spread apart to leave its middle free, and a client's lane falls straight down. */
const wishAmong =
  (stores: readonly Place[]) =>
  (a: Place, b: Place): Segment | null => {
    const [upper, lower] = a.box.y < b.box.y ? [a, b] : [b, a];
    if (!stores.includes(lower) || upper.box.y + upper.box.height > lower.box.y) return null;
    const rows = new Set(stores.map(({ box }) => box.y)).size;
    if (stores.includes(upper) && stores.length > 4 && rows === 2) return across(a.box, b.box);
    // Straight down, a client's lane to a card just below it would be too short to follow.
    const isCramped = lower.box.y - upper.box.y - upper.box.height < 50;
    if (!stores.includes(upper) && isCramped && lower.box.x - upper.box.x > 70) {
      const from = { x: upper.box.x + 30, y: upper.box.y + upper.box.height - INSET };
      const to = { x: lower.box.x + INSET, y: centreOf(lower.box).y };
      return upper === a ? { from, to } : { from: to, to: from };
    }
    const xs = stores.includes(upper)
      ? stores.length === 3 && slopeEnds(upper.box, lower.box)
      : plumbEnds(upper.box, lower.box);
    if (xs === false) return null;
    const top = { x: xs[0], y: upper.box.y + upper.box.height - INSET };
    const bottom = { x: xs[1], y: lower.box.y + INSET };
    return upper === a ? { from: top, to: bottom } : { from: bottom, to: top };
  };

/** Between two long rows, lanes stay in the gap, so that they graze no neighbor. */
function across(from: Box, to: Box): Segment {
  const portOf = (own: Box, other: Box) => {
    const middle = centreOf(own).x;
    const lean = Math.max(-0.35, Math.min(0.35, (centreOf(other).x - middle) / own.width / 6));
    const y = own.y < other.y ? own.y + own.height + INSET : own.y - INSET;
    return { x: middle + lean * own.width, y };
  };
  return { from: portOf(from, to), to: portOf(to, from) };
}

function slopeEnds(upper: Box, lower: Box): readonly [number, number] {
  const middle = centreOf(upper).x;
  const offset = centreOf(lower).x - middle;
  const start = upper.width * (upper.width < 260 ? 0.32 : 0.23);
  const far = Math.abs(offset);
  const end = Math.min(far + lower.width * 0.25, Math.max(far - lower.width * 0.07, start + 110));
  return [middle + Math.sign(offset) * start, middle + Math.sign(offset) * end];
}

function plumbEnds(upper: Box, lower: Box): readonly [number, number] | false {
  const left = Math.max(upper.x, lower.x);
  const right = Math.min(upper.x + upper.width, lower.x + lower.width);
  if (right - left < 40) return false;
  const inset = Math.min((right - left) / 2, lower.width < 260 ? 18 : 56);
  const isAtRight = upper.x + upper.width === lower.x + lower.width && upper.x !== lower.x;
  const x = isAtRight ? right - inset : left + inset;
  return [x, x];
}

/** The most useful box that keeps clear of all cards and of the lanes between stores, as near the ring's middle as it can be. */
function roomForWords(arrangement: Arrangement, area: Box): Box | null {
  const { stores, clients, pd, members } = arrangement;
  const places = everyPlace(arrangement);
  const wish = wishAmong(stores);
  const lanes = routeLanes({ stores, all: places, words: null, wish, isStoresOnly: true });
  const segments = [...lanes.values()].flatMap((lane) =>
    lane.slice(1).map((to, i) => ({ from: lane[i] ?? to, to })),
  );
  const isFree = (box: Box) => {
    const padded = grown(box, 6);
    return (
      within(box, area) &&
      places.every((place) => !overlaps(padded, place.box)) &&
      segments.every((segment) => !crosses(segment, padded))
    );
  };
  const top = Math.min(...places.map(({ box }) => box.y));
  const bottom = Math.max(...places.map(({ box }) => box.y + box.height));
  const middles = stores.map(({ box }) => centreOf(box).y);
  const mean = middles.reduce((sum, y) => sum + y, 0) / middles.length;
  const wished = stores.length <= 2 ? mean - 170 : mean - (stores.length === 3 ? 16 : 0);
  const left = Math.max(area.x, ...clients.map(({ box }) => box.x + box.width));
  const right = Math.min(area.x + area.width, pd?.box.x ?? members[0]?.box.x ?? Infinity);
  // The room below the cards belongs to the bar of actions.
  const from = Math.max(area.y, top - (stores.length <= 2 ? 200 : 80));
  for (const [width, height] of WORD_BOXES) {
    const count = Math.max(0, Math.floor((bottom - height - from) / 4) + 1);
    const ys = Array.from({ length: count }, (_, i) => from + 4 * i).toSorted(
      (a, b) => Math.abs(a + height / 2 - wished) - Math.abs(b + height / 2 - wished),
    );
    for (const middle of [centreOf(area).x, (left + right) / 2]) {
      const x = middle - width / 2;
      const y = ys.find((each) => isFree({ x, y: each, width, height }));
      if (y !== undefined) return { x, y, width, height };
    }
  }
  return null;
}

/** Whether the picture has room for PD's members in its corner. Otherwise the stage gives them a row below it. */
export const hasRoomForPd = (width: number, stores: number, members: number): boolean =>
  width >= 500 && stores <= 3 && members <= 3;

/** What the words beside a message or an arrow must keep clear of. */
export const obstaclesOf = (layout: ClusterLayout): Box[] => [
  ...everyPlace(layout).map(({ box }) => box),
  ...(layout.words === null ? [] : [layout.words]),
];
