// Builds a histogram of events along the timeline, for rows that have too many to draw individually.

import type { Micros } from '../../../tikv/ids.ts';
import type { TimelineLayout } from './timeline-layout.ts';

const BUCKETS = 100;
/** The count at which a bar reaches full height, unless another bucket has more. */
const FULL_HEIGHT_COUNT = 4;

const pitchOf = ({ left, right }: TimelineLayout): number => (right - left) / BUCKETS;

export const bucketOf = (layout: TimelineLayout, at: Micros): number =>
  Math.min(BUCKETS - 1, Math.floor((layout.x(at) - layout.left) / pitchOf(layout)));

/** Counts the instants in buckets of equal width on the screen. */
export function histogram(layout: TimelineLayout, instants: readonly Micros[]): number[] {
  const { from, to } = layout.window;
  const counts = Array.from({ length: BUCKETS }, () => 0);
  for (const at of instants) {
    if (at < from || at > to) continue;
    const bucket = bucketOf(layout, at);
    counts[bucket] = (counts[bucket] ?? 0) + 1;
  }
  return counts;
}

/** Draws the bars. Heights show rates rather than counts, because a bucket covers more time where the axis is compressed. */
export function histogramPath(
  layout: TimelineLayout,
  counts: readonly number[],
  { foot, height }: { readonly foot: number; readonly height: number },
): string {
  const pitch = pitchOf(layout);
  const xOf = (bucket: number): number => layout.left + bucket * pitch;
  const timeIn = (bucket: number): Micros => layout.at(xOf(bucket + 1)) - layout.at(xOf(bucket));
  const rates = counts.map((count, i) => (count === 0 ? 0 : (count * timeIn(0)) / timeIn(i)));
  const maxRate = Math.max(FULL_HEIGHT_COUNT, ...rates);
  return rates
    .flatMap((rate, i) => {
      if (rate === 0) return [];
      const barHeight = Math.max(3, (height * rate) / maxRate).toFixed(1);
      return [`M${xOf(i).toFixed(1)} ${foot}v-${barHeight}h${(pitch - 1).toFixed(1)}V${foot}z`];
    })
    .join('');
}
