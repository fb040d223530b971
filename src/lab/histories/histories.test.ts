// Tests going back in time in a lab, and the limit on the number of histories.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { HISTORIES_MAX } from '../recording/limits.ts';

test('going back leaves no trace of the abandoned history in the lab’s state', async () => {
  const lab = await labOf();
  const direct = await labOf();
  await runAll(lab, ['wait 3s', 'kill s1', 'wait 2s', 'back to 2s', 'put ann 1', 'wait 1s']);
  await runAll(direct, ['wait 2s', 'put ann 1', 'wait 1s']);
  expect([lab.hash(), lab.world, lab.events()]).toEqual([
    direct.hash(),
    direct.world,
    direct.events(),
  ]);
});

test('at the limit, a new history is rejected and the existing ones are kept', async () => {
  const lab = await labOf(7, { stores: 1, clients: 1 });
  await runAll(lab, Array<string>(HISTORIES_MAX - 1).fill('back to 0s'));
  expect(await lab.run('back to 0s')).toMatchObject({
    reason: expect.stringContaining(`limit of ${HISTORIES_MAX} histories`),
  });
  await runAll(lab, ['switch to 1', 'histories delete 2', 'back to 0s']);
  expect(await lab.run('switch to 2')).toMatchObject({ ok: false });
});
