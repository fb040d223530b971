// Opens the whole page in Node, for the DOM tests. (testing.md#dom-tests)

import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { compileFunction } from 'node:vm';
import { IDBFactory } from 'fake-indexeddb';
import { onTestFinished } from 'vitest';
import { below, newRng, type Rng } from '../../base/rng.ts';
import type { Size } from '../../ui/components/use-size.ts';
import { PAGE_SCRIPT } from './bundle-page.ts';
import { DomPage, type PageEntry } from './dom-page.ts';
import { fakeWindow, type FakeWindow, type BrowserProfile } from './fake-window.ts';

export interface OpenPageOptions {
  readonly size?: Size;
  /** Defaults to the storage of a user who has reached the workbench. Pass `{}` for a new user. */
  readonly localStorage?: Record<string, string>;
  /** Lets the cluster's time run whenever the page's clock advances. */
  readonly isPlaying?: boolean;
  /** Changes the window before the page starts, as the script and the tags of index.html would. */
  readonly prepare?: (window: FakeWindow['window']) => void;
}

const DESKTOP: Size = { width: 1440, height: 900 };
export const PHONE: Size = { width: 390, height: 760 };

function urlOf(address: string): string {
  const url = new URL(address, 'https://loom.example/');
  url.search += `${url.search === '' ? '' : '&'}host=one`;
  return url.href;
}

/** Opens an address such as `?seed=1` with time stopped. The page closes when the test ends. */
export function openPage(
  address: string,
  {
    size = DESKTOP,
    localStorage = { 'loom.tools': '{"all":true}' },
    isPlaying = false,
    prepare,
  }: OpenPageOptions = {},
): Promise<DomPage> {
  const clock = JSON.stringify({ playing: isPlaying });
  const sessionStorage = { 'loom.clock': clock, 'loom.traffic-clock': clock };
  return load(
    urlOf(address),
    size,
    { localStorage, sessionStorage, indexedDB: new IDBFactory() },
    prepare,
  );
}

/** Closes the page, and reopens its URL with everything that it stored. */
export const reload = (page: DomPage): Promise<DomPage> => reopen(page, null);

/** Enters another address in the page's tab, which keeps everything that the page stored. */
export const enterAddress = (page: DomPage, address: string): Promise<DomPage> =>
  reopen(page, urlOf(address));

async function reopen(page: DomPage, url: string | null): Promise<DomPage> {
  const { window } = page;
  window.dispatchEvent(new window.Event('pagehide'));
  await page.settle();
  const href = url ?? window.location.href;
  const profile: BrowserProfile = {
    localStorage: Object.fromEntries(Object.entries(window.localStorage)),
    sessionStorage: Object.fromEntries(Object.entries(window.sessionStorage)),
    indexedDB: window.indexedDB,
    historyState: url === null ? window.history.state : null,
  };
  await page.close();
  return load(href, { width: window.innerWidth, height: window.innerHeight }, profile);
}

async function load(
  url: string,
  size: Size,
  profile: BrowserProfile,
  prepare?: OpenPageOptions['prepare'],
): Promise<DomPage> {
  const fake = fakeWindow(url, size, profile);
  seedCrypto(fake.window);
  prepare?.(fake.window);
  const entry = runScript(fake.window);
  const page = new DomPage(fake, entry);
  onTestFinished(() => page.close());
  await entry.boot();
  await setImmediate();
  await page.settle();
  return page;
}

let rng: Rng | undefined;

/**
 * Seeds `crypto`, so that randomly chosen cluster seeds are reproducible. A test's pages share one stream, so their ids
 * differ.
 */
function seedCrypto(window: FakeWindow['window']): void {
  const stream = (rng ??= newRng(1, 'page'));
  onTestFinished(() => (rng = undefined));
  const getRandomValues = (words: Uint32Array): Uint32Array =>
    words.map(() => below(stream, 2 ** 32));
  Object.assign(window, { crypto: { getRandomValues } });
}

let script: { names: string[]; run: ReturnType<typeof compileFunction> } | undefined;

/** Runs the page's bundle. The window's globals are passed as arguments, so that the page and the test share built-in classes. */
function runScript(window: FakeWindow['window']): PageEntry {
  if (script === undefined) {
    const names = Object.getOwnPropertyNames(window).filter(
      (name) => Reflect.get(window, name) !== Reflect.get(globalThis, name) || name === 'indexedDB',
    );
    const code = `${readFileSync(PAGE_SCRIPT, 'utf8')}\nreturn entry;`;
    script = { names, run: compileFunction(code, names, { filename: PAGE_SCRIPT }) };
  }
  return script.run(...script.names.map((name) => Reflect.get(window, name))) as PageEntry;
}
