// Implements the library's `runExperiment`, which runs an experiment and returns the results as plain data.

import { must } from '../base/assert.ts';
import { experimentSvg } from '../experiments/chart/experiment-svg.ts';
import { cellsOf, csvColumnsOf, experimentCsv } from '../experiments/csv.ts';
import { readText } from '../scenes/format-text.ts';
import { readData } from '../scenes/file-format.ts';
import { EXPERIMENT_FILE, withSeeds } from '../experiments/experiment-file.ts';
import type { Experiment, MeasuredRun, ExperimentRun } from '../experiments/experiment.ts';
import { THIS_THREAD } from '../experiments/jobs.ts';
import { recordRun } from '../experiments/play-run.ts';
import { summarize } from '../experiments/results.ts';
import { runExperiment as runOnThreads } from '../experiments/run-experiment.ts';
import { seedProblem, type Read } from '../lab/recording/recording-format.ts';
import { builtInExperiment, EXPERIMENT_IDS } from '../lessons/experiments/all.ts';

export interface ExperimentOptions {
  /** Runs each point with the seeds from 1 to this number. Defaults to the experiment's own setting. */
  readonly seeds?: number;
  readonly onProgress?: (done: number, total: number) => void;
}

/** One run's results, keyed by CSV column: each varied parameter (without its `$`), `seed`, and each measurement. */
export type ExperimentRow = Readonly<Record<string, number | string | boolean | null>>;

export interface ExperimentResults {
  readonly rows: readonly ExperimentRow[];
  /**
   * A summary per parameter combination. `estimate` is the first measurement's median or proportion, with the chart's
   * error band.
   */
  readonly points: readonly {
    readonly at: ExperimentRow;
    readonly runs: number;
    readonly late: number;
    readonly estimate: {
      readonly value: number;
      readonly low: number;
      readonly high: number;
    } | null;
  }[];
  /** The runs that failed. `run` holds the parameter values and the seed. */
  readonly failures: readonly { readonly run: ExperimentRow; readonly reason: string }[];
  readonly csv: string;
  readonly svg: string;
  /** Repeats the run for a result row, and returns its recording as JSON text. */
  recording(row: ExperimentRow): Promise<string>;
}

const EXAMPLE = "Try runExperiment('replicas', { seeds: 20 }).";

/**
 * Runs an experiment in the calling thread. `source` is a built-in experiment's name, or a file's text or parsed
 * contents. Rejects with a `TypeError` if an argument is invalid.
 */
export async function runExperiment(
  source: string | object,
  options: ExperimentOptions = {},
): Promise<ExperimentResults> {
  const given = experimentFrom(source);
  const { seeds = given.seeds, onProgress, ...others } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(`runExperiment has no option \`${unknown}\`. ${EXAMPLE}`);
  const experiment = experimentOrThrow(withSeeds(given, seeds));
  const runs = await runOnThreads(experiment, { threads: THIS_THREAD, onProgress });
  return resultsOf(experiment, runs);
}

function experimentOrThrow(read: Read<{ readonly experiment: Experiment }>): Experiment {
  if (!read.ok) throw new TypeError(read.reason);
  return read.experiment;
}

function experimentFrom(source: string | object): Experiment {
  if (typeof source !== 'string') return experimentOrThrow(readData(EXPERIMENT_FILE, source));
  if (/[\n{]/.test(source)) return experimentOrThrow(readText(EXPERIMENT_FILE, source));
  const builtIn = builtInExperiment(source);
  if (builtIn !== null) return builtIn;
  throw new TypeError(
    `There is no experiment ${source}. Pass the text of a file, or one of: ${EXPERIMENT_IDS.join(', ')}.`,
  );
}

function resultsOf(experiment: Experiment, runs: readonly ExperimentRun[]): ExperimentResults {
  const columns = csvColumnsOf(experiment);
  const toRow = (cells: readonly ExperimentRow[string][]): ExperimentRow =>
    Object.fromEntries(cells.map((cell, i) => [must(columns[i], 'a column'), cell]));
  const rowOf = (run: MeasuredRun): ExperimentRow => toRow(cellsOf(experiment, run));
  const pointRows = experiment.points.map(({ values }) => toRow(Object.values(values)));
  return {
    rows: runs.filter((run) => run.ok).map(rowOf),
    points: summarize(experiment, runs).map(({ runs: count, late, estimate }, point) => ({
      at: must(pointRows[point], 'a point'),
      runs: count,
      late,
      estimate,
    })),
    failures: runs
      .filter((run) => !run.ok)
      .map(({ point, seed, reason }) => ({ run: { ...pointRows[point], seed }, reason })),
    csv: experimentCsv(experiment, runs),
    svg: experimentSvg(experiment, runs),
    async recording(row) {
      const point = pointRows.findIndex((pointRow) =>
        Object.keys(pointRow).every((name) => row[name] === pointRow[name]),
      );
      const seed = Number(row['seed']);
      if (point < 0 || seedProblem(seed) !== null)
        throw new TypeError('recording needs one of `rows`, or the `run` of a failure.');
      return (await recordRun({ experiment, run: { point, seed } })).recording;
    },
  };
}
