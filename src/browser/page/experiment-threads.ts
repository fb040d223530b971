// The worker pool for experiments and the Odds screen, with one worker per core. The pool persists across screens, so
// later runs reuse warmed-up workers.

import { ThreadPool } from '../../base/thread-pool.ts';
import type { Jobs } from '../../experiments/jobs.ts';
import { startReplays } from './replays.ts';

/** Cap the number of workers, because each holds its own copy of the engine in memory. */
let maxWorkers = 16;

let pool: ThreadPool<Jobs> | undefined;

/** Sets the maximum number of workers. Has no effect once the pool has been created. */
export function limitExperimentThreads(limit: number): void {
  maxWorkers = limit;
}

export function experimentThreads(): ThreadPool<Jobs> {
  pool ??= new ThreadPool(Math.min(maxWorkers, navigator.hardwareConcurrency), async () => {
    const { call, end } = await startReplays();
    return { work: (kind, job) => call.experimentJob(kind, job), end };
  });
  return pool;
}
