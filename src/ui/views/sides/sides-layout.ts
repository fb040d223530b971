// Where the two sides of a partition stand: beside each other with a vertical gap, or in a narrow picture one above the other.
// It takes the largest cards that fit.

import type { Box, Point } from '../../drawing/geometry.ts';
import type { Lane, Lanes } from '../../drawing/lane-route.ts';

export interface SideNodes {
  readonly clients: readonly string[];
  readonly stores: readonly string[];
}

export interface SidePlace {
  readonly x: number;
  readonly width: number;
  /** Baselines. A null one has no room. */
  readonly titleY: number;
  readonly listY: number | null;
  readonly indexY: number | null;
  readonly calloutY: number | null;
  /** The wires among its own nodes run along this line. */
  readonly wireX: number;
}

export interface SidesLayout {
  /** Of the drawing, which is scaled down if even the smallest cards need more room than there is. */
  readonly width: number;
  readonly height: number;
  readonly isStacked: boolean;
  /** The checklist has a line for each point, and the headings are large. */
  readonly isRoomy: boolean;
  readonly sides: readonly SidePlace[];
  readonly boxes: ReadonlyMap<string, Box>;
  readonly gap: Box;
  readonly lanes: Lanes;
}

interface Fold {
  readonly head: number;
  readonly client: number;
  readonly store: number;
  readonly space: number;
  readonly callout: number;
}

const TIGHT: Fold = { head: 60, client: 32, store: 46, space: 6, callout: 0 };
/** These have room for a list of what each side can do. */
const ROOMY: readonly Fold[] = [
  { head: 176, client: 72, store: 132, space: 12, callout: 62 },
  { head: 160, client: 68, store: 124, space: 10, callout: 62 },
];
const FOLDS: readonly Fold[] = [
  ...ROOMY,
  { head: 84, client: 62, store: 104, space: 10, callout: 50 },
  { head: 68, client: 34, store: 104, space: 8, callout: 44 },
  { head: 68, client: 34, store: 58, space: 8, callout: 44 },
  TIGHT,
];
const INDEXES = 24;
const STACKED_BELOW = 600;

/** A store card lower than this is a row: its name is beside its entries. */
export const isRow = ({ height }: Box): boolean => height < 100;

export function layoutSides(
  sides: readonly SideNodes[],
  width: number,
  height: number,
): SidesLayout {
  const placed =
    width < STACKED_BELOW ? stacked(sides, width, height) : beside(sides, width, height);
  return { ...placed, lanes: lanesOf(sides, placed) };
}

type Placed = Omit<SidesLayout, 'lanes'>;

function beside(sides: readonly SideNodes[], width: number, height: number): Placed {
  const clients = Math.max(...sides.map((side) => side.clients.length));
  const stores = Math.max(...sides.map((side) => side.stores.length));
  const storesY = (fold: Fold) =>
    fold.head + clients * (fold.client + fold.space) + INDEXES + fold.space;
  const needed = (fold: Fold) => storesY(fold) + stores * (fold.store + fold.space) + fold.callout;
  const fold = FOLDS.find((each) => needed(each) <= height) ?? TIGHT;
  const gap = width < 800 ? 64 : 92;
  const card = Math.min(328, (width - gap) / 2 - (width < 800 ? 40 : 60));
  const apart = Math.min(58, (width - gap) / 2 - card - (width < 800 ? 30 : 40));
  const isRoomy = ROOMY.includes(fold);
  const boxes = new Map<string, Box>();
  const places = sides.map((side, i): SidePlace => {
    const x = i === 0 ? (width - gap) / 2 - apart - card : (width + gap) / 2 + apart;
    for (const [n, node] of side.clients.entries())
      boxes.set(node, {
        x,
        y: fold.head + n * (fold.client + fold.space),
        width: card,
        height: fold.client,
      });
    for (const [n, node] of side.stores.entries())
      boxes.set(node, {
        x,
        y: storesY(fold) + n * (fold.store + fold.space),
        width: card,
        height: fold.store,
      });
    const end = storesY(fold) + side.stores.length * (fold.store + fold.space);
    return {
      x,
      width: card,
      titleY: fold.head - (isRoomy ? 114 : 38),
      listY: fold.head - (isRoomy ? 82 : 14),
      indexY: storesY(fold) - 9,
      calloutY: fold.callout === 0 ? null : end + (isRoomy ? 44 : 26),
      wireX: i === 0 ? x - 22 : x + card + 22,
    };
  });
  const whole = Math.max(height, needed(fold));
  const band = { x: (width - gap) / 2, y: 0, width: gap, height: whole };
  return { width, height: whole, isStacked: false, isRoomy, sides: places, boxes, gap: band };
}

function stacked(sides: readonly SideNodes[], width: number, height: number): Placed {
  const title = 28;
  const indexes = 16;
  const client = 28;
  const space = 4;
  const gap = 28;
  const sum = (kind: keyof SideNodes) => sides.flatMap((side) => side[kind]).length;
  const fixed = 2 * title + indexes + gap + sum('clients') * (client + space) + 2 * space;
  const store = Math.max(38, Math.min(58, Math.floor((height - fixed) / sum('stores')) - space));
  const x = 24;
  const card = width - 48;
  const boxes = new Map<string, Box>();
  let y = 0;
  let gapY = 0;
  const put = (nodes: readonly string[], high: number) => {
    for (const node of nodes) {
      boxes.set(node, { x, y, width: card, height: high });
      y += high + space;
    }
  };
  const places = sides.map((side, i): SidePlace => {
    if (i === 1) {
      gapY = y + space;
      y = y + space + gap;
    }
    const titleY = y + 20;
    y += title;
    put(side.clients, client);
    if (i === 0) y += indexes;
    const indexY = i === 0 ? y - 5 : null;
    put(side.stores, store);
    return { x, width: card, titleY, listY: null, indexY, calloutY: null, wireX: x - 14 };
  });
  const band = { x: 0, y: gapY, width, height: gap };
  return {
    width,
    height: Math.max(height, y),
    isStacked: true,
    isRoomy: false,
    sides: places,
    boxes,
    gap: band,
  };
}

/** Where a wire meets a card. */
export const portY = (box: Box): number => box.y + Math.min(box.height / 2, 30);

/** Within a side, messages travel along its outer edge. To the other side they go through the gap. */
function lanesOf(sides: readonly SideNodes[], { boxes, sides: places, isStacked }: Placed): Lanes {
  const nodes = sides.flatMap(({ clients, stores }, side) =>
    [...clients, ...stores].flatMap((node) => {
      const box = boxes.get(node);
      const place = places[side];
      return box && place ? [{ node, side, box, wireX: place.wireX }] : [];
    }),
  );
  const port = (box: Box, towardX: number): Point => ({
    x: towardX < box.x ? box.x : box.x + box.width,
    y: portY(box),
  });
  const bracket = (from: Box, to: Box, x: number): Lane => [
    port(from, x),
    { x, y: portY(from) },
    { x, y: portY(to) },
    port(to, x),
  ];
  const lanes = new Map<string, Lane>();
  for (const from of nodes)
    for (const to of nodes.filter((each) => each !== from)) {
      const across = isStacked
        ? bracket(from.box, to.box, from.box.x + from.box.width + 14)
        : [port(from.box, to.box.x), port(to.box, from.box.x)];
      lanes.set(
        `${from.node}>${to.node}`,
        from.side === to.side ? bracket(from.box, to.box, from.wireX) : across,
      );
    }
  return lanes;
}
