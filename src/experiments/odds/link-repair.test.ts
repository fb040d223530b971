// Tests that the Odds scan does not mistake the repair of a link for a fault.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { scanRun } from './work/scan-run.ts';

test('an election is counted from the last fault, not from a later repair of a link', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 3s', 'latency c1 c2 200ms', 'kill leader']);
  const killedAt = lab.conductor.now;
  await runAll(lab, ['wait 100ms', 'latency c1 c2 30ms', 'wait 4s']);
  const { offers } = await scanRun({ recording: lab.conductor.recording(), outcome: null });
  const election = offers.find(({ outcome }) => outcome.kind === 'elected');
  expect(election?.outcome).toMatchObject({ since: killedAt });
});
