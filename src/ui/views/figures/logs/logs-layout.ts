// Lays out the rows, columns and side panel of the Logs figure.

import { cumsum, range, sum } from 'd3';
import type { Box } from '../../../drawing/geometry.ts';
import type { Size } from '../../../components/use-size.ts';

/** The content shown to the right of the logs. */
export type LogsSidePanel = 'winners' | 'link' | 'power' | 'copy' | 'data' | 'read';

export interface LogsNeeds {
  readonly space: Size;
  readonly narrow: boolean;
  readonly rows: number;
  /** Whether each column is highlighted, which makes it wider than the others. */
  readonly marked: readonly boolean[];
  readonly side: LogsSidePanel | null;
  readonly hasClient: boolean;
  /** Whether a read's progress replaces the client's row. */
  readonly hasRead: boolean;
  /** Whether any column has a disk count below it. */
  readonly hasFoot: boolean;
}

type Span = Pick<Box, 'x' | 'width'>;
type Band = Pick<Box, 'y' | 'height'>;

export interface LogsLayout extends Size {
  readonly narrow: boolean;
  /** The y coordinate of the title's center, or null if there is no room for a title. */
  readonly title: number | null;
  /** The strip for the “Committed” label, above the column headings. */
  readonly tab: Band;
  /** The y coordinate of the column headings' center. */
  readonly heading: number;
  readonly rows: readonly Band[];
  /** The strip for the disk counts, below the logs. */
  readonly foot: Band;
  readonly client: Band;
  /** The column of the stores' name cards. */
  readonly cards: Span;
  readonly columns: readonly Span[];
  readonly side: Span;
  /** The space between two rows, and the space on either side of the logs. */
  readonly rowGap: number;
  readonly gap: number;
}

type SideWidths = readonly [phone: number, narrow: number, wide: number];

const SIDE_WIDTHS: Readonly<Record<LogsSidePanel, SideWidths>> = {
  winners: [78, 120, 226],
  link: [84, 110, 170],
  power: [80, 100, 130],
  data: [66, 100, 200],
  read: [66, 100, 330],
  copy: [78, 90, 170],
};

/** Below this width, a narrow figure uses its phone sizes. */
const PHONE = 480;
const MARKED_SCALE = 1.3;

function horizontalLayout({ space, narrow, marked, side }: LogsNeeds) {
  // The index into the lists of phone, narrow and wide sizes.
  const tier = narrow ? Number(space.width >= PHONE) : 2;
  const gap = [8, 12, 22][tier] ?? 0;
  const edge = narrow ? 4 : 6;
  const cardWidth = [side === null ? 62 : 56, 72, 106][tier] ?? 0;
  const sideWidth = side === null ? 0 : (SIDE_WIDTHS[side][tier] ?? 0);
  const weights = marked.map((isMarked) => (isMarked ? MARKED_SCALE - (narrow ? 0.1 : 0) : 1));
  const fixed = 2 * edge + cardWidth + gap * (side === null ? 1.5 : 2) + sideWidth;
  const unit = Math.min(narrow ? 130 : 220, (space.width - fixed) / Math.max(1, sum(weights)));
  const x = edge + (space.width - fixed - unit * sum(weights)) / 2;
  const ends = cumsum(weights, (weight) => weight * unit);
  const columns = weights.map((weight, i) => ({
    x: x + cardWidth + gap + (ends[i - 1] ?? 0),
    width: weight * unit,
  }));
  return {
    gap,
    cards: { x, width: cardWidth },
    columns,
    side: { x: x + cardWidth + 2 * gap + (ends.at(-1) ?? 0), width: sideWidth },
  };
}

function verticalLayout({ space, narrow, rows, hasClient, hasRead, hasFoot }: LogsNeeds) {
  const isCompact = narrow || space.height < (hasRead ? 420 : 300) + 44 * rows;
  const title = isCompact ? 0 : 40;
  const [tab, heading] = isCompact ? [20, narrow ? 26 : 32] : [28, 36];
  const majorityLabelHeight = !hasFoot ? 0 : isCompact ? (narrow ? 18 : 22) : 27;
  const foot = !hasFoot ? 0 : narrow ? 28 : 54;
  const [low, high] = hasRead ? [116, 150] : hasClient ? [50, 70] : [0, 0];
  const client = isCompact ? low : high;
  const fixed = title + tab + heading + majorityLabelHeight + foot + client + (hasClient ? 8 : 4);
  const pitch = Math.max(
    36,
    Math.min(narrow ? 80 : 136, (space.height - fixed) / Math.max(1, rows)),
  );
  const height = Math.max(space.height, Math.floor(fixed + pitch * rows));
  const y = (height - fixed - pitch * rows) / 2;
  const rowGap = narrow || pitch < 64 ? 8 : 14;
  const top = y + title + tab + heading + majorityLabelHeight;
  const bottom = top + pitch * rows;
  return {
    height,
    rowGap,
    title: isCompact ? null : y + 14,
    tab: { y: y + title, height: tab },
    heading: y + title + tab + heading / 2,
    rows: range(rows).map((row) => ({ y: top + pitch * row, height: pitch - rowGap })),
    foot: { y: bottom, height: foot },
    client: { y: bottom + foot + 8, height: Math.max(0, client - 8) },
  };
}

/** Whether each column is wide enough for an entry such as “ann = 100”. */
export const areReadable = (needs: LogsNeeds): boolean =>
  horizontalLayout(needs).columns.every(({ width }) => width >= (needs.narrow ? 70 : 104));

export const logsLayout = (needs: LogsNeeds): LogsLayout => ({
  width: needs.space.width,
  narrow: needs.narrow,
  ...horizontalLayout(needs),
  ...verticalLayout(needs),
});

const NOWHERE: Box = { x: 0, y: 0, width: 0, height: 0 };

/** The box that spans from one cell to another, inclusive. */
export function boxOver(
  { columns, rows }: LogsLayout,
  [left, top]: readonly [column: number, row: number],
  [right, bottom]: readonly [column: number, row: number] = [left, top],
): Box {
  const { x } = columns[left] ?? NOWHERE;
  const { y } = rows[top] ?? NOWHERE;
  const column = columns[right] ?? NOWHERE;
  const row = rows[bottom] ?? NOWHERE;
  return { x, y, width: column.x + column.width - x, height: row.y + row.height - y };
}
