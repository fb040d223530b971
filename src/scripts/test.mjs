// `npm test`: runs the selected steps, then prints their times and counts. (testing.md#running-the-tests)
import { mkdirSync } from 'node:fs';
import { cache, ensureInstalled, ensureNode } from './project.mjs';
import { hasRun, printTally, sum, timeRow } from './tally.mjs';
import { planTests, USAGE } from './test-plan.mjs';
import { STEPS } from './test-steps.mjs';
import { fileTimes, slowestRows } from './slowest-files.mjs';

const plan = planTests(process.argv.slice(2));
if (plan === null) {
  console.error(USAGE);
  process.exit(2);
}
ensureNode();
await ensureInstalled();
mkdirSync(cache, { recursive: true });

const began = performance.now();
/** @type {string[]} */
const times = [];
let total = sum();
let hasTested = false;
await Promise.all(plan.lanes.map((lane) => runLane(lane, plan)));
if (plan.expectsTests && !hasTested) {
  console.error(`\nNo test ran${plan.args.length > 0 ? ` for: ${plan.args.join(' ')}` : '.'}`);
  if (total.failed === 0) total = sum(total, { failed: 1 });
}
if (fileTimes.length > 1)
  console.log(['\n── slowest test files', ...slowestRows(fileTimes)].join('\n'));
console.log(['\n── times', ...times, timeRow(secondsSince(began), 'in all')].join('\n'));
console.log(`\n${printTally(total)}`);
process.exitCode = total.failed === 0 ? 0 : 1;

/** @param {import('./test-plan.mjs').StepName[]} lane @param {import('./test-plan.mjs').Plan} plan */
async function runLane(lane, { lanes, tier, args }) {
  // Parallel steps would interleave their output, so each prints its output when it ends.
  const isBuffered = lanes.length > 1;
  if (isBuffered) console.log(`Running ${lane.join(', ')} …`);
  for (const name of lane) {
    const heading = `\n── ${name}\n`;
    const stepBegan = performance.now();
    /** @type {string[]} */
    const output = [heading];
    const print = isBuffered ? (/** @type {string} */ text) => void output.push(text) : undefined;
    if (!isBuffered) process.stdout.write(heading);
    const tally = await STEPS[name].run({ tier, args, print }).catch((error) => {
      console.error(error);
      return sum({ failed: 1 });
    });
    if (isBuffered) process.stdout.write(output.join(''));
    times.push(timeRow(secondsSince(stepBegan), `${name}${tally.failed > 0 ? ' (failed)' : ''}`));
    total = sum(total, tally);
    hasTested ||= STEPS[name].isTest && hasRun(tally);
  }
}

/** @param {number} moment */
function secondsSince(moment) {
  return (performance.now() - moment) / 1000;
}
