// Places each run of an experiment as a dot: in a beeswarm at its value, or else in a strip above or below the plot.

import { groups, least, max, range } from 'd3';
import { must } from '../../base/assert.ts';
import type { ExperimentRun } from '../experiment.ts';
import type { Axes, ChartStrip } from './axes.ts';
import { MARKER_RADIUS, seriesStyle } from './series-styles.ts';
import { rounded, type ChartMark, type ChartPoint } from './marks.ts';
import type { ColumnSlot, PlacedPoint } from './place-points.ts';
import { stripOf, type PlotData, type StripKind } from './plot-data.ts';

export interface Dot extends ChartPoint {
  readonly run: ExperimentRun;
  readonly series: number;
  readonly size: number;
  readonly shape: keyof typeof SHAPES;
}

// Untranslated: these are SVG paths. A dot is a zero-length line, which is drawn as its round cap.
const SHAPES = { dot: 'h0', arrow: 'v-11m-3,3l3,-3l3,3', cross: 'm-2.5,-2.5l5,5m0,-5l-5,5' };

/** With up to this many runs in a column, the dots are large and avoid the summary markers. */
export const FEW = 40;
const MANY = 300;
const SIZE_MIN = 3;
const STRIP_PITCH_MAX = 8;

/** Samples sorted runs at even intervals, which preserves their distribution and both extremes. */
function thinned(runs: readonly ExperimentRun[], share: number): readonly ExperimentRun[] {
  const count = Math.max(2, Math.round(runs.length * share));
  if (count >= runs.length) return runs;
  return range(count).map((i) =>
    must(runs[Math.round((i * (runs.length - 1)) / (count - 1))], 'a run'),
  );
}

function runsOn(
  plotted: PlotData,
  { runs }: PlacedPoint,
  strip: StripKind | null,
): readonly ExperimentRun[] {
  const onStrip = runs.filter((run) => stripOf(plotted, run) === strip);
  return onStrip.length === 0 ? onStrip : thinned(onStrip, plotted.dotsEach / runs.length);
}

const squaredDistance = (a: ChartPoint, b: ChartPoint): number =>
  (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y);

/** Lays out a beeswarm by moving each dot sideways to the first free slot, then squeezes it to fit the column. */
function swarm(
  dots: readonly Dot[],
  { x, spreadWidth }: ColumnSlot,
  markers: readonly ChartPoint[],
): Dot[] {
  const lastOnTrack: number[] = [];
  const spread = dots
    .toSorted((a, b) => a.y - b.y)
    .map((dot) => {
      const pitch = dot.size + 0.6;
      const clearance = MARKER_RADIUS + dot.size / 2;
      // Tracks are vertical lines of dots. Their offsets alternate around the center: 0, -1, 1, -2 and so on.
      const offsetOf = (track: number): number =>
        (track % 2 === 0 ? track / 2 : -(track + 1) / 2) * pitch;
      const isTaken = (track: number): boolean =>
        dot.y - (lastOnTrack[track] ?? -Infinity) < pitch ||
        markers.some(
          (marker) =>
            squaredDistance(marker, { x: x + offsetOf(track), y: dot.y }) < clearance * clearance,
        );
      let track = 0;
      while (isTaken(track)) track++;
      lastOnTrack[track] = dot.y;
      return { dot, offset: offsetOf(track) };
    });
  const squeeze = Math.min(
    1,
    spreadWidth / 2 / (max(spread, ({ offset }) => Math.abs(offset)) ?? 0),
  );
  return spread.map(({ dot, offset }) => ({
    ...dot,
    x: x + offset * squeeze,
    size: Math.max(SIZE_MIN, dot.size * squeeze),
  }));
}

function swarmDots(
  plotted: PlotData,
  points: readonly PlacedPoint[],
  axes: Axes,
  dotsPerPoint: number,
): Dot[] {
  const isFew = dotsPerPoint * plotted.series.length <= FEW;
  const size = (isFew ? 5 : 4) * (axes.hasLegend || dotsPerPoint > MANY ? 0.75 : 1);
  return groups(points, ({ x }) => x).flatMap(([x, group]) => {
    const dots = group.flatMap((point) =>
      runsOn(plotted, point, null).map((run): Dot => {
        const y = axes.value.y(plotted.valueOf(run) ?? 0);
        const shape = run.ok && run.isLate ? 'arrow' : 'dot';
        return { run, series: point.series, x, y, size, shape };
      }),
    );
    const markers = isFew ? group.flatMap(({ marker }) => marker ?? []) : [];
    return swarm(dots, must(group[0], 'a point'), markers);
  });
}

/** Packs a “yes” or “no” row's dots into one block per point. All blocks share a grid, so their heights are comparable. */
function stripDots(
  plotted: PlotData,
  points: readonly PlacedPoint[],
  strip: ChartStrip,
  dotsPerPoint: number,
): Dot[] {
  const { kind, top, height } = strip;
  const width = Math.min(...points.map(({ lane }) => lane.spreadWidth));
  const pitch = Math.min(STRIP_PITCH_MAX, Math.sqrt((width * (height - 6)) / dotsPerPoint));
  const rows = Math.max(1, Math.floor((height - 6) / pitch));
  const perRow = Math.max(
    Math.ceil(dotsPerPoint / rows),
    Math.min(dotsPerPoint, 10, Math.floor(width / pitch)),
  );
  const step = Math.min(pitch, width / perRow);
  return points.flatMap((point) =>
    runsOn(plotted, point, kind).map((run, i): Dot => {
      const x = point.lane.x + ((i % perRow) - (perRow - 1) / 2) * step;
      const depth = 3 + (Math.floor(i / perRow) + 0.5) * pitch;
      const y = kind === 'yes' ? top + height - depth : top + depth;
      return { run, series: point.series, x, y, size: Math.max(1, step * 0.8), shape: 'dot' };
    }),
  );
}

/** Places the runs that have no value in a single row, because there are usually few of them. */
function rowDots(
  plotted: PlotData,
  points: readonly PlacedPoint[],
  { kind, top, height }: ChartStrip,
): Dot[] {
  const shape = kind === 'late' ? 'arrow' : kind === 'failed' ? 'cross' : 'dot';
  const y = top + height / 2 + (shape === 'arrow' ? 5 : 0);
  return points.flatMap((point) => {
    const runs = runsOn(plotted, point, kind);
    const step = Math.min(STRIP_PITCH_MAX, point.lane.spreadWidth / runs.length);
    return runs.map((run, i): Dot => {
      const x = point.lane.x + (i - (runs.length - 1) / 2) * step;
      return { run, series: point.series, x, y, size: 5, shape };
    });
  });
}

export function dotsOf(plotted: PlotData, points: readonly PlacedPoint[], axes: Axes): Dot[] {
  // Size the dots for the planned number of runs, so that they do not shrink as results arrive.
  const dotsPerPoint = Math.min(
    plotted.dotsEach,
    Math.max(plotted.experiment.seeds, ...points.map(({ runs }) => runs.length)),
  );
  const onStrips = axes.strips.flatMap((strip) =>
    strip.kind === 'yes' || strip.kind === 'no'
      ? stripDots(plotted, points, strip, dotsPerPoint)
      : rowDots(plotted, points, strip),
  );
  return [...swarmDots(plotted, points, axes, dotsPerPoint), ...onStrips];
}

/** Draws each point's dots as a single path, because thousands of SVG elements would slow the page down. */
export function dotMarks(dots: readonly Dot[]): ChartMark[] {
  const batches = groups(dots, ({ run, shape, size }) => [run.point, shape, size].join());
  return batches.map(([, group]) => {
    const { series, shape, size } = must(group[0], 'a dot');
    return {
      kind: 'path',
      d: group.map(({ x, y }) => `M${rounded(x)},${rounded(y)}${SHAPES[shape]}`).join(''),
      stroke: shape === 'cross' ? 'fault' : seriesStyle(series).paint,
      strokeWidth: shape === 'dot' ? rounded(size) : 1.5,
      // The smallest dots would vanish if they were translucent.
      opacity: shape === 'dot' && size >= 2 ? 0.62 : 1,
    };
  });
}

/** Finds the dot under the pointer. A summary marker looks like a large dot, so pointing at one selects its nearest run. */
export function dotNear(
  { dots, points }: { readonly dots: readonly Dot[]; readonly points: readonly PlacedPoint[] },
  position: ChartPoint,
  reach: number,
): Dot | null {
  const distance = (to: ChartPoint | null): number =>
    to ? squaredDistance(to, position) : Infinity;
  const nearest = least(dots, (dot) => distance(dot));
  if (nearest !== undefined && distance(nearest) <= reach * reach) return nearest;
  const point = least(points, ({ marker }) => distance(marker));
  if (point === undefined || distance(point.marker) > reach * reach) return null;
  const pointDots = dots.filter(({ run }) => run.point === point.index);
  return least(pointDots, (dot) => distance(dot)) ?? null;
}
