// Divides the grid's width among its columns. They are equal until some are opened.

import type { Bytes } from '../../../../base/bytes.ts';
import type { PictureRange } from '../../../../projections/pictures/cluster/ranges.ts';
import { clamp } from '../layout/layout.ts';
import { LEAST_WIDTH } from './card-space.ts';

/** The start keys of the ranges that should be wide, the most important first. */
export interface WantedColumns {
  /** The range that the user has opened. It gets as much room as the others can spare. */
  readonly opened: Bytes | null;
  /** The ranges that a lesson or the selection is about. They open only if they are too narrow for a log and tiles. */
  readonly relevant: readonly Bytes[];
  /** The ranges of the user's last requests. They open likewise, but only if all can without costing the rest any detail. */
  readonly requested?: readonly Bytes[];
}

export const NO_COLUMNS: WantedColumns = { opened: null, relevant: [] };

/** The width at which a card has a named log above two tiles, and the width at which both fit in one line. */
const WANTED = { relevant: 450, opened: 500 };
/** On a phone, a relevant column settles for marks and two tiles. */
const WANTED_ON_PHONE = { relevant: 132, opened: LEAST_WIDTH.wide };
/** Beside an open column, the others get no more than they need for marks and a line of text. */
const WIDEST_CLOSED = 168;
/** The width at which a closed column's line of text has room for a few words. */
const ROOMY_MARKS = 118;
/** The share of the width that is kept for the closed columns, however many there are. */
const CLOSED_SHARE = 0.3;

export interface ColumnWidths {
  readonly widths: readonly number[];
  /** The start keys of the columns that are wider than the rest. */
  readonly open: readonly Bytes[];
}

export function columnWidths(
  ranges: readonly PictureRange[],
  width: number,
  { opened, relevant, requested = [] }: WantedColumns,
): ColumnWidths {
  const wanted = width < 480 ? WANTED_ON_PHONE : WANTED;
  const least = Math.min(wanted.relevant, LEAST_WIDTH.wide);
  const equal = width / ranges.length;
  const known = (bounds: readonly Bytes[]): Bytes[] =>
    [...new Set(bounds)].filter((bound) => ranges.some(({ startKey }) => startKey === bound));
  /** Whether this many columns can open while the others each keep a width of `each`. */
  const fit = (count: number, each: number): boolean =>
    count * least + (ranges.length - count) * each <= width;
  const stripe = Math.min(LEAST_WIDTH.disc, (width * CLOSED_SHARE) / ranges.length);
  const steps = [ROOMY_MARKS, LEAST_WIDTH.marks, LEAST_WIDTH.disc].filter((each) => each <= equal);
  // If every column is relevant, none may be squeezed for the others.
  const isNarrow =
    equal < least && (known(relevant).length < ranges.length || equal < LEAST_WIDTH.keysOnly);
  const asked = known([opened ?? [], isNarrow ? relevant : []].flat()).filter(
    (_, i) => i === 0 || fit(i + 1, stripe),
  );
  const withRequests = known([...asked, ...(isNarrow ? requested : [])]);
  const usual = steps.find((each) => each !== ROOMY_MARKS) ?? stripe;
  const open = fit(withRequests.length, usual) ? withRequests : asked;
  const closed = ranges.length - open.length;
  if (open.length === 0 || closed === 0) return { widths: ranges.map(() => equal), open: [] };
  const spare = width - open.length * (opened !== null ? wanted.opened : wanted.relevant);
  // The closed columns keep as much detail as they can. Beside one that the user has opened, discs are enough.
  const kept = steps.slice(opened === null ? 0 : -1).find((each) => fit(open.length, each));
  const fewest = closed * (kept ?? stripe);
  const narrow = Math.min(equal, clamp(fewest, spare, closed * WIDEST_CLOSED) / closed);
  const wide = (width - closed * narrow) / open.length;
  return { widths: ranges.map(({ startKey }) => (open.includes(startKey) ? wide : narrow)), open };
}
