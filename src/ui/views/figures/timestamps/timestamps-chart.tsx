// Draws the chart of timestamps: dots, the staircase of bounds, and a new leader's clock.

import { area, line } from 'd3';
import { hasJumped } from '../../../../projections/figures/timestamps/oracle.ts';
import type { Point, Segment } from '../../../drawing/geometry.ts';
import { Arrow, Thing, Tile } from '../kit/sheet.tsx';
import type { Chart, Start } from './chart-layout.ts';
import type { Note } from './notes-layout.ts';
import { Notes } from './notes.tsx';

export function Line({ from, to, kind }: Segment & { kind: string }) {
  return (
    <line
      className="timestamps-line"
      data-kind={kind}
      x1={from.x}
      y1={from.y}
      x2={to.x}
      y2={to.y}
    />
  );
}

const outline = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
);

function Stairs({ chart: { stairs, plot, start } }: { chart: Chart }) {
  const end = start?.ring.x ?? Infinity;
  const below = area<Point>(
    ({ x }) => Math.min(x, end),
    plot.y + plot.height,
    ({ y }) => y,
  );
  return (
    <>
      <path className="timestamps-taken" d={below(stairs) ?? ''} />
      {start !== null && <Tile {...start.room} hue="commit" look="wash" radius={0} />}
      <path className="timestamps-line" data-kind="stairs" d={outline(stairs) ?? ''} />
    </>
  );
}

function Takeover({ start: { takeover, clock, ring, jump } }: { start: Start }) {
  const isSafe = takeover.startMs > takeover.found.ms && !hasJumped(takeover);
  return (
    <>
      <Line from={clock.from} to={clock.to} kind="clock" />
      <Thing refs={['mark:jump']}>
        {jump !== null && <Arrow {...jump} hue="commit" weight={5} />}
        <circle
          className="timestamps-ring"
          data-tone={isSafe ? 'commit' : 'fault'}
          cx={ring.x}
          cy={ring.y}
          r={7}
        />
      </Thing>
    </>
  );
}

/** The line from the number line to a dot stops at the first label in its way. */
function guideTo({ x, y }: Point, left: number, notes: readonly Note[]): Segment {
  const inWay = notes.filter(({ box }) => box.x > left && box.y < y && y < box.y + box.height);
  return { from: { x: left, y }, to: { x: Math.min(x, ...inWay.map(({ box }) => box.x - 4)), y } };
}

interface ChartProps {
  readonly chart: Chart;
  readonly notes: readonly Note[];
  readonly isBoundMarked: boolean;
}

export function TimestampsChart({ chart, notes, isBoundMarked }: ChartProps) {
  const { plot, dots, level, start, fall } = chart;
  const foot = { x: plot.x, y: plot.y + plot.height };
  return (
    <>
      <Stairs chart={chart} />
      <Arrow from={foot} to={plot} hue="ink" weight={1.5} />
      {dots.map((dot, i) => (
        <Line key={i} {...guideTo(dot, plot.x, notes)} kind="guide" />
      ))}
      {level !== null && (
        <Thing refs={['mark:bound']}>
          <Line from={level.from} to={level.to} kind={isBoundMarked ? 'marked-bound' : 'bound'} />
        </Thing>
      )}
      {start !== null && <Takeover start={start} />}
      {fall !== null && (
        <>
          <Line {...fall.ledge} kind="clock" />
          <Arrow from={fall.from} to={fall.to} hue="fault" weight={3} />
        </>
      )}
      {dots.map(({ x, y, radius, hue, refs }, i) => (
        <Thing key={i} refs={refs}>
          <circle className="timestamps-dot" data-tone={hue} cx={plot.x} cy={y} r={3.5} />
          <circle className="timestamps-dot" data-tone={hue} cx={x} cy={y} r={radius} />
        </Thing>
      ))}
      <Notes notes={notes} />
    </>
  );
}
