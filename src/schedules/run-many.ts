// Spreads a transaction schedule's interleavings or crashes across worker threads. Jobs are kept short, so that canceling
// frees the threads quickly without a restart, and drawing the selected run never has to wait long.

import type { ScheduleThreads } from './jobs.ts';
import { victimsOf, type CrashPoint, type CrashResult, type CrashVictim } from './runs/crashes.ts';
import type { OrderResult } from './runs/play-orders.ts';
import type { RunPlan } from './runs/prepared-cluster.ts';

interface ManyOptions {
  readonly threads: ScheduleThreads;
  /** No results are reported after an abort. */
  readonly signal?: { readonly aborted: boolean } | undefined;
}

/** The batch size, chosen so that a job takes about a tenth of a second. */
const STEPS_PER_JOB = 60;

async function runJobs<Job, Result>(
  jobs: readonly Job[],
  { threads, signal }: ManyOptions,
  work: (job: Job) => Promise<Result>,
  onResult: (job: Job, result: Result) => void,
): Promise<void> {
  const queue = jobs.toReversed();
  const isAborted = (): boolean => signal?.aborted === true;
  const drain = async (): Promise<void> => {
    for (let job = queue.pop(); job !== undefined && !isAborted(); job = queue.pop()) {
      const result = await work(job);
      if (!isAborted()) onResult(job, result);
    }
  };
  // If a job fails, clear the queue so that the other threads stop too.
  await Promise.all(Array.from({ length: threads.size }, drain)).finally(() => queue.splice(0));
}

/** Calls `onResult` once for each order, as the results arrive. */
export function runEveryOrder(
  plan: RunPlan,
  orders: readonly string[],
  options: ManyOptions & { readonly onResult: (order: string, result: OrderResult) => void },
): Promise<void> {
  const perJob = Math.ceil(STEPS_PER_JOB / plan.schedule.steps.length);
  // Run up to two jobs' worth of orders as one job, which is faster than setting up a cluster on a second thread.
  const size = orders.length <= 2 * perJob ? 2 * perJob : perJob;
  const jobs = Array.from({ length: Math.ceil(orders.length / size) }, (_, job) =>
    orders.slice(job * size, (job + 1) * size),
  );
  return runJobs(
    jobs,
    options,
    (batch) => options.threads.work('orders', { plan, orders: batch }),
    (batch, results) => results.forEach((result, i) => options.onResult(batch[i] ?? '', result)),
  );
}

/** Crash results, with a row per node to kill and a column per crash point. A cell is undefined until its run finishes. */
export interface CrashGrid {
  readonly txn: number;
  readonly points: readonly CrashPoint[];
  readonly victims: readonly CrashVictim[];
  readonly squares: readonly (readonly (CrashResult | undefined)[])[];
}

export async function runEveryCrash(
  plan: RunPlan,
  txn: number,
  options: ManyOptions & { readonly onGrid?: (grid: CrashGrid) => void },
): Promise<CrashGrid> {
  const { threads, onGrid, signal } = options;
  const points = await threads.work('crashPoints', { plan, txn });
  const victims = victimsOf(plan.schedule);
  let grid: CrashGrid = {
    txn,
    points,
    victims,
    squares: victims.map(() => points.map(() => undefined)),
  };
  if (signal?.aborted !== true) onGrid?.(grid);
  await runJobs(
    victims.flatMap((victim, row) =>
      points.map((point, column) => ({ victim, point, row, column })),
    ),
    options,
    ({ victim, point }) => threads.work('crash', { plan, crash: { txn, victim, point } }),
    ({ row, column }, result) => {
      const { squares } = grid;
      grid = { ...grid, squares: squares.with(row, squares[row]?.with(column, result) ?? []) };
      onGrid?.(grid);
    },
  );
  return grid;
}
