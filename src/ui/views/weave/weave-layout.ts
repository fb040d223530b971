// Where everything of All Regions stands: stores as rows, Regions as columns, the lane beside the cells, the links at the
// end of each row, the band where the network is torn. Pure: numbers in, numbers out.

import type { Box, Point } from '../../drawing/geometry.ts';
import { layoutColumns, type Column, type ColumnWish } from './columns.ts';
import { levelAt, type Level } from './detail-levels.ts';

export interface WeaveInput<Id> {
  readonly width: number;
  readonly height: number;
  /** Names of the rows, in groups that hear each other. */
  readonly groups: readonly (readonly string[])[];
  readonly columns: readonly ColumnWish<Id>[];
  /** Transactions under way. */
  readonly threads: number;
}

export interface Row {
  readonly name: string;
  /** The band of the row, and the cells in its middle. */
  readonly y: number;
  readonly height: number;
  readonly cellY: number;
  readonly cellHeight: number;
  /** Which group it belongs to, from 0. */
  readonly group: number;
}

export interface WeaveLayout<Id> {
  readonly level: Level;
  readonly columns: readonly Column<Id>[];
  /** From the first column to the end of the last. */
  readonly cloth: Box;
  readonly rows: readonly Row[];
  /** The torn bands between groups. */
  readonly tears: readonly Box[];
  readonly headX: number;
  readonly rulerY: number;
  /** The text line of Region heads; null where columns are too narrow for them. */
  readonly regionsY: number | null;
  readonly writersY: number | null;
  /** The text line of the keys that transactions tie together, and each of their threads; none at the narrow levels. */
  readonly keysY: number | null;
  readonly threadY: readonly number[];
  /** The line below the rows; 0 where transactions need its room, and tell of the clients themselves. */
  readonly foot: number;
  /** Heat and locks, at the narrow levels. */
  readonly heatY: number | null;
  readonly locksY: number | null;
  /** The lower tier of flags; null where there are none. A tier is 34 high. */
  readonly flagsY: number | null;
  readonly flagTiers: number;
  readonly links: { readonly x: number; readonly pitch: number; readonly size: number };
}

const HEAD_X = 32;
const COLUMNS_X = 124;
const LINKS = 168;
const LINK = { size: 22, gap: 2 };
/** Clients and PD have no row, and stand below the last one. */
const FOOT = { roomy: 56, tight: 40 };
/** A row is at most this high. Between two such rows, the bar of a selected thing covers nothing. */
const MOST_ROW = 160;
const END = 6;
const TEAR = 50;
/** Threads leave this much to the row of a store. */
const LEAST_ROW = 40;
/** Links further left than this would leave the cloth too little. */
const NARROW = 640;

export function layoutWeave<Id>(input: WeaveInput<Id>): WeaveLayout<Id> {
  const { width, height, groups, columns: wishes } = input;
  const stores = groups.reduce((count, group) => count + group.length, 0);
  const linkWidth = stores * (LINK.size + LINK.gap) - LINK.gap;
  const left = width < NARROW ? 92 : COLUMNS_X;
  const right = width < NARROW ? linkWidth + 24 : Math.max(LINKS, linkWidth + 48);
  const columns = layoutColumns(wishes, left, Math.max(80, width - left - right));
  const level = levelAt((width - left - right) / Math.max(1, wishes.length));
  const heads = headLines(level, input);
  const rows = layoutRows(groups, heads.top, height - Math.max(END, heads.foot), level);
  const end = columns.at(-1);
  return {
    level,
    columns,
    rows: rows.rows,
    tears: rows.tears.map((y) => ({ x: 0, y, width, height: TEAR })),
    cloth: {
      x: left,
      y: heads.top,
      width: (end === undefined ? left : end.x + end.width) - left,
      height: height - Math.max(END, heads.foot) - heads.top,
    },
    headX: width < NARROW ? 12 : HEAD_X,
    ...heads,
    links: { x: width - 24 - linkWidth, pitch: LINK.size + LINK.gap, size: LINK.size },
  };
}

/** In a lower picture, the rows of the stores would run into the foot. */
export function leastHeight(
  groups: WeaveInput<unknown>['groups'],
  regions: number,
  width: number,
): number {
  const columns = Array.from({ length: regions }, (_, id) => ({ id, look: 'quiet' }) as const);
  const { rows, foot } = layoutWeave({ width, height: 0, groups, columns, threads: 0 });
  const last = rows.at(-1);
  return last === undefined ? 0 : last.y + last.height + foot;
}

/** What stands over the cells, line by line. */
function headLines<Id>(level: Level, { groups, threads, height }: WeaveInput<Id>) {
  const tight = height < 500;
  const foot = tight ? FOOT.tight : FOOT.roomy;
  if (level >= 2) {
    const ruler = tight ? 64 : 104;
    return {
      flagsY: tight ? 6 : 44,
      flagTiers: tight ? 1 : 2,
      rulerY: ruler,
      heatY: ruler + 18,
      locksY: ruler + (tight ? 40 : 44),
      regionsY: null,
      writersY: null,
      keysY: null,
      threadY: [],
      foot,
      top: ruler + (tight ? 54 : 60),
    };
  }
  const torn = groups.length > 1;
  const ruler = tight ? 22 : 30;
  const regions = ruler + (tight ? 20 : 24);
  const writers = torn ? regions + 24 : null;
  const heads = writers ?? regions;
  const pitch = tight ? 28 : 32;
  const keys = heads + (tight ? 18 : 21);
  const stores = groups.reduce((sum, group) => sum + group.length, 0);
  const least = stores * LEAST_ROW + (groups.length - 1) * TEAR + foot;
  const room = Math.floor((height - least - keys - 24) / pitch);
  const rows = Math.max(0, Math.min(threads, tight ? 2 : 3, room));
  const threadY = Array.from({ length: rows }, (_, i) => keys + 24 + i * pitch);
  const last = threadY.at(-1);
  return {
    flagsY: null,
    flagTiers: 0,
    rulerY: ruler,
    heatY: null,
    locksY: null,
    regionsY: regions,
    writersY: writers,
    keysY: rows === 0 ? null : keys,
    threadY,
    foot: tight && rows > 0 ? 0 : foot,
    top: last === undefined ? heads + (tight ? 14 : 22) : last + (tight ? 20 : 26),
  };
}

function layoutRows(
  groups: readonly (readonly string[])[],
  top: number,
  bottom: number,
  level: Level,
): { rows: Row[]; tears: number[] } {
  const count = Math.max(
    1,
    groups.reduce((sum, group) => sum + group.length, 0),
  );
  const room = bottom - top - (groups.length - 1) * TEAR;
  const pitch = Math.max(34, Math.min(MOST_ROW, Math.floor(room / count)));
  const cellHeight = cellHeightAt(pitch, level);
  const rows: Row[] = [];
  const tears: number[] = [];
  // High rows would leave a gap between the names of the Regions and their first cells.
  let y = top - Math.max(0, Math.floor((pitch - cellHeight) / 2) - 14);
  for (const [group, names] of groups.entries()) {
    if (group > 0) {
      tears.push(y);
      y += TEAR;
    }
    for (const name of names) {
      const cellY = y + Math.floor((pitch - cellHeight) / 2);
      rows.push({ name, y, height: pitch, cellY, cellHeight, group });
      y += pitch;
    }
  }
  return { rows, tears };
}

function cellHeightAt(pitch: number, level: Level): number {
  if (pitch >= 128) return 104;
  if (level >= 2) return Math.max(20, Math.min(76, pitch - 14));
  if (pitch >= 88) return 76;
  return pitch >= 78 ? 68 : Math.max(24, pitch - 10);
}

/** The box of a cell. */
export function cellBox<Id>(column: Column<Id>, row: Row): Box {
  const inset = column.level <= 1 ? 2 : 0;
  return {
    x: column.x + inset,
    y: row.cellY,
    width: column.cell,
    height: row.cellHeight,
  };
}

/** The middle of the lane beside the cells of a column. */
export const laneOf = <Id>(column: Column<Id>): number =>
  column.x +
  2 +
  column.cell +
  (column.level === 0 ? 9 : Math.max(1, (column.width - column.cell - 2) / 2));

/** The row at a place; null between and beside them. */
export const rowAt = (rows: readonly Row[], y: number): Row | null =>
  rows.find((row) => y >= row.y && y < row.y + row.height) ?? null;

/** A way as points: from a cell's edge, into the lane, along it, and out of it again. */
export type Way = readonly Point[];

/** From the middle of a cell's right edge along `lane` to the middle of another's. */
export function threadWay(from: Box, to: Box, lane: number): Way {
  const start = { x: from.x + from.width, y: from.y + from.height / 2 };
  const end = { x: to.x + to.width, y: to.y + to.height / 2 };
  return [start, { x: lane, y: start.y }, { x: lane, y: end.y }, end];
}
