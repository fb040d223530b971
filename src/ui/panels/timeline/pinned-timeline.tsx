// The timeline’s rows while keys are pinned: one band for each, and commit points across all of them.

import { useRef } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import { clippedToLetters, textWidth } from '../../../language/text-width.ts';
import { useFrameAndLayout, useLive } from '../../state/cluster/live.ts';
import type { TimelineLayout } from './timeline-layout.ts';
import type { PinnedBand, PinnedTimeline } from './pinned-bands.ts';

const TONES = { value: 'cloth', changed: 'commit', locked: 'lock', expired: 'lock' };

interface PinnedProps {
  readonly timeline: PinnedTimeline;
  readonly layout: TimelineLayout;
  /** From the first band's top to the last one's foot. */
  readonly top: number;
  readonly height: number;
}

const GAP = 3;

export function PinnedBands({ timeline, layout, top, height }: PinnedProps) {
  const pitch = height / timeline.names.length;
  const tall = pitch - GAP;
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
            height={tall}
          />
          <text
            className="pinned-name"
            x={layout.left > 100 ? 32 : 12}
            y={yOf(row) + tall / 2 + 4.5}
          >
            {clippedToLetters(name, layout.left > 100 ? 11 : 5)}
          </text>
        </g>
      ))}
      {timeline.bands.map((band) => (
        <Band
          key={band.key}
          band={band}
          layout={layout}
          y={yOf(band.row)}
          height={tall}
          next={timeline.bands
            .filter(({ row, from }) => row === band.row && from > band.from)
            .reduce((first, { from }) => Math.min(first, from), Infinity)}
        />
      ))}
      {timeline.commits.map(({ key, at }) => (
        <path key={key} className="commit-line" d={`M${layout.x(at)} ${top - 3}V${top + height}`} />
      ))}
    </g>
  );
}

interface BandProps {
  readonly band: PinnedBand;
  readonly layout: TimelineLayout;
  readonly y: number;
  readonly height: number;
  /** When the next band of its row begins. A lock lies over a value, whose words must end before it. */
  readonly next: Micros;
}

/** What still goes on ends at the playhead: its width is set once a frame. */
function Band({ band, layout, y, height, next }: BandProps) {
  const { source } = useLive();
  const box = useRef<SVGRectElement>(null);
  const words = useRef<SVGTextElement>(null);
  const from = layout.x(band.from);
  const size = textWidth(band.text, 12, true) + 14;
  const grow = (to: Micros) => {
    const width = Math.max(0, layout.x(to) - from);
    box.current?.setAttribute('width', width.toFixed(1));
    const room = layout.x(Math.min(to, next)) - from;
    words.current?.setAttribute('visibility', room > size ? 'visible' : 'hidden');
  };
  useFrameAndLayout(() => grow(band.to ?? source.liveAt()));
  return (
    <g className="pinned-band" data-kind={band.kind} data-tone={TONES[band.kind]}>
      <title>{band.text}</title>
      <rect ref={box} x={from} y={y} height={height} />
      {height >= 12 && (
        <text ref={words} x={from + 8} y={y + height / 2 + 4.3}>
          {band.text}
        </text>
      )}
    </g>
  );
}
