// Measurement helpers for `npm run bench`, so that all benchmarks measure the same way and fit in one table.

import { must } from '../../base/assert.ts';

export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
}

export function percentile(values: readonly number[], percent: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return must(sorted[Math.floor((sorted.length * percent) / 100)], 'a value');
}

/** Returns the median of each measurement over `rounds` rounds, after one extra round that warms up the engine. */
export async function medians(
  rounds: number,
  round: (n: number) => Promise<readonly Measurement[]>,
): Promise<Measurement[]> {
  await round(0);
  return mediansOfColdRounds(rounds, round);
}

/** Skips the warm-up, for rounds that start their own processes. */
export async function mediansOfColdRounds(
  rounds: number,
  round: (n: number) => Promise<readonly Measurement[]>,
): Promise<Measurement[]> {
  const runs: (readonly Measurement[])[] = [];
  for (let n = 1; n <= rounds; n++) runs.push(await round(n));
  return must(runs[0], 'a round').map((figure, i) => {
    const values = runs.map((run) => must(run[i], figure.name).value);
    return { ...figure, value: percentile(values, 50) };
  });
}

/** Returns the wall-clock time and the CPU time that `work` takes, in milliseconds. */
export async function timed(
  work: () => unknown,
): Promise<{ readonly wall: number; readonly thread: number }> {
  const began = performance.now();
  const used = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(used);
  return { wall: performance.now() - began, thread: (user + system) / 1000 };
}

/** Returns the CPU time that this process has used. Other load on the machine affects it less than wall-clock time. */
export function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
