// Writes an experiment's chart as an SVG file.

import { t } from '../../language/translate.ts';
import type { Experiment, Run } from '../experiment.ts';
import { readingWords, seriesName } from './chart-words.ts';
import { experimentChart } from './experiment-chart.ts';
import { plottedOf, WHOLE_VIEW, type View } from './plotted.ts';
import { svgText } from './svg-text.ts';

const SIZE = { width: 944, height: 600 };

/** A file has no series selector, so by default it shows all series together. */
export function experimentSvg(
  experiment: Experiment,
  runs: readonly Run[],
  view: View = WHOLE_VIEW,
): string {
  const plotted = plottedOf(experiment, runs, view);
  const name = plotted.measure.label;
  const title =
    experiment.series === null || view.series === null
      ? name
      : t('{name} ({note})', { name, note: seriesName(experiment.series, view.series) });
  return svgText(experimentChart(plotted, SIZE), { title, about: readingWords(plotted) });
}
