// The timeline: terms, writes and faults along time, with the playhead at the moment shown.

import { memo, useEffect, useRef } from 'react';
import { clock, plural } from '../../../projections/state/format.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { PINNED_SPAN, pinnedTimeline } from './pinned-bands.ts';
import { PinnedBands } from './pinned-timeline.tsx';
import { usePinned } from '../../world/pins.ts';
import { Patterns } from '../../kit/patterns.tsx';
import { textWidth } from '../../kit/text-width.ts';
import { useFrameAndLayout, useIsPast, useLive, useLiveModel, useModel } from '../../world/live.ts';
import { useOfAllRegions } from '../../world/use-view.ts';
import {
  layoutTimeline,
  timelineWindow,
  usualSpan,
  windowAround,
  type TimelineLayout,
  type TimelineWindow,
} from './timeline-layout.ts';
import { timelineModel, type Band, type TimelineModel } from './timeline-model.ts';
import { Bars } from './timeline-bars.tsx';
import { Commands, Cross, Splits } from './timeline-commands.tsx';
import type { PartProps, Rows } from './timeline-model.ts';
import { useViewer } from '../../viewer/viewer-store.ts';
import { TimelineScrub } from './timeline-scrub.tsx';
import { setStretch, useStretch } from './timeline-stretch.ts';
import { TxnRows } from './timeline-txn-rows.tsx';
import { timelineTxns } from './timeline-txns.ts';

export interface TimelineViewProps {
  readonly width: number;
  readonly height: number;
  /** Rows have names at the left. */
  readonly labelled: boolean;
}

const LABELS = 112;
/** Names of pinned keys on a phone. */
const SHORT_LABELS = 54;
const MARGIN = 20;
const TALL: Rows = { band: 17, bandHeight: 26, writes: 56, axis: 70 };
const LOW: Rows = { band: 15, bandHeight: 22, writes: 48, axis: null };
const TALL_FROM = 84;

export const TimelineView = memo(function TimelineView({
  width,
  height,
  labelled,
}: TimelineViewProps) {
  const keys = usePinned();
  const left = labelled ? LABELS : keys.length > 0 ? SHORT_LABELS : 16;
  const inner = width - left - MARGIN;
  const chosen = useViewer(({ selection }) =>
    selection?.type === 'transaction' && keys.length === 0 ? selection.startTs : null,
  );
  const txns = useLiveModel((world, now) => timelineTxns(world, now, chosen), [chosen]);
  const usual = txns?.stretch ?? usualSpan(inner);
  const window = useTimelineWindow(keys.length === 0 ? usual : PINNED_SPAN);
  const all = useOfAllRegions();
  const model = useLiveModel(
    (world, _now, region) => timelineModel(world, region, window, all),
    [window, all],
  );
  const { lookBack } = useLive().source;
  // From when on the past can be looked at; 0: from the beginning.
  const kept = useLiveModel(() => lookBack.begins(), [lookBack]);
  const layout = layoutTimeline(window, { width, left, rightMargin: MARGIN });
  const rows = height >= TALL_FROM ? TALL : LOW;
  const pinned = useLiveModel(
    (world, now) => (keys.length === 0 ? null : pinnedTimeline(world, keys, window, now)),
    [keys, window],
  );
  const isOfRegions = pinned === null && txns === null;
  return (
    <>
      <svg
        className="timeline-drawing"
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={timelineSays(model)}
      >
        <Patterns prefix="timeline" />
        {pinned !== null && (
          <PinnedBands
            timeline={pinned}
            layout={layout}
            top={rows.band}
            height={rows.writes + 8 - rows.band}
          />
        )}
        {labelled && isOfRegions && (
          <g className="timeline-label">
            <text x="20" y={rows.band + 18}>
              {all ? 'Elections' : `Terms, R${model.region}`}
            </text>
            <text x="20" y={rows.writes + 4}>
              Writes
            </text>
          </g>
        )}
        {isOfRegions && <Activity model={model} layout={layout} rows={rows} />}
        {txns !== null && (
          <TxnRows {...txns} chosen={chosen} layout={layout} rows={rows} labelled={labelled} />
        )}
        {!labelled && all && isOfRegions && (
          <text className="timeline-inside" x={left + 6} y={rows.band + 14}>
            elections, writes
          </text>
        )}
        <Splits model={model} layout={layout} rows={rows} />
        <Commands model={model} layout={layout} rows={rows} more={pinned?.words ?? []} />
        {rows.axis !== null && <Axis layout={layout} y={rows.axis} />}
        <Edges layout={layout} rows={rows} kept={kept} window={window} />
        <Playhead layout={layout} bottom={rows.axis ?? height} />
      </svg>
      <TimelineScrub model={model} layout={layout} window={window} />
    </>
  );
});

/** Terms, elections and writes. */
const Activity = (props: PartProps) => (
  <>
    <rect
      className="timeline-future"
      x={props.layout.left}
      y={props.rows.band}
      width={props.layout.right - props.layout.left}
      height={props.rows.bandHeight}
    />
    <Bands {...props} />
    <Bars {...props} />
    <Writes {...props} />
    <Campaigns {...props} />
  </>
);

/** The visible part of the timeline. It moves in steps, and not while you view the past, so it changes rarely. */
function useTimelineWindow(usual: Micros): TimelineWindow {
  const { span: wanted, from } = useStretch();
  const span = wanted ?? usual;
  const following = useLiveModel((_, now) => timelineWindow(now, span), [span]);
  const around = useModel(
    (_, now) => windowAround(now, from ?? following.from, span),
    [from, following, span],
  );
  const isPast = useIsPast();
  useEffect(() => setStretch({ shown: span }), [span]);
  useEffect(() => setStretch({ from: isPast ? around.from : null }), [isPast, around.from]);
  return isPast || from !== null ? around : following;
}

function timelineSays(model: TimelineModel): string {
  const { bars } = model;
  const sum = (counts: readonly number[]) => counts.reduce((all, count) => all + count, 0);
  const counts =
    bars === null
      ? []
      : [
          `all Regions: ${plural(sum(bars.elections), 'candidacy', 'candidacies')}`,
          plural(sum(bars.writes), 'write'),
        ];
  const bands = model.bands.map((band) => band.text).slice(-4);
  const splits = model.splits.map((split) => split.text).slice(-4);
  const commands = model.commands.map((command) => command.text).slice(-4);
  return `Timeline: ${[...counts, ...bands, ...splits, ...commands].join('; ')}`;
}

function Bands({ model, layout, rows }: PartProps) {
  return model.bands.map((band) => (
    <BandBox key={band.key} band={band} layout={layout} rows={rows} />
  ));
}

/** Setting an SVG attribute invalidates the layout, even if the value is the same. */
function setChanged(element: Element | null, name: string, value: string): void {
  if (element?.getAttribute(name) !== value) element?.setAttribute(name, value);
}

/** A band that is still going on ends at the playhead: its width is set once a frame. */
function BandBox({ band, layout, rows }: Omit<PartProps, 'model'> & { band: Band }) {
  const box = useRef<SVGRectElement>(null);
  const words = useRef<SVGGElement>(null);
  const from = layout.x(band.from);
  const textSize = textWidth(band.text, 12) + 20;
  const grow = (now: Micros) => {
    const width = Math.max(0, layout.x(band.to ?? now) - from);
    setChanged(box.current, 'width', width.toFixed(1));
    setChanged(words.current, 'visibility', width > textSize ? 'visible' : 'hidden');
  };
  const { source } = useLive();
  useFrameAndLayout(() => {
    if (band.to === null) grow(source.liveAt());
  });
  const width = band.to === null ? 0 : Math.max(0, layout.x(band.to) - from);
  const open = band.to === null;
  return (
    <g className={`band band-${band.kind} ${band.odd ? 'band-odd' : ''}`}>
      <rect
        ref={box}
        className="band-box"
        x={from}
        y={rows.band}
        height={rows.bandHeight}
        {...(open ? {} : { width })}
      />
      <g ref={words} visibility={!open && width > textSize ? 'visible' : 'hidden'}>
        {band.kind === 'nobody' && (
          <rect
            className="band-plate"
            x={from + 5}
            y={rows.band + 4}
            width={textSize - 10}
            height={rows.bandHeight - 8}
          />
        )}
        <text
          className={open ? 'band-text band-now' : 'band-text'}
          x={from + 10}
          y={rows.band + rows.bandHeight / 2 + 4.5}
        >
          {band.text}
        </text>
      </g>
    </g>
  );
}

function Writes({ model, layout, rows }: PartProps) {
  return model.writes.map(({ key, at, outcome }) => {
    const x = layout.x(at);
    if (outcome === 'failed') return <Cross key={key} x={x} y={rows.writes} arm={3.5} />;
    const mark = outcome === 'ok' ? 'write-ok' : outcome === null ? 'write-open' : 'write-unsure';
    return (
      <path key={key} data-mark={mark} className={mark} d={`M${x} ${rows.writes}${SHAPES[mark]}`} />
    );
  });
}

/** Two discs, the open one a little smaller, and a diamond. */
const SHAPES = {
  'write-ok': 'm-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0',
  'write-open': 'm-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0',
  'write-unsure': 'm0-4.5l4.5 4.5-4.5 4.5-4.5-4.5z',
} as const;

function Campaigns({ model, layout, rows }: PartProps) {
  return model.campaigns.map((mark) => {
    const half = mark.won ? 6 : 5;
    return (
      <path
        key={mark.key}
        data-mark={mark.won ? 'elected' : 'campaign'}
        className={mark.won ? 'campaign campaign-won' : 'campaign'}
        d={`M${layout.x(mark.at)} ${rows.band - half}l${half} ${half}-${half} ${half}-${half}-${half}z`}
      />
    );
  });
}

function Axis({ layout, y }: { layout: TimelineLayout; y: number }) {
  return (
    <g className="axis">
      {layout.ticks.map((tick, i) => (
        <g key={tick.label}>
          <path d={`M${tick.x} ${y - 5}v4`} />
          <text
            x={tick.x}
            y={y + 12}
            textAnchor={i === 0 ? 'start' : tick.x > layout.right - 10 ? 'end' : 'middle'}
          >
            {tick.label}
          </text>
        </g>
      ))}
    </g>
  );
}

/** What is not kept any more, and what lies after the moment that is looked at. */
interface EdgesProps extends Omit<PartProps, 'model'> {
  readonly kept: Micros;
  readonly window: TimelineWindow;
}

function Edges({ layout, rows, kept, window }: EdgesProps) {
  const later = useRef<SVGRectElement>(null);
  const { source } = useLive();
  useFrameAndLayout((now) => {
    const x = layout.x(now);
    setChanged(later.current, 'x', x.toFixed(1));
    const width = source.looking === null ? 0 : layout.right - x;
    setChanged(later.current, 'width', width.toFixed(1));
  });
  const end = layout.x(kept);
  const bottom = rows.writes + 9;
  const words = `history starts at ${clock(kept)}\u00a0s`;
  return (
    <>
      <rect ref={later} className="timeline-later" y="0" height={bottom} />
      {kept > window.from && (
        <g className="timeline-gone">
          <rect x={layout.left} y="0" width={end - layout.left} height={bottom} />
          <path d={`M${end} 2V${bottom}`} />
          {end - layout.left > textWidth(words, 12) + 16 && (
            <text x={end - 8} y={rows.writes + 4} textAnchor="end">
              {words}
            </text>
          )}
        </g>
      )}
    </>
  );
}

function Playhead({ layout, bottom }: { layout: TimelineLayout; bottom: number }) {
  const ref = useRef<SVGGElement>(null);
  useFrameAndLayout((now) => {
    setChanged(ref.current, 'transform', `translate(${layout.x(now).toFixed(1)} 0)`);
  });
  return (
    <g ref={ref} className="playhead" aria-hidden="true">
      <path d={`M0 4V${bottom}`} />
      <path className="playhead-cap" d="M-6 -5H6V2L0 8L-6 2Z" transform="translate(0 4)" />
    </g>
  );
}
