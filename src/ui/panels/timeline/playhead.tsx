// Renders the timeline's time markers: the playhead, the present, the start of the retained history, and the numbered
// steps of the open “Why?” explanation. The playhead and the present keep clear of the steps.

import { useRef } from 'react';
import { Toolbar } from 'radix-ui';
import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import { useFrameAndLayout, useIsPast, useLive, useLiveModel } from '../../state/cluster/live.ts';
import { setChanged } from '../../drawing/set-changed.ts';
import { useWhyMarks, type WhyMarks } from '../../state/selection/why-marks.ts';
import { extentAround, px, spread, type Extent } from './timeline-layout.ts';
import type { TimelineFrame } from './timeline-model.ts';

interface Markers extends TimelineFrame {
  readonly marks: WhyMarks | null;
  /** The x position of each step. Steps that would overlap are shifted sideways. */
  readonly places: readonly number[];
  /** The horizontal extent of each step. */
  readonly discs: readonly Extent[];
  /** The x position of the present while the user views the past, or null if it is out of view. */
  readonly now: number | null;
  /** The extents that the commands' labels must avoid. */
  readonly obstacles: readonly Extent[];
}

export function useMarkers({ layout, rows }: TimelineFrame, phone: boolean): Markers {
  const marks = useWhyMarks((why) => why.marks);
  const isPast = useIsPast();
  const now = useLiveModel(
    (_, at) => (isPast && at <= layout.window.to ? Math.round(layout.x(at)) : null),
    [isPast, layout],
  );
  const bounds = { from: Math.max(layout.left, 22), to: layout.right - 6 };
  const places = spread(marks?.steps.map(layout.x) ?? [], phone ? 44 : 26, bounds);
  const discs = places.map((x) => extentAround(x, 15));
  const obstacles = now === null ? discs : [...discs, extentAround(now, 18)];
  return { layout, rows, marks, places, discs, now, obstacles };
}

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

const overlapsAny = (discs: readonly Extent[], x: number, radius: number): boolean =>
  discs.some(({ from, to }) => x + radius > from && x - radius < to);

export function NowMark({ x, layout, rows, discs }: Markers & { readonly x: number }) {
  const label = useRef<SVGTextElement>(null);
  useFrameAndLayout((playheadAt) => {
    const taken = [...discs, extentAround(layout.x(playheadAt), 9)];
    const firstFreeX = Math.max(...taken.map(({ to }) => to)) + 13;
    const labelX = overlapsAny(taken, x, 13) ? Math.min(firstFreeX, layout.right + 2) : x;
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
export function Playhead({ layout, rows, discs }: Markers) {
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

export const WhySteps = ({ marks, places, rows }: Markers) =>
  marks !== null && (
    <Toolbar.Root className="timeline-steps" aria-label={t('Steps on the timeline')}>
      {marks.steps.map((at, i) => (
        <Toolbar.Button
          key={i}
          className="timeline-step"
          aria-label={t('Step {number}, at {time} seconds', {
            number: i + 1,
            time: shortClock(at),
          })}
          aria-current={i === marks.current ? 'step' : undefined}
          style={{ left: px(places[i] ?? 0), top: px(rows.marks) }}
          onClick={() => marks.show(i)}
        >
          <span>{i + 1}</span>
        </Toolbar.Button>
      ))}
    </Toolbar.Root>
  );

/** Draws a connector from each shifted step to its actual time. */
export function StepLeads({ marks, places, layout, rows }: Markers) {
  if (marks === null) return null;
  const paths = marks.steps.flatMap((at, i) => {
    const place = places[i] ?? 0;
    const x = layout.x(at);
    return Math.abs(place - x) < 3 ? [] : [`M${place} ${rows.marks + 9}L${x} ${rows.band}`];
  });
  return <path className="timeline-leads" d={paths.join('')} />;
}
