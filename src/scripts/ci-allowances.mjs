// Keeps the default run of `.ci/run` within a fixed time budget. Test costs come from a table of measurements, so the
// result is the same on fast and slow machines. (.ci/README.md#allowances)

/**
 * @typedef {[tests: number, seconds: number]} Cost
 * @typedef {Record<string, Cost>} Costs Each key is a CI part's name, `part: file` or `part: file › test`.
 * @typedef {Record<string, number>} Allowances The seconds that each part, or group of parts, may cost.
 */

/** The CI parts whose tests vary too much in cost to average, so the cost table lists each tagged file or test separately. */
const ITEMIZED = new Set(['slow/unit', 'slow/pages']);
/** The minimum number of measurements needed to tell a slower machine from slower tests. */
const ROWS_TO_CALIBRATE = 10;

/** @param {number[]} numbers @returns {number} */
const total = (numbers) => numbers.reduce((a, b) => a + b, 0);

/** @param {string} row @returns {string} */
const partOf = (row) => row.split(': ')[0] ?? row;

/** @param {string} row @param {string} group @returns {boolean} */
const isIn = (row, group) => `${partOf(row)}/`.startsWith(`${group}/`);

/**
 * Returns the cost rows of a finished CI part. Its tests ran in parallel, so each gets its share of the part's time.
 * @param {string} part @param {Cost} cost @param {import('./slowest-files.mjs').TestTime[]} times @returns {Costs}
 */
export function costRowsOf(part, cost, times) {
  if (!ITEMIZED.has(part)) return { [part]: cost };
  const share = cost[1] / total(times.map(({ seconds }) => seconds));
  return Object.fromEntries(
    times.map(({ file, title, tests, seconds }) => [
      title === undefined ? `${part}: ${file}` : `${part}: ${file} › ${title}`,
      [tests, seconds * share],
    ]),
  );
}

/**
 * Checks a run's cost against the allowances, using only the row names and test counts in `ran`, not its times.
 * A test that was added to a row costs that row's average.
 * @param {Costs} ran @param {Costs} table @param {Allowances} allowances
 * @returns {{ used: [group: string, seconds: number][], problems: string[] }}
 */
export function checkAllowances(ran, table, allowances) {
  /** @type {Map<string, number>} */
  const used = new Map();
  const problems = [];
  for (const [row, [tests]] of Object.entries(ran)) {
    const group = Object.keys(allowances).find((name) => isIn(row, name));
    const measured = table[row];
    // Skip parts without a time budget. They are not in the default run, so they were requested by name.
    if (group === undefined) continue;
    if (measured === undefined)
      problems.push(`${row} has no measured cost. Run .ci/run --measure ${partOf(row)}`);
    else used.set(group, (used.get(group) ?? 0) + (measured[1] * tests) / measured[0]);
  }
  for (const [group, seconds] of used)
    if (seconds > (allowances[group] ?? 0))
      problems.push(
        `${group} costs ${Math.ceil(seconds)} s, and may cost ${allowances[group]} s. Make room: see .ci/README.md.`,
      );
  return { used: [...used], problems };
}

/**
 * Replaces the rows of the parts that ran. Their times are scaled to the table's machine by the median ratio of the
 * rows that both have, so that measuring on a faster machine does not free up any allowance.
 * @param {Costs} ran @param {Costs} table @returns {Costs}
 */
export function remeasured(ran, table) {
  const ratios = Object.entries(ran)
    .flatMap(([row, [tests, seconds]]) => {
      const measured = table[row];
      return measured?.[0] === tests && measured[1] > 0 && seconds > 0
        ? [measured[1] / seconds]
        : [];
    })
    .toSorted((a, b) => a - b);
  const scale = ratios.length < ROWS_TO_CALIBRATE ? 1 : (ratios[ratios.length >> 1] ?? 1);
  const parts = new Set(Object.keys(ran).map(partOf));
  const rows = Object.entries(table).filter(([row]) => !parts.has(partOf(row)));
  for (const [row, [tests, seconds]] of Object.entries(ran))
    rows.push([row, [tests, Number((seconds * scale).toFixed(1))]]);
  return Object.fromEntries(rows.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
