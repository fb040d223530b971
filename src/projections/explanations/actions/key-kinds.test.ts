// Tests which names the buttons treat as unused.

import { expect, test } from 'vitest';
import { runAll, txnLabOf } from '../../../testing/harness/drivers/lab-of.ts';
import { PAGE_SETTINGS } from '../../../tikv/config.ts';
import { nextPair } from './key-kinds.ts';

test('a name stays taken while a new leader has yet to apply its write', async () => {
  const lab = await txnLabOf(7, { clients: 1, settings: PAGE_SETTINGS });
  await runAll(lab, ['wait 3s', 'try write']);
  // By now, the leader has applied the write and answered, but no follower knows that it is committed.
  await lab.pass(290_000);
  await runAll(lab, ['kill leader']);
  const offered = new Set<string>();
  for (let step = 0; step < 300; step++) {
    await lab.pass(10_000);
    offered.add(nextPair(lab.world).key);
  }
  expect([...offered]).toEqual(['bob']);
});
