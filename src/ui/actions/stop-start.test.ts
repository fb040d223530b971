// Tests which node the R key kills or restarts.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { stopOrStart } from './stop-start.ts';

test('R acts on the selected node, or else restarts the node that was killed last, or else kills the leader', async () => {
  const lab = await labOf(7);
  const now = (chosen: string | null = null) => stopOrStart(lab.world, 1, chosen);
  expect(now()).toBeNull();
  await runAll(lab, ["wait until {leader('r1')}"]);
  expect(now()).toEqual({ type: 'kill', node: 's3' });
  await runAll(lab, ['kill s3', 'wait 5s']);
  expect(now()).toEqual({ type: 'restart', node: 's3' });
  await runAll(lab, ['kill s1']);
  expect(now()).toEqual({ type: 'restart', node: 's1' });
  expect(now('s3')).toEqual({ type: 'restart', node: 's3' });
  expect(now('s2')).toEqual({ type: 'kill', node: 's2' });
  await runAll(lab, ['restart s1', 'restart s3', "wait until {leader('r1')}", 'wait 3s']);
  expect(now()?.type).toBe('kill');
  await runAll(lab, ['pause s2', 'destroy s1']);
  // The toggle does not restart a destroyed node, and treats a paused node as running.
  expect(now('s2')).toEqual({ type: 'kill', node: 's2' });
  expect(now('pd1')).toEqual({ type: 'kill', node: 'pd1' });
});
