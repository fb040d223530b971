// Tests the guarantee that other page tests rely on: once `settled` returns, the page shows the result. So no assertion
// here retries.

import { openStopped, run } from './support/live-page.ts';
import { settled } from './support/settled.ts';
import { expect, test } from './support/test.ts';

test('settled() waits for calls, animations and imports, but not for running time', async ({
  page,
}) => {
  const count = (selector: string) => page.locator(selector).count();
  await openStopped(page, '?bench&seed=1&host=one&storage=memory');
  expect(await count('.store-head')).toBe(3);

  await page.evaluate(() => void window.lab.run('wait 30s').then(() => window.lab.run('join s4')));
  await settled(page);
  expect(await count('.store-head')).toBe(4);
  expect(await count('[data-gliding]')).toBe(0);

  let sendScripts = (): void => {};
  const sent = new Promise<void>((resolve) => (sendScripts = resolve));
  await page.route(/\.js$/, (route) => sent.then(() => route.continue()));
  await page.getByRole('button', { name: 'Messages', exact: true }).click();
  await expect(
    page.evaluate(() => window.loomTest!.settled(AbortSignal.timeout(500))),
  ).rejects.toThrow(/still waits for: .*import/);
  sendScripts();
  await settled(page);
  expect(await count('.st')).toBe(1);

  await run(page, 'run');
  await settled(page);
  expect(await page.evaluate(() => window.lab.status().playing)).toBe(true);
});

test('the page settles after leaving a lesson that was still starting', async ({ page }) => {
  await openStopped(page, '?course&host=one&storage=memory');
  // Drop the first message to the lesson's worker, so that the lesson never finishes starting.
  const asked = page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        for (const { prototype } of [Worker, MessagePort])
          prototype.postMessage = new Proxy(Reflect.get(prototype, 'postMessage'), {
            apply: (post, port, args) =>
              args[0]?.m === 'import' ? resolve() : Reflect.apply(post, port, args),
          });
      }),
  );
  await page.getByRole('button', { name: /^Start: break/ }).click();
  await asked;
  await page.goBack();
  await settled(page);
  expect(await page.locator('main.road').count()).toBe(1);
});
