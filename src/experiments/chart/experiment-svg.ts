// Writes an experiment's chart as an SVG file.

import { t } from '../../language/translate.ts';
import type { Experiment, ExperimentRun } from '../experiment.ts';
import { readingWords, seriesName } from './chart-words.ts';
import { experimentChart } from './experiment-chart.ts';
import { plotDataOf, DEFAULT_CHART_VIEW, type ChartView } from './plot-data.ts';
import { svgText } from './svg-text.ts';

const SIZE = { width: 944, height: 600 };

/** Renders the chart as SVG text. By default all series are shown, because a file has no series selector. */
export function experimentSvg(
  experiment: Experiment,
  runs: readonly ExperimentRun[],
  view: ChartView = DEFAULT_CHART_VIEW,
): string {
  const plotted = plotDataOf(experiment, runs, view);
  const name = plotted.measure.label;
  const title =
    experiment.series === null || view.series === null
      ? name
      : t('{name} ({note})', { name, note: seriesName(experiment.series, view.series) });
  return svgText(experimentChart(plotted, SIZE), { title, about: readingWords(plotted) });
}
