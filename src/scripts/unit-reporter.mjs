// A reporter for Vitest. It prints the slowest files, and writes the counts to the file that LOOM_TALLY names.
import { writeFileSync } from 'node:fs';
import { sum, timeRow } from './tally.mjs';

/** @typedef {import('vitest/node').TestModule} TestModule */

const SLOWEST_SHOWN = Number(process.env['LOOM_SLOWEST'] ?? 8);

export default class UnitReporter {
  /** @param {readonly TestModule[]} files */
  onTestRunEnd(files) {
    writeFileSync(process.env['LOOM_TALLY'] ?? '', JSON.stringify(sum(...files.map(count))));
    if (files.length < 2) return;
    const slowest = files.toSorted((a, b) => seconds(b) - seconds(a)).slice(0, SLOWEST_SHOWN);
    console.log('The slowest files:');
    for (const file of slowest) console.log(timeRow(seconds(file), file.relativeModuleId, 1));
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
  // A file that does not even load has failed, although it holds no failed test.
  if (file.state() === 'failed' && tally.failed === 0) tally.failed = 1;
  return tally;
}
