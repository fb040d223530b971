// Tests that “Why?” attributes an old value to the read's snapshot, and treats a read-only transaction as committed.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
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

test('a wait of a few milliseconds is not rounded to 0.00 s', async () => {
  const lab = await labOf(2, { clients: 1 });
  const links = ['c1 pd1', 'c1 s1', 'c1 s2', 'c1 s3', 's1 s2', 's1 s3', 's2 s3'];
  await runAll(
    lab,
    links.map((link) => `latency ${link} 1ms jitter 0ms`),
  );
  await runAll(lab, ['wait 3s', 'begin', 'txn-get bob', 'wait 1s']);
  const answer = JSON.stringify(await lab.run('why c1'));
  expect(answer).toMatch(/waited \d.ms for its earlier request/);
  expect(answer).not.toMatch(/\b0\.00.s/);
});
