// After the first picture the rest of the page is loaded too, so that any lesson works without a network. A service worker keeps
// it for later visits. Browsers have one over https and on localhost only; elsewhere it holds until the page is loaded again.

import { create } from 'zustand';
import { fetchTheRest } from '../kit/later.ts';
import { ownFiles } from './updates.ts';

interface Offline {
  /** What works without a network. */
  readonly works: 'not-yet' | 'until-reload' | 'always';
  /** The browser says that there is no network. */
  readonly gone: boolean;
}

export const useOffline = create<Offline>()(() => ({ works: 'not-yet', gone: false }));

/** Files are downloaded at once, because a deployment may remove them. Running them waits, so that the first clicks are quick. */
const LATER_MS = 3000;
const KEEP_MS = 12_000;

export function keepPage(): void {
  for (const type of ['online', 'offline'])
    addEventListener(type, () => useOffline.setState({ gone: !navigator.onLine }));
  setTimeout(() => void fetchTheRest(), LATER_MS);
  if (import.meta.env.PROD) void keep();
}

async function keep(): Promise<void> {
  const later = new Promise((resolve) => setTimeout(resolve, KEEP_MS));
  if (isSecureContext && (await hasServiceWorker()))
    return useOffline.setState({ works: 'always' });
  try {
    // Importing the files of another build would start a second Loom in this page.
    const parts = await ownFiles();
    if (parts === null) return;
    if (!isSecureContext) for (const part of parts.filter(isProgram)) preload(part);
    await later;
    await loadRest(parts);
    useOffline.setState({ works: 'until-reload' });
  } catch {
    // The network went before all was there. The next visit tries again.
  }
}

/** A worker's script is for workers alone. */
const isProgram = (part: string): boolean => /(?<!\.worker-[\w-]+)\.js$/.test(part);

function preload(href: string): void {
  const link = document.createElement('link');
  document.head.append(Object.assign(link, { rel: 'modulepreload', href }));
}

/** Every part of the program, under the address at which the page will ask for it. */
async function loadRest(parts: readonly string[]): Promise<void> {
  const styles = parts.filter((part) => part.endsWith('.css'));
  const programs = parts.filter(isProgram);
  await Promise.all([
    ...styles.map(loadStyle),
    ...programs.map((part) => import(/* @vite-ignore */ part) as Promise<unknown>),
    ...[...document.fonts].map((font) => font.load()),
  ]);
}

function loadStyle(href: string): Promise<void> | undefined {
  if ([...document.styleSheets].some((sheet) => sheet.href === href)) return undefined;
  const link = document.createElement('link');
  Object.assign(link, { rel: 'stylesheet', href });
  return new Promise((loaded, failed) => {
    link.addEventListener('load', () => loaded());
    link.addEventListener('error', () => failed(new Error(href)));
    document.head.append(link);
  });
}

/** Whether a service worker has this build's files. */
async function hasServiceWorker(): Promise<boolean> {
  const isKept = async () => (await caches.match(import.meta.url, ANY)) !== undefined;
  try {
    const registered = await navigator.serviceWorker.register('./service-worker.js');
    // A browser that forbids service workers may answer nothing at all.
    if ((registered as ServiceWorkerRegistration | undefined) === undefined) return false;
    if (registered.installing === null && !(await isKept())) await registered.update();
    await settled(registered.installing ?? registered.waiting);
    registered.active?.postMessage(__BUILD_ID__);
    return registered.active !== null && (await isKept());
  } catch {
    return false;
  }
}

const ANY = { ignoreVary: true };

/** Resolves once the worker is active or has failed. `serviceWorker.ready` would wait forever after a failure. */
function settled(worker: ServiceWorker | null): Promise<void> {
  return new Promise((resolve) => {
    const look = (): void => {
      if (worker === null || ['activated', 'redundant'].includes(worker.state)) resolve();
    };
    worker?.addEventListener('statechange', look);
    look();
  });
}
