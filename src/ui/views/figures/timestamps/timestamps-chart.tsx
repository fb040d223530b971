// Draws the timestamp chart: a dot per timestamp, a step line for PD's saved bounds, and a new leader's clock.

import { area, line } from 'd3';
import type { ReactNode } from 'react';
import { hasJumped } from '../../../../projections/pictures/figures/timestamps/oracle.ts';
import { commas } from '../../../../projections/state/format.ts';
import type { Point } from '../../../drawing/geometry.ts';
import { minFontSize } from '../kit/drawing.ts';
import { Arrow, Label, Line, Markable, Tile } from '../kit/primitives.tsx';
import type { StampChart, TakeoverMarks } from './chart-layout.ts';

const outline = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
);

function Stairs({ chart: { stairs, plot, start } }: { chart: StampChart }) {
  const end = start?.ring.x ?? Infinity;
  const below = area<Point>(
    ({ x }) => Math.min(x, end),
    plot.y + plot.height,
    ({ y }) => y,
  );
  return (
    <>
      <path className="timestamps-taken" d={below(stairs) ?? ''} />
      {start !== null && <Tile {...start.allowed} hue="commit" look="wash" radius={0} />}
      <path className="timestamps-stairs" d={outline(stairs) ?? ''} />
    </>
  );
}

function Takeover({ start: { takeover, clock, ring, jump } }: { start: TakeoverMarks }) {
  const isSafe = takeover.startMs > takeover.found.ms && !hasJumped(takeover);
  return (
    <>
      <Line from={clock.from} to={clock.to} kind="dashed" />
      <Markable refs={['mark:jump']}>
        {jump !== null && <Arrow {...jump} hue="commit" weight={5} />}
        <circle
          className="timestamps-ring"
          data-tone={isSafe ? 'commit' : 'fault'}
          cx={ring.x}
          cy={ring.y}
          r={7}
        />
      </Markable>
    </>
  );
}

interface ChartProps {
  readonly chart: StampChart;
  readonly narrow: boolean;
  readonly isBoundMarked: boolean;
}

export function TimestampsChart({ chart, narrow, isBoundMarked }: ChartProps): ReactNode {
  const { plot, ticks, dots, level, start, fall } = chart;
  const origin = { x: plot.x, y: plot.y + plot.height };
  return (
    <>
      <Stairs chart={chart} />
      {ticks.map(({ ms, y }) => (
        <g key={ms}>
          <Line from={{ x: plot.x - 5, y }} to={{ x: plot.x, y }} kind="strong" />
          <Label
            x={plot.x - 10}
            y={y}
            size={minFontSize(narrow)}
            anchor="end"
            ink="muted"
            text={commas(ms)}
          />
        </g>
      ))}
      <Arrow from={origin} to={plot} hue="ink" weight={1.5} />
      <path className="timestamps-order" d={outline(chart.order) ?? ''} />
      {level !== null && (
        <Markable refs={['mark:bound']}>
          <Line from={level.from} to={level.to} kind={isBoundMarked ? 'heavy' : 'strong'} />
        </Markable>
      )}
      {start !== null && <Takeover start={start} />}
      {fall !== null && (
        <>
          <Line {...fall.guide} kind="dashed" />
          <Arrow from={fall.from} to={fall.to} hue="fault" weight={3} />
        </>
      )}
      {dots.map(({ x, y, radius, hue, refs }, i) => (
        <Markable key={i} refs={refs}>
          <circle className="timestamps-dot" data-tone={hue} cx={x} cy={y} r={radius} />
        </Markable>
      ))}
    </>
  );
}
