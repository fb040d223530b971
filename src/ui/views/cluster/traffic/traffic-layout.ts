// Lays out the cluster picture under traffic. From the top: PD and the other clients, the clients' card, the queues, and
// the stores with short rows. No size depends on a rate or a queue, so nothing moves as the numbers change.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { RangeRow } from '../../../../projections/pictures/cluster/rows.ts';
import type { Load } from '../../../../tikv/client/load.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box, Point } from '../../../drawing/geometry.ts';
import {
  spreadStores,
  nameHeightOf,
  planTable,
  spaceCaptionsHeight,
} from '../layout/columns-layout.ts';
import {
  boxIn,
  clamp,
  isNarrow,
  LABEL_HEIGHT,
  marginOf,
  type ActorsPlan,
  type PicturePlan,
  type LayoutSpace,
} from '../layout/layout.ts';

/** The vertical space that a message label (pill) needs. */
export const PILL_LANE = LABEL_HEIGHT + 4;
const ROW = { lowest: 26, usual: 35, withLane: 60 + PILL_LANE, highest: 120 + PILL_LANE };
const TOUCH_TARGET = 44;
/** The width that the picture's title and links take up in the first line. */
const CORNER = 330;
/** The height of the note on simulated costs, below the stores. */
export const NOTE = 22;
/** The maximum height of a queue's pile of dots, even if it then extends into the space for messages. */
export const PILE = 52;

/** The number of lines that the controls need, or 0 if they open in a bottom sheet. */
export function controlLines(width: number, load: Load | null): number {
  // With a mix of reads and writes, the two buttons also show percentages, which takes more width.
  const available = width - ((load?.reads ?? 0) % 100 > 0 ? 70 : 0);
  if (load?.kind !== 'traffic' || available < 590) return 0;
  return available < 960 ? 2 : 1;
}

export const queueId = (store: NodeId): string => `queue/${store}`;

/** Returns PD and the clients that send no load. A phone shows them only when they have something to report. */
function othersOf({ clients, pd, faults }: Overview, { width, canSteer }: LayoutSpace): NodeId[] {
  const members = pd === null ? [] : pd.members.length > 0 ? pd.members : [pd];
  const all = [...clients, ...members];
  // A picture without controls belongs to a lesson, so always show PD if the lesson included it.
  const isRelevant =
    (!canSteer && pd !== null) ||
    clients.some(({ steps }) => steps.length > 0) ||
    all.some(
      ({ node, status }) => status !== 'up' || faults.some((it) => [it.from, it.to].includes(node)),
    );
  return isRelevant || !isNarrow(width) ? all.map(({ node }) => node) : [];
}

function planActors(overview: Overview, size: LayoutSpace): ActorsPlan {
  const narrow = isNarrow(size.width);
  const x = marginOf(size.width);
  const width = size.width - 2 * x;
  const others = othersOf(overview, size);
  const pitch = Math.min(380, (width + 4 - (size.hasCorner ? CORNER : 0)) / others.length);
  const lineHeight = narrow ? TOUCH_TARGET : 26;
  let left = x + width + 4;
  const boxes = others.toReversed().map((node): [string, Box] => {
    const isIdle = overview.clients.some((it) => it.node === node && it.steps.length === 0);
    const nodeWidth = isIdle ? Math.min(120, pitch) : pitch;
    left -= nodeWidth;
    return [node, { x: left, y: 6, width: nodeWidth - 4, height: lineHeight }];
  });
  const y = others.length > 0 || size.hasCorner ? lineHeight + 11 : 4;
  const sender = overview.traffic?.sender;
  if (!sender) return { boxes, bottom: y };
  let height = 46;
  if (size.canSteer && controlLines(width, sender.load) === 2) height = 80;
  else if (size.canSteer && narrow) height = 56;
  return { boxes: [...boxes, [sender.client, { x, y, width, height }]], bottom: y + height };
}

/** Computes the measurements that do not depend on which rows are expanded. */
function frameOf(overview: Overview, size: LayoutSpace) {
  const { groupedBy, faults, rows, traffic } = overview;
  const narrow = isNarrow(size.width);
  // The clients' card spans all zones, so their frames hold only stores.
  const groups = overview.groups.map((group) => ({ ...group, actors: [] }));
  const spread =
    groupedBy === 'zone' && size.spreadZones
      ? size.spreadZones({ ...overview, groups }, size)
      : spreadStores(overview, size, narrow ? TOUCH_TARGET : undefined);
  const actors = planActors(overview, size);
  const hasCosts = Boolean(traffic?.cost);
  // The space for messages above the queues. In a very short picture (a lesson on a phone), only a queue's count fits.
  const messageLaneHeight = faults.length > 0 ? PILL_LANE + 10 : size.height < 300 ? 18 : PILL_LANE;
  const storeHead = hasCosts ? 62 : 48;
  const footer = 6 + (hasCosts ? NOTE : 4);
  const above = actors.bottom + messageLaneHeight + spread.caption;
  const free = size.height - above - storeHead - footer - spaceCaptionsHeight(rows);
  const nameHeight = nameHeightOf(spread);
  const minQueue = narrow && messageLaneHeight >= PILL_LANE ? 32 : 24;
  const queue = hasCosts ? clamp(minQueue, free - rows.length * (ROW.usual + nameHeight), PILE) : 0;
  return {
    ...spread,
    actors,
    top: above + queue,
    queue,
    storeHead,
    footer,
    laneY: actors.bottom + messageLaneHeight / 2,
    nameHeight,
    free: free - queue,
  };
}

/** How many rows to expand: all if they fit, and otherwise only the `chosen` ones, so that rows never move unprompted. */
export function rowsThatFit(overview: Overview, size: LayoutSpace, chosen: number): number {
  const { free, nameHeight } = frameOf(overview, size);
  const count = overview.rows.length;
  if (count === 1 || count * (ROW.lowest + nameHeight) <= free) return count;
  return Math.min(chosen, Math.max(1, Math.floor(free / 2 / (ROW.usual + nameHeight))));
}

export function planTraffic(
  overview: Overview,
  size: LayoutSpace,
  rows: readonly RangeRow[],
  open: readonly Bytes[],
): PicturePlan {
  const frame = frameOf(overview, size);
  const { column, free, nameHeight, queue, caption } = frame;
  const closed = rows.length - open.length;
  const share = closed > 0 ? ROW.usual : Math.floor(free / Math.max(1, open.length)) - nameHeight;
  const rowHeight = clamp(ROW.lowest, share, ROW.highest);
  const gap = rowHeight >= ROW.withLane ? PILL_LANE : clamp(2, rowHeight - 28, 6);
  const spare = Math.max(Math.min(40, 5 * closed), free - open.length * (rowHeight + nameHeight));
  const stripeHeight = Math.min(TOUCH_TARGET, spare / Math.max(1, closed));
  const table = planTable({ ...overview, rows }, size, frame, (startKey) =>
    open.includes(startKey) ? rowHeight + nameHeight : stripeHeight,
  );
  const { boxes, stores, height } = table;
  for (const store of stores)
    boxes.set(store, { ...boxIn(boxes, store), height: height - frame.footer + 4 - frame.top });
  for (const store of queue > 0 ? stores : [])
    boxes.set(queueId(store), {
      ...boxIn(boxes, store),
      y: frame.top - caption - queue,
      height: queue,
    });
  const inset = column < 120 ? 3 : 7;
  return {
    ...table,
    shape: 'columns',
    detail: 'usual',
    // The arcs between stores pass above the queues.
    caption: caption + queue,
    card: { width: column - 2 * inset, height: rowHeight - gap, inset },
  };
}

export interface Pile {
  readonly pitch: number;
  /** Positions relative to the bottom center of the pile. */
  readonly dots: readonly Point[];
  readonly width: number;
  readonly height: number;
}

/** Lays out a queue as a pile of dots, which shrink as it grows. Dots that do not fit even at the smallest size are omitted. */
export function pileOf(count: number, width: number, height: number): Pile {
  const capacity = (pitch: number): number =>
    Math.floor(width / pitch) * Math.floor(height / pitch);
  const pitch = [13, 10, 8, 6, 5, 4].find((each) => capacity(each) >= count) ?? 3;
  const drawn = Math.min(count, capacity(pitch));
  const perLine = clamp(
    Math.max(1, Math.ceil(drawn / Math.floor(height / pitch))),
    Math.min(7, drawn),
    Math.floor(width / pitch),
  );
  const dots = Array.from({ length: drawn }, (_, i) => {
    const line = Math.floor(i / perLine);
    const inLine = Math.min(perLine, drawn - line * perLine);
    return { x: ((i % perLine) - (inLine - 1) / 2) * pitch, y: -(line + 0.5) * pitch };
  });
  return { pitch, dots, width: perLine * pitch, height: Math.ceil(drawn / perLine) * pitch };
}
