// Lays out the cluster as a grid, with a row for each store and a column for each key range. From the top: the clients
// and PD, the lane in which their messages travel, the columns' heads, and the rows.

import { max, sum } from 'd3';
import type { Bytes } from '../../../../base/bytes.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { PictureRange } from '../../../../projections/pictures/cluster/ranges.ts';
import type { Box } from '../../../drawing/geometry.ts';
import {
  CAPTION,
  clamp,
  idOf,
  isNarrow,
  LABEL_HEIGHT,
  type ActorsPlan,
  type LayoutSpace,
  type PicturePlan,
} from '../layout/layout.ts';
import { labelWidth } from '../layout/routes.ts';
import { LEAST_WIDTH } from './card-space.ts';
import { columnWidths, NO_COLUMNS, type WantedColumns } from './column-widths.ts';
import { planControlStrip } from './control-strip.ts';
import { actorsBySide, fitsInOneLine, planStrip, STRIP } from './strip-layout.ts';

/** The height of a column's head: its name, its meter, and its state or the indexes of its log. */
export const COLUMN_HEAD = 54;
/** The width for a store's name and power switch. Under traffic, its processor's bar and its queue follow. */
export const NAME_WIDTH = { usual: 104, beforeBar: 68, phone: 88, upright: 46 };
const QUEUE_ON_PHONE = 36;
/** The height of the note on simulated costs, below the stores. */
export const COST_NOTE = 20;
export const ROW = { lowest: 33, touchable: 44, upright: 88, highest: 136, withTopic: 190 };
/** Under traffic a card has no tiles, so its row can be lower. */
const LOWEST_WITH_TRAFFIC = 30;
/** The gap above a zone's or a side's caption. */
export const GROUP_GAP = { zone: 14, side: 20 };
/** The width of a side's caption, and the height of its line, if the side's clients and PD are beside it. */
const SIDE_HEAD = { caption: 470, height: STRIP.oneLine + 10 };

/** Where the style sheet puts the picture's title while the strip has the control. Labels keep out of it. */
const TITLE_BELOW_STRIP = { x: 24, y: 54, width: 100, height: 46 };

export interface GridOptions {
  readonly ranges?: readonly PictureRange[];
  readonly wanted?: WantedColumns;
  readonly favorsKeys?: boolean | undefined;
  /** Replaces the usual strip of clients and PD, unless the picture has the Requests control. */
  readonly planActors?: ((overview: Overview, size: LayoutSpace) => ActorsPlan) | undefined;
}

export interface GridPlan extends PicturePlan {
  /** The start keys of the columns that are wider than the rest. */
  readonly open: readonly Bytes[];
}

/** The margin left of the rows, which holds the arcs between stores and their labels. */
function linkMargin({ faults, heads }: Overview, narrow: boolean): number {
  const isStore = (node: string): boolean => heads.some((head) => head.node === node);
  const labels = faults.filter(({ from, to }) => isStore(from) && isStore(to));
  const widest = max(labels, ({ words }) => labelWidth(words, false) + 14) ?? 0;
  return narrow ? clamp(6, widest, 56) : clamp(24, widest, 150);
}

/** The height that the captions of zones or sides take, with the gaps between them. */
const groupsHeight = ({ groups, groupedBy }: Overview, caption = CAPTION): number =>
  groupedBy === 'nothing'
    ? 0
    : groups.length * caption + (groups.length - 1) * GROUP_GAP[groupedBy] + 4;

function stripOf(overview: Overview, size: LayoutSpace, right: number): ActorsPlan {
  const { control, hasCorner } = size;
  const narrow = isNarrow(size.width);
  const margin = narrow ? 6 : 24;
  const indent = hasCorner ? 24 + NAME_WIDTH.usual + 8 : margin;
  const x = control ? margin : indent;
  const area = { x, y: narrow ? 2 : 6, width: right - x };
  const stores = overview.heads.length;
  const free = size.height - STRIP.twoLines - 100 - groupsHeight(overview);
  const isCramped = !fitsInOneLine(overview, area.width) && free >= stores * (narrow ? 54 : 48);
  const hasTwoLines = isCramped || free >= stores * (narrow ? ROW.upright : ROW.highest + 20);
  // A card's button lies inside its border.
  const oneLine = narrow ? STRIP.low : STRIP.oneLine;
  if (!control)
    return planStrip(overview, { ...area, height: hasTwoLines ? STRIP.twoLines : oneLine });
  return planControlStrip(overview, {
    area: { ...area, height: STRIP.low },
    indent,
    spareHeight: free - STRIP.oneLine,
    control,
  });
}

function rowHeights(
  overview: Overview,
  free: number,
  prefersTouch: boolean,
): { row: number; gap: number } {
  const { heads, groups, topic } = overview;
  const count = Math.max(1, heads.length);
  const gaps = sum(groups, ({ stores }) => Math.max(0, stores.length - 1));
  const highest = topic === 'sizes' || topic === 'locks' ? ROW.withTopic : ROW.highest;
  const lowest = prefersTouch ? ROW.touchable : overview.traffic ? LOWEST_WITH_TRAFFIC : ROW.lowest;
  // Wide gaps show the entries that travel between the rows, but only tall rows can afford them.
  const leastGap = prefersTouch || free >= count * lowest + gaps * 4 ? 4 : 2;
  const usualGap = clamp(leastGap, (free / count - 60) * 0.3, 18);
  const row = Math.floor(clamp(lowest, (free - gaps * usualGap) / count, highest));
  return { row, gap: clamp(usualGap, (free - count * row) / Math.max(1, gaps), 32) };
}

/** The width of a store's header with a queue. On a phone, the bar has no width of its own, and lies on the row's edge. */
const headWithQueue = (width: number): number =>
  isNarrow(width)
    ? NAME_WIDTH.phone + QUEUE_ON_PHONE
    : NAME_WIDTH.beforeBar + Math.round(clamp(160, width * 0.18, 260));

/** Where a store's processor bar begins, from the left edge of its row. */
export const barStart = ({ width }: PicturePlan): number =>
  isNarrow(width) ? 8 : NAME_WIDTH.beforeBar;

/** Where a store's queue begins, from the left edge of its row. */
export const queueStart = ({ width, storeHead }: PicturePlan): number =>
  isNarrow(width) ? NAME_WIDTH.phone : storeHead - 0.38 * (storeHead - NAME_WIDTH.beforeBar);

export function planGrid(
  overview: Overview,
  size: LayoutSpace,
  options: GridOptions = {},
): GridPlan {
  const { groups, groupedBy, topic, traffic, heads } = overview;
  const { ranges = overview.ranges, wanted = NO_COLUMNS } = options;
  const { detail = 'usual' } = size;
  const narrow = isNarrow(size.width);
  const left = linkMargin(overview, narrow);
  const right = size.width - (narrow ? 4 : 16);
  // A partition puts each client beside its own side's caption, so that it is plain what the client can reach.
  const sideWidth = right - left - SIDE_HEAD.caption;
  const sides = traffic || sideWidth < 300 ? null : actorsBySide(overview, sideWidth);
  const caption = sides === null ? CAPTION : SIDE_HEAD.height;
  const inStrip = sides === null ? overview : { ...overview, clients: [], pd: null };
  const actors = size.control
    ? stripOf(inStrip, size, right - 2)
    : sides === null
      ? (options.planActors?.(overview, size) ?? stripOf(overview, size, right - 2))
      : { boxes: [], bottom: size.hasCorner ? 12 : 4 };
  // A note may lie on the border of the last row's cards.
  const footer = traffic?.cost ? COST_NOTE + 4 : 10;
  const fixed = actors.bottom + COLUMN_HEAD + groupsHeight(overview, caption) + footer;
  // The lane gives up its height to the rows once they would not fit otherwise.
  const fullLane = actors.boxes.length === 0 ? 0 : LABEL_HEIGHT + 4;
  const leastLane = narrow && (groupedBy === 'zone' || size.height < 240) ? 2 : 12;
  const lane = clamp(
    Math.min(fullLane, leastLane),
    size.height - fixed - heads.length * 44,
    fullLane,
  );
  // A lesson's text leaves a phone little height, and it matters more to see all its stores than to have tall rows.
  const mustFit = (topic !== undefined || detail !== 'usual') && heads.length <= 5;
  const { row, gap } = rowHeights(overview, size.height - fixed - lane, narrow && !mustFit);
  const hasQueue = Boolean(traffic?.cost);
  const isKeysOnly =
    narrow && !hasQueue && (options.favorsKeys === true || topic === 'locks' || topic === 'sizes');
  const isUpright = isKeysOnly || (narrow && row >= ROW.upright);
  const storeHead = hasQueue
    ? headWithQueue(size.width)
    : NAME_WIDTH[isUpright ? 'upright' : narrow ? 'phone' : 'usual'];

  const boxes = new Map<string, Box>(actors.boxes);
  if (size.control && size.hasCorner) boxes.set(idOf.title, TITLE_BELOW_STRIP);
  const top = actors.bottom + lane;
  let y = top + COLUMN_HEAD;
  groups.forEach(({ stores }, i) => {
    if (groupedBy !== 'nothing') {
      y += i > 0 ? GROUP_GAP[groupedBy] : 4;
      const side = sides?.[i];
      const line = { x: left, y, width: right - left, height: side ? STRIP.oneLine : CAPTION };
      boxes.set(idOf.group(i), side ? { ...line, width: SIDE_HEAD.caption } : line);
      const area = { ...line, x: right - sideWidth, width: sideWidth };
      for (const [id, box] of side ? planStrip(side, area).boxes : []) boxes.set(id, box);
      y += caption;
    }
    stores.forEach((store, k) => {
      y += k > 0 ? gap : 0;
      boxes.set(store, { x: left, y, width: right - left, height: row });
      y += row;
    });
  });
  let x = left + storeHead;
  const hasTilesAnyway = isKeysOnly && right - x >= ranges.length * LEAST_WIDTH.keysOnly;
  const { widths, open } = columnWidths(
    ranges,
    right - x,
    hasTilesAnyway ? { ...NO_COLUMNS, opened: wanted.opened } : wanted,
  );
  ranges.forEach(({ startKey }, i) => {
    const width = widths[i] ?? 0;
    boxes.set(idOf.column(startKey), { x, y: top, width, height: y - top });
    x += width;
  });
  const isAboutKeys = options.favorsKeys || overview.isAboutTransaction || topic === 'locks';
  return {
    shape: 'grid',
    detail,
    topic,
    favorsKeys: isAboutKeys || detail === 'plain',
    isKeysOnly,
    width: size.width,
    height: Math.max(size.height, Math.floor(y + footer)),
    boxes,
    stores: groups.flatMap(({ stores }) => stores),
    ranges,
    open,
    laneY: actors.bottom + lane / 2,
    storeHead,
    caption: 0,
  };
}
