// Simulates several browser tabs in one Node process. They share fake-indexeddb, a lock manager and broadcast channels. A
// tab can be busy, which delays messages from other tabs, and it can be closed abruptly, which releases whatever it
// holds.

import { AsyncLocalStorage } from 'node:async_hooks';
import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { vi } from 'vitest';
import { browserLocks, type Locks } from '../../../browser/storage/locks.ts';
import { fakeLocks } from './fake-locks.ts';

const current = new AsyncLocalStorage<FakeTab>();

/** Starts a browser with empty storage, and returns a function that opens a tab. Undo it with `vi.unstubAllGlobals`. */
export function fakeBrowser({ webLocks }: { readonly webLocks: boolean }): () => FakeTab {
  vi.stubGlobal('navigator', { locks: webLocks ? fakeLocks() : undefined });
  vi.stubGlobal('indexedDB', databasesOfTabs());
  vi.stubGlobal('BroadcastChannel', channelsOfTabs());
  return () => new FakeTab(browserLocks());
}

export class FakeTab {
  readonly locks: Locks;
  closed = false;
  /** The messages that the tab has not received yet, or null if it is not busy. */
  #unheard: (() => void)[] | null = null;
  readonly #releases: (() => void)[] = [];

  constructor(locks: Locks) {
    const hold: Locks['hold'] = async (name, signal) => {
      const release = await locks.hold(name, signal);
      this.onClose(release);
      return release;
    };
    this.locks = { ...locks, hold };
  }

  /** Runs `work`, and everything that it starts, in this tab. */
  run<T>(work: () => T): T {
    return current.run(this, work);
  }

  /** Holds back messages from other tabs until `wake` is called. */
  stall(): void {
    this.#unheard ??= [];
  }

  wake(): void {
    const unheard = this.#unheard ?? [];
    this.#unheard = null;
    for (const listener of unheard) this.hear(listener);
  }

  /** Runs a message listener in this tab, or queues it if the tab is busy. */
  hear(listener: () => void): void {
    if (this.#unheard !== null) this.#unheard.push(listener);
    else if (!this.closed) this.run(listener);
  }

  onClose(release: () => void): void {
    if (this.closed) release();
    else this.#releases.push(release);
  }

  close(): void {
    this.closed = true;
    for (const release of this.#releases.splice(0)) release();
  }
}

function databasesOfTabs(): IDBFactory {
  const factory = new IDBFactory();
  const open = factory.open.bind(factory);
  const remove = factory.deleteDatabase.bind(factory);
  // A closed tab's requests are never answered.
  factory.deleteDatabase = (name) =>
    current.getStore()?.closed === true ? new IDBOpenDBRequest() : remove(name);
  factory.open = (name, version) => {
    const tab = current.getStore();
    if (tab?.closed === true) return new IDBOpenDBRequest();
    const request = open(name, version);
    if (tab !== undefined) request.addEventListener('success', () => adopt(request.result, tab));
    return request;
  };
  return factory;
}

function adopt(database: IDBDatabase, tab: FakeTab): void {
  tab.onClose(() => database.close());
  const listen = database.addEventListener.bind(database);
  database.addEventListener = (type: string, listener: unknown) =>
    listen(type, (event) => tab.hear(() => (listener as EventListener)(event)));
}

function channelsOfTabs(): new () => EventTarget {
  const open = new Map<EventTarget, FakeTab | undefined>();
  return class extends EventTarget {
    constructor() {
      super();
      open.set(this, current.getStore());
    }

    postMessage(data: unknown): void {
      if (open.get(this)?.closed === true) return;
      for (const [channel, tab] of open) {
        const tell = () =>
          open.has(channel) && channel.dispatchEvent(new MessageEvent('message', { data }));
        if (channel !== this) setImmediate(() => tab?.hear(tell));
      }
    }

    close(): void {
      open.delete(this);
    }
  };
}
