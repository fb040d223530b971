// Sorts and summarizes the runs of an experiment. Nothing here depends on the order in which they finished.

import type { Experiment, ExperimentRun } from './experiment.ts';
import { medianMargin, medianOf, shareOf, type Estimate } from './statistics.ts';

export interface PointSummary {
  /** The number of measured runs, including those that timed out or had no value. */
  readonly runs: number;
  readonly late: number;
  /** The number of runs whose measure was null. The estimate excludes them. */
  readonly empty: number;
  readonly failed: number;
  readonly estimate: Estimate | null;
  /** The estimate's margin of error, as opposed to the spread of the runs. */
  readonly margin: Estimate | null;
}

export const inRowOrder = (runs: readonly ExperimentRun[]): ExperimentRun[] =>
  runs.toSorted((a, b) => a.point - b.point || a.seed - b.seed);

/** Returns one summary for each point. */
export function summarize(
  { points, measures }: Experiment,
  runs: readonly ExperimentRun[],
  measure = 0,
): PointSummary[] {
  const byPoint = points.map((): ExperimentRun[] => []);
  for (const run of runs) byPoint[run.point]?.push(run);
  return byPoint.map((pointRuns) => {
    const measured = pointRuns.filter((run) => run.ok);
    const sorted = measured.flatMap((run) => run.values[measure] ?? []).toSorted((a, b) => a - b);
    return {
      runs: measured.length,
      late: measured.filter(({ isLate }) => isLate).length,
      empty: measured.length - sorted.length,
      failed: pointRuns.length - measured.length,
      ...estimatesOf(sorted, measures[measure]?.summary === 'share'),
    };
  });
}

function estimatesOf(
  sorted: readonly number[],
  isShare: boolean,
): Pick<PointSummary, 'estimate' | 'margin'> {
  if (sorted.length === 0) return { estimate: null, margin: null };
  if (!isShare) return { estimate: medianOf(sorted), margin: medianMargin(sorted) };
  const hits = sorted.reduce((sum, value) => sum + value, 0);
  const share = shareOf(hits, sorted.length);
  return { estimate: share, margin: share };
}
