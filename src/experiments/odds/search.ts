// Measures an outcome's odds by rerunning from evenly spaced times, then bisects each interval in which they change, down
// to a single simulation input. The result depends only on the run and the number of reruns, never on the threads.

import type { Threads } from '../jobs.ts';
import { responsibleDraws } from './blame.ts';
import {
  agreement,
  momentOf,
  oddsOf,
  STEP_MIN,
  type Odds,
  type OddsPoint,
  type OddsSample,
  type OddsStep,
} from './odds.ts';
import { gridOf, runsPerJob } from './plan.ts';
import type { OddsBatch } from './work/continuations.ts';
import type { RunScan } from './work/scan-run.ts';

/** Significance thresholds, in standard errors, for bisecting an interval and for reporting a jump in the odds. */
const STANDARD_ERRORS = { halve: 2, step: 3 };

export interface OddsProgress {
  /** The points measured so far. Jumps are included only in the final result. */
  readonly odds: Odds;
  /** The reruns finished and planned so far. `planned` grows as intervals are bisected. */
  readonly done: number;
  readonly planned: number;
}

export interface OddsSearchOptions {
  readonly threads: Threads;
  readonly runs: number;
  /** An earlier search of the same run, whose reruns are reused. */
  readonly earlier?: Odds | null;
  readonly onProgress?: (progress: OddsProgress) => void;
}

class Search {
  readonly #scan: RunScan;
  readonly #options: OddsSearchOptions;
  readonly #samples = new Map<number, OddsSample>();
  #done = 0;
  #planned = 0;

  constructor(survey: RunScan, options: OddsSearchOptions) {
    this.#scan = survey;
    this.#options = options;
  }

  async run(): Promise<Odds> {
    const indexes = new Set(gridOf(this.#scan).map(({ index }) => index));
    // Sample from the end backward, because late moments are cheapest and give the first results soonest.
    const sampling = [...indexes].toReversed().map((index) => this.#sample(index));
    const samples = await Promise.all(sampling.toReversed());
    return this.#odds(await this.#jumpsAmong(samples));
  }

  #batches(index: number, firstRun: number): OddsBatch[] {
    const { question } = this.#scan;
    const moment = momentOf(this.#scan, index);
    const size = runsPerJob(this.#scan, index);
    const all = Array.from({ length: this.#options.runs }, (_, run) => run);
    const batches: OddsBatch[] = [];
    for (let run = firstRun; run < all.length; run += size)
      batches.push({ question, moment, runs: all.slice(run, run + size) });
    return batches;
  }

  async #sample(index: number): Promise<OddsSample> {
    const { threads, runs, earlier } = this.#options;
    const reused =
      earlier?.points.find((point) => point.index === index)?.continued.slice(0, runs) ?? [];
    this.#planned += runs - reused.length;
    const jobs = this.#batches(index, reused.length).map((batch) =>
      threads.work('continuations', batch),
    );
    const continued = reused.concat(...(await Promise.all(jobs)));
    const sample = { index, continued, hits: continued.filter(({ holds }) => holds).length };
    this.#samples.set(index, sample);
    this.#done += runs - reused.length;
    this.#options.onProgress?.({ odds: this.#odds([]), done: this.#done, planned: this.#planned });
    return sample;
  }

  /** Whether the odds changed significantly. The bar is lower if the outcome became certain, since some draw decided it. */
  #isSignificant(before: OddsSample, after: OddsSample, minStandardErrors: number): boolean {
    const { runs } = this.#options;
    // `hits` counts the reruns that had the outcome, and `agreement` is the share that ended like the original run.
    const change = Math.abs(after.hits - before.hits) / runs;
    const mean = (oddsOf(before) + oddsOf(after)) / 2;
    const standardError = Math.sqrt((2 * mean * (1 - mean)) / runs);
    if (agreement(this.#scan, after) === 1) return change > STANDARD_ERRORS.halve * standardError;
    return change >= STEP_MIN && change > minStandardErrors * standardError;
  }

  async #jumpsAmong(samples: readonly OddsSample[]): Promise<OddsStep[]> {
    const searches = samples.map((after, i) => this.#jumpsBetween(samples[i - 1] ?? after, after));
    return (await Promise.all(searches)).flat();
  }

  async #jumpsBetween(before: OddsSample, after: OddsSample): Promise<OddsStep[]> {
    if (after.index === before.index + 1)
      return this.#isSignificant(before, after, STANDARD_ERRORS.step)
        ? [await this.#explainJump(before, after)]
        : [];
    if (!this.#isSignificant(before, after, STANDARD_ERRORS.halve)) return [];
    const middle = await this.#sample(Math.floor((before.index + after.index) / 2));
    return this.#jumpsAmong([before, middle, after]);
  }

  async #explainJump(before: OddsSample, after: OddsSample): Promise<OddsStep> {
    const next = momentOf(this.#scan, after.index);
    const batches = next.draws.length > 1 ? this.#batches(before.index, 0) : [];
    const jobs = batches.map((batch) => this.#options.threads.work('redraw', { ...batch, next }));
    const redrawn = (await Promise.all(jobs)).flat();
    const draws = responsibleDraws(next.draws, redrawn, { before, after });
    return { at: next.at, before, after, draws };
  }

  /** Builds the result. Each jump gets two points a microsecond apart, so that it is plotted as a vertical line. */
  #odds(jumps: readonly OddsStep[]): Odds {
    const grid = gridOf(this.#scan);
    const pointsOf = (sample: OddsSample): OddsPoint[] => {
      const drawnAt = momentOf(this.#scan, sample.index).at;
      const times = grid.filter(({ index }) => index === sample.index).map(({ at }) => at);
      if (times.length === 0 || this.#samples.has(sample.index - 1)) times.unshift(drawnAt);
      const nextJump = jumps.find(({ before }) => before === sample);
      if (nextJump !== undefined) times.push(Math.max(drawnAt, nextJump.at - 1));
      return [...new Set(times)].map((at) => ({ ...sample, at }));
    };
    const points = [...this.#samples.values()]
      .toSorted((a, b) => a.index - b.index)
      .flatMap(pointsOf);
    return { survey: this.#scan, runs: this.#options.runs, points, steps: jumps };
  }
}

export const searchOdds = (survey: RunScan, options: OddsSearchOptions): Promise<Odds> =>
  new Search(survey, options).run();
