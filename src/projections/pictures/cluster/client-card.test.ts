// Tests the text on a client's card in the cluster picture.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { clientCard } from './client-card.ts';

test('a reader that waits for a lock names the transaction that holds it', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 3s', 'begin as A', 'put ann 1', 'hold kv-commit from c1', 'commit']);
  await runAll(lab, ['wait 1s', 'c2: read ann bob', "wait until {seen('client/lock-met')}"]);
  expect(clientCard(lab.world, 'c2', lab.world.at).steps[0]?.words).toBe('Waits for A’s lock');
});
