// Draws the curves of an experiment's chart: each series' band and line, the theories' predictions, and the user's guess.

import { area, groups, line, pairs } from 'd3';
import type { CurveGuess } from '../experiment.ts';
import type { Axes } from './axes.ts';
import { FEW } from './dots.ts';
import { isContinuous, isLine } from './labels.ts';
import { GUESS_LINE, seriesStyle, theoryLine, theoryMarker } from './series-styles.ts';
import { lineMark, type ChartMark, type ChartPoint } from './marks.ts';
import type { PlacedPoint } from './place-points.ts';
import type { PlotData } from './plot-data.ts';

const LINE_WIDTH = 3;
const DASH_LENGTH = 14;
const BAND_OPACITY = 0.12;

const bySeries = (points: readonly PlacedPoint[]): [number, PlacedPoint[]][] =>
  groups(points, ({ series }) => series);

/** Builds an SVG path through the positions, leaving a gap at each null. */
const pathThrough = (positions: readonly (ChartPoint | null)[]): string =>
  line<ChartPoint | null>(
    (position) => position?.x ?? 0,
    (position) => position?.y ?? 0,
  )
    .defined((position) => position !== null)
    .digits(1)(positions) ?? '';

/** Draws the uncertainty interval for one point: an error bar for a proportion, or a box for a median. */
function intervalMarks(
  { measure }: PlotData,
  { summary, marker, series, spreadWidth }: PlacedPoint,
  { value }: Axes,
): ChartMark[] {
  if (summary.estimate === null || marker === null) return [];
  const { x } = marker;
  const { paint } = seriesStyle(series);
  const top = value.y(summary.estimate.high);
  const bottom = value.y(summary.estimate.low);
  if (measure.summary === 'share') {
    const style = { stroke: paint, strokeWidth: 1.5 };
    const caps = [top, bottom].map((y) => lineMark({ x: x - 5, y }, { x: x + 5, y }, style));
    return [lineMark({ x, y: top }, { x, y: bottom }, style), ...caps];
  }
  const width = Math.min(spreadWidth, 72);
  const box = { x: x - width / 2, y: top, width, height: bottom - top };
  return [{ kind: 'rect', ...box, radius: 3, fill: paint, opacity: BAND_OPACITY }];
}

export function bandMarks(
  plotted: PlotData,
  points: readonly PlacedPoint[],
  axes: Axes,
): ChartMark[] {
  if (plotted.measure.summary === 'share' || !isContinuous(plotted))
    return points.flatMap((point) => intervalMarks(plotted, point, axes));
  const band = area<PlacedPoint>()
    .defined(({ summary }) => summary.estimate !== null)
    .x(({ x }) => x)
    .y0(({ summary }) => axes.value.y(summary.estimate?.low ?? 0))
    .y1(({ summary }) => axes.value.y(summary.estimate?.high ?? 0))
    .digits(1);
  return bySeries(points).map(([series, seriesPoints]) => ({
    kind: 'path',
    d: band(seriesPoints) ?? '',
    fill: seriesStyle(series).paint,
    opacity: BAND_OPACITY,
  }));
}

/** Draws each series' line. Where several coincide, the segment is striped in all their colors. */
export function seriesLines({ experiment }: PlotData, points: readonly PlacedPoint[]): ChartMark[] {
  // Use a thin line when there are few runs, because their dots often lie on it and would be hidden.
  const strokeWidth = experiment.seeds <= FEW ? LINE_WIDTH / 2 : LINE_WIDTH;
  const segments = bySeries(points).flatMap(([series, seriesPoints]) =>
    pairs(seriesPoints).flatMap(([a, b]) =>
      a.marker === null || b.marker === null
        ? []
        : [{ series, from: { x: a.x, y: a.marker.y }, to: { x: b.x, y: b.marker.y } }],
    ),
  );
  const coincide = (a: ChartPoint, b: ChartPoint): boolean =>
    a.x === b.x && Math.abs(a.y - b.y) < LINE_WIDTH;
  return segments.map((segment) => {
    const { series, from, to } = segment;
    const overlapping = segments.filter(
      (other) => coincide(other.from, from) && coincide(other.to, to),
    );
    const layer = overlapping.indexOf(segment);
    const style = { stroke: seriesStyle(series).paint, strokeWidth };
    const dash = [
      (overlapping.length - layer) * DASH_LENGTH - LINE_WIDTH,
      layer * DASH_LENGTH + LINE_WIDTH,
    ];
    return lineMark(from, to, layer === 0 ? style : { ...style, dash });
  });
}

/** Returns the position of a value in the column at `x`, or null if there is no value. */
const positionOf = (x: number, value: number | null | undefined, axes: Axes): ChartPoint | null =>
  typeof value === 'number' ? { x, y: axes.value.y(value) } : null;

/** Draws each theory's prediction as a single path, so that overlapping lines do not look darker. */
export function theoryLines(
  plotted: PlotData,
  points: readonly PlacedPoint[],
  axes: Axes,
): ChartMark[] {
  return plotted.theories.flatMap((theory, i): ChartMark[] => {
    if (!isLine(plotted, theory)) return [];
    const paths = bySeries(points).map(([, seriesPoints]) =>
      pathThrough(seriesPoints.map(({ x, index }) => positionOf(x, theory.values[index], axes))),
    );
    return [{ kind: 'path', d: paths.join(''), ...theoryLine(i) }];
  });
}

export function theoryMarkers(
  plotted: PlotData,
  points: readonly PlacedPoint[],
  axes: Axes,
): ChartMark[] {
  return plotted.theories.flatMap((theory, i) => {
    if (isLine(plotted, theory)) return [];
    return points
      .flatMap(({ x, index }) => positionOf(x, theory.values[index], axes) ?? [])
      .map((position) => theoryMarker(i, position));
  });
}

export function guessMarks(
  guess: CurveGuess,
  places: readonly Pick<PlacedPoint, 'column' | 'x'>[],
  axes: Axes,
): ChartMark[] {
  const positions = places.map(({ column, x }) => positionOf(x, guess[column], axes));
  const [first = null] = positions;
  // Widen a single point into a short line, so that it is visible.
  const through =
    positions.length === 1 && first !== null
      ? [-40, 40].map((dx) => ({ ...first, x: first.x + dx }))
      : positions;
  return [{ kind: 'path', d: pathThrough(through), ...GUESS_LINE }];
}
