// Lays out what only traffic has: the wide clients' card of a picture without the control, and a queue's pile. No size depends on a rate or a
// queue, so nothing moves as the numbers change.

import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Point } from '../../../drawing/geometry.ts';
import { planStrip } from '../grid/strip-layout.ts';
import { isNarrow, marginOf, type ActorsPlan, type LayoutSpace } from '../layout/layout.ts';

const TOUCH_TARGET = 44;
/** The width that the picture's title and links take up in the first line. */
const CORNER = 230;

/** Whether to draw PD and the clients that send no load. A phone shows them only when they have something to report. */
function showsOthers({ clients, pd, faults }: Overview, { width }: LayoutSpace): boolean {
  // This picture belongs to a lesson, so always show PD if the lesson included it.
  return (
    !isNarrow(width) ||
    pd !== null ||
    clients.some(({ steps }) => steps.length > 0) ||
    clients.some(
      ({ node, status }) => status !== 'up' || faults.some((it) => [it.from, it.to].includes(node)),
    )
  );
}

/** Places the usual strip above the card of the client that sends the load. */
export function planActors(overview: Overview, size: LayoutSpace): ActorsPlan {
  const narrow = isNarrow(size.width);
  const x = marginOf(size.width);
  const width = size.width - x - (narrow ? x : 16);
  const corner = size.hasCorner ? CORNER : 0;
  const line = { x: x + corner, y: 5, width: width - corner, height: narrow ? TOUCH_TARGET : 28 };
  const others = showsOthers(overview, size) ? planStrip(overview, line) : { boxes: [], bottom: 0 };
  const y = Math.max(others.bottom, size.hasCorner ? line.y + line.height : 0) + 4;
  const sender = overview.traffic?.sender;
  if (!sender) return { ...others, bottom: y };
  const height = narrow ? TOUCH_TARGET : 34;
  return { boxes: [...others.boxes, [sender.client, { x, y, width, height }]], bottom: y + height };
}

export interface Pile {
  readonly pitch: number;
  /** Positions relative to the middle of the pile's right edge. */
  readonly dots: readonly Point[];
}

/** Lays out a queue as a pile of dots, which shrink as it grows. Dots that do not fit even at the smallest size are omitted. */
export function pileOf(count: number, width: number, height: number): Pile {
  const capacity = (pitch: number): number =>
    Math.floor(width / pitch) * Math.floor(height / pitch);
  const pitch = [13, 10, 8, 6, 5, 4].find((each) => capacity(each) >= Math.max(1, count)) ?? 3;
  const drawn = Math.min(count, capacity(pitch));
  const lines = Math.ceil(drawn / Math.floor(width / pitch));
  const dots = Array.from({ length: drawn }, (_, i) => ({
    x: -(Math.floor(i / lines) + 0.5) * pitch,
    y: ((i % lines) - (lines - 1) / 2) * pitch,
  }));
  return { pitch, dots };
}
