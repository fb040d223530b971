// The worker pool for experiments and Odds, with one worker per core. It outlives a screen, so later runs start warm.

import { ThreadPool } from '../../base/thread-pool.ts';
import type { Jobs } from '../../experiments/jobs.ts';
import { startReplays } from './replays.ts';

/** Each worker holds its own copy of the engine. */
let workersMax = 16;

let pool: ThreadPool<Jobs> | undefined;

/** Has no effect once the pool has been created. */
export function limitExperimentThreads(most: number): void {
  workersMax = most;
}

export function experimentThreads(): ThreadPool<Jobs> {
  pool ??= new ThreadPool(Math.min(workersMax, navigator.hardwareConcurrency), async () => {
    const { call, end } = await startReplays();
    return { work: (kind, job) => call.experimentJob(kind, job), end };
  });
  return pool;
}
