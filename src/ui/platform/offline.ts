// Makes Loom work offline by loading the rest of the app after the first screen. A service worker caches it for later
// visits. Service workers need https or localhost, so elsewhere Loom works offline only until a reload.

import { create } from 'zustand';
import {
  ENGLISH_CODE,
  languageCode,
  type LanguageMessage,
} from '../../browser/protocol/languages.ts';
import { singleFile } from '../../browser/protocol/single-file.ts';
import { onLanguageChange } from '../../language/translate.ts';
import { ownFiles } from './updates.ts';
import { download } from '../../browser/protocol/downloads.ts';
import { wallClock } from '../clock/wall-clock.ts';

interface Offline {
  /** How long Loom keeps working without a network. */
  readonly works: 'not-yet' | 'until-reload' | 'always';
  /** Whether the browser reports being offline. */
  readonly isOffline: boolean;
}

export const useOffline = create<Offline>()(() => ({ works: 'not-yet', isOffline: false }));

/** Without a service worker, how long to wait before loading all the remaining files. */
const LOAD_ALL_DELAY_MS = 12_000;

export function cacheForOffline(): void {
  for (const type of ['online', 'offline'])
    addEventListener(type, () => useOffline.setState({ isOffline: !navigator.onLine }));
  const isServed = import.meta.env.PROD && singleFile() === undefined;
  const isCached = isServed && isSecureContext ? hasServiceWorker() : Promise.resolve(false);
  if (singleFile() !== undefined) useOffline.setState({ works: 'always' });
  else if (isServed) void cacheFiles(isCached);
}

async function cacheFiles(isCached: Promise<boolean>): Promise<void> {
  const delay = new Promise<void>((resolve) => wallClock.after(LOAD_ALL_DELAY_MS, resolve));
  if (await isCached) {
    onLanguageChange(() => void cacheLanguage());
    await cacheLanguage();
    return useOffline.setState({ works: 'always' });
  }
  try {
    // Stop if the server now has another build, because importing its files would start a second Loom in this page.
    const files = await ownFiles();
    if (files === null) return;
    if (!isSecureContext) await download(files.filter(isPageScript));
    await delay;
    await loadRest(files);
    useOffline.setState({ works: 'until-reload' });
  } catch {
    // The network was lost before everything loaded. The next page load tries again.
  }
}

/** The service worker caches a language only on request. */
async function cacheLanguage(): Promise<void> {
  const language = languageCode();
  if (language === ENGLISH_CODE) return;
  const { active } = await navigator.serviceWorker.ready;
  active?.postMessage({ language } satisfies LanguageMessage);
}

/** Excludes worker scripts, which only workers load, and translations, which are loaded only when chosen. */
const isPageScript = (part: string): boolean => /(?<!\.(?:worker|language)-[\w-]+)\.js$/.test(part);

/** Loads every part of the app from the URL at which the page will request it. */
async function loadRest(parts: readonly string[]): Promise<void> {
  const scripts = parts.filter(isPageScript);
  await download(scripts);
  await Promise.all([
    ...scripts.map((part) => import(/* @vite-ignore */ part) as Promise<unknown>),
    ...[...document.fonts].map((font) => font.load()),
    // Help's pictures can only be preloaded into the browser's cache.
    ...parts
      .filter((part) => part.endsWith('.webp'))
      .map(async (part) => (await fetch(part)).blob()),
  ]);
}

/** Whether a service worker has this build's files. */
async function hasServiceWorker(): Promise<boolean> {
  const isCached = async () => (await caches.match(import.meta.url, IGNORE_VARY)) !== undefined;
  try {
    const registered = await navigator.serviceWorker.register('./service-worker.js');
    // A browser that forbids service workers may resolve with undefined.
    if ((registered as ServiceWorkerRegistration | undefined) === undefined) return false;
    if (registered.installing === null && !(await isCached())) await registered.update();
    await endOfInstall(registered.installing ?? registered.waiting);
    registered.active?.postMessage(__BUILD_ID__);
    return registered.active !== null && (await isCached());
  } catch {
    return false;
  }
}

const IGNORE_VARY = { ignoreVary: true };

/** Resolves once the worker is active or has failed. `serviceWorker.ready` would wait forever after a failure. */
function endOfInstall(worker: ServiceWorker | null): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (worker === null || ['activated', 'redundant'].includes(worker.state)) resolve();
    };
    worker?.addEventListener('statechange', check);
    check();
  });
}
