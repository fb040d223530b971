// Where the logs are drawn: one row for each replica, over one window of indexes. Cells keep their width, so a long log shows
// only a part of its entries.

/** `roomy` and `tight` cells have two lines. A `flat` cell has its words and its term on one. */
export type LogDensity = 'roomy' | 'tight' | 'flat';

export interface LogLayoutInput {
  readonly rows: number;
  /** The first entry that any log still has. The compacted block comes before it. */
  readonly firstIndex: number;
  /** The newest entry anywhere. */
  readonly lastIndex: number;
  /** The first entry to show, after scrolling back. Null shows the newest. */
  readonly from: number | null;
  readonly width: number;
  readonly height: number;
}

export interface LogColumn {
  readonly index: number;
  readonly x: number;
  readonly width: number;
}

export interface LogLayout {
  readonly density: LogDensity;
  /** Its cells are narrower, too. */
  readonly isNarrow: boolean;
  /** The names have no room for a second number, such as `next`. */
  readonly hasShortNames: boolean;
  readonly cellHeight: number;
  readonly pitch: number;
  readonly columns: readonly LogColumn[];
  /** How many entries do not fit, and how many of those come before the window. */
  readonly hidden: number;
  readonly older: number;
  readonly rowTops: readonly number[];
  /** The height of the drawing. If it exceeds the room, the logs scroll down too. */
  readonly height: number;
}

const GAP = 2.4;
/** The row of indexes. */
const HEAD = 24;
const COMPACTED = 29;
const NARROW = 420;

const SIZES = {
  roomy: { cell: 65, height: 50, pitch: 62, names: 108 },
  tight: { cell: 65, height: 34, pitch: 38, names: 108 },
  flat: { cell: 98, height: 23, pitch: 27, names: 166 },
} as const;

/** A narrow cell still holds `ann=100`. */
const NARROW_SIZES = { cell: 57, names: 86 } as const;

/** Flat rows move closer together, down to this pitch, before the logs have to scroll down. */
const FLATTEST = 19;

const heightOf = (density: LogDensity, rows: number): number =>
  HEAD + (rows - 1) * SIZES[density].pitch + SIZES[density].height + 2;

function rowSizes(density: LogDensity, { rows, height }: LogLayoutInput) {
  const { pitch, height: cellHeight } = SIZES[density];
  if (density !== 'flat') return { rowPitch: pitch, cellHeight };
  const rowPitch = Math.max(FLATTEST, Math.min(pitch, Math.floor((height - HEAD) / rows)));
  return { rowPitch, cellHeight: Math.min(cellHeight, rowPitch - 2) };
}

function densityOf({ rows, width, height }: LogLayoutInput): LogDensity {
  if (heightOf('roomy', rows) <= height) return 'roomy';
  // Flat cells are wide, so they are no help where few would fit.
  return heightOf('tight', rows) <= height || width < 470 ? 'tight' : 'flat';
}

export function layoutLogs(input: LogLayoutInput): LogLayout {
  const { rows, firstIndex, lastIndex, width } = input;
  const density = densityOf(input);
  const isNarrow = width < NARROW;
  const { cell, names } = isNarrow ? NARROW_SIZES : SIZES[density];
  const pitch = cell + GAP;
  const { rowPitch, cellHeight } = rowSizes(density, input);
  const entries = Math.max(1, lastIndex - firstIndex + 1);
  const fit = Math.max(1, Math.floor((width - names + GAP) / pitch));
  const count = Math.min(fit, entries);
  const hidden = entries - count;
  const older = Math.min(hidden, Math.max(0, (input.from ?? Infinity) - firstIndex));
  const hasBlock = older === 0 && names + COMPACTED + count * pitch <= width;
  const start = hasBlock ? names + COMPACTED + GAP : names;
  const cells = Array.from({ length: count }, (_, i) => ({
    index: firstIndex + older + i,
    x: start + i * pitch,
    width: cell,
  }));
  return {
    density,
    isNarrow,
    hasShortNames: isNarrow || density === 'flat',
    cellHeight,
    pitch,
    columns: hasBlock ? [{ index: firstIndex - 1, x: names, width: COMPACTED }, ...cells] : cells,
    hidden,
    older,
    rowTops: Array.from({ length: rows }, (_, row) => HEAD + row * rowPitch),
    height: HEAD + Math.max(0, rows - 1) * rowPitch + cellHeight + 2,
  };
}
