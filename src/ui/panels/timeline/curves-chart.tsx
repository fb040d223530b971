// Renders the timeline under heavy load as per-second charts: completed versus requested operations, and median latency.

import { memo, useMemo, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { duration, series } from '../../../projections/state/format.ts';
import type { MoveMark } from '../../../projections/state/timeline.ts';
import type { TrafficSecond } from '../../../projections/state/traffic.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { Icon } from '../../components/icon.tsx';
import { Patterns } from '../../drawing/patterns.tsx';
import { useIsPast, useLive, useLiveModel, useModel } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';
import { TrafficWhy } from '../../views/cluster/traffic/traffic-why.tsx';
import { DiscardedPast, NowMark, Playhead, StepLeads, useMarkers, WhySteps } from './playhead.tsx';
import { AxisTicks, GrowingBand } from './time-band.tsx';
import { Labels } from './timeline-commands.tsx';
import { layoutTimeline, px, type TimelineLayout } from './timeline-layout.ts';
import {
  timelineModel,
  timelineDescription,
  type PartProps,
  type TimelineModel,
} from './timeline-model.ts';
import { TimelineScrub } from './timeline-scrub.tsx';
import type { TimelineViewProps } from './timeline-view.tsx';
import { secondBefore } from '../../../projections/topics/traffic/second-before.ts';
import { useTimelineWindow } from './use-window.ts';
import { curveLabels, moveLabels, pdMovesIn } from './curve-labels.ts';
import {
  curvePaths,
  curveRows,
  curvesSpan,
  secondsIn,
  demandLabel,
  type CurveRows,
} from './curves-model.ts';
import { SecondPicker } from './second-picker.tsx';
import { fallsShort } from '../../../projections/pictures/cluster/demand.ts';
import { requestsDone, typicalRequestTime } from '../../../projections/topics/traffic/loads.ts';

export interface CurvesProps extends TimelineViewProps {
  /** Whether the chart is shown without the time controls, in which case it cannot be scrubbed. */
  readonly isStrip?: boolean;
}

export const Curves = memo(function Curves(props: CurvesProps): ReactNode {
  const { width, height, phone, isStrip } = props;
  const span = useLiveModel((world, now) => curvesSpan(world, now, phone), [phone]);
  const window = useTimelineWindow(span, false, phone);
  const layout = useMemo(
    () => layoutTimeline(window, { width, left: phone ? 96 : 176, rightMargin: phone ? 12 : 20 }),
    [window, width, phone],
  );
  const rows = curveRows(height);
  const model = useMarks(layout);
  const seconds = useLiveModel((world) => secondsIn(world, window), [window]);
  const paths = curvePaths(seconds, layout, rows);
  const moves = moveLabels(model.moves, layout, rows.time, paths.medianBetween);
  const frame = { layout, rows };
  const markers = useMarkers(frame, phone);
  const isPast = useIsPast();
  const viewBox = `0 0 ${width} ${height}`;
  return (
    <>
      <svg
        className="timeline-drawing curves"
        viewBox={viewBox}
        role="img"
        aria-label={timelineDescription(model, moves)}
      >
        <Patterns prefix="timeline" />
        <Causes model={model} {...frame} />
        <Plots seconds={seconds} paths={paths} {...frame} />
        {/* Give PD's moves their own row of labels, because they often come right after a command. */}
        {moves.map(({ x, y, shown }) => (
          <text key={x} className="curve-label" data-move x={x} y={y} textAnchor="end">
            {shown}
          </text>
        ))}
        {rows.axis !== null && <AxisTicks layout={layout} y={rows.axis} />}
        {isPast && <DiscardedPast {...frame} />}
        <StepLeads {...markers} />
        {markers.now !== null && <NowMark x={markers.now} {...markers} />}
      </svg>
      <CurrentValues rows={rows} phone={phone} />
      {isStrip ? (
        <SecondPicker seconds={seconds} {...frame} />
      ) : (
        <TimelineScrub model={model} layout={layout}>
          <SecondPicker seconds={seconds} {...frame} />
        </TimelineScrub>
      )}
      <Labels
        model={model}
        {...frame}
        more={[]}
        obstacles={markers.obstacles}
        size={phone ? 12 : 13}
        leads
      />
      <svg className="timeline-above" viewBox={viewBox} aria-hidden="true">
        <Playhead {...markers} />
      </svg>
      <WhySteps {...markers} />
    </>
  );
});

/** The shortest leaderless period that is drawn. A shorter one, as in a leader transfer, would be too small to see. */
const MIN_OUTAGE = SECOND / 2;

type Marks = TimelineModel & { readonly moves: readonly MoveMark[] };

function useMarks(layout: TimelineLayout): Marks {
  const scene = useScene();
  return useLiveModel(
    (world, now) => {
      const model = timelineModel(world, layout, { region: null, showsTerms: false });
      // In a challenge, mark only the user's commands, because the script's would give away the answer.
      const isShown = ({ at }: { readonly at: Micros }): boolean =>
        !scene.scene?.challenge || perspectiveAt(scene, at).actor === 'you';
      const commands = curveLabels(world, model.commands.filter(isShown));
      const bands = model.bands.filter(({ from, to }) => (to ?? now) - from >= MIN_OUTAGE);
      return { ...model, bands, commands, moves: pdMovesIn(world, layout.window).filter(isShown) };
    },
    [layout, scene],
  );
}

/** Marks what may explain a change in the curves: commands, splits, PD's moves and leaderless periods. */
const Causes = ({ model, layout, rows }: PartProps & { readonly model: Marks }): ReactNode => (
  <>
    {model.bands.map(({ key, ...band }) => (
      <GrowingBand
        key={key}
        {...band}
        texts={[]}
        size={12}
        layout={layout}
        y={rows.band}
        height={rows.bandHeight}
      />
    ))}
    <path
      className="curve-rule"
      d={model.splits.map(({ at }) => `M${layout.x(at)} ${rows.writes}v6`).join('')}
    />
    <path
      className="curve-move"
      d={model.moves.map(({ at }) => `M${layout.x(at)} ${rows.band - 4}V${rows.foot}`).join('')}
    />
    {model.commands.map(({ key, at, kind }) => (
      <path
        key={key}
        data-mark={kind}
        className={kind === 'fault' ? 'fault-line' : 'curve-rule'}
        d={`M${layout.x(at)} ${rows.marks - 6}V${rows.foot}`}
      />
    ))}
  </>
);

interface PlotsProps {
  readonly seconds: readonly TrafficSecond[];
  readonly paths: ReturnType<typeof curvePaths>;
  readonly layout: TimelineLayout;
  readonly rows: CurveRows;
}

function Plots({ seconds, paths, layout, rows }: PlotsProps): ReactNode {
  const label = demandLabel(seconds.at(-1), layout);
  return (
    <>
      <path className="curve-area" d={paths.area} />
      <path className="curve-failed" d={paths.failed} />
      {[rows.done, rows.time].map(({ foot }) => (
        <path
          key={foot}
          className="curve-rule"
          d={`M${layout.left} ${foot + 0.5}H${layout.right}`}
        />
      ))}
      <path className="curve-done" d={paths.done} />
      <path className="curve-wanted" d={paths.wanted} />
      <path className="curve-median" d={paths.median} />
      {label !== null && (
        <text
          className="curve-label"
          x={label.x}
          y={Math.min(paths.wantedY + (label.isAfter ? 5 : 13), rows.done.foot - 4)}
          textAnchor={label.isAfter ? 'start' : 'end'}
        >
          {label.words}
        </text>
      )}
    </>
  );
}

/** Shows the values for the last complete second before the playhead. */
function CurrentValues({ rows, phone }: { rows: CurveRows; phone: boolean }): ReactNode {
  const { source } = useLive();
  const last = useModel((_, now) => secondBefore(source.live, now), [source]);
  // At the low rates of Requests, one second says little, and the figure must match the one beside their slider.
  const rate = useModel(requestsDone) ?? last?.done ?? 0;
  const median = useModel(typicalRequestTime) ?? last?.median ?? null;
  const isShort = useModel((world) => fallsShort(world, rate), [rate]);
  const time = median === null ? '–' : duration(median);
  return (
    <dl className="curve-figures" data-large={rows.axis !== null || undefined}>
      <div style={{ top: px(Math.min(rows.done.foot, rows.time.foot - 39)) }}>
        <dt>{t('Done (context: requests that were completed)')}</dt>
        <dd data-done={(rate > 0 && !isShort) || undefined}>
          {phone ? t('{rate}/s', { rate }) : t('{rate} a second', { rate })}
        </dd>
      </div>
      <div style={{ top: px(rows.time.foot) }}>
        <dt>{t('Typical time')}</dt>
        <dd>
          <TrafficWhy className="curve-time" text={series([t('Typical time'), time])}>
            {time}
            <Icon name="help" size={14} />
          </TrafficWhy>
        </dd>
      </div>
    </dl>
  );
}
