// Tests how the page waits for an unavailable lock, or for storage space.

// @ci
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { fakePage, type FakePage } from '../../testing/harness/fakes/fake-page.ts';
import { fakeBrowser } from '../../testing/harness/fakes/fake-tabs.ts';
import { CLAIM_TIMEOUT_MS } from '../storage/locks.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const PLAN = { stores: 1, clients: 1, seed: 5, settings: {} };
const TRAFFIC = { traffic: { seed: null, last: null } };
const realTimeout = setTimeout;

async function open(...[request, tab]: Parameters<typeof fakePage>) {
  const page = await fakePage({ first: PLAN, ...request }, tab);
  onTestFinished(page.close);
  return page;
}

/** Runs `work` with the cluster lock timeout set to zero. */
async function withZeroLockTimeout<T>(work: () => Promise<T>) {
  vi.stubGlobal('setTimeout', (run: () => void, ms = 0) =>
    realTimeout(run, ms === CLAIM_TIMEOUT_MS ? 0 : ms),
  );
  return work().finally(() => vi.stubGlobal('setTimeout', realTimeout));
}

const statusOf = ({ session }: FakePage) =>
  `${session.state().cluster?.name}: ${session.state().phase.name}`;

const waitForStatus = (page: FakePage, text: string) =>
  vi.waitFor(() => expect(statusOf(page)).toBe(text), 30_000);

describe.each([true, false])(
  'when another tab holds the lock and does not answer (Web Locks: %s)',
  (webLocks) => {
    async function behindSilentTab(request = {}) {
      const newTab = fakeBrowser({ webLocks });
      const silent = newTab();
      const first = await open(request, silent);
      await first.lab.client.raw.put('mine', '1');
      const { id = '', name } = first.session.state().cluster ?? {};
      silent.stall();
      const page = await withZeroLockTimeout(() => open(request, newTab()));
      expect(statusOf(page)).toBe(`${name}: waiting`);
      return { page, silent, id, newTab };
    }

    test.each([
      ['Cluster 1', {}],
      ['Traffic', TRAFFIC],
    ])('%s opens when that tab has closed', async (name, request) => {
      const { page, silent, id } = await behindSilentTab(request);
      expect(await withZeroLockTimeout(() => page.call.remove(id))).toMatchObject({
        reason: expect.stringContaining('is still locked'),
      });
      silent.close();
      await waitForStatus(page, `${name}: running`);
      expect(await page.lab.client.raw.get('mine')).toEqual({ ok: true, value: '1' });
    });

    test.each([
      ['Cluster 1: elsewhere', {}],
      ['Traffic 2: running', TRAFFIC],
    ])('its late answer leads to %s', async (outcome, request) => {
      const { page, silent } = await behindSilentTab(request);
      silent.wake();
      await waitForStatus(page, outcome);
    });

    test('opening another cluster ends the wait', async () => {
      const { page, silent, id, newTab } = await behindSilentTab();
      await page.call.create(PLAN);
      silent.close();
      const third = await open({ cluster: id }, newTab());
      expect([page, third].map(statusOf)).toEqual(['Cluster 2: running', 'Cluster 1: running']);
    });
  },
);

test('a new cluster waits for its lock however slow the browser is', async () => {
  const page = await withZeroLockTimeout(() => open({}, fakeBrowser({ webLocks: false })()));
  expect(statusOf(page)).toBe('Cluster 1: running');
});

test('a lock request that fails is repeated', async () => {
  const page = await open({}, fakeBrowser({ webLocks: true })());
  vi.spyOn(navigator.locks, 'request').mockRejectedValueOnce(new DOMException('', 'UnknownError'));
  await page.call.create(PLAN);
  expect(statusOf(page)).toBe('Cluster 2: running');
});

test('if the browser refuses all locks, the cluster runs in memory', async () => {
  const tab = fakeBrowser({ webLocks: true })();
  vi.spyOn(navigator.locks, 'request').mockRejectedValue(new DOMException('', 'SecurityError'));
  const page = await open({}, tab);
  expect(statusOf(page)).toBe('Cluster 1: running');
  expect(page.session.state().storage).toEqual({
    kind: 'memory',
    reason: expect.stringContaining('SecurityError'),
  });
});

describe('while the storage is full', () => {
  async function withFullStorage() {
    const page = await open({}, fakeBrowser({ webLocks: true })());
    await page.lab.client.raw.put('a', '1');
    await page.lab.run('put b 2');
    const { promise: refused, resolve: onRefused } = Promise.withResolvers<void>();
    const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
      onRefused();
      throw new DOMException('', 'QuotaExceededError');
    });
    return { ...page, refused, makeRoom: () => put.mockRestore() };
  }

  test('reads and stop are answered, and a command waits for room', async () => {
    const { lab, session, refused, makeRoom } = await withFullStorage();
    session.setSpeed('max');
    session.frame(0);
    // A command that came sooner would end the frame before it has written to a disk.
    await refused;
    expect(lab.status().notices).toEqual([]);
    const answered = vi.fn<() => void>();
    const write = lab.run('put c 3').finally(answered);
    // The first read is sent before the page knows that the storage is full.
    expect(await lab.now()).toBeGreaterThan(0);
    expect(lab.status().notices).toContainEqual(expect.objectContaining({ full: true }));
    await lab.stop();
    expect(await lab.hash()).toMatch(/^[\da-f]+$/);
    expect((await lab.events(0)).next).toBe((await lab.state()).records);
    expect(await lab.idle()).toMatchObject({ idle: false });
    expect(answered).not.toHaveBeenCalled();
    makeRoom();
    expect(await write).toMatchObject({ ok: true });
    expect(await lab.client.raw.get('b')).toEqual({ ok: true, value: '2' });
  });

  test('the notice disappears when the waiting cluster is closed', async () => {
    const { lab, session, call } = await withFullStorage();
    const kinds = () => lab.status().notices.map(({ kind }) => kind);
    session.setSpeed('max');
    session.frame(0);
    await vi.waitFor(() => expect(kinds()).toContain('nothing-stored'), 30_000);
    // There is no room for the new cluster either.
    await call.create(PLAN).catch(() => undefined);
    expect(kinds()).not.toContain('nothing-stored');
  });
});
