// Tests that an exact (deterministic) demo can observe a `lab.client` call while it is in flight.

import { Demo } from '../../src/package/demo.ts';
import { expect, freshTest as test } from '../support/test.ts';

test('an exact demo kills a client in the middle of its commit @ci', async ({ page, baseURL }) => {
  const demo = new Demo(page, baseURL!, Infinity);
  await demo.open('?seed=7', { exact: true });
  const held = await page.evaluateHandle(async () => {
    const txn = await window.lab.client.begin();
    if (!txn.ok) throw new Error(txn.error.message);
    await txn.value.set('seat', 'Ann');
    return { commit: txn.value.commit() };
  });
  await demo.see("lock('seat') != null");
  await demo.run('kill c1');
  expect(await held.evaluate(({ commit }) => commit)).toMatchObject({
    error: { type: 'client-died' },
  });
  expect(await page.evaluate(() => window.lab.client.raw.get('ann'))).toMatchObject({ ok: true });
  await expect(demo.see((() => true) as never)).rejects.toThrow('see needs a string');
  await expect(demo.see("store('s1').upp", { seconds: 0.1 })).rejects.toThrow('no field `upp`');
});
