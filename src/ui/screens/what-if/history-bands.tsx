// Draws the timeline of the “What if” view. The shared past forks into one band per run, with client operations below
// each band and one playhead for both.

import { memo, useMemo } from 'react';
import type { PlayableWhatIf } from '../../../lab/what-if/frames.ts';
import type { RequestedOp } from '../../../lab/what-if/outcome.ts';
import { operationStatus } from '../../../lab/what-if/verdict.ts';
import type { WhatIfSide } from '../../../lab/what-if/what-if.ts';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { useDrag } from '../../components/use-drag.ts';
import { Patterns } from '../../drawing/patterns.tsx';
import { textWidth } from '../../../language/text-width.ts';
import { useScreenKind, useSize } from '../../components/use-size.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { AxisTicks, Band } from '../../panels/timeline/time-band.tsx';
import { layoutTimeline, type TimelineLayout } from '../../panels/timeline/timeline-layout.ts';
import {
  historyNameOf,
  operationWords,
  SIDES,
  bandSegmentsOf,
  type BandSegment,
} from './what-if-model.ts';

interface Props {
  readonly result: PlayableWhatIf;
  /** The end of the visible time range. */
  readonly until: Micros;
  readonly at: Micros;
  readonly shown: WhatIfSide | 'both';
  readonly onSeek: (at: Micros) => void;
  readonly onShow: (side: WhatIfSide) => void;
}

const BAND_HEIGHT = 32;
/** The top edge of each band. history-bands.css positions the names beside the bands to match. */
const TOPS = { yours: 52, other: 128, shared: 90 } as const;
const HEIGHT = 226;
const PHONE_HEIGHT = 196;
const OPERATIONS_MAX = 60;
/** The time that one step of the playhead's slider covers. */
const SLIDER_STEP: Micros = 10_000;

// Untranslated: These are key names.
const SHORTCUTS = { yours: 'Alt ←', other: 'Alt →' } as const;

export function HistoryBands({ result, until, at, shown, onSeek, onShow }: Props) {
  const scene = useScene();
  const [ref, size] = useSize<HTMLDivElement>();
  const { phone } = useScreenKind();
  const width = size?.width ?? 0;
  const { fork } = result;
  const from = Math.max(
    result.yours.frames[0]?.at ?? 0,
    fork - Math.max(1000, until - fork) / (phone ? 8 : 3),
  );
  const layout = useMemo(
    () =>
      layoutTimeline({ from, to: Math.max(until, from + 1) }, { width, left: 8, rightMargin: 8 }),
    [from, until, width],
  );
  const seek = (x: number): void => onSeek(Math.min(until, Math.max(from, layout.at(x))));
  const drag = useDrag({
    onStart({ currentTarget, clientX, clientY }) {
      const { left, top } = currentTarget.getBoundingClientRect();
      const x = clientX - left;
      const y = clientY - top;
      const side = SIDES.find((each) => y >= TOPS[each] && y <= TOPS[each] + BAND_HEIGHT);
      // Pressing the other history's band switches to it without seeking, so that the user can compare the same moment.
      if (side !== undefined && side !== shown && x > layout.x(fork)) onShow(side);
      else seek(x);
      return left;
    },
    onMove: ({ clientX }, left) => seek(clientX - left),
  });
  const height = phone ? PHONE_HEIGHT : HEIGHT;
  return (
    <section className="what-if-bands" aria-label={t('Both histories')}>
      <div className="what-if-drawing" ref={ref}>
        <svg width={width} height={height} aria-hidden="true" onPointerDown={drag}>
          {width > 0 && (
            <Drawing
              result={result}
              layout={layout}
              from={from}
              until={until}
              shown={shown}
              phone={phone}
            />
          )}
          <g className="what-if-playhead" transform={`translate(${layout.x(at)} 0)`}>
            <path d={`M0 44V${PHONE_HEIGHT - 4}`} />
            <path d="M-6 37H6V44L0 50L-6 44Z" />
          </g>
        </svg>
        <input
          type="range"
          aria-label={t('Playhead of both histories')}
          aria-valuetext={t('{time} seconds', { time: shortClock(at) })}
          min={Math.floor(from / SLIDER_STEP)}
          max={Math.ceil(until / SLIDER_STEP)}
          value={at >= until ? Math.ceil(until / SLIDER_STEP) : Math.round(at / SLIDER_STEP)}
          onChange={({ target }) => onSeek(Math.min(until, target.valueAsNumber * SLIDER_STEP))}
        />
      </div>
      <div className="what-if-names">
        {SIDES.map((side) => (
          <button
            key={side}
            type="button"
            aria-pressed={shown === side}
            onClick={() => onShow(side)}
          >
            {historyNameOf(scene, result, side)}
            <small aria-hidden="true">
              {shown === side || shown === 'both' ? t('shown above') : SHORTCUTS[side]}
            </small>
          </button>
        ))}
      </div>
    </section>
  );
}

interface DrawingProps extends Pick<Props, 'result' | 'until' | 'shown'> {
  readonly layout: TimelineLayout;
  readonly from: Micros;
  readonly phone: boolean;
}

const Drawing = memo(function Drawing({ result, layout, from, until, shown, phone }: DrawingProps) {
  const { fork, end, firstDifference } = result;
  const x = layout.x(fork);
  const stemX = Math.max(layout.left, x - 44);
  const segments = useMemo(
    () => ({ yours: bandSegmentsOf(result.yours, end), other: bandSegmentsOf(result.other, end) }),
    [result, end],
  );
  const words = t('First difference: {firstDifference}', { firstDifference });
  const pillWidth = Math.min(layout.right, textWidth(words, 14, true) + 32);
  const middle = (stemX + x) / 2;
  const sharedY = TOPS.shared + BAND_HEIGHT / 2;
  const half = BAND_HEIGHT / 2;
  return (
    <>
      <Patterns prefix="what-if" />
      {SIDES.map((side) => {
        const y = TOPS[side] + half;
        const curve = (offset: number) => `${middle} ${sharedY + offset} ${middle} ${y + offset}`;
        const back = `${middle} ${y + half} ${middle} ${sharedY + half}`;
        return (
          <g key={side} data-side={side}>
            <path
              className="what-if-led"
              d={`M${stemX} ${sharedY - half}C${curve(-half)} ${x} ${y - half}v${BAND_HEIGHT}C${back} ${stemX} ${sharedY + half}Z`}
            />
            <Bands
              segments={segments[side]}
              layout={layout}
              left={x}
              right={layout.right}
              y={TOPS[side]}
            />
            {(shown === side || shown === 'both') && (
              <rect
                className="what-if-shown"
                x={x}
                y={TOPS[side]}
                width={layout.right - x}
                height={BAND_HEIGHT}
              />
            )}
            <Operations
              operations={result[side].operations.filter(
                ({ startedAt, endedAt }) => (endedAt ?? end) >= fork && startedAt <= until,
              )}
              layout={layout}
              y={TOPS[side] + BAND_HEIGHT + 17}
            />
          </g>
        );
      })}
      <Bands
        segments={segments.yours.filter((each) => each.from < fork && each.to > from)}
        layout={layout}
        left={layout.left}
        right={stemX}
        y={TOPS.shared}
      />
      <g className="what-if-fork">
        <path d={`M${x} 30V${PHONE_HEIGHT - 4}`} />
        <g transform={`translate(${Math.max(0, Math.min(x - 14, layout.right - pillWidth))} 4)`}>
          <rect width={pillWidth} height={30} rx={15} />
          <text x={16} y={20}>
            {words}
          </text>
        </g>
      </g>
      {!phone && <AxisTicks layout={layout} y={PHONE_HEIGHT} />}
    </>
  );
});

interface BandProps {
  readonly segments: readonly BandSegment[];
  readonly layout: TimelineLayout;
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

function Bands({ segments, layout, left, right, y }: BandProps) {
  return segments.map(({ from, to, words, shortWords, look }, i) => {
    // Leave a gap between a segment and the previous one.
    const x = Math.max(left, layout.x(from) + 1);
    const box = { x, y, width: Math.min(right, layout.x(to)) - x, height: BAND_HEIGHT };
    return (
      box.width > 0 && <Band key={i} box={box} kind={look} texts={[words, shortWords]} size={14} />
    );
  });
}

interface OperationsProps extends Pick<BandProps, 'layout' | 'y'> {
  readonly operations: readonly RequestedOp[];
}

function Operations({ operations, layout, y }: OperationsProps) {
  // Sort by start and then by end, so that among operations that start together, the longest gets the room for a label.
  const endOf = ({ endedAt }: RequestedOp): number =>
    endedAt === null ? layout.right : layout.x(endedAt);
  const inOrder = operations.toSorted((a, b) => a.startedAt - b.startedAt || endOf(a) - endOf(b));
  return inOrder.slice(0, OPERATIONS_MAX).map((operation, i, all) => {
    const from = layout.x(operation.startedAt);
    const to = endOf(operation);
    const next = all[i + 1];
    const gap = (next === undefined ? layout.right : layout.x(next.startedAt)) - to - 14;
    const words = operationWords(operation);
    const needed = textWidth(words, 13);
    // The last operation's label may go on top of its line, or before it if it is the only operation.
    const before = all.length === 1 && from - needed - 10 > layout.left ? from - needed - 10 : null;
    const fallbackX = next === undefined && to - from > needed + 30 ? to - needed - 14 : before;
    const x = gap > needed ? to + 12 : fallbackX;
    return (
      <g key={operation.id} className="what-if-operation" data-ending={operationStatus(operation)}>
        <path d={`M${from} ${y - 5}v10m0 -5H${to}`} />
        {operation.endedAt !== null && operation.endedAt <= layout.window.to && (
          <circle cx={to} cy={y} r={5} />
        )}
        {x !== null && (
          <text x={x} y={y + 4.5}>
            {words}
          </text>
        )}
      </g>
    );
  });
}
