// Lets the user pick one second in the traffic charts, to see its statistics and trace its slowest request.

import { useState, type MouseEvent, type PointerEvent, type ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import { duration } from '../../../projections/state/format.ts';
import type { TrafficSecond } from '../../../projections/state/traffic.ts';
import { openSlowest } from '../../actions/open-slowest.ts';
import { useLive } from '../../state/cluster/live.ts';
import { rowKeyHandler } from './step-in-row.ts';
import { px } from './timeline-layout.ts';
import type { TimelineFrame } from './timeline-model.ts';
import { SECOND } from '../../../tikv/ids.ts';

interface Props extends TimelineFrame {
  readonly seconds: readonly TrafficSecond[];
}

/** Tapping again within this many pixels of the chosen second opens its slowest request. */
const TAP_RADIUS = 16;

function linesOf({ second, done, wanted, failed, median, p99 }: TrafficSecond): string[] {
  const counts = t(
    'At {second}\u00a0s: {done} done, {wanted} wanted{failed, plural, =0 {} other {, # failed}}.',
    { second, done, wanted, failed },
  );
  if (median === null || p99 === null) return [counts];
  return [
    counts,
    t('Median {median}, 99th percentile {tail}.', {
      median: duration(median),
      tail: duration(p99),
    }),
  ];
}

export function SecondPicker({ seconds, layout, rows }: Props): ReactNode {
  const live = useLive();
  const [chosen, setChosen] = useState<number | null>(null);
  const [isTouch, setTouch] = useState(false);
  const [first] = seconds;
  const last = seconds.at(-1);
  if (first === undefined || last === undefined) return null;
  const shown = seconds.find(({ second }) => second === chosen);
  const current = shown ?? last;
  const left = layout.x(first.second * SECOND);
  const width = layout.x((last.second + 1) * SECOND) - left;
  const xOf = ({ clientX, currentTarget }: MouseEvent): number => {
    const box = currentTarget.getBoundingClientRect();
    return left + (width * (clientX - box.left)) / box.width;
  };
  const chooseAt = (x: number): void => setChosen(Math.floor(layout.at(x) / SECOND));
  const point = (event: PointerEvent): void => {
    setTouch(event.pointerType === 'touch');
    if (event.pointerType !== 'touch') chooseAt(xOf(event));
  };
  const click = (event: MouseEvent<HTMLElement>): void => {
    const x = xOf(event);
    if (shown && (!isTouch || Math.abs(layout.x((shown.second + 0.5) * SECOND) - x) < TAP_RADIUS))
      return openSlowest(live, shown);
    // Touch has no hover, so the first tap shows the statistics until focus moves elsewhere.
    event.currentTarget.focus();
    chooseAt(x);
  };
  const move = (event: PointerEvent): void => {
    // Stop the event, or the timeline would also show its own time label.
    event.stopPropagation();
    point(event);
  };
  const choose = ({ second }: TrafficSecond): void => setChosen(second);
  return (
    <>
      <div
        className="curve-picker"
        role="slider"
        tabIndex={0}
        aria-label={t('Seconds of the load. Enter traces the slowest request.')}
        aria-valuemin={first.second}
        aria-valuemax={last.second}
        aria-valuenow={current.second}
        aria-valuetext={paragraph(linesOf(current))}
        style={{
          left: px(left),
          width: px(width),
          top: px(rows.band),
          height: px(rows.bandHeight),
        }}
        onPointerDown={point}
        onPointerMove={move}
        onClick={click}
        // Clear the choice when the mouse leaves, or when a finger slides off, which starts dragging the playhead.
        onPointerLeave={({ pointerType, buttons }) =>
          (pointerType !== 'touch' || buttons !== 0) && setChosen(null)
        }
        // The focus stays where it was, so that the page's shortcuts keep working after a click.
        onMouseDown={(event) => event.preventDefault()}
        onFocus={() => setChosen(chosen ?? last.second)}
        onBlur={() => setChosen(null)}
        onKeyDown={rowKeyHandler(seconds, current, choose, () => openSlowest(live, current))}
      />
      {shown && <Readout stats={shown} isTouch={isTouch} layout={layout} rows={rows} />}
    </>
  );
}

interface ReadoutProps extends TimelineFrame {
  readonly stats: TrafficSecond;
  readonly isTouch: boolean;
}

function Readout({ stats, isTouch, layout, rows }: ReadoutProps): ReactNode {
  const { lookBack } = useLive().source;
  const from = layout.x(stats.second * SECOND);
  const to = layout.x((stats.second + 1) * SECOND);
  const totalWidth = layout.right + layout.rightMargin;
  const isLeft = from > totalWidth / 2;
  const canTrace = stats.slowest !== null && stats.second * SECOND >= lookBack.begins();
  return (
    <>
      <div
        className="curve-second"
        style={{
          left: px(from),
          width: px(to - from),
          top: px(rows.band),
          height: px(rows.bandHeight),
        }}
      />
      <p
        className="curve-readout"
        aria-hidden="true"
        style={isLeft ? { right: px(totalWidth - from + 6) } : { left: px(to + 6) }}
      >
        {linesOf(stats).map((line) => (
          <span key={line}>{line}</span>
        ))}
        {canTrace && (
          <small>
            {isTouch ? t('Tap again for the slowest.') : t('Click to trace the slowest request.')}
          </small>
        )}
      </p>
    </>
  );
}
