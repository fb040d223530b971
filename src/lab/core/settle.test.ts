// Tests when `settle` stops advancing time, and what it reports if the cluster does not settle.
import { expect, test } from 'vitest';
import { clientStatus } from '../../projections/topics/clients/client-status.ts';
import { heldLocks } from '../../projections/topics/transactions/transaction.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';
import { settleInTurn } from './settle.ts';

async function labAfter(...lines: string[]): Promise<ClusterLab> {
  const lab = await labOf();
  await runAll(lab, ['wait 3s', ...lines]);
  return lab;
}

test('the `settle` command and `settleInTurn` stop at the same instant, after the background commits', async () => {
  const lines = ['c2: load uniform', 'begin async', 'put a 1', 'commit'];
  const typed = await labAfter(...lines, 'settle');
  const served = await labAfter(...lines);
  expect(await served.serve(() => settleInTurn(served))).toBe(true);
  expect(heldLocks(served.world)).toEqual([]);
  expect(served.now()).toBeLessThan(3700);
  await typed.run('settle');
  expect([typed.now(), typed.hash()]).toEqual([served.now(), served.hash()]);
});

test.each([
  ['pessimistic', 'lock a'],
  ['', 'put a 1'],
])('a waiter (%s) stays blocked while it polls', async (mode, step) => {
  const lab = await labAfter('begin pessimistic', 'lock a', 'settle');
  await runAll(lab, [`c2: begin ${mode}`, `c2: ${step}`, 'c2: commit', 'settle within 1s']);
  for (let i = 0; i < 250; i++) {
    expect(clientStatus(lab.world, 'c2')).toMatchObject({ type: 'blocked', key: 'a' });
    await lab.pass(10_000);
  }
  await runAll(lab, ['rollback', 'settle']);
  expect(clientStatus(lab.world, 'c2')).toEqual({ type: 'idle' });
});

test('on a timeout, `settle` reports which client is waiting and why', async () => {
  const lab = await labAfter('kill s1', 'kill s2', 'get a');
  expect(await lab.run('settle within 1s')).toMatchObject({
    kind: 'timed-out',
    at: 4000,
    reason: expect.stringMatching(/c1 asked to read a\..*majority/),
  });
});
