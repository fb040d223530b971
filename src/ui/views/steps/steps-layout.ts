// Lays out the columns, rows and connecting lines of the table of steps. The keys go between the first two clients.

import type { Bytes } from '../../../base/bytes.ts';
import type { KeyLink, StepsRow } from '../../../projections/pictures/steps/row.ts';
import type { StepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Point } from '../../drawing/geometry.ts';

export interface ColumnSpan {
  readonly left: number;
  readonly width: number;
}

/** The height of a one-line row, and the gap below it. */
export interface RowSize {
  readonly height: number;
  readonly gap: number;
}

export interface StepsLayout {
  readonly rowSize: RowSize;
  readonly width: number;
  readonly height: number;
  /** The span of all the keys. */
  readonly middle: ColumnSpan;
  readonly client: (client: NodeId) => ColumnSpan;
  readonly key: (key: Bytes) => ColumnSpan;
  /** The top of a row, or the bottom of the table for an index past the last row. */
  readonly top: (row: number) => number;
}

const MARGIN = 20;
const KEY_GAP = 12;
const CLIENT_GAP = 16;
const CLIENT_MIN = 248;
export const ROW_GAP = 5;
export const REGULAR_ROWS: RowSize = { height: 30, gap: ROW_GAP };
export const COMPACT_ROWS: RowSize = { height: 21, gap: 2 };
/** The extra height of a row whose second line gives a reason. */
const WHY_HEIGHT = 16;
export const INDENT = 18;
/** A lock that is still held extends this far below the last row, to leave room for its remaining time. */
const TAIL = 20;

export const START_HEIGHT = 18;

/**
 * A transaction's start takes no extra height if it can sit beside another column's row. That is impossible if the row's
 * lines cross its column on their way to the keys.
 */
function heightOf(
  { type, why, client }: StepsRow,
  above: StepsRow | undefined,
  clients: readonly NodeId[],
  { height, gap }: RowSize,
): number {
  if (type === 'gap') return 34;
  if (type !== 'start') return height + (why === undefined ? 0 : WHY_HEIGHT) + gap;
  if (above?.type === 'gap') return 0;
  if (above === undefined || above.client === null || above.type === 'start') return START_HEIGHT;
  const column = clients.indexOf(client ?? '');
  const isCrossed = column > 0 && column < clients.indexOf(above.client) && above.links.length > 0;
  return above.client === client || isCrossed ? START_HEIGHT : 0;
}

const clampRounded = (least: number, value: number, most: number): number =>
  Math.round(Math.max(least, Math.min(value, most)));

export function stepsLayout(
  { clients, stacks, rows }: StepsTable,
  available: number,
  rowSize = REGULAR_ROWS,
): StepsLayout {
  const count = stacks.length;
  const fixed = 2 * MARGIN + (clients.length - 2) * CLIENT_GAP + Math.max(0, count - 1) * KEY_GAP;
  // Spare room first goes to the keys, until a lock's label fits, and then to the clients.
  const spare = available - fixed - 48 - clients.length * CLIENT_MIN;
  const keyWidth = clampRounded(
    clampRounded(84, Math.floor(spare / Math.max(1, count)), 100),
    (available - fixed - 64 - clients.length * 280) / Math.max(1, count),
    120,
  );
  const rest = available - fixed - count * keyWidth;
  const clientWidth = clampRounded(CLIENT_MIN, (rest - 64) / clients.length, 320);
  const sideGap = clampRounded(24, Math.floor((rest - clients.length * clientWidth) / 2), 140);
  const totalWidth = fixed + count * keyWidth + clients.length * clientWidth + 2 * sideGap;
  const start = MARGIN + Math.max(0, Math.floor((available - totalWidth) / 2));
  const middle = {
    left: start + clientWidth + sideGap,
    width: Math.max(0, count * (keyWidth + KEY_GAP) - KEY_GAP),
  };
  const tops = [0];
  for (const [index, row] of rows.entries())
    tops.push((tops.at(-1) ?? 0) + heightOf(row, rows[index - 1], clients, rowSize));
  const height =
    (tops.at(-1) ?? 0) +
    (stacks.some(({ locks }) => locks.some(({ to }) => to === null)) ? TAIL : 0);
  return {
    rowSize,
    width: totalWidth,
    height,
    middle,
    client: (client) => {
      const index = clients.indexOf(client) - 1;
      const left =
        index < 0
          ? start
          : middle.left + middle.width + sideGap + index * (clientWidth + CLIENT_GAP);
      return { left, width: clientWidth };
    },
    key: (key) => ({
      left: middle.left + stacks.findIndex((stack) => stack.key === key) * (keyWidth + KEY_GAP),
      width: keyWidth,
    }),
    top: (row) => tops[row] ?? height,
  };
}

export interface StepLine {
  readonly id: string;
  readonly type: KeyLink['type'] | 'bracket' | 'circle';
  readonly path: string;
  readonly dot?: Point;
  /** The arrowhead. */
  readonly tip?: DirectedPoint;
}

interface DirectedPoint extends Point {
  /** 1 for right, or -1 for left. */
  readonly direction: number;
}

/** The point where lines attach to a row, and the direction from there to the keys. */
function anchorOf(layout: StepsLayout, { client, isPart }: StepsRow, index: number): DirectedPoint {
  const { left, width } = layout.client(client ?? '');
  const y = layout.top(index) + layout.rowSize.height / 2;
  return left < layout.middle.left
    ? { x: left + width, y, direction: 1 }
    : { x: left + (isPart ? INDENT : 0), y, direction: -1 };
}

const edgeOf = ({ left, width }: ColumnSpan, direction: number): number =>
  direction > 0 ? left : left + width;

const takesLock = ({ links }: StepsRow): boolean => links.some(({ type }) => type === 'lock');

/** How far a read's line drops in a row that takes a lock, so that it passes below the lock's label. */
const BELOW_LABEL = 10;

export function stepLinesOf(table: StepsTable, layout: StepsLayout): StepLine[] {
  return table.rows.flatMap((row, index) => [
    ...row.links
      // A scan's bracket already points out the keys that it locks.
      .filter(({ type }) => type !== 'lock' || row.bracket === undefined)
      .flatMap((link, i) =>
        lineOf(table, layout, index, link).map((line) => ({ ...line, id: `${row.id}/${i}` })),
      ),
    ...bracketOf(layout, row, index),
    ...cycleOf(table, layout, row, index),
  ]);
}

/** Connects a row and a key. A `read`, an `ask` (status check) or a `met` lock points at the row, the rest at the key. */
function lineOf(
  { rows, stacks }: StepsTable,
  layout: StepsLayout,
  index: number,
  link: KeyLink,
): Omit<StepLine, 'id'>[] {
  const { key, type, commitTs } = link;
  const row = rows[index];
  const { versions, locks = [] } = stacks.find((stack) => stack.key === key) ?? {};
  if (row === undefined || versions === undefined) return [];
  const anchor = anchorOf(layout, row, index);
  const { direction } = anchor;
  const edge = edgeOf(layout.key(key), direction);
  // A line that crosses another key of the same row passes below that key's text.
  const isBehind = row.links.some((other) => (direction > 0 ? other.key < key : other.key > key));
  if (type !== 'read' && type !== 'ask' && type !== 'met') {
    const y = anchor.y + (isBehind ? 11 : 0);
    const dot = { x: anchor.x, y };
    return [{ type, path: `M${anchor.x} ${y}H${edge}`, dot, tip: { x: edge, y, direction } }];
  }
  const y = anchor.y + (takesLock(row) ? BELOW_LABEL : 0);
  const tip = { x: anchor.x, y, direction: -direction };
  const x = edge + direction * 16;
  const versionIndex = versions.findIndex((version) => version.commitTs === commitTs);
  // Find the row at which the next version or a lock covers the version that was read. `from` and `to` are row indexes.
  const nextVersionRow = Math.min(versions[versionIndex + 1]?.from ?? Infinity, index + 1);
  const top = versions[versionIndex]?.from ?? Infinity;
  // A transaction's own lock hides nothing from it.
  const otherLocks = locks.filter(({ startTs }) => startTs !== row.startTs);
  const coveredAtRow = otherLocks.reduceRight(
    (limit, { from, to }) =>
      top < from && from < Math.min(limit, index) && (to ?? Infinity) >= Math.min(limit - 1, index)
        ? from
        : limit,
    nextVersionRow,
  );
  if (versionIndex < 0 || coveredAtRow > index)
    return [{ type, path: `M${x} ${y}H${tip.x}`, dot: { x, y }, tip }];
  // Start the arrow at the version's last visible point, and run it down beside the later versions.
  const startY = Math.max(layout.top(coveredAtRow) - 14, layout.top(top) + 27);
  const besideX = edge - (direction * KEY_GAP) / 2;
  const path = `M${x} ${startY}H${besideX + direction * 10}Q${besideX} ${startY} ${besideX} ${startY + 12}V${y - 12}Q${besideX} ${y} ${besideX - direction * 12} ${y}H${tip.x}`;
  return [{ type, path, dot: { x, y: startY }, tip }];
}

function bracketOf(layout: StepsLayout, row: StepsRow, index: number): StepLine[] {
  const { id, bracket = [] } = row;
  const [first] = bracket;
  if (first === undefined) return [];
  const { left } = layout.key(first);
  const right = edgeOf(layout.key(bracket.at(-1) ?? first), -1);
  // A new lock has its label and icon at the top of the row, so the bracket then lies on the read's line and opens upward.
  const { y } = anchorOf(layout, row, index);
  const [start, drop] = takesLock(row) ? [y + BELOW_LABEL - 7, 7] : [y - 4, -7];
  return [{ id, type: 'bracket', path: `M${left - 3} ${start}v${drop}H${right + 3}v${-drop}` }];
}

/** Draws a deadlock's cycle. Each wait continues from its lock to the row in which that lock's holder waits. */
function cycleOf(
  { clients, rows, stacks }: StepsTable,
  layout: StepsLayout,
  { id, circle = [] }: StepsRow,
  last: number,
): StepLine[] {
  const waits = circle.flatMap(({ startTs, key }) => {
    const index = rows.findLastIndex(
      (row, i) =>
        i <= last && row.startTs === startTs && row.links.some((link) => link.key === key),
    );
    const row = rows[index];
    return row && stacks.some((stack) => stack.key === key)
      ? { key, ...anchorOf(layout, row, index) }
      : [];
  });
  if (waits.length < circle.length) return [];
  return waits.map((wait, i) => {
    const next = waits[(i + 1) % waits.length] ?? wait;
    const x = edgeOf(layout.key(wait.key), wait.direction);
    const y = next.y + Math.sign(wait.y - next.y) * 9;
    // Finish the curve before the first column on that side. From there, the line runs along its row, which is empty in
    // the columns between.
    const end = next.direction > 0 ? next.x : layout.client(clients[1] ?? '').left;
    const bend = end + next.direction * 40;
    const path = `M${x} ${wait.y}C${bend} ${wait.y} ${bend} ${y} ${end} ${y}H${next.x}`;
    return {
      id: `${id}/circle/${i}`,
      type: 'circle',
      path,
      tip: { x: next.x, y, direction: -next.direction },
    };
  });
}
