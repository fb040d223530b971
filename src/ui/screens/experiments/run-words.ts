// The text that describes one run of an experiment.

import type { PlotData } from '../../../experiments/chart/plot-data.ts';
import type { Measure, ExperimentRun } from '../../../experiments/experiment.ts';
import { measureWords, pointWords } from '../../../experiments/value-words.ts';
import { t } from '../../../language/translate.ts';

export function runValueWords(measure: Measure, value: number | null): string {
  if (value === null) return t('no value');
  if (measure.summary !== 'share') return measureWords(measure, value);
  return value === 0 ? t('no') : t('yes');
}

export const measuredWords = (measure: Measure, value: number | null): string =>
  t('{label}: {value}', { label: measure.label, value: runValueWords(measure, value) });

export const runTitle = ({ measure, valueOf }: PlotData, run: ExperimentRun): string =>
  run.ok ? measuredWords(measure, valueOf(run)) : t('This run failed');

export const runOrigin = ({ experiment }: PlotData, { point, seed }: ExperimentRun): string =>
  t('Seed {seed} at {point}', { seed, point: pointWords(experiment, point) });

/** Lists the run details that the chart does not show: why it failed, or its other measures. */
export function runDetails({ experiment, measure }: PlotData, run: ExperimentRun): string[] {
  if (!run.ok) return [run.reason];
  const others = experiment.measures.flatMap((other, i) =>
    other === measure ? [] : measuredWords(other, run.values[i] ?? null),
  );
  return run.isLate ? [t('It was still waiting at its time limit.'), ...others] : others;
}
