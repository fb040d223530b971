// Figures of `npm run bench`, and how they are taken: every part counts in the same way, and one table shows them all.

import { must } from '../../base/assert.ts';

export interface Figure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
}

/** The value that so many of 100 do not exceed. */
export function percentile(values: readonly number[], percent: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return must(sorted[Math.floor((sorted.length * percent) / 100)], 'a value');
}

/** Each figure's median over so many rounds. One more comes first and warms the engine up. */
export async function medians(
  rounds: number,
  round: (n: number) => Promise<readonly Figure[]>,
): Promise<Figure[]> {
  await round(0);
  return mediansOfColdRounds(rounds, round);
}

/** For rounds that start processes of their own, which nothing can warm up. */
export async function mediansOfColdRounds(
  rounds: number,
  round: (n: number) => Promise<readonly Figure[]>,
): Promise<Figure[]> {
  const runs: (readonly Figure[])[] = [];
  for (let n = 1; n <= rounds; n++) runs.push(await round(n));
  return must(runs[0], 'a round').map((figure, i) => {
    const values = runs.map((run) => must(run[i], figure.name).value);
    return { ...figure, value: percentile(values, 50) };
  });
}

/** Milliseconds that work takes: on the wall, and of the processor, which others use too. */
export async function timed(
  work: () => unknown,
): Promise<{ readonly wall: number; readonly thread: number }> {
  const began = performance.now();
  const used = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(used);
  return { wall: performance.now() - began, thread: (user + system) / 1000 };
}

/** The processor time of this process so far, which a busy machine disturbs less than the wall clock. */
export function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
