// Tests that the invariant checkers report no false lost update after garbage collection.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { InvariantMonitor } from './invariant-monitor.ts';

test('no update is lost if garbage collection removed a record that only locked the key', async () => {
  const monitor = new InvariantMonitor();
  const violations: unknown[] = [];
  const lab = await labOf(1, {}, (records) => void violations.push(...monitor.observe(records)));
  const run = (...lines: string[]) =>
    runAll(
      lab,
      lines.flatMap((line) => [line, 'settle']),
    );
  await run('begin', 'put bob 1', 'commit', 'begin pessimistic as G', 'lock bob');

  // Killing PD stops the transaction heartbeats, so G's lock expires.
  await run('kill pd1', 'wait 40s', 'restart pd1', 'c2: begin', 'c2: lock bob', 'c2: commit');
  await run(`c2: gc to ${lab.world.pd.timestamp}`, 'commit');

  expect(lab.evaluate("txn('G').committed")).toMatchObject({ value: true });
  expect(violations).toEqual([]);
});
