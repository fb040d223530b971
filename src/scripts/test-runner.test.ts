// Tests which steps `npm test` runs for its arguments, CI's summary, and the list of the slowest files.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { planTests } from './test-plan.mjs';
import { slowestRows } from './slowest-files.mjs';

const EVERY_STEP = 'types, lint with types, format, dead code, unit tests, page tests';

test.each([
  ['', 'quick', 'types, lint, format, page tests | unit tests', []],
  ['--tier all', 'all', EVERY_STEP, []],
  ['raft', 'all', EVERY_STEP, ['raft']],
  ['unit raft -t vote', 'all', 'unit tests', ['raft', '-t', 'vote']],
  ['--tier all unit --tier=slow storm', 'slow', 'unit tests', ['storm']],
  ['checks --tier slow', 'slow', 'lint with types, dead code', []],
  ['unit --tier ci', 'ci', 'unit tests', []],
  ['browser opens', 'all', 'page tests', ['opens']],
  ['tour', 'all', 'other browsers', []],
])('npm test -- %s runs the tier %s: %s', (line, tier, steps, args) => {
  const plan = planTests(line.split(' ').filter(Boolean));
  expect(plan).toMatchObject({ tier, args, expectsTests: !line.startsWith('checks') });
  expect(plan?.lanes.map((lane) => lane.join(', ')).join(' | ')).toBe(steps);
});

test('an unknown tier is refused', () => {
  expect([planTests(['--tier', 'fast']), planTests(['unit', '--tier'])]).toEqual([null, null]);
});

function summaryOf(...rows: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'loom-summary-'));
  writeFileSync(join(folder, 'results'), rows.join('\n'));
  const program = [join(import.meta.dirname, 'ci-summary.mjs'), folder];
  const { status, stdout } = spawnSync(process.execPath, program, { encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  return { status, stdout, last: stdout.trimEnd().split('\n').at(-1) };
}

test('the last line of CI counts what was skipped, flaky or known', () => {
  const { status, stdout, last } = summaryOf(
    'tour\t40\t0\t2 passed, 0 failed, 0 skipped, 1 flaky, 0 known',
    'python\t9\t0\t13 passed, 0 failed, 0 skipped, 0 flaky, 1 known',
    'go\t0\tskipped\tskipped: this system lacks Go',
  );
  expect([status, last]).toEqual([0, '15 passed, 0 failed, 1 skipped, 1 flaky, 1 known']);
  expect(stdout).toMatch(/go +skipped: this system lacks Go/);
});

test('a part of CI fails if it counts no tests or exits with an error', () => {
  expect(
    summaryOf(
      'silent\t1\t0\t',
      'empty\t1\t0\t0 passed, 0 failed',
      'crash\t1\t1\t3 passed, 0 failed',
    ),
  ).toMatchObject({ status: 1, last: '3 passed, 3 failed, 0 skipped, 0 flaky, 0 known' });
});

test('the list of slow files adds up each file’s tests, and keeps the ten slowest', () => {
  const time = (file: string, seconds: number) => ({ file, tests: 1, seconds });
  const others = Array.from({ length: 12 }, (_, i) => time(`${i}.test.ts`, i));
  vi.stubEnv('LOOM_SLOWEST', undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const rows = slowestRows([time('a.spec.ts', 6), ...others, time('a.spec.ts', 6.5)]);
  expect(rows).toHaveLength(10);
  expect(rows.slice(0, 2)).toEqual(['  12.5 s  a.spec.ts', '  11.0 s  11.test.ts']);
});
