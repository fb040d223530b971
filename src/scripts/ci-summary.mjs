// Ends `.ci/run`: prints the slowest test files, a row for each part in its file of results, and then the sum.
import { readFileSync } from 'node:fs';
import { hasRun, parseTally, printTally, sum, timeRow, withStatus } from './tally.mjs';
import { slowestRows } from './slowest-files.mjs';

const [rows = [], timeLines = []] = process.argv.slice(2).map(linesOf);
const slowest = slowestRows(timeLines.map((line) => JSON.parse(line)));
if (slowest.length > 0) console.log(['\n══ slowest test files', ...slowest].join('\n'));
let total = sum();
console.log('\n══ parts');
for (const row of rows) {
  const [name = '', seconds, status, line = ''] = row.split('\t');
  const { tally, says } = outcome(status, line);
  total = sum(total, tally);
  console.log(timeRow(Number(seconds), `${name.padEnd(29)} ${says}`));
}
console.log(`\n${printTally(total)}`);
process.exitCode = total.failed === 0 ? 0 : 1;

/** @param {string} path @returns {string[]} */
function linesOf(path) {
  return readFileSync(path, 'utf8')
    .split('\n')
    .filter((line) => line !== '');
}

/** @param {string | undefined} status @param {string} line */
function outcome(status, line) {
  if (status === 'skipped') return { tally: { skipped: 1 }, says: line };
  const counted = parseTally(line);
  if (!hasRun(counted)) return { tally: { failed: 1 }, says: 'failed: it ran no test' };
  const tally = withStatus(counted, Number(status));
  return { tally, says: printTally(tally) };
}
