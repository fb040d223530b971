// Simulates tabs that share localStorage as in a multi-process browser: each reads its own copy, and writes propagate
// with a delay that the test controls. Undo it with `vi.unstubAllGlobals`.

import { vi } from 'vitest';
import { pageGlobals } from './page-globals.ts';

interface Write {
  readonly from: object;
  readonly key: string;
  readonly text: string | null;
}

type StorageListener = (event: { key: string | null; newValue: string | null }) => void;

export class StaleBrowser<Page> {
  readonly disk = new Map<string, string>();
  readonly tabs: StaleTab<Page>[] = [];
  /** The most characters that localStorage holds. */
  quota = Infinity;
  /** Imports the page's modules. Each tab gets its own instances. */
  readonly loadPage: () => Promise<Page>;

  constructor(loadPage: () => Promise<Page>) {
    this.loadPage = loadPage;
  }

  newTab(): StaleTab<Page> {
    const tab = new StaleTab(this);
    this.tabs.push(tab);
    return tab;
  }

  /** Delivers every write to every tab. */
  settle(): void {
    const isBusy = (tab: StaleTab<Page>): boolean => tab.isBusy;
    for (let round = 0; this.tabs.some(isBusy); round++) {
      if (round > 5000) throw new Error('The tabs keep answering each other.');
      for (const tab of this.tabs) tab.send();
      for (const tab of this.tabs) tab.receive();
    }
  }
}

export class StaleTab<Page> {
  page!: Page;
  readonly copy: Record<string, string> = Object.create({
    getItem: (key: string) => this.copy[key] ?? null,
    setItem: (key: string, text: string) => this.#write(key, text),
    removeItem: (key: string) => this.#write(key, null),
  });
  /** The tab's writes that have not reached the disk, and those that the disk has not confirmed yet. */
  readonly outgoing: Write[] = [];
  readonly unconfirmed: Write[] = [];
  readonly incoming: Write[] = [];
  /** Further globals that only this tab has. They survive a reload. */
  readonly globals: Record<string, unknown> = { sessionStorage: pageGlobals()['localStorage'] };
  readonly #browser: StaleBrowser<Page>;
  #listeners: StorageListener[] = [];
  #lateEvents: string[] = [];

  constructor(browser: StaleBrowser<Page>) {
    this.#browser = browser;
  }

  get isBusy(): boolean {
    return this.outgoing.length + this.incoming.length + this.#lateEvents.length > 0;
  }

  /** Loads or reloads the page, from what has reached the disk. */
  async load(): Promise<this> {
    while (this.outgoing.length > 0) this.send();
    this.unconfirmed.length = 0;
    this.incoming.length = 0;
    this.#listeners = [];
    this.#lateEvents = [];
    for (const key of Object.keys(this.copy)) delete this.copy[key];
    Object.assign(this.copy, Object.fromEntries(this.#browser.disk));
    vi.resetModules();
    this.#enter();
    this.page = await this.#browser.loadPage();
    return this;
  }

  act<T>(work: (page: Page) => T): T {
    this.#enter();
    return work(this.page);
  }

  /** Sends the tab's oldest write to the disk. */
  send(): void {
    const write = this.outgoing.shift();
    if (write === undefined) return;
    if (write.text === null) this.#browser.disk.delete(write.key);
    else this.#browser.disk.set(write.key, write.text);
    for (const tab of this.#browser.tabs) tab.incoming.push(write);
  }

  /** Takes the next write from the disk, and tells the page about every write that it has not heard of. */
  receive(): void {
    this.receiveSilently();
    for (const key of this.#lateEvents.splice(0)) this.fireStorageEvent(key);
  }

  /** Takes the next write from the disk, but holds back its event until the next `receive`. */
  receiveSilently(): void {
    const write = this.incoming.shift();
    if (write === undefined) return;
    if (write.from === this) return void this.unconfirmed.shift();
    // Ignore the incoming write if this tab has a later, unconfirmed write to the same key.
    if (this.unconfirmed.some(({ key }) => key === write.key)) return;
    this.#apply(write);
    this.#lateEvents.push(write.key);
  }

  fireStorageEvent(key: string | null): void {
    const newValue = this.copy[key ?? ''] ?? null;
    this.act(() => this.#listeners.forEach((listener) => listener({ key, newValue })));
  }

  #enter(): void {
    const addEventListener = (type: string, listener: StorageListener): void => {
      if (type === 'storage') this.#listeners.push(listener);
    };
    const globals = { ...this.globals, localStorage: this.copy, addEventListener };
    for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  }

  #write(key: string, text: string | null): void {
    const size = Object.entries({ ...this.copy, [key]: text ?? '' }).flat();
    if (text !== null && size.join('').length > this.#browser.quota)
      throw new Error('QuotaExceededError');
    const write = { from: this, key, text };
    this.#apply(write);
    this.outgoing.push(write);
    this.unconfirmed.push(write);
  }

  #apply({ key, text }: Write): void {
    if (text === null) delete this.copy[key];
    else this.copy[key] = text;
  }
}
