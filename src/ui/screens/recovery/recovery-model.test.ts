// The recovery screen's lanes, and what is true once the recovery has finished.

import { expect, test } from 'vitest';
import { leaderOf } from '../../../projections/topics/cluster/questions.ts';
import { hasLostEntries } from '../../../projections/state/recovery.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { QUIET_PD } from '../../../storm/run/quiet-pd.ts';
import { holdupWords, recoveryModel } from './recovery-model.ts';

test('the lanes fit a short loss, and the finished recovery has a leader and the blame', async () => {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD, broken: [] }, () => undefined);
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run('wait 3s');
  if (leaderOf(lab.world, 1) !== lab.world.replicas['s1']?.[1])
    await run('transfer-leader r1 s1; wait 1s');
  await run('put ann 100; wait 1s');
  const cutAt = lab.conductor.now;
  await run('cut s1 s3; put ann 60; wait 400ms; destroy s1; destroy s2; heal; wait 10s');
  const { from, to, lanes } = recoveryModel(lab.world, lab.conductor.now, [1, 2]);
  expect([from - cutAt, to - cutAt]).toEqual([-100_000, 500_000]);
  expect(lanes[0]?.bands.map(({ state }) => state)).toEqual(['running', 'cut', 'running']);
  expect(lanes.map(({ bands }) => bands.at(-1)?.to)).toEqual([to, to, to]);

  expect(holdupWords(lab.world, [1, 2])).toBeNull();
  await run('pause s3');
  expect(holdupWords(lab.world, [1, 2])).toMatch(/^S3 cannot answer PD/);
  await run('resume s3; pause pd1');
  expect(holdupWords(lab.world, [1, 2])).toMatch(/^PD is not available/);
  await run('resume pd1');

  expect(hasLostEntries(lab.world.recovery)).toBe(false);
  await run('unsafe remove-failed-stores s1,s2');
  await run("wait until {seen('pd/recovery-stage', e => e.stage == 'Finished')}");
  expect(leaderOf(lab.world, 1)).not.toBeNull();
  expect(hasLostEntries(lab.world.recovery)).toBe(true);
});
