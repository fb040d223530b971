// Limits on an experiment's size. The user has to wait for the results, so an oversized one is rejected up front.

import { durationOf } from '../lab/syntax/read-duration.ts';
import { t } from '../language/translate.ts';
import type { Experiment, ExperimentStep } from './experiment.ts';

export const RUNS_MAX = 100_000;
export const COLUMNS_MAX = 40;
export const SERIES_MAX = 8;
export const MEASURES_MAX = 12;
/** Limits in virtual seconds: for a single run, and for the fixed waits of all runs combined. */
export const RUN_SECONDS_MAX = 600;
export const TOTAL_SECONDS_MAX = 1_000_000;
/** Limits a run's journal records, because a heavy load can make a run expensive long before it reaches its time limit. */
export const RUN_RECORDS_MAX = 2_000_000;
/** The maximum number of lines that one line may expand to when its placeholders contain lists. */
export const EXPANDED_LINES_MAX = 1000;

/** Returns a step's fixed wait in seconds. Waiting for a condition counts as 0, because its duration is not known in advance. */
export const secondsOf = (until: ExperimentStep['until']): number =>
  (durationOf(until ?? '') ?? 0) / 1e6;

/** Returns why the experiment cannot run with this many seeds at each point, or null if it can. */
export function seedsProblem({ points, script }: Experiment, seeds: number): string | null {
  const runs = seeds * points.length;
  if (runs > RUNS_MAX)
    return t(
      'That makes {runs, number} runs, and an experiment has at most {most, number}. Use {fit, number} seeds or fewer.',
      { runs, most: RUNS_MAX, fit: Math.floor(RUNS_MAX / points.length) },
    );
  const seconds = runs * script.reduce((sum, { until }) => sum + secondsOf(until), 0);
  if (seconds <= TOTAL_SECONDS_MAX) return null;
  return t(
    'The runs would wait {seconds, number} virtual seconds together, and the limit is {most, number}. Use fewer seeds or shorter waits.',
    { seconds, most: TOTAL_SECONDS_MAX },
  );
}

export const runTooLongWords = (): string =>
  t('A run takes at most {most} virtual seconds. Shorten the waits.', { most: RUN_SECONDS_MAX });
