// Renders the timeline's rows while keys are pinned: one band for each key, and commit points across all of them.

import { clippedToLetters } from '../../../language/text-width.ts';
import type { PinnedTimeline } from './pinned-bands.ts';
import { GrowingBand } from './time-band.tsx';
import type { TimelineLayout } from './timeline-layout.ts';

interface PinnedProps {
  readonly timeline: PinnedTimeline;
  readonly layout: TimelineLayout;
  /** The vertical extent, from the top of the first band to the bottom of the last. */
  readonly top: number;
  readonly height: number;
  readonly crossings: readonly number[];
}

const GAP = 3;

export function PinnedBands({ timeline, layout, top, height, crossings }: PinnedProps) {
  const pitch = height / timeline.names.length;
  const rowHeight = pitch - GAP;
  const yOf = (row: number) => top + row * pitch;
  return (
    <g className="pinned">
      {timeline.names.map((name, row) => (
        <g key={name}>
          <rect
            className="timeline-future"
            x={layout.left}
            y={yOf(row)}
            width={layout.right - layout.left}
            height={rowHeight}
          />
          <text
            className="pinned-name"
            x={layout.left > 100 ? 32 : 12}
            y={yOf(row) + rowHeight / 2 + 4.5}
          >
            {clippedToLetters(name, layout.left > 100 ? 11 : 5)}
          </text>
        </g>
      ))}
      {timeline.bands.map(({ key, text, ...band }) => (
        <GrowingBand
          key={key}
          {...band}
          texts={[text]}
          size={12}
          crossings={crossings}
          layout={layout}
          y={yOf(band.row)}
          height={rowHeight}
          coveredAt={timeline.bands
            .filter(({ row, from }) => row === band.row && from > band.from)
            .reduce((first, { from }) => Math.min(first, from), Infinity)}
        />
      ))}
      {timeline.commits.map(({ key, at }) => (
        <path
          key={key}
          className="commit-instant"
          d={`M${layout.x(at)} ${top - 3}V${top + height}`}
        />
      ))}
    </g>
  );
}
