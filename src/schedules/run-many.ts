// Distributes a schedule's orders or crashes across worker threads. Jobs are short, so canceling frees the threads
// quickly without restarting them, and a job for the picture never waits long.

import type { ScheduleThreads } from './jobs.ts';
import { victimsOf, type CrashPoint, type CrashResult, type CrashVictim } from './runs/crashes.ts';
import type { OrderResult } from './runs/play-orders.ts';
import type { RunPlan } from './runs/prepared-cluster.ts';

interface ManyOptions {
  readonly threads: ScheduleThreads;
  /** No results are reported after an abort. */
  readonly signal?: { readonly aborted: boolean } | undefined;
}

/** This many steps take about a tenth of a second. */
const STEPS_PER_JOB = 60;

async function workThrough<Job, Result>(
  jobs: readonly Job[],
  { threads, signal }: ManyOptions,
  work: (job: Job) => Promise<Result>,
  onResult: (job: Job, result: Result) => void,
): Promise<void> {
  const waiting = jobs.toReversed();
  const isAborted = (): boolean => signal?.aborted === true;
  const keepBusy = async (): Promise<void> => {
    for (let job = waiting.pop(); job !== undefined && !isAborted(); job = waiting.pop()) {
      const result = await work(job);
      if (!isAborted()) onResult(job, result);
    }
  };
  // After an error, the other threads get no further jobs.
  await Promise.all(Array.from({ length: threads.size }, keepBusy)).finally(() =>
    waiting.splice(0),
  );
}

/** Calls `onResult` once for each order, as the results arrive. */
export function runEveryOrder(
  plan: RunPlan,
  orders: readonly string[],
  options: ManyOptions & { readonly onResult: (order: string, result: OrderResult) => void },
): Promise<void> {
  const fitting = Math.ceil(STEPS_PER_JOB / plan.schedule.steps.length);
  // A warm thread finishes two jobs faster than another thread can prepare its cluster.
  const size = orders.length <= 2 * fitting ? 2 * fitting : fitting;
  const jobs = Array.from({ length: Math.ceil(orders.length / size) }, (_, job) =>
    orders.slice(job * size, (job + 1) * size),
  );
  return workThrough(
    jobs,
    options,
    (some) => options.threads.work('orders', { plan, orders: some }),
    (some, results) => results.forEach((result, i) => options.onResult(some[i] ?? '', result)),
  );
}

/** A row for each victim, and a column for each point. A square is missing until its run is done. */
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
  await workThrough(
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
