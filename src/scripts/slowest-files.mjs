// Reports the slowest test files at the end of `npm test` and `.ci/run`.
import { appendFileSync } from 'node:fs';
import { timeRow } from './tally.mjs';

/**
 * The time of a Node test file, or of one page test, which also has a title.
 * @typedef {{ file: string, title?: string, tests: number, seconds: number }} TestTime
 */

/** @type {TestTime[]} */
export const fileTimes = [];

/** Also appends the times to the file named by LOOM_FILE_TIMES, for `.ci/run`. @param {TestTime[]} times */
export function noteFileTimes(times) {
  fileTimes.push(...times);
  const logFile = process.env['LOOM_FILE_TIMES'];
  if (logFile) appendFileSync(logFile, times.map((time) => `${JSON.stringify(time)}\n`).join(''));
}

/** @param {TestTime[]} times @returns {string[]} */
export function slowestRows(times) {
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const { file, seconds } of times) sums.set(file, (sums.get(file) ?? 0) + seconds);
  return [...sums]
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, Number(process.env['LOOM_SLOWEST'] ?? 10))
    .map(([file, seconds]) => timeRow(seconds, file, 1));
}
