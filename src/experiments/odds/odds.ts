// Defines the measured odds of an outcome over the course of a run, and helpers that analyze them.

import { must } from '../../base/assert.ts';
import { csvRow } from '../../lab/files/csv-row.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Continuation, Continued } from './work/continuations.ts';
import type { Draw } from './work/draws.ts';
import type { Survey } from './work/survey.ts';
import type { Moment } from './work/trace.ts';

/** The continuations (reruns) from the scanned moment with this `index`. `hits` of them had the outcome. */
export interface Sample {
  readonly index: number;
  readonly hits: number;
  readonly continued: readonly Continued[];
}

/** The odds change only at a draw, so a sample holds until the next moment, and several points may share it. */
export interface Point extends Sample {
  readonly at: Micros;
}

/** A jump in the odds, caused by one input. */
export interface Step {
  readonly at: Micros;
  readonly before: Sample;
  readonly after: Sample;
  /** The input's draws that may be responsible, the likeliest first. */
  readonly draws: readonly [Draw, ...Draw[]];
}

export interface Odds {
  readonly survey: Survey;
  /** Each moment was continued this many times. */
  readonly runs: number;
  readonly points: readonly Point[];
  readonly steps: readonly Step[];
}

/** A smaller change of the odds does not count as a jump. */
export const STEP_MIN = 0.125;

export const momentOf = ({ moments }: Survey, index: number): Moment =>
  must(moments[index], 'a moment of the run');

export const oddsOf = ({ hits, continued }: Sample): number => hits / continued.length;

/** The share of continuations that end as the run itself did. */
export const agreement = ({ happened }: Survey, sample: Sample): number =>
  happened ? oddsOf(sample) : 1 - oddsOf(sample);

export const samplesOf = ({ points }: Odds): Sample[] =>
  points.filter((point, i) => point.index !== points[i - 1]?.index);

/** The step that moved the odds most toward the run's actual result. */
export function biggestStep({ survey, steps }: Odds): Step | null {
  const gain = ({ before, after }: Step): number =>
    agreement(survey, after) - agreement(survey, before);
  return (
    steps.filter((step) => gain(step) >= STEP_MIN).toSorted((a, b) => gain(b) - gain(a))[0] ?? null
  );
}

/** From this point on, every continuation ended as the run did. */
export const settledPoint = ({ survey, points }: Odds): Point | null =>
  points[points.findLastIndex((point) => agreement(survey, point) < 1) + 1] ?? null;

/** Picks a continuation that ended differently. It diverges from the run at the biggest step, or else as late as possible. */
export function otherWay(odds: Odds): Continuation | null {
  const isOther = ({ holds }: Continued): boolean => holds === !odds.survey.happened;
  const samples = [...odds.points, biggestStep(odds)?.before];
  const sample = samples.findLast((each) => each?.continued.some(isOther));
  if (sample === undefined) return null;
  const whole = sample.continued.findIndex((each) => isOther(each) && !each.hasSkipped);
  const run = whole >= 0 ? whole : sample.continued.findIndex(isOther);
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
