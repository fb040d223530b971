// A Vitest reporter that writes the test counts and each file's duration to the file named by LOOM_TALLY.
import { writeFileSync } from 'node:fs';
import { sum } from './tally.mjs';

/** @typedef {import('vitest/node').TestModule} TestModule */

export default class UnitReporter {
  /** @param {readonly TestModule[]} files */
  onTestRunEnd(files) {
    const tally = sum(...files.map(count));
    const times = files.map((file) => ({
      file: `src/${file.relativeModuleId}`,
      tests: [...file.children.allTests()].length,
      seconds: seconds(file),
    }));
    writeFileSync(process.env['LOOM_TALLY'] ?? '', JSON.stringify({ tally, times }));
  }
}

/** Many files build their fixtures while they load, so that time counts too. @param {TestModule} file */
function seconds(file) {
  const { prepareDuration, setupDuration, collectDuration, duration } = file.diagnostic();
  return (prepareDuration + setupDuration + collectDuration + duration) / 1000;
}

/** @param {TestModule} file @returns {import('./tally.mjs').Tally} */
function count(file) {
  const tally = sum();
  for (const test of file.children.allTests()) {
    const { state } = test.result();
    if (state === 'passed') tally[test.diagnostic()?.flaky === true ? 'flaky' : 'passed'] += 1;
    else tally[state === 'failed' ? 'failed' : 'skipped'] += 1;
  }
  // Count a file that fails to load as a failure, even though it has no failed test.
  if (file.state() === 'failed' && tally.failed === 0) tally.failed = 1;
  return tally;
}
