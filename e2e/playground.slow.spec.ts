// The page that follows a playground, while a program talks to it over gRPC.

import { readFileSync } from 'node:fs';
import { expect, test, type Page } from 'playwright/test';
import { servePage } from '../src/cli/playground/page-server.ts';
import { testPlayground } from '../src/testing/playground/test-playground.ts';
import { drawFewerFrames } from './support/fewer-frames.ts';
import { openLoom } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';

// The build defines this, and the playground runs here from its sources.
Object.assign(globalThis, { __BUILD_ID__: 'test' });

test.use({ storageState: { cookies: [], origins: [] } });

const hashOf = (page: Page): Promise<string> => page.evaluate(() => window.lab.hash());

/** A headless browser hides no tab, so the page is told what a real one would tell it. */
const setHidden = (page: Page, isHidden: boolean): Promise<void> =>
  page.evaluate(
    (value) => {
      Object.defineProperty(document, 'visibilityState', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    },
    isHidden ? 'hidden' : 'visible',
  );

test('a program runs while tabs kill its leader, hide, look back, and save the run', async ({
  context,
  page,
  browser,
}) => {
  const { playground, client, close, histories } = await testPlayground();
  const server = await servePage({ host: '127.0.0.1', port: 0, playground });
  /** Writes through the store that PD names, and tries again as a client library would. */
  const put = (key: string): Promise<void> =>
    expect(async () => {
      const route = await client.route('raw', key);
      await client.store(route, 'RawPut', { key, value: 'v' });
      expect((await client.store(route, 'RawGet', { key })).value).toBe('v');
    }).toPass({ intervals: [200] });
  try {
    await context.addInitScript(drawFewerFrames);
    await page.goto(server.address);
    await expect(page.getByText('Waiting for a program…')).toBeVisible();
    await put('before');
    await expect(page.getByText('Your program is connected')).toBeVisible();

    await page.locator('.learn-leader').click();
    await page.getByRole('button', { name: /^Kill/ }).click();
    await expect(page.getByRole('row', { name: /was killed/ })).toBeVisible();
    expect(Object.values(playground.lab.world.nodes).map(({ status }) => status)).toContain('down');
    await page.getByRole('button', { name: 'Events' }).click();
    await put('after');

    await setHidden(page, true);
    for (let i = 0; i < 10; i++) await put(`hidden${i}`);
    expect(await page.evaluate(() => window.lab.now())).toBeLessThan(playground.lab.now());
    await setHidden(page, false);
    await expect(page.getByRole('row', { name: /put hidden9/ })).toBeVisible();

    await page.getByRole('searchbox').fill('before');
    await expect(page.getByRole('row', { name: /hidden9/ })).toHaveCount(0);
    await page
      .getByRole('row', { name: /put before/ })
      .first()
      .focus();
    for (const key of ['ArrowRight', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect(page.getByRole('row', { selected: true })).toContainText('GetRegion');
    await expect(page.getByText('The cluster keeps running.')).toBeVisible();
    await put('meanwhile');
    expect(await axeFindings(page)).toEqual([]);
    await page.getByRole('button', { name: 'Back to live' }).click();

    await page.getByRole('button', { name: 'Pause' }).click();
    await expect(
      page.getByText('Your program may time out while time is paused.').first(),
    ).toBeVisible();
    const hash = playground.lab.hash();
    await expect.poll(() => hashOf(page)).toBe(hash);
    const saving = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    const file = readFileSync(await (await saving).path(), 'utf8');
    expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);

    const phone = await browser.newPage({ viewport: { width: 390, height: 844 }, hasTouch: true });
    await phone.goto(server.address);
    await phone.getByRole('row', { name: /put meanwhile/ }).tap();
    await expect(phone.getByRole('dialog').getByText(/^One put/)).toBeInViewport({ ratio: 1 });
    await expect.poll(() => hashOf(phone)).toBe(hash);
    await phone.close();

    await server.close();
    await expect(page.getByText('The connection to the playground has ended.')).toBeVisible();

    await openLoom(page, '?playground');
    await expect(page.getByText('A browser tab can’t accept connections.')).toBeVisible();
    await page.evaluate(() => window.lab.stop());
    expect(await page.evaluate((text) => window.lab.import(text), file)).toEqual({ ok: true });
    expect(await hashOf(page)).toBe(hash);
    await expect(page.getByRole('row', { name: /put meanwhile/ })).toBeVisible();
  } finally {
    await server.close();
    await close();
  }
  expect(histories.map(({ problem }) => problem)).toEqual([null]);
});
