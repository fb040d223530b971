// Prints the summary at the end of `.ci/run`: the slowest test files, each part's result, the time budgets and the total.
// It takes the results folder and a budget mode: `check`, `measure` or `none`.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkAllowances, remeasured, costRowsOf } from './ci-allowances.mjs';
import { readJson, root } from './project.mjs';
import { hasRun, parseTally, printTally, sum, timeRow, withStatus } from './tally.mjs';
import { slowestRows } from './slowest-files.mjs';

const COSTS = join(root, '.ci/costs.json');
const [folder = '', mode = 'none'] = process.argv.slice(2);

const parts = linesOf('results').map((row) => {
  const [name = '', seconds, status, line = ''] = row.split('\t');
  const times = linesOf(`${name.replaceAll('/', '-')}.times`).map((time) => JSON.parse(time));
  return { name, seconds: Number(seconds), times, ...outcome(status, line) };
});
const slowest = slowestRows(parts.flatMap(({ times }) => times));
if (slowest.length > 0) console.log(['\n══ slowest test files', ...slowest].join('\n'));
console.log('\n══ parts');
for (const { name, seconds, says } of parts)
  console.log(timeRow(seconds, `${name.padEnd(29)} ${says}`));
const total = sum(...parts.map(({ tally }) => tally), {
  failed: mode === 'none' ? 0 : reportAllowances(),
});
console.log(`\n${printTally(total)}`);
process.exitCode = total.failed === 0 ? 0 : 1;

/** @param {string} name @returns {string[]} */
function linesOf(name) {
  const path = join(folder, name);
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  return text.split('\n').filter((line) => line !== '');
}

/** @param {string | undefined} status @param {string} line */
function outcome(status, line) {
  if (status === 'skipped') return { tally: sum({ skipped: 1 }), says: line };
  const counted = parseTally(line);
  if (!hasRun(counted)) return { tally: sum({ failed: 1 }), says: 'failed: it ran no test' };
  const tally = withStatus(counted, Number(status));
  return { tally, says: printTally(tally) };
}

/** Prints what the parts cost, and returns the number of problems. @returns {number} */
function reportAllowances() {
  /** @type {import('./ci-allowances.mjs').Costs} */
  const ran = {};
  // Ignore the times of failed parts, which may have ended early or waited for a timeout.
  for (const { name, seconds, times, tally } of parts)
    if (hasRun(tally) && tally.failed === 0)
      Object.assign(ran, costRowsOf(name, [tally.passed, seconds], times));
  if (mode === 'measure') {
    const rows = Object.entries(remeasured(ran, readJson(COSTS))).map(
      ([row, cost]) => `  ${JSON.stringify(row)}: [${cost.join(', ')}]`,
    );
    writeFileSync(COSTS, `{\n${rows.join(',\n')}\n}\n`);
  }
  const allowances = readJson(join(root, '.ci/allowances.json'));
  const { used, problems } = checkAllowances(ran, readJson(COSTS), allowances);
  console.log('\n══ allowances, by the costs in .ci/costs.json');
  for (const [group, seconds] of used)
    console.log(timeRow(seconds, `${group.padEnd(29)} of ${allowances[group]} s`));
  for (const problem of problems) console.log(`FAIL ${problem}`);
  return problems.length;
}
