// Tests that the odds read a condition as the run's edition does.

import { expect, test } from 'vitest';
import { runAll, txnLabOf } from '../../testing/harness/drivers/lab-of.ts';
import { scanRun } from './work/scan-run.ts';

test('a value that spells a number equals that number', async () => {
  const lab = await txnLabOf(1);
  await runAll(lab, ['wait 1s', 'put ann 55', 'wait 1s']);
  const scan = await scanRun({
    recording: lab.conductor.recording(),
    outcome: "key('ann').value == 55",
  });
  expect(scan).toMatchObject({ ok: true, survey: { happened: true } });
});
