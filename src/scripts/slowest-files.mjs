// The test files that took longest. `npm test` and `.ci/run` both end with this list.
import { appendFileSync } from 'node:fs';
import { timeRow } from './tally.mjs';

/** A file may appear several times, such as once for each of its tests. @typedef {[file: string, seconds: number]} FileTime */

/** @type {FileTime[]} */
export const fileTimes = [];

/** `.ci/run` collects the times of all its parts in the file that LOOM_FILE_TIMES names. @param {FileTime[]} times */
export function noteFileTimes(times) {
  fileTimes.push(...times);
  const collected = process.env['LOOM_FILE_TIMES'];
  if (collected)
    appendFileSync(collected, times.map((time) => `${JSON.stringify(time)}\n`).join(''));
}

/** @param {FileTime[]} times @returns {string[]} */
export function slowestRows(times) {
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const [file, seconds] of times) sums.set(file, (sums.get(file) ?? 0) + seconds);
  return [...sums]
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, Number(process.env['LOOM_SLOWEST'] ?? 10))
    .map(([file, seconds]) => timeRow(seconds, file, 1));
}
