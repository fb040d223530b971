// Where the cards, outlines, remarks and stacks of the figure Majority go.

import { path, scaleBand } from 'd3';
import type { Box, Point } from '../../../drawing/geometry.ts';
import type { Size } from '../../../components/use-size.ts';
import { leastType } from '../kit/drawing.ts';

export interface Contents {
  readonly cards: number;
  readonly hasHeading: boolean;
  readonly hasTile: boolean;
  /** The lines that say where a store is. */
  readonly placeLines: number;
  /** There can be a second outline, and a bracket for the stores in both. */
  readonly hasLower: boolean;
  readonly hasBracket: boolean;
  readonly remarks: number;
  readonly hasStacks: boolean;
}

/** The rows of a card, measured from its top. Text rows give their middle. */
export interface CardRows {
  readonly pad: number;
  readonly type: number;
  readonly nameSize: number;
  readonly name: number;
  /** It is null where the status stands beside the name. */
  readonly status: number | null;
  readonly place: number;
  readonly line: number;
  readonly tile: Box;
  readonly remark: Box;
  readonly button: Point & { readonly radius: number };
  readonly height: number;
}

export interface MajorityLayout {
  readonly height: number;
  readonly heading: Point;
  readonly cards: readonly Box[];
  readonly rows: CardRows;
  /** An outline keeps this distance from its cards. */
  readonly margin: number;
  /** The heights of an outline's label, and of the bracket. */
  readonly band: number;
  readonly bracket: number;
  readonly labelSize: number;
  readonly remarks: readonly Box[];
  readonly stacks: Box;
}

/** A card of this width has its status beside its name, and its remark beside its value. */
const WIDE_CARD = 186;
/** A card below this width has its button in a row of its own, and no room for a remark. */
const SLIM_CARD = 72;

function rowsOf(width: number, contents: Contents, narrow: boolean, zoom: number): CardRows {
  const isWide = width >= WIDE_CARD;
  const isSlim = width < SLIM_CARD;
  const pad = isSlim ? 3 : narrow || width < 130 ? 6 : 14;
  const type = leastType(narrow) + (zoom > 1 && width > 150 ? 2 : 0);
  const line = type + 3;
  const radius = narrow ? 13 : 17;
  const top = Math.max(5, pad * zoom * 0.8);
  const head = isSlim ? 20 : 2 * radius;
  const place = top + head + (isWide ? 2 : line);
  const tile = {
    x: pad,
    y: place + contents.placeLines * (line + 2) + (narrow ? 3 : 7) * zoom,
    width: isWide ? width * 0.42 : width - 2 * pad,
    height: contents.hasTile ? Math.round((narrow ? 38 : 62) * zoom) : 0,
  };
  const below = tile.y + tile.height;
  const isBeside = isWide && contents.hasTile;
  const after = isBeside ? tile.x + tile.width + 10 : pad;
  const lines = isSlim ? 0 : width < 140 ? 2 : 1;
  const remark = isBeside
    ? { ...tile, x: after, width: width - after - 4 }
    : { x: pad, y: below + 3, width: width - pad - 2, height: lines * line };
  const end = remark.y + remark.height;
  return {
    pad,
    type,
    nameSize: narrow ? 16 : 22,
    name: top + head / 2,
    status: isWide ? null : top + head + line / 2,
    place: place + line / 2 + 2,
    line,
    tile,
    remark,
    button: isSlim
      ? { x: width / 2, y: end + radius + 1, radius }
      : { x: width - pad * 0.8 - radius, y: top + radius, radius },
    height: Math.round(end + (isSlim ? 2 * radius + 6 : isBeside ? pad : top)),
  };
}

function layoutAt(room: Size, contents: Contents, narrow: boolean, zoom: number): MajorityLayout {
  const count = Math.max(1, contents.cards);
  const gap = narrow ? (count > 3 ? 9 : 14) : count > 4 || room.width < 900 ? 22 : 36;
  const span = Math.min(room.width - 4, count * ((narrow ? 170 : 250) + gap));
  const left = (room.width - span) / 2;
  const slots = Array.from({ length: contents.cards }, (_, i) => i);
  const x = scaleBand(slots, [left, left + span]);
  const width = x.bandwidth() - gap;
  const rows = rowsOf(width, contents, narrow, zoom);
  const margin = gap / 2;
  const band = Math.round((narrow ? 26 : 44) * zoom);
  const bracket = contents.hasBracket ? Math.round((narrow ? 28 : 44) * zoom) : 0;
  const head = contents.hasHeading ? (narrow ? 28 : 48) : 0;
  const remark = Math.round((narrow ? 36 : 56) * zoom);
  const space = (narrow ? 8 : 18) * zoom;
  const lower = contents.hasLower ? band + bracket : 0;
  const upper = head + band + rows.height + 2 * margin + lower + 4;
  const own = upper + contents.remarks * (remark + space);
  const [least, most] = narrow ? [146, 230] : [200, 310];
  const stacks = contents.hasStacks
    ? Math.max(least, Math.min(most, room.height - own - space))
    : 0;
  const apart = contents.hasStacks
    ? Math.max(space, Math.min(2.5 * space, room.height - own - stacks))
    : 0;
  const needed = Math.ceil(own + apart + stacks);
  const top = Math.max(0, (room.height - needed) / 2) + 2;
  const y = top + head + band + margin;
  return {
    height: Math.max(needed, room.height),
    heading: { x: left, y: top + (narrow ? 10 : 14) },
    cards: slots.map((i) => ({ x: (x(i) ?? 0) + margin, y, width, height: rows.height })),
    rows,
    margin,
    band,
    bracket,
    labelSize: narrow ? 14 : 20,
    remarks: Array.from({ length: contents.remarks }, (_, i) => ({
      x: left,
      y: top + upper + space + i * (remark + space) - 4,
      width: span,
      height: remark,
    })),
    stacks: { x: 0, y: top + own + apart - 2, width: room.width, height: stacks },
  };
}

/** The layout is as large as its room allows. */
export function majorityLayout(room: Size, contents: Contents, narrow: boolean): MajorityLayout {
  const zooms = contents.hasStacks ? [1] : [1.35, 1.15, 1];
  const fitting = zooms
    .map((zoom) => layoutAt(room, contents, narrow, zoom))
    .find(({ height }) => height <= room.height);
  return fitting ?? layoutAt(room, contents, narrow, narrow ? 0.9 : 0.8);
}

/** The left and right edges of each run of neighbors among these cards. */
export function runsOf(cards: readonly Box[], inside: readonly number[]): [number, number][] {
  const runs: [number, number][] = [];
  for (const [i, { x, width }] of cards.entries()) {
    if (!inside.includes(i)) continue;
    const open = inside.includes(i - 1) ? runs.pop() : undefined;
    runs.push([open?.[0] ?? x, x + width]);
  }
  return runs;
}

function rounded(corners: readonly Point[], radius: number): string {
  const line = path();
  const at = (i: number): Point => corners.at(i % corners.length) ?? { x: 0, y: 0 };
  const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
  line.moveTo((at(-1).x + at(0).x) / 2, (at(-1).y + at(0).y) / 2);
  for (const [i, corner] of corners.entries()) {
    const next = at(i + 1);
    const fit = Math.min(radius, apart(at(i - 1), corner) / 2, apart(corner, next) / 2);
    line.arcTo(corner.x, corner.y, next.x, next.y, fit);
  }
  line.closePath();
  return line.toString();
}

interface OutlineAsk {
  readonly inside: readonly number[];
  readonly isLower: boolean;
  readonly labelWidth: number;
  readonly within: number;
}

/**
 * An outline is a comb: a band for its label, with a tooth around each run of its cards. The cards therefore keep their
 * places, whichever of them belong together.
 */
export function outlineShape(layout: MajorityLayout, ask: OutlineAsk) {
  const { inside, isLower, labelWidth, within } = ask;
  const { cards, margin, band, bracket, rows } = layout;
  const top = cards[0]?.y ?? 0;
  const bottom = top + rows.height;
  // The lower outline is a little tighter, so that the two never share an edge.
  const side = isLower ? margin * 0.55 : margin;
  const teeth = runsOf(cards, inside).map(([from, to]) => [from - side, to + side] as const);
  const first = teeth[0]?.[0] ?? 0;
  const last = teeth.at(-1)?.[1] ?? 0;
  const inset = Math.max(8, margin);
  const length = Math.min(within - 4, Math.max(last - first, labelWidth + 2 * inset));
  const from = Math.max(2, Math.min(isLower ? last - length : first, within - 2 - length));
  const left = Math.min(from, first);
  const right = Math.max(from + length, last);
  const [outer, inner, tip] = isLower
    ? [bottom + margin + bracket + band, bottom + margin + 4, top - side]
    : [top - margin - band, top - margin - 2, bottom + margin];
  const corners = [
    { x: left, y: outer },
    ...(first - left > 1 ? [{ x: left, y: inner }] : []),
    ...teeth.flatMap(([a, b]) => [
      ...(a - left > 1 ? [{ x: a, y: inner }] : []),
      { x: a, y: tip },
      { x: b, y: tip },
      ...(right - b > 1 ? [{ x: b, y: inner }] : []),
    ]),
    ...(right - last > 1 ? [{ x: right, y: inner }] : []),
    { x: right, y: outer },
  ];
  const label = isLower
    ? { x: right - inset, y: outer - band / 2 + 1 }
    : { x: left + inset, y: outer + band / 2 };
  return { d: rounded(corners, margin > 8 ? 14 : 8), label };
}
