// Tests the page that mirrors a playground (Loom's server for real TiKV clients) while a program sends it gRPC requests.

import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, freshTest as test, type Page } from './support/test.ts';
import { servePage } from '../src/cli/playground/page-server.ts';
import type { GrpcTestClient } from '../src/testing/playground/grpc-test-client.ts';
import { testPlayground } from '../src/testing/playground/test-playground.ts';
import { chooseWith, dropOn } from './support/files.ts';
import { openLoom } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import {
  fromBar,
  fromClusterMenu,
  fromShareMenu,
  showView,
  sidePanel,
  noticeBar,
} from './support/bench.ts';
import { press } from './support/gestures.ts';

test.use({ fewerFrames: true });

// Define the build id, because the playground runs from source here and only a real build sets it.
Object.assign(globalThis, { __BUILD_ID__: 'test' });

test.use({ storageState: { cookies: [], origins: [] } });

/** Target the card's disc, because a click in its middle would select a key instead. */
const LEADER = '.replica-card[data-mark="leader"] .role-disc';

const hashOf = (page: Page): Promise<string> => page.evaluate(() => window.lab.hash());

/** A headless browser never hides a tab, so simulate the visibility change. */
const setHidden = (page: Page, isHidden: boolean): Promise<void> =>
  page.evaluate(
    (value) => {
      Object.defineProperty(document, 'visibilityState', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    },
    isHidden ? 'hidden' : 'visible',
  );

/** Writes to the store that PD routes the key to, retrying as a client library would. */
const writerOf =
  (client: GrpcTestClient) =>
  (key: string, value = 'v'): Promise<void> =>
    expect(async () => {
      const route = await client.route('raw', key);
      await client.store(route, 'RawPut', { key, value });
      expect((await client.store(route, 'RawGet', { key })).value).toBe(value);
    }).toPass({ intervals: [200] });

const CALL = '.calls [aria-level="1"]:has([data-result])';

const callsOn = (page: Page): Promise<string[]> => page.locator(CALL).allTextContents();

/** Locates a call's row in the list, excluding the nested rows for its requests. */
const callRow = (page: Page, words: string) => page.locator(CALL, { hasText: words });

/** Returns random text, which stays too large for a link even after compression. */
const randomText = (characters: number): string => randomBytes(characters / 2).toString('hex');

test('a program keeps running while tabs kill its leader, are hidden, view the past, and save the run', async ({
  page,
  browser,
}) => {
  const { playground, client, close, segments } = await testPlayground();
  const server = await servePage({ host: '127.0.0.1', port: 0, playground });
  const put = writerOf(client);
  try {
    await page.goto(server.address);
    await expect(page.getByText('Waiting for a program…')).toBeVisible();
    await put('before');
    await expect(page.getByText('Your program is connected')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Real speed' })).toBeVisible();

    await fromBar(page.locator(LEADER), 'Kill');
    await expect(page.getByRole('treeitem', { name: /was killed/ })).toBeVisible();
    expect(Object.values(playground.lab.world.nodes).map(({ status }) => status)).toContain('down');
    await showView(page, 'Keys');
    await expect(page.locator('.keys-row[data-key="before"]')).toBeVisible();
    await showView(page, 'Calls');
    await put('after');

    await setHidden(page, true);
    for (let i = 0; i < 10; i++) await put(`hidden${i}`);
    expect(await page.evaluate(() => window.lab.now())).toBeLessThan(playground.lab.now());
    await setHidden(page, false);
    await expect(page.getByRole('treeitem', { name: /put hidden9/ })).toBeVisible();

    // Use a short window. Selecting a call shows a notice that shrinks the list, and the call must stay in view.
    await page.setViewportSize({ width: 1366, height: 660 });
    await page
      .getByRole('treeitem', { name: /put hidden9/ })
      .first()
      .click();
    await expect(page.getByText('You are looking at the past.').first()).toBeVisible();
    await expect(page.getByRole('treeitem', { selected: true })).toBeInViewport({ ratio: 0.9 });
    await page.getByRole('button', { name: 'Back to live' }).click();

    await page.getByRole('searchbox').fill('before');
    await expect(page.getByRole('treeitem', { name: /hidden9/ })).toHaveCount(0);
    await page
      .getByRole('treeitem', { name: /put before/ })
      .first()
      .focus();
    for (const key of ['ArrowRight', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    // Accept either request. A Region lookup is grouped with the put only if the put follows within 200 ms, and a busy
    // machine can take longer.
    const firstRequest = page.getByRole('treeitem', { selected: true, level: 2 });
    await expect(firstRequest).toContainText(/GetRegion|RawPut/);
    await expect(page.getByText('The cluster keeps running.').first()).toBeVisible();
    await put('meanwhile');
    expect(await axeFindings(page)).toEqual([]);
    await page.getByRole('button', { name: 'Back to live' }).click();

    await press(page, 'Space');
    await expect(
      page.getByText('Your program may time out while time is paused.').first(),
    ).toBeVisible();
    const hash = playground.lab.hash();
    await expect.poll(() => hashOf(page)).toBe(hash);
    const saving = page.waitForEvent('download');
    await fromShareMenu(page, 'Save the recording');
    const file = readFileSync(await (await saving).path(), 'utf8');
    expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);

    const phone = await browser.newPage({ viewport: { width: 390, height: 844 }, hasTouch: true });
    await phone.goto(server.address);
    await phone.getByRole('treeitem', { name: /put meanwhile/ }).tap();
    await expect(sidePanel(phone).getByText(/^One put/)).toBeInViewport({ ratio: 1 });
    await expect(phone.getByRole('treeitem', { selected: true })).toBeInViewport();
    await expect.poll(() => hashOf(phone)).toBe(hash);
    await phone.close();

    await server.close();
    await expect(page.getByText('The connection to the playground has ended.')).toBeVisible();

    await openLoom(page, '?playground');
    await expect(page.getByText('A browser tab can’t accept connections.').first()).toBeVisible();
    await page.evaluate(() => window.lab.stop());
    expect(await page.evaluate((text) => window.lab.import(text), file)).toEqual({ ok: true });
    expect(await hashOf(page)).toBe(hash);
    await expect(page.getByRole('treeitem', { name: /put meanwhile/ })).toBeVisible();
  } finally {
    await server.close();
    await close();
  }
  expect(segments.map(({ problem }) => problem)).toEqual([null]);
});

test('without a playground, a short run opens from its link and a long one from its file', async ({
  context,
  page,
  browser,
}, info) => {
  const { playground, client, close } = await testPlayground();
  const server = await servePage({ host: '127.0.0.1', port: 0, playground });
  const put = writerOf(client);
  const file = info.outputPath('run.loom.json');
  /** Pauses the playground once the page lists the read of this key, and returns what the page then shows. */
  const pauseAfter = async (key: string) => {
    await expect(callRow(page, `get ${key}`).locator('[data-result="ok"]')).toBeVisible();
    await press(page, 'Space');
    await expect(page.getByRole('heading', { name: /^Paused at/ })).toBeVisible();
    const hash = playground.lab.hash();
    await expect.poll(() => hashOf(page)).toBe(hash);
    return { hash, calls: await callsOn(page) };
  };
  const share = () => fromShareMenu(page, 'Copy link');
  let link = '';
  let short = { hash: '', calls: [''] };
  let long = { hash: '', calls: [''] };
  try {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.goto(server.address);
    for (const key of ['ann', 'bob']) await put(key);
    short = await pauseAfter('bob');
    expect(short.calls).toHaveLength(4);
    await share();
    await expect(noticeBar(page)).toContainText(/Copied a link .*ends with the playground\./);
    link = new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;

    await press(page, 'Space');
    await put('large', randomText(40_000));
    long = await pauseAfter('large');
    await share();
    const dialog = page.getByRole('dialog', { name: 'Too long for a link' });
    await expect(dialog).toContainText('Save the recording as a file and send that.');
    const saving = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Save the recording' }).click();
    await (await saving).saveAs(file);
  } finally {
    await server.close();
    await close();
  }
  await page.close();

  const other = await browser.newPage();
  const shows = async ({ hash, calls }: typeof short): Promise<void> => {
    await expect.poll(() => callsOn(other)).toEqual(calls);
    expect(await hashOf(other)).toBe(hash);
  };
  await openLoom(other, link);
  await shows(short);
  const ending = other.getByText('The recording ends here.');
  await expect(ending).toBeVisible();
  // Opening a file also stops time.
  await press(other, 'Space');
  await expect(ending).toBeHidden();
  await fromClusterMenu(other, 'All clusters and recordings');
  await chooseWith(other, other.getByRole('button', { name: /^Open a recording/ }), file);
  await expect(ending).toBeVisible();
  await shows(long);
  // A saved playground run always opens on its list of calls, whichever view or screen was open before.
  await showView(other, 'Keys');
  await other.goto(`/${link}`);
  await shows(short);
  await other.getByRole('button', { name: 'Loom' }).click();
  await dropOn(other, other.getByRole('button', { name: 'Workbench' }), [file]);
  await shows(long);
  await other.close();
});

test('a rollover reaches a live tab, a tab viewing the past, and a tab opened afterward', async ({
  context,
  page,
}) => {
  const { playground, client, close, segments } = await testPlayground({ segmentSize: 20_000 });
  const server = await servePage({ host: '127.0.0.1', port: 0, playground });
  const put = writerOf(client);
  const rowOf = (tab: Page, key: string) => callRow(tab, `put ${key}`);
  const rolledOver = (tab: Page) => tab.getByText('so a new segment began');
  try {
    const past = await context.newPage();
    const late = await context.newPage();
    for (const tab of [page, past]) await tab.goto(server.address);
    await put('before');
    await expect(rowOf(page, 'before')).toBeVisible();
    await rowOf(past, 'before').click();
    await expect(past.getByRole('heading', { name: /^You’re viewing/ })).toBeVisible();
    const shownAt = past.locator('.program-time');
    const moment = await shownAt.textContent();

    await put('filler', 'x'.repeat(20_000));
    await expect.poll(() => segments.length).toBe(1);
    await put('after');
    await expect(rolledOver(page)).toBeVisible();
    await expect(rowOf(page, 'after')).toBeVisible();
    await expect(rowOf(page, 'before')).toHaveCount(0);
    await late.goto(server.address);
    await expect(rowOf(late, 'after')).toBeVisible();
    await expect(rolledOver(late)).toHaveCount(0);

    await expect(rowOf(past, 'before')).toHaveAttribute('aria-selected', 'true');
    await expect(shownAt).toHaveText(moment ?? '');
    await past.getByRole('button', { name: 'Back to live' }).click();
    await expect(rolledOver(past)).toBeVisible();
    await rowOf(past, 'after').click();
    await expect(past.getByRole('heading', { name: /^You’re viewing/ })).toBeVisible();
    await past.getByRole('button', { name: 'Back to live' }).click();

    await fromBar(page.locator(LEADER), 'Kill');
    await expect(late.getByRole('treeitem', { name: /was killed/ })).toBeVisible();
    await press(late, 'Space');
    await expect(late.getByRole('heading', { name: /^Paused at/ })).toBeVisible();
    for (const tab of [page, past, late])
      await expect.poll(() => hashOf(tab)).toBe(playground.lab.hash());
  } finally {
    await server.close();
    await close();
  }
  expect(segments.map(({ problem }) => problem)).toEqual([null, null]);
});
