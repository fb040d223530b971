// Tests hosting Loom in a folder on a teacher's site: next to other files, across a redeployment, and without a secure
// context.

import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { expect, test as base, type Page } from 'playwright/test';
import { root } from '../src/scripts/project.mjs';
import { complete, waitForPhase } from './support/live-page.ts';

/** `LOOM_DIST` names another build to serve. */
const DIST = process.env['LOOM_DIST'] ?? join(root, 'dist');
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
};
/** A delay that exceeds the service worker's network timeout. */
const SLOW_MS = 5000;

interface Site {
  port: number;
  /** Whether to serve the next build, in which every script and the service worker's cache have new names. */
  deployed: boolean;
  refused: RegExp | null;
  /** If set, every request gets an error page with this status. */
  outage?: number;
}

function fileOf({ deployed }: Site, path: string): string | Buffer | null {
  const isScript = /^assets\/.*\.js$/.test(path);
  if (deployed && isScript && !path.includes('/next-')) return null;
  const file = join(DIST, path.replace('/next-', '/') || 'index.html');
  if (!existsSync(file)) return null;
  if (!deployed || !/\.(?:html|js|json)$/.test(file)) return readFileSync(file);
  return readFileSync(file, 'utf8')
    .replaceAll(/(?<=assets\/|\.\/|[`"])[\w.-]+-[\w-]{8}\.js\b/g, 'next-$&')
    .replaceAll(readFileSync(join(DIST, '.sources'), 'utf8'), '0123456789abcdef');
}

const test = base.extend<{ site: Site }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the fixtures that one needs from this pattern.
  site: async ({}, provide) => {
    const site: Site = { port: 0, deployed: false, refused: null };
    const server = createServer(({ url = '' }, response) => {
      const path = url.replace(/^\/course\/|\?.*/g, '');
      response.setHeader('content-type', TYPES[extname(path) || '.html'] ?? 'text/plain');
      response.setHeader('cache-control', 'no-store');
      if (site.outage !== undefined)
        return void response.writeHead(site.outage, { 'content-type': 'text/html' }).end('Sorry');
      if (path === 'mine.yaml') return void response.end('my lesson');
      if (path === 'slides.bin') response.write('first half, ');
      if (path === 'slides.bin' || path === 'grades.html')
        return void setTimeout(() => response.end('the rest'), SLOW_MS);
      const body = site.refused?.test(path) === true ? null : fileOf(site, path);
      response.writeHead(body === null ? 404 : 200).end(body);
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    site.port = (server.address() as AddressInfo).port;
    await provide(site);
    server.closeAllConnections();
    server.close();
  },
});

test.use({
  serviceWorkers: 'allow',
  // Map `class.test` to the loopback address, to get an origin that is not a secure context.
  launchOptions: async ({ launchOptions }, provide) => {
    const args = ['--host-resolver-rules=MAP class.test 127.0.0.1', '--no-proxy-server'];
    await provide({ ...launchOptions, args: [...(launchOptions.args ?? []), ...args] });
  },
});

const folderOf = ({ port }: Site, host = '127.0.0.1'): string => `http://${host}:${port}/course/`;

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await waitForPhase(page, 'running');
  await page.evaluate(() => window.lab.stop());
}

const waitForServiceWorker = (page: Page) =>
  page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, {
    timeout: 60_000,
  });

async function openLesson(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Course' }).click();
  await page.getByRole('button', { name: /^What survives a power cut/ }).click({ timeout: 30_000 });
  await expect(page.locator('.lesson[data-phase="standing"]')).toBeVisible();
}

test('the site’s other files still load completely after a visit to Loom, even if they are slow', async ({
  page,
  site,
}) => {
  await open(page, folderOf(site));
  await waitForServiceWorker(page);
  const slides = await page.evaluate(async () => (await fetch('slides.bin')).text());
  expect(slides).toBe('first half, the rest');
  await page.goto(`${folderOf(site)}grades.html`);
  await expect(page.locator('body')).toHaveText('the rest');
});

test('the offline copy is served on any server error, and error responses are never cached', async ({
  page,
  site,
}) => {
  await open(page, `${folderOf(site)}?storage=memory&host=one`);
  await waitForServiceWorker(page);
  const files = JSON.parse(readFileSync(join(DIST, 'files.json'), 'utf8')) as string[];
  const kept = ['mine.yaml', ...files.filter((name) => !/\.js$|\.language-/.test(name))];
  const sizes = (names: string[]) =>
    page.evaluate(
      (all) => Promise.all(all.map(async (name) => (await (await fetch(name)).blob()).size)),
      names,
    );
  const before = await sizes(kept);
  site.outage = 200;
  expect(await sizes(['mine.yaml'])).toEqual(before.slice(0, 1));
  for (const status of [403, 404, 429, 500, 503]) {
    site.outage = status;
    expect(await sizes(kept), `status ${status}`).toEqual(before);
  }
  await page.reload();
  await waitForPhase(page, 'running');
  site.outage = 401;
  await page.reload();
  await expect(page.locator('body')).toHaveText('Sorry');
});

for (const [host, refused, words] of [
  ['refuses the bare folder', /^$/, /also when you load the page again/],
  ['lacks a file', /^licenses/, /until you load the page again/],
] as const)
  test(`Loom becomes available offline on a host that ${host}`, async ({ page, site }) => {
    site.refused = refused;
    await open(page, `${folderOf(site)}index.html`);
    await page.getByRole('button', { name: 'Help' }).click();
    await expect(page.getByText(words)).toBeVisible({ timeout: 60_000 });
  });

test('an open tab keeps working when a new service worker activates', async ({ page, site }) => {
  await open(page, folderOf(site));
  await waitForServiceWorker(page);
  // Load the page's background downloads up front. This test later stops the service worker, which would abort any
  // request in flight.
  const files = JSON.parse(readFileSync(join(DIST, 'files.json'), 'utf8')) as string[];
  const scripts = files
    .filter((name) => /^assets\/.*\.js$/.test(name))
    // Skip the language files, which are cached only for users of that language.
    .filter((name) => !name.includes('.language-'))
    .map((name) => `${folderOf(site)}${name}`);
  const parts = scripts.filter((address) => !address.includes('.worker-'));
  await page.evaluate(
    `Promise.all(${JSON.stringify(parts)}.map((part) => import(part))).then(() => null)`,
  );
  site.deployed = true;
  const update = await page.evaluateHandle(async () => {
    const registration = await navigator.serviceWorker.ready;
    const { controller } = navigator.serviceWorker;
    await registration.update();
    return { registration, controller };
  });
  // If the page fetches anything just as the new service worker is installed, Chromium keeps that worker waiting until
  // the old one stops. A worker never stops on its own while a debugger is attached, so the test stops it.
  const devtools = await page.context().newCDPSession(page);
  // Stop only the old worker, because the new one may already be activating.
  const ids: number[] = [];
  devtools.on('ServiceWorker.workerVersionUpdated', ({ versions }) =>
    ids.push(...versions.map(({ versionId }) => Number(versionId))),
  );
  await devtools.send('ServiceWorker.enable');
  await expect.poll(() => new Set(ids).size).toBe(2);
  const hasChanged = async (): Promise<boolean> => {
    if (await update.evaluate(({ registration }) => registration.waiting !== null))
      await devtools.send('ServiceWorker.stopWorker', { versionId: `${Math.min(...ids)}` });
    return update.evaluate(({ controller }) => navigator.serviceWorker.controller !== controller);
  };
  await expect.poll(hasChanged, { timeout: 60_000 }).toBe(true);
  await waitForServiceWorker(page);
  const statuses = await page.evaluate(
    (all) => Promise.all(all.map(async (address) => (await fetch(address)).status)),
    scripts,
  );
  expect(new Set(statuses)).toEqual(new Set([200]));
  await openLesson(page);
  await page.reload();
  await expect.poll(() => page.evaluate(() => caches.keys())).toHaveLength(1);
});

test('a tab whose files were removed reports that Loom was updated', async ({ page, site }) => {
  // Block the offline copy and the lessons, so that the deployment happens before the tab has the lessons' code.
  site.refused = /^(?:service-worker\.js|assets\/lessons-.*)$/;
  await page.goto(`${folderOf(site)}?scene=elect`, { waitUntil: 'load' });
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/could not be loaded/);
  await page.route('**/assets/lessons-*', (route) => {
    site.deployed = true;
    return route.continue();
  });
  await page.reload();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Loom was updated');
  await page.getByRole('button', { name: 'Reload the page' }).click();
  await expect(page.locator('.lesson[data-phase="standing"]')).toBeVisible();
});

test('over plain HTTP, only one of two tabs that load at once owns the cluster', async ({
  page,
  context,
  site,
}) => {
  const address = folderOf(site, 'class.test');
  await open(page, address);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await page.goto('about:blank');
  const tabs = [page, await context.newPage()];
  await Promise.all(tabs.map((tab) => tab.goto(address)));
  const phases = () =>
    Promise.all(tabs.map((tab) => tab.evaluate(() => window.lab?.status().phase.name)));
  await expect.poll(phases).toEqual(expect.arrayContaining(['elsewhere', 'running']));
  const owner = tabs[(await phases()).indexOf('running')] ?? page;
  expect(await complete(owner, 'put a 1')).toMatchObject({ status: 'ok' });
  await owner.reload();
  await waitForPhase(owner, 'running');
  expect(await complete(owner, 'get a')).toMatchObject({ result: { value: '1' } });
});
