// Tests Loom in a second tab, in an iframe, without a clipboard, and in an old browser.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { root } from '../src/scripts/project.mjs';
import { expect, freshTest as test } from './support/test.ts';
import { examplesOf } from '../src/testing/manual.ts';
import { openLoom } from './support/live-page.ts';
import { openAudiencePage } from './support/road.ts';

test.use({ fewerFrames: true });

test('a second tab can open the lessons, and its class links warn about localhost', async ({
  page,
  context,
}) => {
  await openLoom(page, '?host=one');
  await page.evaluate(() => window.lab.stop());
  const second = await context.newPage();
  await second.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await second.goto('/?host=one&scene=who-can-win');
  await second.getByText('Step 1 of').waitFor();
  await openAudiencePage(second, 'teachers');
  await expect(second.getByRole('button', { name: /^Class links/ })).toBeVisible();
  await openLoom(second, '?host=one', 'elsewhere');
  await openAudiencePage(second, 'teachers');
  await second.getByRole('button', { name: /^Class links/ }).click();
  await expect(second.getByText('opens only on this computer')).toBeVisible();
  await second.getByLabel('Address that others use').fill('https://example.org/loom');
  await second.getByRole('button', { name: 'Copy the link' }).click();
  await expect(second.getByRole('dialog').getByLabel('The link')).toHaveValue(
    'https://example.org/loom/?scene=elect',
  );
});

test('a second tab opens the cluster when the user returns to it after closing the first', async ({
  page,
  context,
}) => {
  const { cluster } = await openLoom(page, '?host=one&bench');
  const second = await context.newPage();
  await openLoom(second, '?host=one&bench', 'elsewhere');
  // A driven browser treats every tab as visible, so it never sends this event by itself.
  const returnToTab = () =>
    second.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  const rows = () => second.evaluate(async () => (await window.lab.clusters.list()).clusters);
  await returnToTab();
  expect(await rows()).toMatchObject([{ open: 'elsewhere' }]);
  await page.close();
  await expect.poll(rows).toMatchObject([{ open: 'no' }]);
  await returnToTab();
  await expect(second.getByRole('button', { name: 'Write a key' })).toBeVisible();
  expect(await rows()).toMatchObject([{ id: cluster?.id, open: 'here' }]);
});

test('when two tabs each save and finish a lesson, both lessons are kept', async ({
  page,
  context,
}) => {
  const tabs = Object.entries({ first: page, second: await context.newPage() });
  // Open both tabs first, so that each has read the storage before either writes to it.
  for (const [, tab] of tabs) {
    await openLoom(tab, '?host=one&storage=memory');
    await openAudiencePage(tab, 'teachers');
    await tab.getByRole('button', { name: 'Open a lesson from a file' }).waitFor();
  }
  for (const [id, tab] of tabs) {
    const lesson = {
      format: 'loom/1',
      id,
      title: `From the ${id} tab`,
      seed: 1,
      cluster: { stores: 1 },
      script: [{ id: 'one', say: 'Hello.' }],
    };
    const chooser = tab.waitForEvent('filechooser');
    await tab.getByRole('button', { name: 'Open a lesson from a file' }).click();
    const buffer = Buffer.from(JSON.stringify(lesson));
    await (await chooser).setFiles({ name: 'own.json', mimeType: 'application/json', buffer });
    await tab.waitForFunction((own) => localStorage.getItem('loom.progress')?.includes(own), id);
  }
  await openLoom(page, '?host=one&storage=memory');
  await openAudiencePage(page, 'teachers');
  await expect.soft(page.getByText(/^From the \w+ tab$/)).toHaveCount(2);
  const progress = await page.evaluate(() => localStorage.getItem('loom.progress'));
  expect(JSON.parse(progress ?? '')).toMatchObject({
    lessons: { first: { done: true }, second: { done: true } },
  });
});

test('a sandbox without allow-same-origin shows the right advice on a plain server', async ({
  page,
  baseURL,
}) => {
  const body = `<iframe sandbox="allow-scripts" src="${baseURL}/"></iframe>`;
  await page.route('**/framed', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/framed');
  await expect(page.frameLocator('iframe').getByText('must add allow-same-origin')).toBeVisible();
});

test('the manual’s iframe plays its lesson from another origin, twice on one page', async ({
  page,
  baseURL,
}) => {
  const iframe = examplesOf('hosting.md').find(({ code }) => code.includes('sandbox'))?.code ?? '';
  const body = iframe.replace('https://example.org/loom', `${baseURL}`).repeat(2);
  const course = createServer((_, response) =>
    response.setHeader('content-type', 'text/html').end(body),
  );
  await once(course.listen(0, '127.0.0.1'), 'listening');
  try {
    await page.goto(`http://127.0.0.1:${(course.address() as AddressInfo).port}/`);
    for (const i of [0, 1]) {
      await page.locator('iframe').nth(i).scrollIntoViewIfNeeded();
      await expect(
        page.locator('iframe').nth(i).contentFrame().getByText('Step 1 of'),
      ).toBeVisible();
    }
  } finally {
    course.close();
  }
});

test('an old browser shows which versions Loom needs', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Array.prototype, 'toSorted'));
  await page.goto('/');
  const promised = /It needs (Chrome.*?), or later/.exec(
    readFileSync(join(root, 'README.md'), 'utf8'),
  )![1];
  await expect(page.getByText(`This browser is too old. Loom needs ${promised}`)).toBeVisible();
});

test('the bank fits 1024 by 730', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 730 });
  await openLoom(page, '?bank&host=one&storage=memory');
  const menu = page.locator('main').getByRole('button', { name: /^Accounts/ });
  const drawer = page.getByRole('button', { name: 'Legend' });
  // Compare bounding boxes. Playwright's trial click would scroll until it succeeds, which could mask an overlap.
  const left = await menu.boundingBox();
  const right = await drawer.boundingBox();
  expect.soft(left && left.x + left.width).toBeLessThanOrEqual(right?.x ?? 0);
  await expect(page.getByTestId('clock')).toBeInViewport({ ratio: 0.99 });
});
