// Tests that the page either continues or says what it is waiting for when a worker or a lock is unavailable.

import { BLANK, complete, openLoom, openStopped, run, waitForPhase } from './support/live-page.ts';
import { expect, freshTest as test } from './support/test.ts';

/** Ways to rewrite the simulation worker's script so that a worker hangs, without responding or reporting an error. */
const SILENCED = {
  conductor: () => '',
  // Stub `Worker` in the parent, because Playwright cannot intercept the script of a nested worker.
  node: (script: string) =>
    `self.Worker = class extends EventTarget { postMessage() {} terminate() {} };${script}`,
};

for (const [name, rewrite] of Object.entries(SILENCED))
  test(`the cluster still works if a ${name} worker never starts`, async ({ page, context }) => {
    await context.route('**/conductor.worker-*.js', async (route) => {
      const body = rewrite(await (await route.fetch()).text());
      await route.fulfill({ contentType: 'text/javascript', body });
    });
    await openStopped(page, '?host=workers&stores=1&seed=3');
    expect(await complete(page, 'put a 1')).toMatchObject({ status: 'ok' });
    await run(page, 'kill s1');
    await run(page, 'restart s1');
    expect(await complete(page, 'get a')).toMatchObject({ result: { value: '1' } });
    const hosts = await page.evaluate(() => window.lab.hosts());
    expect(hosts.map(({ worker }) => worker)).toEqual([false, false, false]);
    expect(await page.evaluate(() => window.lab.status().storage.kind)).toBe('indexeddb');
  });

test('a cluster opens automatically once its lock is released', async ({ page, context }) => {
  const { cluster } = await openStopped(page, '?host=one&seed=3');
  await complete(page, 'put a 1');
  await page.goto(BLANK);
  const holder = await context.newPage();
  await holder.goto(BLANK);
  await holder.evaluate(
    (name) =>
      new Promise<void>((held) => {
        void navigator.locks.request(name, () => new Promise(() => held()));
      }),
    `loom/${cluster?.id}`,
  );
  await openLoom(page, '?host=one', 'waiting');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Waiting to open this cluster');
  await expect(page.getByRole('group', { name: 'Cluster 1' })).toContainText('still locked');
  await holder.close();
  await waitForPhase(page, 'running');
  expect(await complete(page, 'get a')).toMatchObject({ result: { value: '1' } });
});
