// Exports an experiment's results as CSV: one row per successful run, whatever order the runs finished in.

import { must } from '../base/assert.ts';
import { csvRow } from '../lab/files/csv-row.ts';
import {
  variedIn,
  type Experiment,
  type MeasuredRun,
  type ExperimentRun,
  type VariedValue,
} from './experiment.ts';
import { inRowOrder } from './results.ts';

export const variedColumns = (experiment: Experiment): string[] =>
  variedIn(experiment).map(({ name }) => name.slice(1));

export const csvColumnsOf = (experiment: Experiment): string[] => [
  ...variedColumns(experiment),
  'seed',
  ...experiment.measures.map(({ name }) => name),
];

export const cellsOf = (
  { points }: Experiment,
  { point, seed, values }: MeasuredRun,
): (VariedValue | null)[] => [
  ...Object.values(must(points[point], 'a point').values),
  seed,
  ...values,
];

export function experimentCsv(experiment: Experiment, runs: readonly ExperimentRun[]): string {
  const rows = inRowOrder(runs)
    .filter((run) => run.ok)
    .map((run) => cellsOf(experiment, run));
  return [csvColumnsOf(experiment), ...rows].map((row) => `${csvRow(row)}\n`).join('');
}
