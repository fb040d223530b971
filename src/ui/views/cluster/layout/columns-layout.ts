// Lays out the whole cluster as a table, with a column per store and a row per Region. A collapsed row is a thin stripe.

import { sum } from 'd3';
import type { Bytes } from '../../../../base/bytes.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import { borderText, type RangeRow } from '../../../../projections/pictures/cluster/rows.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Size } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { planActors } from './actors-layout.ts';
import {
  boxIn,
  CAPTION,
  clamp,
  idOf,
  isNarrow,
  LABEL_HEIGHT,
  marginOf,
  NOWHERE,
  type PicturePlan,
  type LayoutSpace,
  type ActorsPlan,
  type ColumnWidths,
} from './layout.ts';
import { cardHeights } from './topic-tiles.ts';

const NARROWEST_COLUMN = 66;
export const WIDEST_COLUMN = 440;
const CARD = { lowest: 54, lowestOnPhone: 70, usual: 84, highest: 176 };
/** The height that the thread (the line joining a Region's replicas) needs below a row for its messages. */
const THREAD = 28;
const STRIPE = { usual: 12, thickest: 52 };
const BOTTOM_MARGIN = 10;
/** A de-emphasized (minor) store gets this fraction of the usual column width. */
const MINOR = 0.5;
const NARROWEST_MINOR = 92;
/** With more rows than this, fewer of them are opened, to leave more space for the collapsed ones (stripes). */
const MANY = 12;

/** The column widths. The space saved on minor stores goes to the others. */
export function widthsOf(overview: Overview, evenWidth: number): number[] {
  const { groups, minor = [] } = overview;
  // When showing an external program, the cards are short, so they must be wide enough for two keys side by side.
  const least = isAboutRequests(overview) ? 160 : NARROWEST_MINOR;
  const stores = groups.flatMap((group) => group.stores);
  const major = stores.length - minor.length;
  const narrow = major === 0 ? evenWidth : Math.min(evenWidth, Math.max(least, evenWidth * MINOR));
  const wide = evenWidth + ((evenWidth - narrow) * minor.length) / major;
  return stores.map((store) => (minor.includes(store) ? narrow : wide));
}

/** Whether the picture shows an external program's requests. Their labels do not fit in a ring, so it uses columns. */
export const isAboutRequests = ({ clients, topic }: Overview): boolean =>
  topic !== 'answers' && clients.some(({ name }) => name !== undefined);

/** Places the clients and PD above the columns, which start at `left`. */
export function actorsAbove(overview: Overview, size: LayoutSpace, left: number): ActorsPlan {
  const margin = marginOf(size.width);
  const isCrowded = overview.clients.length + Number(overview.pd !== null) > 2;
  const x = isCrowded && !size.hasCorner ? margin : left;
  const y = size.height > 660 && overview.rows.length <= 2 ? 16 : size.hasCorner ? 12 : 4;
  return planActors(overview, { ...size, x, y, width: size.width - x - margin });
}

export function spreadStores(
  overview: Overview,
  size: Size,
  narrowest = NARROWEST_COLUMN,
): ColumnWidths {
  const { groups, groupedBy, heads } = overview;
  const narrow = isNarrow(size.width);
  const margin = marginOf(size.width);
  const wideGutter = size.width < 1000 ? 132 : 146;
  const usualGutter = heads.length > 6 || size.width < 800 ? 116 : wideGutter;
  const gutter = narrow ? 0 : usualGutter;
  const storeGap = narrow || heads.length > 6 ? 5 : 12;
  const groupGap = narrow ? 18 : 44;
  const gaps = groups.flatMap(({ stores }, g) =>
    stores.map((_, i) => (i > 0 ? storeGap : g > 0 ? groupGap : 0)),
  );
  const left = margin + gutter;
  const taken = left + margin + sum(gaps);
  const column = clamp(narrowest, (size.width - taken) / Math.max(1, heads.length), WIDEST_COLUMN);
  const widths = widthsOf(overview, column);
  return {
    gutter,
    column,
    columns: widths.map((width, i) => ({
      x: left + sum(widths.slice(0, i)) + sum(gaps.slice(0, i + 1)),
      width,
    })),
    width: Math.max(size.width, Math.floor(taken + column * heads.length)),
    actors: actorsAbove(overview, size, left),
    caption: CAPTION * (Number(groupedBy === 'side') + Number(groups[0]?.company !== undefined)),
  };
}

/** The height for a row's name above its cards, which is needed only if there is no gutter for it. */
export const nameHeightOf = ({ gutter }: ColumnWidths): number =>
  gutter === 0 ? LABEL_HEIGHT + 2 : 0;

/** The total height of the captions that name the key spaces. */
export const spaceCaptionsHeight = (rows: readonly RangeRow[]): number =>
  new Set(rows.flatMap(({ space }) => space ?? [])).size * CAPTION;

/** The measurements that do not depend on which rows are open. `free` is the height left for all the rows. */
function frameOf(overview: Overview, size: LayoutSpace) {
  const { groupedBy, faults, rows } = overview;
  const narrow = isNarrow(size.width);
  const spread = ((groupedBy === 'zone' && size.spreadZones) || spreadStores)(overview, size);
  const { actors, caption, column } = spread;
  // On a phone, tighten the spacing so that both rows of a split or transfer stay in view.
  const isTight =
    narrow &&
    (overview.topic || overview.minor ? rows.length > 1 : rows.length === 2 && size.height < 380);
  const isAlone = overview.topic === 'locks' && actors.boxes.length === 0;
  const usualLane = isAlone ? 0 : isTight ? LABEL_HEIGHT : size.height < 560 ? 32 : 46;
  const lane = isAboutRequests(overview) ? clamp(32, size.height - 248, 60) : usualLane;
  const arcHeight = overview.hasDelaysOnArcs && !narrow ? 56 : 26;
  const arcSpace = faults.length > 0 && !isAlone && size.height >= 400 ? arcHeight : 0;
  const top = actors.bottom + lane + arcSpace + caption;
  const storeHead = isTight && column >= 110 ? 32 : narrow || column < 150 ? 48 : 40;
  return {
    ...spread,
    top,
    storeHead,
    laneY: actors.bottom + lane / 2,
    lowest:
      cardHeights(overview.topic, rows.length, narrow)?.lowest ??
      (narrow ? CARD.lowestOnPhone : CARD.lowest),
    thread: isTight || (overview.topic === 'locks' && rows.length > 2) ? 12 : THREAD,
    footer: BOTTOM_MARGIN,
    nameHeight: nameHeightOf(spread),
    free: size.height - top - storeHead - BOTTOM_MARGIN - spaceCaptionsHeight(rows),
  };
}

/** Returns the total height for the collapsed rows: their usual thickness, capped at about half of the space. */
const stripesHeight = (count: number, free: number): number =>
  Math.min(count * STRIPE.usual, Math.max(free / 2, 60));

/** The number of rows that can be open at once. */
export function rowsThatFit(overview: Overview, size: LayoutSpace): number {
  const { free, nameHeight, lowest } = frameOf(overview, size);
  const count = overview.rows.length;
  // Always keep two rows open, because a split or transfer involves two. Lock lessons need three, for async commit.
  const minOpen = overview.topic === 'locks' ? 3 : 2;
  if (count <= minOpen || count * (lowest + THREAD + nameHeight) <= free) return count;
  const openRowHeight = (count > MANY ? CARD.usual : lowest) + THREAD + nameHeight;
  let open = 1;
  while ((open + 1) * openRowHeight + stripesHeight(count - open - 1, free) <= free) open++;
  return open;
}

/** The parts of a plan that the columns and the traffic picture share: the boxes of the actors, rows and stores. */
export function planTable(
  { groups, rows, topic }: Overview,
  size: Size,
  frame: ColumnWidths & Readonly<Record<'top' | 'laneY' | 'storeHead' | 'footer', number>>,
  heightOf: (row: Bytes) => number,
) {
  const { columns, top, width, laneY, storeHead, caption, gutter } = frame;
  const margin = marginOf(size.width);
  const boxes = new Map<string, Box>([...frame.actors.boxes, ...(frame.captions?.(top) ?? [])]);
  let y = top + storeHead;
  rows.forEach(({ startKey, space }, i) => {
    if (space !== null && space !== rows[i - 1]?.space) y += CAPTION;
    const height = heightOf(startKey);
    boxes.set(idOf.row(startKey), { x: margin, y, width: width - 2 * margin, height });
    y += height;
  });
  const stores = groups.flatMap((group) => group.stores);
  stores.forEach((store, i) =>
    boxes.set(store, { ...NOWHERE, ...columns[i], y: top, height: y + 4 - top }),
  );
  const height = Math.max(size.height, Math.floor(y + frame.footer));
  const cardTop = (_store: NodeId, row: Bytes): number =>
    boxIn(boxes, idOf.row(row)).y + nameHeightOf(frame);
  return { topic, width, height, boxes, stores, laneY, storeHead, caption, gutter, cardTop };
}

/** Lays out the picture in columns. `rows` are the visible rows, which are only a subset while zoomed in. */
export function planColumns(
  overview: Overview,
  size: LayoutSpace,
  rows: readonly RangeRow[],
  open: readonly Bytes[],
): PicturePlan {
  const frame = frameOf(overview, size);
  const { column, columns, free, nameHeight } = frame;
  const widths = overview.minor ? columns.map((it) => it.width) : [];
  const closed = rows.length - open.length;
  const perRow = (free - stripesHeight(closed, free)) / Math.max(1, open.length) - nameHeight;
  const highest = column < 110 || closed > MANY ? 100 : open.length > 2 ? 120 : CARD.highest;
  const topicHeights = cardHeights(overview.topic, rows.length);
  const most = topicHeights?.highest ?? Math.min(overview.minor ? perRow : perRow * 0.76, highest);
  const card = Math.floor(clamp(frame.lowest, perRow - (closed > 0 ? THREAD : frame.thread), most));
  const gap = closed > MANY ? THREAD : clamp(frame.thread, perRow - card, 56);
  const openRowHeight = nameHeight + card + gap;
  const collapsedHeight = Math.max(stripesHeight(closed, free), free - open.length * openRowHeight);
  const stripeHeight = Math.min(STRIPE.thickest, collapsedHeight / Math.max(1, closed));
  const heightOf = (row: Bytes): number => (open.includes(row) ? openRowHeight : stripeHeight);
  const inset = column < 150 ? 3 : 8;
  return {
    ...planTable({ ...overview, rows }, size, frame, heightOf),
    shape: 'columns',
    detail: size.detail ?? 'usual',
    hasLargeTiles: overview.minor !== undefined,
    hasLongKeys: rows.some(({ startKey }) => (borderText(startKey, 9)?.length ?? 0) > 6),
    card: { width: Math.max(column, ...widths) - 2 * inset, height: card, inset },
  };
}
