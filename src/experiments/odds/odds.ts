// Defines and analyzes an outcome's odds over the course of a run. They are measured by continuations: reruns from a
// given moment with new random numbers.

import { must } from '../../base/assert.ts';
import { csvRow } from '../../lab/files/csv-row.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Continuation, ContinuationResult } from './work/continuations.ts';
import type { Draw } from './work/draws.ts';
import type { RunScan } from './work/scan-run.ts';
import type { DrawPoint } from './work/trace.ts';

/** The reruns from the moment with this `index` in the scanned run. `hits` counts those that produced the outcome. */
export interface OddsSample {
  readonly index: number;
  readonly hits: number;
  readonly continued: readonly ContinuationResult[];
}

/** A sample placed at a time. Several points may share one sample, because the odds change only at a random draw. */
export interface OddsPoint extends OddsSample {
  readonly at: Micros;
}

/** A jump in the odds, caused by a single simulation input. */
export interface OddsStep {
  readonly at: Micros;
  readonly before: OddsSample;
  readonly after: OddsSample;
  /** The random draws that may have caused the jump, most likely first. */
  readonly draws: readonly [Draw, ...Draw[]];
}

export interface Odds {
  /** The scan of the original run. */
  readonly survey: RunScan;
  /** The number of reruns from each sampled moment. */
  readonly runs: number;
  readonly points: readonly OddsPoint[];
  readonly steps: readonly OddsStep[];
}

/** The smallest change in the odds that counts as a jump. */
export const STEP_MIN = 0.125;

export const momentOf = ({ moments }: RunScan, index: number): DrawPoint =>
  must(moments[index], 'a moment of the run');

export const oddsOf = ({ hits, continued }: OddsSample): number => hits / continued.length;

/** The fraction of reruns that ended the same way as the original run. */
export const agreement = ({ happened }: RunScan, sample: OddsSample): number =>
  happened ? oddsOf(sample) : 1 - oddsOf(sample);

export const samplesOf = ({ points }: Odds): OddsSample[] =>
  points.filter((point, i) => point.index !== points[i - 1]?.index);

/** The step that moved the odds most toward the run's actual result. */
export function biggestStep({ survey, steps }: Odds): OddsStep | null {
  const gain = ({ before, after }: OddsStep): number =>
    agreement(survey, after) - agreement(survey, before);
  return (
    steps.filter((step) => gain(step) >= STEP_MIN).toSorted((a, b) => gain(b) - gain(a))[0] ?? null
  );
}

/** Finds the point from which all reruns have the same outcome as the original run, or null if there is none. */
export const settledPoint = ({ survey, points }: Odds): OddsPoint | null =>
  points[points.findLastIndex((point) => agreement(survey, point) < 1) + 1] ?? null;

/** Picks a rerun with the opposite outcome, from just before the biggest jump in the odds or else as late as possible. */
export function oppositeRun(odds: Odds): Continuation | null {
  const isOther = ({ holds }: ContinuationResult): boolean => holds === !odds.survey.happened;
  const samples = [...odds.points, biggestStep(odds)?.before];
  const sample = samples.findLast((each) => each?.continued.some(isOther));
  if (sample === undefined) return null;
  const unskipped = sample.continued.findIndex((each) => isOther(each) && !each.hasSkipped);
  const run = unskipped >= 0 ? unskipped : sample.continued.findIndex(isOther);
  return { question: odds.survey.question, moment: momentOf(odds.survey, sample.index), run };
}

export function oddsCsv({ points, runs }: Odds): string {
  const rows = points.map((point) => [
    point.at / 1_000_000,
    runs,
    Number(oddsOf(point).toFixed(6)),
  ]);
  return [['at', 'runs', 'odds'], ...rows].map((row) => `${csvRow(row)}\n`).join('');
}
