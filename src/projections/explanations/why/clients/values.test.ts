// Tests that “Why?” attributes an old value to the read's snapshot, and treats a read-only transaction as committed.

import { expect, test } from 'vitest';
import { stepper } from '../../../../testing/harness/drivers/stepper.ts';

test('a read of an old value names its version and the MVCC rule, even after later commits', async () => {
  const { lab, say, why } = await stepper();
  const reason =
    'A started at timestamp 6, so it got bob’s version from 3. B changed bob at 8, too late for this read.';
  await say('c1: begin as A; c2: begin as B; c2: put bob 120; c2: commit');
  expect(await say('c1: get bob')).toBe(`A read bob = 100, not the newer 120. / ${reason}`);
  await say('c2: begin; c2: put bob 1; c2: commit');
  const answer = await why('c1');
  expect(answer.split('\n')[0]).toContain(reason);
  expect(/rule (\w+\/[\w-]+)/.exec(answer)?.[1]).toBe('mvcc/version-visible');
  await say('c1: commit');
  expect(await lab.run("wait until {txn('A').committed}")).toMatchObject({ ok: true });
});
