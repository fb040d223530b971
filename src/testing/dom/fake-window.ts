// Creates a window for the DOM tests: happy-dom, plus fakes for the browser APIs that it lacks.

import { resolveObjectURL } from 'node:buffer';
import * as databases from 'fake-indexeddb';
import { GlobalWindow } from 'happy-dom';
import type { Size } from '../../ui/components/use-size.ts';
import { fakeLocks } from '../harness/fakes/fake-locks.ts';
import { addMissingFeatures } from './missing-features.ts';

/** The browser state that survives a reload. */
export interface BrowserProfile {
  readonly localStorage: Record<string, string>;
  readonly sessionStorage: Record<string, string>;
  readonly indexedDB: IDBFactory;
  readonly historyState?: unknown;
}

export interface FakeWindow {
  readonly window: Window & typeof globalThis;
  /** The files that the page has saved, oldest first. */
  readonly downloads: File[];
  /** The file inputs whose chooser has been opened, oldest first. */
  readonly choosers: HTMLInputElement[];
  /** The page's uncaught errors. */
  readonly errors: unknown[];
  close(): Promise<void>;
}

/** Use Node's versions of these classes, because happy-dom's cannot be streamed or posted to a message port. */
const FROM_NODE = { Blob, File, Response, URL, MessagePort, DOMException, structuredClone };

export function fakeWindow(url: string, size: Size, profile: BrowserProfile): FakeWindow {
  const happy = new GlobalWindow({
    url,
    ...size,
    settings: {
      device: { prefersReducedMotion: 'reduce' },
      navigation: { disableChildFrameNavigation: true, disableChildPageNavigation: true },
    },
  });
  const window = happy as unknown as FakeWindow['window'];
  const ports: (MessagePort | BroadcastChannel)[] = [];
  const fake: FakeWindow = {
    window,
    downloads: [],
    choosers: [],
    errors: [],
    async close() {
      for (const port of ports) port.close();
      // Closing takes the document apart, and React would fail if it then rendered once more, as it does for a lost focus.
      window.document.getElementById('root')?.remove();
      await happy.happyDOM.close();
    },
  };
  const { default: _shared, ...databaseClasses } = databases;
  Object.assign(window, FROM_NODE, databaseClasses, {
    indexedDB: profile.indexedDB,
    globalThis: window,
    loomOnDemand: true,
    reportError: (error: unknown) => fake.errors.push(error),
    requestIdleCallback: (run: () => void) => window.setTimeout(run),
    fetch: () => Promise.reject(new TypeError('A DOM test has no network.')),
    BroadcastChannel: class extends BroadcastChannel {
      constructor(name: string) {
        super(name);
        ports.push(this);
      }
    },
    MessageChannel: class extends MessageChannel {
      constructor() {
        super();
        ports.push(this.port1);
      }
    },
  });
  window.addEventListener('error', ({ error }) => fake.errors.push(error));
  for (const storage of ['localStorage', 'sessionStorage'] as const)
    for (const [key, text] of Object.entries(profile[storage])) window[storage].setItem(key, text);
  window.history.replaceState(profile.historyState ?? null, '');
  Object.defineProperty(window.navigator, 'locks', { value: fakeLocks() });
  addMissingFeatures(window);
  catchFileDialogs(fake);
  window.document.body.innerHTML = '<div id="root"></div>';
  return fake;
}

/**
 * Intercepts downloads and file choosers. It hooks `createElement`, because the page clicks elements that may never be
 * added to the document.
 */
function catchFileDialogs({ window: { document }, downloads, choosers }: FakeWindow): void {
  const createElement = document.createElement.bind(document);
  const onClick = (event: Event): void => {
    const element = event.currentTarget as HTMLAnchorElement & HTMLInputElement;
    if (element.type === 'file') choosers.push(element);
    const blob = element.download ? resolveObjectURL(element.href) : undefined;
    if (blob === undefined) return;
    event.preventDefault();
    downloads.push(new File([blob as Blob], element.download, { type: blob.type }));
  };
  document.createElement = (tag: string) => {
    const element = createElement(tag);
    if (tag === 'a' || tag === 'input') element.addEventListener('click', onClick);
    return element;
  };
}
