// Counts test results, and formats the summary line that every test runner prints last.

/**
 * `flaky` tests passed on a retry. `known` failures are those that the run itself traced to a cause outside Loom.
 * @typedef {{ passed: number, failed: number, skipped: number, flaky: number, known: number }} Tally
 */

const KINDS = /** @type {const} */ (['passed', 'failed', 'skipped', 'flaky', 'known']);

/** @param {Partial<Tally>[]} parts @returns {Tally} */
export function sum(...parts) {
  const total = { passed: 0, failed: 0, skipped: 0, flaky: 0, known: 0 };
  for (const part of parts) for (const kind of KINDS) total[kind] += part[kind] ?? 0;
  return total;
}

/** Whether any test ran. @param {Tally} tally */
export const hasRun = ({ passed, failed, flaky, known }) => passed + failed + flaky + known > 0;

/** A nonzero exit status is a failure, whatever the runner counted. @param {Tally} tally @param {number} status */
export const withStatus = (tally, status) =>
  status !== 0 && tally.failed === 0 ? sum(tally, { failed: 1 }) : tally;

/** @param {Tally} tally */
export const printTally = (tally) => KINDS.map((kind) => `${tally[kind]} ${kind}`).join(', ');

/** Parses a summary line. A count that it omits is 0. @param {string} line @returns {Tally} */
export const parseTally = (line) =>
  sum(...KINDS.map((kind) => ({ [kind]: Number(RegExp(`(\\d+) ${kind}`).exec(line)?.[1] ?? 0) })));

/** @param {number} seconds @param {string} name */
export const timeRow = (seconds, name, digits = 0) =>
  `${seconds.toFixed(digits).padStart(6)} s  ${name}`;
