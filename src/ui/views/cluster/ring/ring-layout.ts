// Lays out the stores of a cluster with one Region in a ring, with space for messages. A partition splits the ring into two stacks.

import { max, range } from 'd3';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { planActors } from '../layout/actors-layout.ts';
import {
  CAPTION,
  clamp,
  isNarrow,
  marginOf,
  type PicturePlan,
  type LayoutSpace,
  type ActorsPlan,
} from '../layout/layout.ts';

/** In the ring, a store is drawn as a border this wide around its single card, which shows the store's name. */
export const BORDER = 3;
/** The height of the line below the ring that says how many keys are not shown. */
export const RING_FOOTER = 20;
const MIN_CARD_HEIGHT = 84;

/** A store's position. `across` goes from 0 at the left edge to 1 at the right, and `level` counts from the top. */
type Place = readonly [across: number, level: number];

/**
 * Lays out the ring. Returns null if the grid would be clearer: when there are zones or several key ranges, during the
 * first split, or when the window is too short.
 */
export function planRing(overview: Overview, size: LayoutSpace): PicturePlan | null {
  const sides = sidesOf(overview);
  if (sides === null || sides.flat().length === 0) return null;
  const stores = sides.flat();
  const isPartitioned = sides.length > 1;
  const narrow = isNarrow(size.width);
  const across = Math.min(1100, size.width - 2 * marginOf(size.width));
  const left = (size.width - across) / 2;
  const usualXGap = across * 0.3;
  const xGap = narrow ? 32 : isPartitioned ? clamp(120, across * 0.29, 300) : usualXGap;
  const widest = stores.length > 4 ? 260 : 340;
  const width = Math.min(widest, stores.length === 1 ? across : (across - xGap) / 2);
  // The `answers` topic is about the responses that clients get. “Actors” are the clients and PD, above the stores.
  const hasAnswers = overview.topic === 'answers';
  const area = {
    x: left,
    y: size.height > (hasAnswers ? 560 : 660) ? 20 : 4,
    width: across,
    height: size.height,
  };
  const actorsOnSides =
    overview.groupedBy === 'side'
      ? actorsBySide(overview, area, narrow || overview.pd === null ? width : across / 2 - 40)
      : null;
  // Put a single client directly above the top store, so that the reader sees the client's response first.
  const isAbove = hasAnswers && overview.clients.length === 1 && !overview.pd;
  const actorRow = isAbove && !narrow ? { ...area, x: left + (across - width) / 2, width } : area;
  const actors = actorsOnSides ?? planActors(overview, actorRow);
  const captionNamesActors = actorsOnSides === null && overview.groups[0]?.company !== undefined;
  const caption = isPartitioned ? CAPTION * (captionNamesActors ? 2 : 1) : 0;
  const places = isPartitioned ? stacked(sides) : clockwise(stores.length);
  const levels = 1 + (max(places, ([, level]) => level) ?? 0);
  // If a client's link has a fault, leave room for the fault's label.
  const hasFault = overview.clients.some(({ node }) =>
    overview.faults.some(({ from, to }) => from === node || to === node),
  );
  const messageLaneHeight =
    actors.boxes.length === 0
      ? 16
      : clamp(size.height < 480 && !hasFault ? 16 : 34, size.height / levels - 280, 64);
  const footer = RING_FOOTER + (isPartitioned ? CAPTION : 0);
  const free = size.height - actors.bottom - messageLaneHeight - caption - footer;
  const minGap = isPartitioned ? (narrow ? 4 : 10) : clamp(18, (free * 0.7) / levels ** 2, 110);
  const fittingHeight = (free - (levels - 1) * minGap) / levels;
  // If the cards would be too short, fall back to the grid. A phone scrolls instead, because its action bar changes the
  // available height on every tap, which would keep switching the layout.
  if (fittingHeight < MIN_CARD_HEIGHT && !narrow) return null;
  const storeHeight = Math.floor(clamp(MIN_CARD_HEIGHT, fittingHeight, 0.3 * width + 46));
  const spare = Math.max(0, free - levels * storeHeight);
  const gap = clamp(minGap, spare / Math.max(1, levels - 1), isPartitioned ? 16 : across * 0.3);
  // Center the ring if there are no clients or PD above it. Move a single store down to make room for its link's label.
  const spareShareAbove = actors.boxes.length === 0 ? 1 / 2 : stores.length === 1 ? 1 / 3 : 0;
  const offset = Math.max(0, spare - (levels - 1) * gap) * spareShareAbove;
  const top = actors.bottom + messageLaneHeight + caption + offset;
  const boxes = new Map(actors.boxes);
  stores.forEach((store, i) => {
    const [xFraction, level] = places[i] ?? [0, 0];
    const x = left + xFraction * (across - width);
    boxes.set(store, { x, y: top + level * (storeHeight + gap), width, height: storeHeight });
  });
  return {
    shape: 'ring',
    detail: 'plain',
    favorsKeys: true,
    ranges: overview.ranges,
    width: size.width,
    height: Math.max(size.height, Math.floor(top + levels * (storeHeight + gap) - gap + footer)),
    boxes,
    stores,
    laneY: actors.bottom + messageLaneHeight / 2,
    storeHead: 0,
    caption,
    ...(isPartitioned && {
      tear: {
        width: across - 2 * width,
        partsActors: actorsOnSides !== null,
      },
    }),
  };
}

/** Returns the stores as one list for a ring, two lists for the sides of a partition, or null if neither fits. */
function sidesOf({ groups, ranges, groupedBy, remarks }: Overview): (readonly NodeId[])[] | null {
  const isSplitting = ranges.some(({ region }) => remarks[region]?.kind === 'splitting');
  if (groupedBy === 'zone' || groups.length > 2 || ranges.length > 1 || isSplitting) return null;
  return groups.map(({ stores }) => stores);
}

function clockwise(count: number): Place[] {
  const odd = count % 2;
  const levels = Math.ceil(count / 2);
  return [
    [odd / 2, 0],
    ...range(odd, levels).map((level): Place => [1, level]),
    ...range(levels - 1, 0, -1).map((level): Place => [0, level]),
  ];
}

const stacked = (sides: readonly (readonly NodeId[])[]): Place[] =>
  sides.flatMap((stores, side) => stores.map((_, level): Place => [side, level]));

/**
 * Places the clients and PD above their own side of a partition. Returns null unless each is on exactly one side and
 * they all fit in one row.
 */
function actorsBySide(
  { groups, clients, pd }: Overview,
  area: Box,
  width: number,
): ActorsPlan | null {
  const isOnOneSide = ({ node }: { readonly node: NodeId }): boolean =>
    groups.filter(({ actors }) => actors?.includes(node)).length === 1;
  if (!clients.every(isOnOneSide) || (pd !== null && (pd.members.length > 0 || !isOnOneSide(pd))))
    return null;
  const plans = groups.map(({ actors = [] }, side) =>
    planActors(
      {
        clients: clients.filter(({ node }) => actors.includes(node)),
        pd: pd !== null && actors.includes(pd.node) ? pd : null,
      },
      { ...area, x: area.x + side * (area.width - width), width },
    ),
  );
  const boxes = plans.flatMap((plan) => plan.boxes);
  if (boxes.some(([, { y }]) => y > area.y)) return null;
  return { boxes, bottom: Math.max(...plans.map(({ bottom }) => bottom)) };
}
