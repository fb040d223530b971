// Computes the glide (animated transition) between two plans. Only the nodes and the borders between columns move. The
// cards are laid out again in every frame, so they never slide over each other, and their detail follows their room.

import { equalPlain } from '../../../../base/plain.ts';
import type { Bytes } from '../../../../base/bytes.ts';
import { rangeAt } from '../../../../projections/pictures/cluster/ranges.ts';
import {
  DETAILED_REGIONS_MAX,
  DISTINCT_REGIONS_MAX,
} from '../../../../projections/topics/cluster/selectors.ts';
import { mix, overlaps, type Box } from '../../../drawing/geometry.ts';
import { boxIn, idOf, type Boxes, type PicturePlan } from './layout.ts';

export const GLIDE_MS = 600;

/**
 * The most columns that glide, because all are laid out in every frame. Among many columns, a split or merge moves each
 * by only a few pixels, so it stops gliding sooner than a column that opens.
 */
const GLIDING_COLUMNS_MAX = { split: DETAILED_REGIONS_MAX, other: DISTINCT_REGIONS_MAX } as const;

export const haveSameBoxes = (a: Boxes, b: Boxes): boolean =>
  a === b || (a.size === b.size && [...a].every(([id, box]) => equalPlain(box, b.get(id))));

/** Finds where a border of `to` lies in `from`. New borders divide the column that they split into equal parts. */
function borderIn(from: PicturePlan, to: PicturePlan, bound: Bytes): number {
  const parent = from.ranges[Math.max(0, rangeAt(from.ranges, bound))];
  if (parent === undefined) return 0;
  const { x, width } = boxIn(from.boxes, idOf.column(parent.startKey));
  const inner = to.ranges.filter(
    ({ startKey }) =>
      startKey > parent.startKey && (parent.endKey === '' || startKey < parent.endKey),
  );
  const place = inner.findIndex(({ startKey }) => startKey === bound) + 1;
  return x + (width * place) / (inner.length + 1);
}

/** The boxes with which each of `to`'s columns starts its glide. Together they cover exactly what `from`'s columns did. */
function columnStarts(from: PicturePlan, to: PicturePlan): [string, Box][] {
  const last = from.boxes.get(idOf.column(from.ranges.at(-1)?.startKey ?? ''));
  if (last === undefined) return [];
  const borders = to.ranges.map(({ startKey }) => borderIn(from, to, startKey));
  return to.ranges.map(({ startKey }, i) => {
    const x = borders[i] ?? 0;
    const width = (borders[i + 1] ?? last.x + last.width) - x;
    return [idOf.column(startKey), { ...last, x, width }];
  });
}

/** Whether one plan can turn into the other without any store passing through another. */
export function canGlide(from: PicturePlan, to: PicturePlan): boolean {
  if (from.shape !== to.shape || from.stores.length > to.stores.length) return false;
  const columnsMax =
    GLIDING_COLUMNS_MAX[from.ranges.length === to.ranges.length ? 'other' : 'split'];
  if (Math.min(from.ranges.length, to.ranges.length) > columnsMax) return false;
  // The stores' headers change at once, so a wider one would cover cards that are still on their way.
  if (from.storeHead !== to.storeHead) return false;
  if (to.shape === 'grid') return from.stores.every((store, i) => store === to.stores[i]);
  return [0.25, 0.5, 0.75].every((progress) => {
    const boxes = to.stores.map((store) => boxIn(planAt(from, to, progress).boxes, store));
    return boxes.every((box, i) => !boxes.slice(0, i).some((other) => overlaps(box, other)));
  });
}

/** Returns the plan at a given `progress`, from 0 to 1. */
export function planAt(from: PicturePlan, to: PicturePlan, progress: number): PicturePlan {
  // Ease out but not in, so that the motion does not stall when a new plan interrupts it.
  const eased = Math.sin((progress * Math.PI) / 2);
  const starts = new Map([...from.boxes, ...columnStarts(from, to)]);
  // A new store's row enters from below, where the others make room for it.
  for (const [i, store] of to.stores.entries()) {
    const above = to.stores[i - 1];
    if (to.shape === 'ring' || above === undefined || from.boxes.has(store)) continue;
    const start = boxIn(starts, above);
    const end = boxIn(to.boxes, above);
    const gap = boxIn(to.boxes, store).y - end.y - end.height;
    starts.set(store, { ...start, y: start.y + start.height + gap });
  }
  const boxes = [...to.boxes].map(([id, end]): [string, Box] => {
    const start = starts.get(id) ?? end;
    const at = (side: keyof Box): number => mix(start[side], end[side], eased);
    return [id, { x: at('x'), y: at('y'), width: at('width'), height: at('height') }];
  });
  return { ...to, boxes: new Map(boxes), laneY: mix(from.laneY, to.laneY, eased) };
}
