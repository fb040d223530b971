// Spreads the jobs of `loom storm` over threads. Each thread runs the `loom` program again, so no bundle needs a second
// entry.

import { once } from 'node:events';
import { realpathSync } from 'node:fs';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { JOBS } from './storm-jobs.ts';

type Kind = keyof typeof JOBS;
type Job<K extends Kind> = Parameters<(typeof JOBS)[K]>[0];
type Result<K extends Kind> = Awaited<ReturnType<(typeof JOBS)[K]>>;

const STORM_THREAD = 'loom storm';

export const isStormThread = workerData === STORM_THREAD;

/** Tests import the sources, which a thread cannot load. */
const isBundled = !import.meta.url.endsWith('.ts');

/** How many jobs each thread may be ahead of the oldest unfinished one. Their results wait in memory. */
const AHEAD = 32;

const work = <K extends Kind>(kind: K, job: Job<K>) =>
  (JOBS[kind] as (job: Job<K>) => Promise<unknown>)(job) as Promise<Result<K>>;

/** A job that throws ends the thread, and the error reaches whoever waits for its result. */
export function serveStorms(): void {
  parentPort?.on('message', ([kind, job]: [Kind, Job<Kind>]) => {
    void work(kind, job).then((result) => parentPort?.postMessage(result));
  });
}

/** Does `count` jobs on up to `threads` threads, and yields each with its result, in the order of the jobs. */
export async function* inOrder<K extends Kind>(
  kind: K,
  count: number,
  jobAt: (index: number) => Job<K>,
  threads: number,
): AsyncGenerator<readonly [Job<K>, Result<K>]> {
  const size = Math.min(threads, count);
  if (size <= 1 || !isBundled) {
    for (let index = 0; index < count; index++)
      yield [jobAt(index), await work(kind, jobAt(index))];
    return;
  }
  const program = realpathSync(process.argv[1] ?? '');
  const all = Array.from({ length: size }, () => new Worker(program, { workerData: STORM_THREAD }));
  const idle = [...all];
  const results = new Map<number, Promise<Result<K>>>();
  let started = 0;
  let next = 0;
  const ask = async (worker: Worker, job: Job<K>): Promise<Result<K>> => {
    worker.postMessage([kind, job]);
    const [result] = (await once(worker, 'message')) as [Result<K>];
    idle.push(worker);
    handOut();
    return result;
  };
  const handOut = (): void => {
    while (started < Math.min(count, next + AHEAD * size)) {
      const worker = idle.pop();
      if (worker === undefined) return;
      const result = ask(worker, jobAt(started));
      // A failure is reported in its turn, after the results before it.
      result.catch(() => undefined);
      results.set(started++, result);
    }
  };
  try {
    for (; next < count; results.delete(next++)) {
      handOut();
      yield [jobAt(next), (await results.get(next)) as Result<K>];
    }
  } finally {
    await Promise.all(all.map((worker) => worker.terminate()));
  }
}
