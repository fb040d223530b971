// Where the timestamps and rows of Versions are. Numbers in, numbers out; all in the units of the drawing.

import type { VersionsShape } from './versions-model.ts';
import type { Range, Zoom } from '../../state/selection/versions-store.ts';

const ROW = { most: 96, usual: 40, least: 32 };
/** Where there is little height, rows are low. */
const LOW = 340;
/** The handle of the read line, the timestamps and the names of commits. */
export const HEAD = 72;
const FOOT = 44;

/** Room for names on the left, and for the values of the newest versions on the right. */
const NAMES = { desk: 136, phone: 84 };
const BEFORE = 22;
const NOW = { desk: 92, phone: 40 };
/** So close can timestamps be and have room for a value; so far apart are a few of them. */
const PITCH_LEAST = 29;
const PITCH_MOST = 200;
const PHONE_COLUMNS = 10;

export interface Axis {
  readonly range: Range;
  /** Where the rows begin and end. */
  readonly left: number;
  readonly right: number;
  readonly pitch: number;
  /** The height of a row and of its bar, and what all rows may take. */
  readonly row: number;
  readonly bar: number;
  readonly height: number;
  /** The size of the values' type. */
  readonly type: number;
  /** A few rows stand this far down, a little above the middle of the picture. */
  readonly top: number;
  readonly x: (at: number) => number;
  /** The nearest timestamp. */
  readonly at: (x: number) => number;
}

export interface AxisInput {
  readonly width: number;
  readonly height: number;
  readonly phone: boolean;
  readonly keys: number;
  /** What there is to see. */
  readonly all: Range;
  /** What was chosen; null: the newest timestamps, as many as have room. */
  readonly range: Range | null;
  /** The timestamp of the read. */
  readonly read: number;
}

export function newAxis({ width, height, phone, keys, all, range, read }: AxisInput): Axis {
  const look = phone ? 'phone' : 'desk';
  const left = NAMES[look];
  const right = width - (phone ? 8 : 24);
  const room = Math.max(1, right - left - BEFORE - NOW[look]);
  const shown = phone
    ? { from: read - PHONE_COLUMNS / 2, to: read + PHONE_COLUMNS / 2 }
    : (range ?? { from: Math.max(all.from, all.to - Math.floor(room / PITCH_LEAST)), to: all.to });
  const pitch = phone
    ? (right - left) / PHONE_COLUMNS
    : Math.min(range === null ? PITCH_MOST : room, room / Math.max(1, shown.to - shown.from));
  const begin = phone ? left : left + BEFORE;
  const x = (at: number) => begin + (at - shown.from) * pitch;
  const at = (place: number) => Math.round(shown.from + (place - begin) / pitch);
  const rows = rowsIn(height - HEAD - FOOT, keys, phone);
  return { range: shown, left, right, pitch, ...rows, x, at };
}

/** All rows at once where they fit, else as many as can be read well. */
function rowsIn(
  height: number,
  keys: number,
  phone: boolean,
): Pick<Axis, 'row' | 'bar' | 'height' | 'type' | 'top'> {
  const fitting = Math.floor(height / Math.max(1, keys));
  const other = height < LOW ? ROW.least : ROW.usual;
  const row = fitting < ROW.least ? other : Math.min(phone ? 56 : ROW.most, fitting);
  const bar = row < 36 ? 24 : Math.max(28, Math.round(row * 0.62));
  const type = bar >= 48 ? 20 : bar >= 36 ? 16 : 13;
  return {
    row,
    bar,
    height,
    type,
    top: phone ? 0 : Math.max(0, Math.floor((height - keys * row) * 0.4)),
  };
}

/** The top of a bar, by the number of its row. */
export const barTop = ({ row, bar }: Axis, place: number): number => place * row + (row - bar) / 2;

/** A place inside the rows: what begins before them begins at their edge. */
export const clamped = ({ left, right }: Axis, x: number): number =>
  Math.min(right, Math.max(left, x));

/** Which timestamps have their number written: every one, every second, every fifth … */
export function numbersOf({ range, pitch }: Axis): number[] {
  const digits = `${Math.max(1, Math.round(range.to))}`.length;
  const room = digits * 7 + 10;
  const step = [1, 2, 5].map((each) => {
    let step = each;
    while (step * pitch < room) step *= 10;
    return step;
  });
  const by = Math.min(...step);
  const first = Math.max(by, Math.ceil(range.from / by) * by);
  const count = Math.max(0, Math.floor((range.to - first) / by) + 1);
  return Array.from({ length: count }, (_, i) => first + i * by);
}

/** Which names have room, from the newest to the oldest: the newest always has it. */
export function namesWithRoom(names: readonly { x: number; width: number }[]): boolean[] {
  const shown = names.map(() => false);
  let free = Infinity;
  for (let i = names.length - 1; i >= 0; i--) {
    const { x, width } = names[i] as { x: number; width: number };
    if (x + width / 2 > free) continue;
    shown[i] = true;
    free = x - width / 2 - 5;
  }
  return shown;
}

/** The part of the range between two places of the axis, at least three timestamps wide. */
export function zoomed(axis: Axis, from: number, to: number): Range {
  const a = axis.at(Math.min(from, to));
  const b = axis.at(Math.max(from, to));
  return { from: a, to: Math.max(b, a + 3) };
}

/** A range of another length around the same middle, inside what there is. */
export function scaled(range: Range, all: Range, by: number): Range {
  const length = Math.max(3, Math.min(all.to - all.from, Math.round((range.to - range.from) * by)));
  const middle = (range.from + range.to) / 2;
  return within({ from: Math.round(middle - length / 2), to: 0 }, length, all);
}

export const moved = (range: Range, all: Range, by: number): Range =>
  within({ ...range, from: range.from + by }, range.to - range.from, all);

export function afterZoom(range: Range, all: Range, zoom: Zoom): Range {
  if (zoom === 'in' || zoom === 'out') return scaled(range, all, zoom === 'in' ? 0.5 : 2);
  const step = Math.max(1, Math.round((range.to - range.from) / 2));
  return moved(range, all, zoom === 'later' ? step : -step);
}

function within({ from }: Range, length: number, all: Range): Range {
  const begin = Math.max(all.from, Math.min(from, all.to - length));
  return { from: begin, to: begin + length };
}

/** The range moved so far that the timestamp is in it. */
export function showing(range: Range, all: Range, at: number): Range {
  if (at < range.from) return moved(range, all, at - range.from);
  return at > range.to ? moved(range, all, at - range.to) : range;
}

/** Where the line is, and how far it may go: never before the safe point, never after the newest. Places of timestamps. */
export interface Reading {
  readonly read: number;
  readonly first: number;
  readonly last: number;
}

export function readingOf({ all, safePoint }: VersionsShape, chosen: number | null): Reading {
  const last = Math.max(1, all.to);
  const first = Math.min(last, Math.max(all.from, Math.ceil(safePoint ?? 0)));
  return { read: Math.min(last, Math.max(first, chosen ?? last)), first, last };
}
