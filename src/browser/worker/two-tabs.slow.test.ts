// Tests two tabs that use the same browser's clusters concurrently. LOOM_INTERLEAVINGS=200 runs many more seeds.

import { afterEach, describe, expect, test, vi } from 'vitest';
import { below, newRng, pick, type Rng } from '../../base/rng.ts';
import { beginRequest } from '../../lab/client/send-request.ts';
import { fakeBrowser, type FakeTab } from '../../testing/harness/fakes/fake-tabs.ts';
import { testRunningCluster } from '../../testing/harness/fakes/test-running-cluster.ts';
import { ClusterSwitcher } from './cluster-switcher.ts';
import { ANSWER_MS, CLAIM_TIMEOUT_MS } from '../storage/locks.ts';
import type { RunningCluster } from './running-cluster.ts';

const SEEDS = Number(process.env['LOOM_INTERLEAVINGS'] ?? 2);
const ACTIONS_PER_TAB = 8;
const PLAN = { stores: 1, clients: 1, seed: 5, settings: {} };

afterEach(() => {
  vi.unstubAllGlobals();
});

const realTimeout = setTimeout;

/** Makes the cluster lock timeouts 100 times shorter, so that many responses arrive too late. Other timers are unchanged. */
function speedUpClaims(): void {
  vi.stubGlobal('setTimeout', (work: () => void, ms = 0) =>
    realTimeout(work, ms === ANSWER_MS || ms === CLAIM_TIMEOUT_MS ? ms / 100 : ms),
  );
}

async function waitTurns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await new Promise(setImmediate);
}

/** Tracks the writes that were acknowledged to the tabs, and any problems that occurred. */
class Browser {
  /** The keys of the acknowledged writes, for each cluster that has run. */
  readonly confirmed = new Map<string, string[]>();
  readonly problems: string[] = [];
  readonly pages = new Set<Page>();
  readonly newTab: () => FakeTab;
  writes = 0;

  constructor(webLocks: boolean) {
    this.newTab = fakeBrowser({ webLocks });
    speedUpClaims();
  }

  /** Checks that no cluster has two owners and no tab shows a notice. Called whenever a page's state changes. */
  checkPages(): void {
    const owned = [...this.pages].flatMap((page) => page.owned ?? []);
    if (new Set(owned).size < owned.length) this.problems.push('Two tabs own one cluster.');
    for (const { room } of this.pages)
      this.problems.push(...room.state.notices.map((notice) => JSON.stringify(notice)));
  }
}

class Page {
  readonly tab: FakeTab;
  readonly room: RunningCluster;
  readonly clusters: ClusterSwitcher;
  readonly #browser: Browser;

  constructor(browser: Browser) {
    this.#browser = browser;
    this.tab = browser.newTab();
    const { locks } = this.tab;
    this.room = testRunningCluster({ locks, post: () => browser.checkPages() }).room;
    this.clusters = new ClusterSwitcher(this.room, locks);
    browser.pages.add(this);
  }

  get owned(): string | null {
    return this.room.running === null ? null : (this.room.state.cluster?.id ?? null);
  }

  /** Runs one action in this tab, and records the cluster that the tab owns afterward. That cluster must never be lost. */
  async perform(action: () => Promise<unknown>): Promise<void> {
    await this.tab.run(action);
    const { confirmed } = this.#browser;
    if (this.owned !== null && !confirmed.has(this.owned)) confirmed.set(this.owned, []);
  }

  load(): Promise<void> {
    const request = { memory: null, link: null, cluster: null, stopped: null };
    return this.perform(() => this.clusters.begin({ ...request, host: 'one', first: PLAN }, null));
  }

  async write(): Promise<void> {
    const { owned, room } = this;
    if (owned === null || room.running === null) return;
    const key = `k${(this.#browser.writes += 1)}`;
    const { lab } = room.running;
    const put = { type: 'put', key, value: key } as const;
    const answer = await lab.waits.finish(() => beginRequest(lab, put, 'c1'));
    await room.sent();
    expect(answer).toMatchObject({ outcome: { status: 'ok' } });
    this.#browser.confirmed.get(owned)?.push(key);
  }

  async startOver(): Promise<void> {
    await this.clusters.startOver();
    if (this.owned !== null) this.#browser.confirmed.set(this.owned, []);
  }

  /** Closes the tab as a browser does, without storing anything on the way out. */
  close(): void {
    this.#browser.pages.delete(this);
    this.tab.close();
    this.room.running?.live.giveUp();
  }
}

/** Simulates one user clicking at random, in a series of tabs. */
async function visit(browser: Browser, rng: Rng): Promise<void> {
  let page = new Page(browser);
  const open = (id: string | null | undefined) => page.clusters.open(id ?? '');
  const other = () => [...browser.pages].find((each) => each !== page);
  const actions: Record<string, () => Promise<unknown>> = {
    write: () => page.write(),
    create: () => page.clusters.create(PLAN),
    switch: () => open(pick(rng, ['', ...browser.confirmed.keys()])),
    takeOver: () => open(other()?.owned),
    takeOverFromBusy: async () => {
      const busy = other();
      busy?.tab.stall();
      // Wake the busy tab on a timer, because this tab may be waiting for it and the two would otherwise deadlock.
      const timer = realTimeout(() => busy?.tab.wake(), 80);
      await open(busy?.owned);
      clearTimeout(timer);
      busy?.tab.wake();
    },
    rename: () => page.clusters.rename(page.room.state.cluster?.id ?? '', 'Renamed'),
    startOver: () => page.startOver(),
    reload: () => {
      page.close();
      page = new Page(browser);
      return page.load();
    },
  };
  const names = [...Object.keys(actions), 'write', 'write', 'write', 'reload'];
  await page.load();
  for (let count = 0; count < ACTIONS_PER_TAB; count++) {
    await waitTurns(below(rng, 2) * below(rng, 60));
    const action = actions[pick(rng, names)];
    if (action !== undefined) await page.perform(action);
  }
  page.close();
}

/** Opens a final tab, and expects it to find every cluster with its history and all acknowledged writes. */
async function expectNothingLost(browser: Browser): Promise<void> {
  vi.stubGlobal('setTimeout', (work: () => void, ms = 0) =>
    realTimeout(work, ms === ANSWER_MS ? 0 : ms),
  );
  const page = new Page(browser);
  await page.load();
  for (const [id, keys] of browser.confirmed) {
    await page.perform(() => page.clusters.open(id));
    const lab = page.owned === id ? page.room.running?.lab : undefined;
    if (lab === undefined) return expect.fail(`Cluster ${id} does not open.`);
    for (const key of keys) {
      const get = { type: 'get', key, read: { type: 'lease' } } as const;
      const answer = await page.tab.run(() => lab.waits.finish(() => beginRequest(lab, get, 'c1')));
      expect(answer, key).toMatchObject({ outcome: { result: { value: key } } });
    }
  }
  await page.perform(() => page.room.end());
  page.close();
  expect([...new Set(browser.problems)]).toEqual([]);
}

describe.each([
  ['with Web Locks', true],
  ['without Web Locks', false],
])('%s', (_, webLocks) => {
  test('of two tabs that load together, exactly one runs the cluster', async () => {
    const browser = new Browser(webLocks);
    const first = new Page(browser);
    await first.load();
    first.close();
    const pages = [new Page(browser), new Page(browser)];
    vi.stubGlobal('setTimeout', realTimeout);
    await Promise.all(pages.map((page) => page.load()));
    const phases = pages.map(({ room }) => room.state.phase.name);
    expect(phases.toSorted()).toEqual(['elsewhere', 'running']);
    for (const page of pages) page.close();
  });

  test('an owner that is too busy to answer keeps its cluster', async () => {
    const browser = new Browser(webLocks);
    const owner = new Page(browser);
    const second = new Page(browser);
    await owner.load();
    owner.tab.stall();
    await second.load();
    expect(second.room.state.phase).toEqual({ name: 'waiting' });
    owner.tab.wake();
    await owner.perform(() => owner.write());
    for (const page of [owner, second]) page.close();
    await expectNothingLost(browser);
  });

  test('a tab that was refused does not undo what the owner has done since', async () => {
    const browser = new Browser(webLocks);
    const owner = new Page(browser);
    const second = new Page(browser);
    await owner.load();
    await second.load();
    await owner.perform(() => owner.startOver());
    await owner.perform(() => owner.write());
    await second.perform(() => second.clusters.rename(owner.owned ?? '', 'Renamed'));
    for (const page of [owner, second]) page.close();
    await expectNothingLost(browser);
  });

  test.each(Array.from({ length: SEEDS }, (_, index) => index + 1))(
    'random interleaving %i has one owner at a time and loses nothing',
    async (seed) => {
      const browser = new Browser(webLocks);
      await Promise.all(['left', 'right'].map((side) => visit(browser, newRng(seed, side))));
      await expectNothingLost(browser);
    },
  );
});
