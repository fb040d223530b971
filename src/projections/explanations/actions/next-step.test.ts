// Tests the next step that the page suggests to the user.
import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { narrate } from '../narrator/narrate.ts';
import { nextStep } from './next-step.ts';

test('no fault is suggested while a transaction is open', async () => {
  const lab = await labOf();
  const label = () => nextStep(lab.world, narrate(lab.world, lab.world.at))?.label;
  await runAll(lab, ['wait 3s', 'begin', 'put ann 1', 'wait 1s', 'join c3', 'wait 1s']);
  expect(label()).toBeUndefined();
  await runAll(lab, ['rollback', 'wait 1s', 'join c4', 'wait 1s']);
  expect(label()).toBe('Try for a tied election');
});
