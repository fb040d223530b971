// The Playwright `test` fixture for page tests. Each worker reuses one browser tab, because a tab that has already
// compiled Loom opens it in about half the time. Every test still reloads the page with empty storage. A reused tab draws
// fewer frames. It also skips the fetch before each import, so it cannot recover from a failed download. Use `freshTest`
// only to count frames, to use other origins, or to test the network, as failed-parts.spec.ts does. The page saves its
// offline copy only in a `freshTest` that allows service workers.

import {
  test as base,
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type CDPSession,
  type Page,
} from 'playwright/test';
import { PLAIN_REQUESTS, skipTrialDownloads } from './compiled-scripts.ts';
import { drawFewerFrames } from './fewer-frames.ts';
import { BLANK } from './live-page.ts';
import { slowDownImports } from './slow-imports.ts';

export { devices, expect, type Frame, type Locator, type Page } from 'playwright/test';

/** These calls change a tab permanently, so a tab that used one is closed when the test ends. */
const PERMANENT = ['addInitScript', 'route', 'exposeBinding', 'exposeFunction'];
const PERMANENT_IN_CONTEXT = [...PERMANENT, 'newCDPSession', 'grantPermissions', 'setOffline'];

/** Keeps the page from saving its offline copy, which would download all of Loom in every test. */
export const loadOnDemand = (): void => void (window.loomOnDemand = true);

interface Tab {
  readonly context: BrowserContext;
  readonly page: Page;
  readonly devtools: CDPSession;
  reusable: boolean;
}

async function openTab(browser: Browser): Promise<Tab> {
  const storageState = { cookies: [], origins: [] };
  const context = await browser.newContext({ ...PLAIN_REQUESTS, storageState });
  await context.addInitScript(skipTrialDownloads);
  await context.addInitScript(drawFewerFrames);
  await context.addInitScript(loadOnDemand);
  await slowDownImports(context);
  const page = await context.newPage();
  await page.goto(BLANK);
  const tab = { context, page, devtools: await context.newCDPSession(page), reusable: true };
  const watch = (target: object, methods: readonly string[]) => {
    for (const name of methods) {
      const method = Reflect.get(target, name) as (...args: unknown[]) => unknown;
      Reflect.set(target, name, (...args: unknown[]) => {
        tab.reusable = false;
        return method.apply(target, args);
      });
    }
  };
  watch(page, PERMANENT);
  watch(context, PERMANENT_IN_CONTEXT);
  return tab;
}

/** Shuts Loom down and clears everything that the test did, except for the browser's caches. */
async function clearTab({ context, page, devtools }: Tab): Promise<void> {
  for (const other of context.pages()) if (other !== page) await other.close();
  for (const event of ['console', 'pageerror', 'dialog', 'request', 'response'])
    page.removeAllListeners(event);
  await page.goto(BLANK);
  const { origin } = new URL(page.url());
  await Promise.all([
    devtools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb' }),
    // Reset the history, because Chromium caps it at 50 entries and some tests count new entries.
    devtools.send('Page.resetNavigationHistory'),
    page.emulateMedia({ media: null, colorScheme: 'light', reducedMotion: 'no-preference' }),
    page.mouse.move(-1, -1),
  ]);
}

async function prepareTab(
  { page }: Tab,
  { viewport, storageState }: Pick<BrowserContextOptions, 'viewport' | 'storageState'>,
): Promise<void> {
  if (typeof storageState === 'string') throw new Error('Give storageState as an object.');
  if (viewport) await page.setViewportSize(viewport);
  await page.evaluate(
    (items) => {
      sessionStorage.clear();
      localStorage.clear();
      for (const { name, value } of items) localStorage.setItem(name, value);
    },
    storageState?.origins.flatMap((origin) => origin.localStorage) ?? [],
  );
}

/** A fixture that gives each test a new browser context, like Playwright's `test`, but shares the worker and browser. */
export const freshTest = base.extend<{ fewerFrames: boolean }, { tabs: Map<string, Tab> }>({
  fewerFrames: [false, { option: true }],
  context: async ({ context, serviceWorkers, fewerFrames }, give) => {
    if (fewerFrames) await context.addInitScript(drawFewerFrames);
    // Only the offline tests allow service workers, so the others need no offline copy.
    if (serviceWorkers !== 'allow') await context.addInitScript(loadOnDemand);
    await slowDownImports(context);
    await give(context);
  },
  tabs: [
    async ({ browser }, give) => {
      await give(new Map());
      for (const context of browser.contexts()) await context.close();
    },
    { scope: 'worker' },
  ],
});

export const test = freshTest.extend<{ tab: Tab }>({
  tab: async (
    { browser, tabs, viewport, storageState, userAgent, hasTouch, isMobile, deviceScaleFactor },
    give,
    info,
  ) => {
    // A context cannot switch devices, so each device gets its own tab.
    const device = JSON.stringify([userAgent, hasTouch, isMobile, deviceScaleFactor]);
    const tab = tabs.get(device) ?? (await openTab(browser));
    tabs.delete(device);
    await prepareTab(tab, { viewport, ...(storageState && { storageState }) });
    await give(tab);
    if (!tab.reusable || tab.page.isClosed() || info.status !== 'passed')
      return tab.context.close();
    await clearTab(tab);
    tabs.set(device, tab);
  },
  context: ({ tab }, give) => give(tab.context),
  page: ({ tab }, give) => give(tab.page),
});
