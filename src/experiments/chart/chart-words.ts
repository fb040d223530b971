// The translated text of an experiment's chart: reading instructions and labels.

import { paragraph, t } from '../../language/translate.ts';
import type { VariedParam } from '../experiment.ts';
import { variedWords } from '../value-words.ts';
import { spacingOf } from './columns.ts';
import type { PlotData, StripKind } from './plot-data.ts';

export const STRIP_NAMES: Readonly<Record<StripKind, () => string>> = {
  late: () => t('Late'),
  yes: () => t('Yes'),
  no: () => t('No'),
  empty: () => t('No value'),
  failed: () => t('Failed'),
};

/** Names a series. A numeric value is prefixed with the parameter's label. */
export function seriesName(series: VariedParam, index: number): string {
  const value = variedWords(series, index);
  if (series.names !== null || typeof series.values[index] === 'string') return value;
  return t('{label}: {value}', { label: series.label, value });
}

export function scaleWords({ experiment, span }: PlotData): string {
  const spacing = spacingOf(experiment.x);
  if (spacing === 'log')
    return span.isLog ? t('Both axes are logarithmic.') : t('The horizontal axis is logarithmic.');
  return paragraph([
    span.isLog ? t('The vertical axis is logarithmic.') : null,
    spacing === 'even' ? t('The columns are not to scale.') : null,
  ]);
}

/** Explains how to read the chart. `clickHint` is given on the page, but not in an exported file. */
export function readingWords(plotted: PlotData, clickHint: string | null = null): string {
  const { measure, points, series, dotsEach } = plotted;
  const isShare = measure.summary === 'share';
  const bands = isShare
    ? t('The bars are 95% confidence intervals.')
    : t('Large marks are medians, and a colored band holds 80% of runs.');
  return paragraph([
    t('Each small dot is one run.'),
    clickHint,
    points.some(({ runs }) => runs.length > dotsEach)
      ? t('About {count, number} runs are drawn for each point, but all of them count.', {
          count: dotsEach,
        })
      : null,
    !isShare && points.some(({ summary }) => summary.late > 0)
      ? t('An arrow is a run that hit its time limit.')
      : null,
    series.length > 1 ? bands : null,
    scaleWords(plotted),
  ]);
}
