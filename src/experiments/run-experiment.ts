// Distributes an experiment's runs across threads. Seed 1 runs first at every point, so the whole curve appears early.

import type { Experiment, ExperimentRun, RunId } from './experiment.ts';
import type { Threads } from './jobs.ts';
import { inRowOrder } from './results.ts';

export interface RunOptions {
  readonly threads: Threads;
  /** The range of seeds, by default from 1 to the experiment's `seeds`. */
  readonly from?: number;
  readonly to?: number;
  /** Runs to skip, because they finished before an earlier cancellation. */
  readonly done?: readonly RunId[];
  readonly onRuns?: (runs: readonly ExperimentRun[]) => void;
  /** Reports progress. Both numbers exclude runs from earlier calls. */
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
  readonly signal?: { readonly aborted: boolean };
}

/** A job of this size takes about 100 ms: long enough to amortize messaging, and short enough to show progress. */
const RECORDS_PER_JOB = 20_000;

/** Runs the experiment and resolves with the new runs in CSV order. If aborted, it returns those that had finished. */
export async function runExperiment(
  experiment: Experiment,
  options: RunOptions,
): Promise<ExperimentRun[]> {
  const { threads, onRuns, onProgress, signal } = options;
  const planned = plannedRuns(experiment, options);
  const finished: ExperimentRun[] = [];
  const isAborted = (): boolean => signal?.aborted === true;
  let handedOut = 0;
  let records = 0;

  // Start with small jobs, because the cost of a run is not known yet and new threads are slow.
  const nextJob = (): RunId[] => {
    const affordable = Math.floor((RECORDS_PER_JOB * finished.length) / Math.max(1, records));
    const size = Math.max(1, Math.min(affordable, finished.length));
    handedOut += size;
    return planned.slice(handedOut - size, handedOut);
  };

  const keepBusy = async (): Promise<void> => {
    while (handedOut < planned.length && !isAborted()) {
      const played = await threads.work('runs', { experiment, runs: nextJob() });
      if (isAborted()) return;
      finished.push(...played.runs);
      records += played.records;
      onRuns?.(played.runs);
      onProgress?.(finished.length, planned.length);
    }
  };

  try {
    await Promise.all(Array.from({ length: threads.size }, keepBusy));
  } catch (error) {
    // Stop handing out jobs to the other threads.
    handedOut = planned.length;
    if (!isAborted()) throw error;
  }
  return inRowOrder(finished);
}

function plannedRuns(
  { points, seeds }: Experiment,
  { from = 1, to = seeds, done = [] }: RunOptions,
): RunId[] {
  const numberOf = ({ point, seed }: RunId): number => seed * points.length + point;
  const skipped = new Set(done.map(numberOf));
  const planned: RunId[] = [];
  for (let seed = from; seed <= to; seed++)
    for (const point of points.keys()) planned.push({ point, seed });
  return planned.filter((run) => !skipped.has(numberOf(run)));
}
