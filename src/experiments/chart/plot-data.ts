// Selects and summarizes the data that an experiment's chart shows, independent of the chart's size.

import { group, range } from 'd3';
import { must } from '../../base/assert.ts';
import type {
  Experiment,
  CurveGuess,
  Measure,
  SweepPoint,
  ExperimentRun,
  Theory,
} from '../experiment.ts';
import { summarize, type PointSummary } from '../results.ts';
import { givenEnds, axisSpanOf, type AxisEnds, type AxisSpan } from './value-axis.ts';

export interface ChartView {
  /** An index into the experiment's measures. */
  readonly measure: number;
  /** The only series to show, or null for all. */
  readonly series: number | null;
  readonly guess: CurveGuess | null;
  /** The axis range that was shown for the first measure while the user was drawing a guess. */
  readonly ends: AxisEnds | null;
}

export interface PlottedPoint extends SweepPoint {
  /** An index into the experiment's points. */
  readonly index: number;
  readonly summary: PointSummary;
  /** The runs, sorted by value. Runs without a value come first. */
  readonly runs: readonly ExperimentRun[];
}

export interface PlotData {
  readonly experiment: Experiment;
  readonly measure: Measure;
  readonly series: readonly number[];
  readonly points: readonly PlottedPoint[];
  readonly theories: readonly Theory[];
  readonly guess: CurveGuess | null;
  readonly span: AxisSpan;
  readonly valueOf: (run: ExperimentRun) => number | null;
  /** The maximum number of dots to draw for each point. */
  readonly dotsEach: number;
}

export const DEFAULT_CHART_VIEW: ChartView = { measure: 0, series: null, guess: null, ends: null };

/** More dots than this would only overlap and slow the page down. */
const DOTS_MAX = 8000;
const COLUMN_DOTS_MAX = 1200;

export function plotDataOf(
  experiment: Experiment,
  runs: readonly ExperimentRun[],
  view: ChartView,
): PlotData {
  const measure = must(experiment.measures[view.measure], 'a measure of the experiment');
  const valueOf = (run: ExperimentRun): number | null =>
    run.ok ? (run.values[view.measure] ?? null) : null;
  const byValue = (a: ExperimentRun, b: ExperimentRun): number =>
    (valueOf(a) ?? -Infinity) - (valueOf(b) ?? -Infinity) || a.seed - b.seed;
  const series =
    view.series === null ? range(experiment.series?.values.length ?? 1) : [view.series];
  const summaries = summarize(experiment, runs, view.measure);
  const runsAt = group(runs, (run) => run.point);
  const points = experiment.points.flatMap((point, index): PlottedPoint[] => {
    if (!series.includes(point.series)) return [];
    const summary = must(summaries[index], 'a summary for each point');
    return [{ ...point, index, summary, runs: runsAt.get(index)?.toSorted(byValue) ?? [] }];
  });
  const isFirstMeasure = view.measure === 0;
  const theories = experiment.theories.filter(
    ({ values }) => isFirstMeasure && points.some(({ index }) => values[index] !== null),
  );
  const guess = isFirstMeasure && series.includes(0) ? view.guess : null;
  const measured = points.flatMap(({ runs, summary: { estimate } }) =>
    measure.summary === 'share' ? [estimate?.low, estimate?.high] : runs.map(valueOf),
  );
  // Ignore the theories until there is a run, because scaling the axis to fit them would give away the answer.
  const predicted =
    runs.length === 0
      ? []
      : theories.flatMap(({ values }) => points.map(({ index }) => values[index]));
  const values = [...measured, ...predicted, ...(guess ?? [])].filter(
    (value) => typeof value === 'number',
  );
  const fixedEnds = (isFirstMeasure ? view.ends : null) ?? givenEnds(measure);
  const span = axisSpanOf(measure, values, fixedEnds);
  const dotsEach = Math.floor(Math.min(DOTS_MAX / points.length, COLUMN_DOTS_MAX / series.length));
  return { experiment, measure, series, points, theories, guess, span, valueOf, dotsEach };
}

/** The extra rows above and below the plot, for runs that cannot be placed on the value axis. */
export type StripKind = 'late' | 'yes' | 'no' | 'empty' | 'failed';

export function stripOf({ measure, valueOf }: PlotData, run: ExperimentRun): StripKind | null {
  if (!run.ok) return 'failed';
  const value = valueOf(run);
  if (value === null) return run.isLate ? 'late' : 'empty';
  if (measure.summary !== 'share') return null;
  return value === 0 ? 'no' : 'yes';
}
