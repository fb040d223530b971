// The timeline of all Regions: the number of elections and writes per bucket.

import type { TimelineLayout } from './timeline-layout.ts';
import type { TimelineBars } from './timeline-model.ts';
import type { PartProps } from './timeline-model.ts';

/** The row of writes is so high, from its foot. */
const WRITES = 16;

export function Bars({ model, layout, rows }: PartProps) {
  const { bars } = model;
  if (bars === null) return null;
  const foot = rows.band + rows.bandHeight;
  return (
    <g>
      <path
        data-mark="elections"
        className="bars-elections"
        d={barPath(bars, bars.elections, layout, { foot, height: rows.bandHeight - 2 })}
      />
      <path
        data-mark="writes"
        className="bars-writes"
        d={barPath(bars, bars.writes, layout, { foot: rows.writes + 8, height: WRITES })}
      />
    </g>
  );
}

/** A bar is as high as the row where this many are in a bucket, or more are in none. */
const FULL = 4;

function barPath(
  { from, bucket }: TimelineBars,
  counts: readonly number[],
  layout: TimelineLayout,
  { foot, height }: { readonly foot: number; readonly height: number },
): string {
  const most = Math.max(FULL, ...counts);
  return counts
    .flatMap((count, i) => {
      if (count === 0) return [];
      const x = layout.x(from + i * bucket);
      const width = layout.x(from + (i + 1) * bucket) - x - 1;
      const high = Math.max(3, (height * count) / most);
      return [`M${x.toFixed(1)} ${foot}v${(-high).toFixed(1)}h${width.toFixed(1)}V${foot}z`];
    })
    .join('');
}
