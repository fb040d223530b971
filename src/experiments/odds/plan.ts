// Plans the measurement of a run's odds: which times to sample first, how many continuations (reruns) are affordable, and
// which requests to refuse.

import { countWhile } from '../../base/sorted.ts';
import { t } from '../../language/translate.ts';
import type { Micros } from '../../tikv/ids.ts';
import { momentOf } from './odds.ts';
import type { RunScan } from './work/scan-run.ts';

export const USUAL_RUNS = 400;
const FEWEST_RUNS = 50;
export const CONTINUATIONS_MAX = 10_000;
const SPACING: Micros = 250_000;
const INTERVALS_MAX = 48;

/** Work budgets, counted in journal records so that a plan is the same on every computer. */
const WORK = { start: 100, job: 15_000, usual: 12_000_000, max: 500_000_000 };

export interface GridTime {
  readonly at: Micros;
  readonly index: number;
}

/** Returns the times to sample first. They are 250 ms apart, or a multiple of that in a long run. */
export function gridOf({ question, moments, end }: RunScan): GridTime[] {
  const from = question.first.at;
  const spacing = SPACING * Math.max(1, Math.ceil((end.at - from) / SPACING / INTERVALS_MAX));
  const grid = [{ at: from, index: 0 }];
  for (let at = from - (from % spacing) + spacing; at < end.at; at += spacing)
    grid.push({ at, index: countWhile(moments, (moment) => moment.at <= at) - 1 });
  return [...grid, { at: end.at, index: moments.length - 1 }];
}

const workFrom = (scan: RunScan, index: number): number =>
  WORK.start + Math.max(0, scan.end.records - momentOf(scan, index).records);

const workPerRun = (scan: RunScan): number =>
  gridOf(scan).reduce((sum, { index }) => sum + workFrom(scan, index), 0);

export const runsPerJob = (scan: RunScan, index: number): number =>
  Math.ceil(WORK.job / workFrom(scan, index));

/** Returns the default number of reruns per moment, which is lower for a long run. */
export function usualRuns(scan: RunScan): number {
  let runs = USUAL_RUNS;
  while (runs > FEWEST_RUNS && runs * workPerRun(scan) > WORK.usual) runs /= 2;
  return runs;
}

/** Returns why this many reruns are not allowed, or null. Without `scan`, only the fixed upper limit is checked. */
export function runsProblem(runs: number, scan?: RunScan): string | null {
  const affordable = scan === undefined ? Infinity : Math.floor(WORK.max / workPerRun(scan));
  const most = Math.min(CONTINUATIONS_MAX, affordable);
  if (Number.isInteger(runs) && runs >= 1 && runs <= most) return null;
  return t(
    'Loom can continue each moment of this run 1 to {most, number} times, not {runs, number}.',
    { most, runs },
  );
}
