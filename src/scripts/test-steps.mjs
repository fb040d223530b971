// The steps of `npm test`. Each runs one tool, and counts what that tool reports.
import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuilt } from './build.mjs';
import { cache, root, runTool } from './project.mjs';
import { sum, withStatus } from './tally.mjs';
import { ensureTool, TOOLS } from './system-tools.mjs';
import { noteFileTimes } from './slowest-files.mjs';

/**
 * @typedef {import('./tally.mjs').Tally} Tally
 * @typedef {{ tier: import('./test-plan.mjs').Tier, args: string[], print: import('./project.mjs').Print }} StepInput
 * @typedef {{ isTest: boolean, run: (input: StepInput) => Promise<Tally> }} Step
 */

const LINTED = ['src', 'e2e', 'vite.config.ts'];

/** @type {Record<import('./test-plan.mjs').StepName, Step>} */
export const STEPS = {
  // Use one type checker, as each extra one would recompute the shared types. With 2 GiB of memory, GC rarely runs.
  types: check('typescript', ['-b', '--checkers', '1'], {
    program: 'tsc',
    env: { GOGC: '400', GOMEMLIMIT: '2GiB' },
  }),
  lint: check('oxlint', LINTED),
  // Type-aware lint rules are a separate step, because they recompute all types and are much slower than the rest.
  'lint with types': check('oxlint', ['--type-aware', ...LINTED]),
  format: check('oxfmt', ['--check']),
  'dead code': check('knip', ['--no-progress', '--no-config-hints']),
  'unit tests': { isTest: true, run: runUnitTests },
  'page tests': { isTest: true, run: runPageTests },
  'other browsers': { isTest: true, run: runOtherBrowsers },
};

/** Each check counts as one test in the tally. @type {(...tool: Parameters<typeof runTool>) => Step} */
function check(name, args, options) {
  return {
    isTest: false,
    run: async ({ print }) =>
      sum((await runTool(name, args, { ...options, print })) === 0 ? { passed: 1 } : { failed: 1 }),
  };
}

/** @param {StepInput} input @returns {Promise<Tally>} */
async function runUnitTests({ tier, args, print }) {
  const reporters = [
    tier === 'quick' ? 'dot' : 'default',
    join(root, 'src/scripts/unit-reporter.mjs'),
  ];
  // The filter may match only page tests, so pass if no unit test matches. The overall run checks that something ran.
  const options = ['run', '--passWithNoTests', ...reporters.map((name) => `--reporter=${name}`)];
  const { status, report } = await withReport((file) =>
    runTool('vitest', [...options, ...args], { env: { LOOM_TIER: tier, LOOM_TALLY: file }, print }),
  );
  noteFileTimes(report.times);
  return withStatus(report.tally, status);
}

/** @param {StepInput} input @returns {Promise<Tally>} */
async function runPageTests(input) {
  if ((await ensureTool(TOOLS.chromium)) !== 'there') return sum({ failed: 1 });
  // Continue even if the font cannot be installed, because only the tests that need it will fail.
  if (input.tier !== 'quick') await ensureTool(TOOLS.fonts);
  return runPlaywright(input, { LOOM_TIER: input.tier });
}

/** @param {StepInput} input @returns {Promise<Tally>} */
async function runOtherBrowsers(input) {
  if ((await ensureTool(TOOLS.browsers)) !== 'there') return sum({ failed: 1 });
  return runPlaywright(input, { LOOM_TOUR: '1' });
}

/** @param {StepInput} input @param {Record<string, string>} variables @returns {Promise<Tally>} */
async function runPlaywright({ args, print }, variables) {
  if (!(await ensureBuilt('error'))) return sum({ failed: 1 });
  const options = ['test', '-c', 'e2e', '--pass-with-no-tests', '--reporter=list,json'];
  const { status, report } = await withReport((file) => {
    const env = { ...variables, PLAYWRIGHT_JSON_OUTPUT_NAME: file };
    return runTool('playwright', [...options, ...args], { env, print });
  });
  noteFileTimes(report.suites.flatMap(timesIn));
  const { expected: passed, unexpected, skipped, flaky } = report.stats;
  return withStatus(
    sum({ passed, failed: unexpected + report.errors.length, skipped, flaky }),
    status,
  );
}

/** @param {import('playwright/types/testReporter').JSONReportSuite} suite @returns {import('./slowest-files.mjs').TestTime[]} */
function timesIn({ file, specs, suites = [] }) {
  const direct = specs.map(({ title, tests }) => {
    const ms = tests
      .flatMap(({ results }) => results)
      .reduce((total, { duration }) => total + duration, 0);
    return { file: `e2e/${file}`, title, tests: tests.length, seconds: ms / 1000 };
  });
  // Prefix each title with its group, because tests in different groups may have the same title.
  const grouped = suites.flatMap((suite) =>
    timesIn(suite).map((time) => ({ ...time, title: `${suite.title} › ${time.title}` })),
  );
  return [...direct, ...grouped];
}

/** Gives a runner a file for its report, and reads that file. @param {(file: string) => Promise<number>} runner */
async function withReport(runner) {
  // Use a unique file name, so that concurrent runs in one checkout do not read each other's report.
  const file = join(cache, `report-${randomUUID()}.json`);
  const status = await runner(file);
  const report = JSON.parse(readFileSync(file, 'utf8'));
  rmSync(file);
  return { status, report };
}
