// Lays out the lines, marks and labels of the Messages view's space-time diagram, and finds the item under the pointer.

import { t } from '../../../language/translate.ts';
import { recordOf, type DiagramItem } from '../../../projections/pictures/spacetime/diagram.ts';
import type { Excerpt } from '../../../projections/pictures/spacetime/excerpt.ts';
import {
  axisOf,
  xAt,
  type AxisSegment,
} from '../../../projections/pictures/spacetime/time-axis.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Box, Point } from '../../drawing/geometry.ts';
import { Placer } from '../../drawing/placer.ts';
import { clippedToLetters, textWidth } from '../../../language/text-width.ts';

/** A message or mark with its coordinates. A mark's two ends coincide, unless it is a command that crosses all lanes. */
export interface PlacedItem {
  readonly item: DiagramItem;
  /** The number of the journal record that the item represents. */
  readonly n: number;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  readonly end: 'arrived' | 'lost' | 'open';
}

export interface MessagesLayout {
  readonly axis: readonly AxisSegment[];
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly height: number;
  readonly laneY: ReadonlyMap<NodeId, number>;
  readonly placedItems: readonly PlacedItem[];
}

const AXIS_HEIGHT = 22;
const PITCH = { least: 38, most: 132 };
/** A lost message stops this far short of its receiver's lane. */
const SHORT_OF_LANE = 11;

/** Lays out the diagram. With many lanes, it is taller than `height` and scrolls. */
export function layOutMessages(
  { items, span }: Excerpt,
  lanes: readonly NodeId[],
  { width, height }: { width: number; height: number },
): MessagesLayout {
  const [left, right] = width < 560 ? [46, width - 16] : [124, width - 32];
  const fitting = (height - AXIS_HEIGHT - 8) / Math.max(1, lanes.length);
  const pitch = Math.max(PITCH.least, Math.min(PITCH.most, fitting));
  const bottom = AXIS_HEIGHT + 8 + pitch * lanes.length;
  const laneY = new Map(
    lanes.map((node, i) => [node, Math.round(AXIS_HEIGHT + 8 + pitch * (i + 0.5))]),
  );
  const axis = axisOf(items, span, left + 12, right);
  const placedItems = items.map((item): PlacedItem => {
    const x = xAt(axis, item.at);
    if (item.type === 'mark') {
      const y = item.lane === null ? undefined : laneY.get(item.lane);
      const y1 = y ?? AXIS_HEIGHT + 4;
      const y2 = y ?? bottom;
      return { item, n: item.n, x1: x, y1, x2: x, y2, end: 'arrived' };
    }
    const from = laneY.get(item.from)!;
    const to = laneY.get(item.to)!;
    const ended = item.end !== null && item.end.at <= span.to ? item.end : null;
    const endY = ended?.lost === true ? to - Math.sign(to - from) * SHORT_OF_LANE : to;
    // A message that is held back has no arrival time, so draw it halfway to its receiver.
    const due = item.end?.at ?? item.due ?? 2 * span.to - item.at;
    const yAt = (at: number): number =>
      from + (endY - from) * Math.min(1, Math.max(0, (at - item.at) / Math.max(1, due - item.at)));
    const end = ended === null ? 'open' : ended.lost ? 'lost' : 'arrived';
    const x2 = xAt(axis, ended?.at ?? span.to);
    const y2 = ended === null ? yAt(span.to) : endY;
    const n = ended === null ? item.n : recordOf(item);
    return { item, n, x1: x, y1: yAt(span.from), x2, y2, end };
  });
  return { axis, left, right, top: AXIS_HEIGHT, height: bottom, laneY, placedItems };
}

export interface ItemLabel extends Box {
  readonly figure: PlacedItem;
  readonly text: string;
}

const LABEL_HEIGHT = 16;
/** A fold (collapsed interval) at least this wide gets a label. */
export const MIN_LABELED_FOLD = 16;
/** How far a fold's label extends above and below its center. */
const FOLD_LABEL_REACH = 88;
const LONGEST_LABEL = 28;

/** Returns an item's short label. Votes get a single word, because the term is shown elsewhere. */
function shortLabel(item: DiagramItem): string {
  if (item.type === 'message' && item.kind.includes('vote')) {
    if (item.kind.endsWith('answer')) return item.sign === '+' ? t('yes') : t('no');
    return item.kind === 'vote' ? t('vote?') : t('pre-vote?');
  }
  if (item.type === 'message' && item.checksRead) return t('still leader?');
  return clippedToLetters(item.label, LONGEST_LABEL);
}

function labelPositionsOf({ item, x1, y1, x2, y2 }: PlacedItem, width: number): Point[] {
  if (item.type === 'message')
    return [0.5, 0.3, 0.7].flatMap((share) => {
      const x = x1 + (x2 - x1) * share;
      const y = y1 + (y2 - y1) * share - LABEL_HEIGHT / 2;
      return [x + 6, x - 6 - width].map((each) => ({ x: each, y }));
    });
  const rows = item.lane === null ? [y1, y1 + LABEL_HEIGHT] : [y1 - 29, y1 + 13];
  const columns =
    item.lane === null ? [x1 + 4, x1 - 4 - width] : [x1 - width / 2, x1 - 6, x1 + 6 - width];
  return columns.flatMap((x) => rows.map((y) => ({ x, y })));
}

const IMPORTANT: readonly string[] = ['fault', 'leader', 'commit', 'timer', 'client'];

/** Items with a lower rank are labeled first. */
function rankOf(item: DiagramItem): number {
  const kind = item.type === 'mark' ? item.shape : item.kind;
  if (IMPORTANT.includes(kind)) return 1;
  return kind.startsWith('read-index') ? 4 : item.type === 'message' ? 2 : 3;
}

/** A broadcast needs only one label, and a read's confirmations need none. */
function needsLabel(item: DiagramItem, labels: readonly ItemLabel[]): boolean {
  if (item.type === 'message' && item.kind === 'read-index-answer') return false;
  const sender = (each: DiagramItem) => (each.type === 'message' ? each.from : each.lane);
  return !labels.some(
    ({ figure: { item: other } }) =>
      other.at === item.at && other.label === item.label && sender(other) === sender(item),
  );
}

/** Places the labels clear of the lanes and of each other, the selected item's first. Labels that do not fit are dropped. */
export function labelsOf(
  layout: MessagesLayout,
  figures: readonly PlacedItem[],
  selected: PlacedItem | null,
): ItemLabel[] {
  const rank = ({ item }: PlacedItem): number => (item === selected?.item ? 0 : rankOf(item));
  const { left, right, top, height, laneY, axis } = layout;
  const area = { x: left, y: 0, width: right + 16 - left, height };
  const lanes = [...laneY.values()].map((y) => ({ ...area, y: y - 5, height: 10 }));
  const y = (top + height) / 2 - FOLD_LABEL_REACH;
  const folds = axis
    .filter((part) => part.folded && part.right - part.left >= MIN_LABELED_FOLD)
    .map((part) => ({
      x: part.left + 6,
      y,
      width: part.right - part.left - 12,
      height: 2 * FOLD_LABEL_REACH,
    }));
  const placer = new Placer(area, [...lanes, ...folds]);
  const labels: ItemLabel[] = [];
  for (const figure of figures.toSorted((a, b) => rank(a) - rank(b))) {
    if (figure !== selected && !needsLabel(figure.item, labels)) continue;
    const text = shortLabel(figure.item);
    const width = textWidth(text, 12, true) + 4;
    const label = placer.place([{ figure, text, width, height: LABEL_HEIGHT }], () =>
      labelPositionsOf(figure, width),
    );
    if (label !== null) labels.push(label);
  }
  return labels;
}

/** The hit radius, which allows for the imprecision of a touch. */
const HIT_RADIUS = 22;

/** The nearest item. Marks take priority over the lines that start at them. */
export function itemAt({ placedItems }: MessagesLayout, x: number, y: number): PlacedItem | null {
  let best: PlacedItem | null = null;
  let nearest = HIT_RADIUS;
  for (const figure of placedItems) {
    const dx = figure.x2 - figure.x1;
    const dy = figure.y2 - figure.y1;
    const along = ((x - figure.x1) * dx + (y - figure.y1) * dy) / (dx * dx + dy * dy || 1);
    const share = Math.min(1, Math.max(0, along));
    const distance = Math.hypot(figure.x1 + dx * share - x, figure.y1 + dy * share - y);
    const score = dx === 0 && dy === 0 ? distance - 6 : distance;
    if (score < nearest) {
      best = figure;
      nearest = score;
    }
  }
  return best;
}
