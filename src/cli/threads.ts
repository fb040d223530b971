// Runs the CLI's heavy jobs (fault tests, experiments, odds and schedules) on worker threads. Each thread runs the `loom`
// program again, so the bundle needs no second entry point.

import { once } from 'node:events';
import { realpathSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { doJob, ThreadPool, thisThread, type Pool, type PoolThread } from '../base/thread-pool.ts';
import { JOBS as EXPERIMENT_JOBS } from '../experiments/jobs.ts';
import { wholeNumber } from './program.ts';
import { JOBS as STORM_JOBS } from './storm-jobs.ts';

const JOBS = { ...STORM_JOBS, ...EXPERIMENT_JOBS };

type Jobs = typeof JOBS;
type Job<Kind extends keyof Jobs> = Parameters<Jobs[Kind]>[0];
type Result<Kind extends keyof Jobs> = Awaited<ReturnType<Jobs[Kind]>>;

const JOB_THREAD = 'loom jobs';

export const isJobThread = workerData === JOB_THREAD;

/** Threads are used only in the bundled CLI. Tests import the TypeScript sources, which a worker thread cannot load. */
const isBundled = !import.meta.url.endsWith('.ts');

/** An upper limit on `--jobs`, because additional threads would only waste memory. */
const THREADS_MAX = Math.max(16, availableParallelism());

/** How many jobs per thread may run ahead of the oldest unfinished one. Their results are buffered in memory. */
const JOBS_AHEAD_MAX = 32;

/** Parses the value of `--jobs`. The default is one job per core. */
export const jobCount = (option?: string): number =>
  option === undefined ? availableParallelism() : wholeNumber('jobs', option, 1);

/** Serves jobs in a worker thread. If a job throws, the thread ends and the waiting caller gets the error. */
export function serveJobs(): void {
  parentPort?.on('message', ([kind, job]: [string, unknown]) => {
    void doJob(JOBS, kind, job).then((result) => parentPort?.postMessage(result));
  });
}

async function startThread(): Promise<PoolThread> {
  const worker = new Worker(realpathSync(process.argv[1] ?? ''), { workerData: JOB_THREAD });
  return {
    async work(kind, job) {
      worker.postMessage([kind, job]);
      const [result] = (await once(worker, 'message')) as [unknown];
      return result;
    },
    end: () => void worker.terminate(),
  };
}

const startPool = (size: number): ThreadPool<Jobs> =>
  size > 1 && isBundled
    ? new ThreadPool(Math.min(size, THREADS_MAX), startThread)
    : thisThread(JOBS);

export async function withThreads<Answer>(
  size: number,
  work: (threads: Pool<Jobs>) => Promise<Answer>,
): Promise<Answer> {
  const pool = startPool(size);
  try {
    return await work(pool);
  } finally {
    pool.end();
  }
}

/** Runs `count` jobs on up to `threads` threads, and yields each with its result, in job order. */
export async function* runInOrder<Kind extends keyof Jobs>(
  kind: Kind,
  count: number,
  jobAt: (index: number) => Job<Kind>,
  threads: number,
): AsyncGenerator<readonly [Job<Kind>, Result<Kind>]> {
  const pool = startPool(Math.min(threads, count));
  const ahead = pool.size === 1 ? 1 : JOBS_AHEAD_MAX * pool.size;
  const pending: Promise<Result<Kind>>[] = [];
  try {
    for (let next = 0; next < count; next++) {
      while (pending.length < Math.min(ahead, count - next)) {
        const result = pool.work(kind, jobAt(next + pending.length));
        // Avoid an unhandled rejection. The failure is reported in order, after the earlier results.
        result.catch(() => undefined);
        pending.push(result);
      }
      yield [jobAt(next), (await pending.shift()) as Result<Kind>];
    }
  } finally {
    pool.end();
  }
}
