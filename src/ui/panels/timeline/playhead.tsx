// Renders the timeline's time markers: the playhead, the present, and the start of the retained history. The markers
// keep clear of the numbered “Why?” steps, whose horizontal extents are passed in as `discs`.

import { useRef } from 'react';
import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import { useFrameAndLayout, useIsPast, useLive, useLiveModel } from '../../state/cluster/live.ts';
import { setChanged } from '../../drawing/set-changed.ts';
import { extentAround, type Extent } from './timeline-layout.ts';
import type { TimelineFrame } from './timeline-model.ts';

/** Shades the part of the past that is no longer retained. */
export function DiscardedPast({ layout, rows }: TimelineFrame) {
  const { lookBack } = useLive().source;
  const historyStart = useLiveModel(() => lookBack.begins(), [lookBack]);
  if (historyStart <= layout.window.from) return null;
  const end = layout.x(historyStart);
  const words = t('history starts at {time}\u00a0s', { time: shortClock(historyStart) });
  return (
    <g className="timeline-gone">
      <rect x={layout.left} y="0" width={end - layout.left} height={rows.foot} />
      <path d={`M${end} ${rows.band}V${rows.foot}`} />
      {end - layout.left > textWidth(words, 12) + 16 && (
        <text x={end - 8} y={rows.band + rows.bandHeight / 2 + 4} textAnchor="end">
          {words}
        </text>
      )}
    </g>
  );
}

/** The x position of the present while the user views the past, or null if it is out of view. */
export function useNowMark({ layout }: TimelineFrame): number | null {
  const isPast = useIsPast();
  return useLiveModel(
    (_, now) => (isPast && now <= layout.window.to ? Math.round(layout.x(now)) : null),
    [isPast, layout],
  );
}

const overlapsAny = (discs: readonly Extent[], x: number, radius: number): boolean =>
  discs.some(({ from, to }) => x + radius > from && x - radius < to);

interface MarkerProps extends TimelineFrame {
  readonly discs: readonly Extent[];
}

export function NowMark({ x, layout, rows, discs }: MarkerProps & { readonly x: number }) {
  const label = useRef<SVGTextElement>(null);
  useFrameAndLayout((shown) => {
    const taken = [...discs, extentAround(layout.x(shown), 9)];
    const after = Math.max(...taken.map(({ to }) => to)) + 13;
    const labelX = overlapsAny(taken, x, 13) ? Math.min(after, layout.right + 2) : x;
    setChanged(label.current, 'x', labelX.toFixed(0));
    setChanged(label.current, 'visibility', overlapsAny(taken, labelX, 12) ? 'hidden' : 'visible');
  });
  return (
    <g className="timeline-now">
      <path d={`M${x} ${rows.marks + 11}V${rows.foot + 6}`} />
      <text ref={label} y={rows.marks + 4} textAnchor="middle">
        {t('now')}
      </text>
    </g>
  );
}

/** Renders the playhead, hiding its cap where it would overlap a numbered explanation step. */
export function Playhead({ layout, rows, discs }: MarkerProps) {
  const ref = useRef<SVGGElement>(null);
  useFrameAndLayout((now) => {
    const x = layout.x(now);
    setChanged(ref.current, 'transform', `translate(${x.toFixed(1)} 0)`);
    setChanged(ref.current, 'data-capped', String(!overlapsAny(discs, x, 3)));
  });
  return (
    <g ref={ref} className="playhead">
      <path d={`M0 ${rows.marks + 8}V${rows.foot + 6}`} />
      <path className="playhead-cap" d={`M-6 ${rows.marks - 2}h12v8l-6 5l-6-5z`} />
    </g>
  );
}
