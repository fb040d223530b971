// Where the timestamps and rows of Versions are. Numbers in, numbers out; all in the units of the drawing.

import type { ReadLimits, TimeAxis } from '../keys/time-scale.ts';
import type { VersionsShape } from './versions-model.ts';
import type { Range, Zoom } from '../../state/selection/versions-store.ts';

const ROW = { most: 120, usual: 40, least: 32 };
/** Where there is little height, rows are low. */
const LOW = 340;
/** The handle of the read line, the timestamps and the names of commits. */
export const HEAD = 88;
const FOOT = 38;

/** Room for the names of Regions and keys on the left, and for the values of the newest versions on the right. */
const NAMES = { desk: 232, phone: 96 };
const BEFORE = 22;
const NOW = 92;
/** So close can timestamps be and have room for a value; so far apart are a few of them. */
const PITCH_LEAST = 26;
const PITCH_MOST = 200;
const PHONE_COLUMNS = 10;

export interface Axis extends TimeAxis {
  /** The height of a row, and what all rows may take. */
  readonly row: number;
  readonly height: number;
  /** A few rows stand this far down, a little above the middle of the picture. */
  readonly top: number;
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
  const left = phone ? NAMES.phone : NAMES.desk;
  const right = width - (phone ? 8 : 24);
  const room = Math.max(1, right - left - BEFORE - NOW);
  const shown = phone
    ? { from: read - PHONE_COLUMNS / 2, to: read + PHONE_COLUMNS / 2 }
    : (range ?? { from: Math.max(all.from, all.to - Math.floor(room / PITCH_LEAST)), to: all.to });
  const span = shown.to - shown.from;
  // The newest version gets at least the width of one timestamp.
  const pitch = phone
    ? (right - left) / PHONE_COLUMNS
    : Math.min(
        range === null ? PITCH_MOST : room,
        room / Math.max(1, span),
        (room + NOW) / (span + 1),
      );
  const begin = phone ? left : left + BEFORE;
  const x = (at: number) => begin + (at - shown.from) * pitch;
  const rows = rowsIn(height - HEAD - FOOT, keys, phone);
  return { range: shown, left, right, pitch, ...rows, x };
}

/** All rows at once where they fit, else as many as can be read well. */
function rowsIn(height: number, keys: number, phone: boolean) {
  const fitting = Math.floor(height / Math.max(1, keys));
  const other = height < LOW ? ROW.least : ROW.usual;
  const row = fitting < ROW.least ? other : Math.min(phone ? 56 : ROW.most, fitting);
  const bar = Math.min(72, row - Math.max(8, Math.round(row * 0.25)));
  const type = phone || bar < 36 ? 14 : bar < 52 ? 17 : 20;
  const top = phone ? 0 : Math.max(0, Math.floor((height - keys * row) * 0.4));
  return { row, bar, height, type, top };
}

/** The top of a bar, by the number of its row. */
export const barTop = ({ row, bar }: Axis, place: number): number => place * row + (row - bar) / 2;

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

/** The line never goes before the safe point, or after the newest timestamp. */
export function readingOf(
  { all, safePoint }: Omit<VersionsShape, 'regions'>,
  chosen: number | null,
): ReadLimits {
  const last = Math.max(1, all.to);
  const first = Math.min(last, Math.max(all.from, Math.ceil(safePoint ?? 0)));
  return { read: Math.min(last, Math.max(first, chosen ?? last)), first, last };
}
