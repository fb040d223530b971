// npm test: everything that is checked, from a fresh clone. In the end it says how long each part took, and counts it all.
//   npm test                       checks, unit tests, build, page tests
//   npm test -- checks             one part of it: checks, unit or browser
//   npm test -- unit raft          what follows a part goes to its runner: here, the test files with `raft` in their path
//   npm test -- tour               a tour in Firefox and WebKit, which runs only when it is named
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuilt } from './build.mjs';
import { checks } from './checks.mjs';
import { ensureChromium } from './chromium.mjs';
import { cache, ensureInstalled, ensureNode, runTool } from './house.mjs';
import { ensureOtherBrowsers } from './other-browsers.mjs';

/** @typedef {{ passed: number, failed: number }} Count */

ensureNode();
await ensureInstalled();
mkdirSync(cache, { recursive: true });

const parts = { checks: runChecks, unit: runUnitTests, browser: runPageTests, tour: runTour };
const [first = '', ...others] = process.argv.slice(2);
const wanted = Object.keys(parts).includes(first) ? [first] : ['checks', 'unit', 'browser'];
const passedOn = wanted.length === 1 ? others : process.argv.slice(2);
/** @type {Count} */
const total = { passed: 0, failed: 0 };
/** How long each step took, in the order of their ends. @type {[name: string, ms: number][]} */
const times = [];
for (const [name, part] of Object.entries(parts)) {
  if (!wanted.includes(name)) continue;
  const count = await part(passedOn).catch((error) => {
    console.error(error);
    return { passed: 0, failed: 1 };
  });
  total.passed += count.passed;
  total.failed += count.failed;
}
process.exitCode = total.failed === 0 ? 0 : 1;
console.log('\n── times');
for (const [name, ms] of times) console.log(`${(ms / 1000).toFixed(0).padStart(5)} s  ${name}`);
console.log(`\n${total.passed} passed, ${total.failed} failed`);

/** @returns {Promise<Count>} one for each check */
async function runChecks() {
  const count = { passed: 0, failed: 0 };
  for (const { name, run } of checks) {
    if ((await timed(name, run)) === 0) count.passed++;
    else count.failed++;
  }
  return count;
}

/** @param {string[]} args @returns {Promise<Count>} */
async function runUnitTests(args) {
  const report = join(cache, 'unit.json');
  rmSync(report, { force: true });
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const options = ['run', '--passWithNoTests', ...reporters, ...args];
  const code = await timed('unit tests', () => runTool('vitest', options));
  const { numPassedTests, numFailedTests, testResults } = JSON.parse(readFileSync(report, 'utf8'));
  // A file that does not even load has failed and holds no failed test.
  const unloadable = testResults.filter(
    (/** @type {{ status: string, assertionResults: { status: string }[] }} */ file) =>
      file.status === 'failed' && !file.assertionResults.some(({ status }) => status === 'failed'),
  ).length;
  return settle({ passed: numPassedTests, failed: numFailedTests + unloadable }, code);
}

/** @param {string[]} args @returns {Promise<Count>} the build counts as one */
async function runPageTests(args) {
  const chromium = await ensureChromium();
  if (!chromium) return { passed: 0, failed: 1 };
  return runPlaywright('page tests', args, { LOOM_CHROMIUM: chromium });
}

/** @param {string[]} args @returns {Promise<Count>} */
async function runTour(args) {
  if (!(await ensureOtherBrowsers())) return { passed: 0, failed: 1 };
  return runPlaywright('tour', args, { LOOM_TOUR: '1' });
}

/** @param {string} name @param {string[]} args @param {Record<string, string>} variables @returns {Promise<Count>} */
async function runPlaywright(name, args, variables) {
  if (!(await timed('build', ensureBuilt))) return { passed: 0, failed: 1 };
  const report = join(cache, 'page.json');
  rmSync(report, { force: true });
  const options = ['-c', 'e2e', '--pass-with-no-tests', '--reporter=list,json'];
  const env = { ...variables, PLAYWRIGHT_JSON_OUTPUT_NAME: report };
  const code = await timed(name, () =>
    runTool('playwright', ['test', ...options, ...args], { env }),
  );
  const { stats, errors } = JSON.parse(readFileSync(report, 'utf8'));
  // Only the tour has retries. A test that needed one is listed as flaky above, and counts as passed.
  const failed = stats.unexpected + errors.length;
  return settle({ passed: stats.expected + stats.flaky + 1, failed }, code);
}

/** A runner that ends badly has failed, whatever it counted. @param {Count} count @param {number} code */
function settle(count, code) {
  return code !== 0 && count.failed === 0 ? { ...count, failed: 1 } : count;
}

/**
 * Says what begins, does it, and notes how long it took.
 * @template T
 * @param {string} name
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
async function timed(name, work) {
  console.log(`\n── ${name}`);
  const began = performance.now();
  try {
    return await work();
  } finally {
    times.push([name, performance.now() - began]);
  }
}
