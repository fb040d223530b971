// Implements the library's `measureOdds`, the API behind the “When was it decided?” screen. It estimates how likely an
// outcome was at each point in a recording, and returns the results as plain data.

import { THIS_THREAD } from '../experiments/jobs.ts';
import { oddsAnswerOf, methodWords } from '../experiments/odds/answer.ts';
import { oddsSvg } from '../experiments/odds/chart/odds-chart.ts';
import { stepLabel } from '../experiments/odds/draw-words.ts';
import { oddsCsv, oddsOf, oppositeRun, type Odds } from '../experiments/odds/odds.ts';
import { runsProblem, usualRuns } from '../experiments/odds/plan.ts';
import { searchOdds } from '../experiments/odds/search.ts';
import { recordContinuation } from '../experiments/odds/work/continuations.ts';
import { scanRun } from '../experiments/odds/work/scan-run.ts';
import { readRecording } from '../lab/recording/recording-format.ts';
import { textOfParts } from '../projections/topics/wording/line.ts';

export interface OddsOptions {
  /** The outcome to measure: a condition that is checked at the end of the run, or a predefined name such as `split-vote`. */
  readonly outcome: string;
  /** The number of randomized reruns from each point. Defaults to 400, or fewer for a long recording. */
  readonly runs?: number;
}

/** Times are in milliseconds, as everywhere in the library, and odds range from 0 to 1. */
export interface MeasuredOdds {
  /** Whether the outcome occurred in the recorded run. */
  readonly happened: boolean;
  readonly answer: string;
  readonly runs: number;
  readonly points: readonly { readonly at: number; readonly odds: number }[];
  readonly steps: readonly {
    readonly at: number;
    readonly before: number;
    readonly after: number;
    /** A description of the random event that changed the odds. */
    readonly draw: string;
  }[];
  /** A recording (as JSON text) of a run with the opposite outcome, or null if there was none. */
  readonly otherWay: string | null;
  readonly csv: string;
  readonly svg: string;
}

async function toMeasuredOdds(odds: Odds): Promise<MeasuredOdds> {
  const { headline, paragraphs } = oddsAnswerOf(odds);
  const other = oppositeRun(odds);
  return {
    happened: odds.survey.happened,
    answer: [headline, ...paragraphs.map(textOfParts), methodWords(odds)].join('\n'),
    runs: odds.runs,
    points: odds.points.map((point) => ({ at: point.at / 1000, odds: oddsOf(point) })),
    steps: odds.steps.map((step) => ({
      at: step.at / 1000,
      before: oddsOf(step.before),
      after: oddsOf(step.after),
      draw: stepLabel(odds.survey, step),
    })),
    otherWay: other && (await recordContinuation(other)),
    csv: oddsCsv(odds),
    svg: oddsSvg(odds),
  };
}

/**
 * Measures the odds for a recording from `lab.export()`, in the calling thread. Rejects with a `TypeError` if an
 * argument is invalid.
 */
export async function measureOdds(recording: string, options: OddsOptions): Promise<MeasuredOdds> {
  const example = "Try measureOdds(lab.export(), { outcome: 'split-vote' }).";
  const { outcome, runs: requested, ...others } = { ...options };
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(`measureOdds has no option \`${unknown}\`. ${example}`);
  if (typeof recording !== 'string' || typeof outcome !== 'string')
    throw new TypeError(`measureOdds needs a recording and an outcome, both as text. ${example}`);
  const read = readRecording(recording);
  const surveyed = read.ok ? await scanRun({ recording: read.recording, outcome }) : read;
  if (!surveyed.ok) throw new TypeError(surveyed.reason);
  const runs = requested ?? usualRuns(surveyed.survey);
  const problem = runsProblem(runs, surveyed.survey);
  if (problem !== null) throw new TypeError(`runs: ${problem}`);
  return toMeasuredOdds(await searchOdds(surveyed.survey, { threads: THIS_THREAD, runs }));
}
