// Tests what happens to a cluster when the browser's storage is denied, full, corrupt, newer than the page, or locked by
// another tab. The page must never be blank, and no existing data may be lost.

import { expect, freshTest, test, type Frame, type Page } from './support/test.ts';
import type { Recording } from '../src/sim/recording.ts';
import {
  complete,
  openLoom,
  openStopped,
  reload,
  run,
  waitForPhase,
  SMALL_WINDOW,
} from './support/live-page.ts';
import { replayInNode } from './support/recordings.ts';

test.use(SMALL_WINDOW);

const VALUE = { status: 'ok', result: { type: 'get', value: '43' } };
const MISSING = { status: 'ok', result: { type: 'get', value: null } };

/** Opens a cluster with time stopped, and writes `ann`. */
async function openAndWrite(page: Page, query = '?seed=21'): Promise<string> {
  const { cluster } = await openStopped(page, query);
  expect(await complete(page, 'put ann 43')).toMatchObject({ status: 'ok' });
  return cluster?.id ?? '';
}

interface Tampering {
  readonly name: string;
  readonly change: { store?: string; key?: IDBValidKey; value?: unknown; version?: number };
}

/** Writes a row to one of Loom's databases, or opens it at a given version. It leaves Loom's page first. */
async function tamper(page: Page, name: string, change: Tampering['change']): Promise<void> {
  await page.goto('/favicon.svg');
  await page.evaluate(
    (args) =>
      new Promise<void>((done, failed) => {
        const { name: database, change: what } = args as Tampering;
        const opening = indexedDB.open(database, what.version);
        opening.addEventListener('error', () => failed(opening.error));
        opening.addEventListener('success', () => {
          const { result } = opening;
          const finish = () => (result.close(), done());
          if (what.store === undefined) return finish();
          const transaction = result.transaction(what.store, 'readwrite');
          transaction.objectStore(what.store).put(what.value, what.key);
          transaction.addEventListener('complete', finish);
        });
      }),
    { name, change } as unknown,
  );
}

const clusterNames = (page: Page): Promise<string[]> =>
  page.evaluate(async () => (await window.lab.clusters.list()).clusters.map(({ name }) => name));

test('everything works with in-memory storage, and a reload starts fresh', async ({ page }) => {
  await openAndWrite(page, '?storage=memory&seed=21');
  expect(await complete(page, 'get ann')).toEqual(VALUE);
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
  expect((await reload(page)).storage.kind).toBe('memory');
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(MISSING);
});

freshTest(
  'a sandboxed frame runs in memory if its server sends CORS headers',
  async ({ page, baseURL }) => {
    await page.route('**/*', async (route) => {
      const url = new URL(route.request().url());
      if (url.pathname !== '/framed') {
        const response = await route.fetch();
        const headers = { ...response.headers(), 'access-control-allow-origin': '*' };
        return route.fulfill({ response, headers });
      }
      const body = `<iframe sandbox="allow-scripts" src="${baseURL}/?seed=21" width="900" height="600"></iframe>`;
      return route.fulfill({ contentType: 'text/html', body });
    });
    await page.goto('/framed');
    const frame = page.frames().find((each) => each.parentFrame() !== null) as Frame;
    await frame.waitForFunction(() => window.lab?.status().phase.name === 'running', null, {
      polling: 50,
    });
    const { storage, host } = await frame.evaluate(() => window.lab.status());
    expect([storage.kind, host]).toEqual(['memory', 'one']);
    await frame.evaluate(() => window.lab.stop());
    const ended = await frame.evaluate(async () => {
      await window.lab.run('put ann 43');
      return window.lab.until('op(1).ended', { within: '20s' });
    });
    expect(ended).toMatchObject({ met: true });
    // Ignore routing errors, because the rest of the page may still be downloading.
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  },
);

test('a corrupt disk is rebuilt from the history, and a corrupt recording loses no data', async ({
  page,
}) => {
  // Use one worker per store, so that there is no shared write-ahead log to repair the corrupted row.
  const id = await openAndWrite(page, '?host=workers&seed=21');
  const damaged = { store: 'raft_state', key: 1, value: new Date(0) };
  await tamper(page, `loom/${id}/1/s2`, damaged);
  expect((await openLoom(page)).notices).toMatchObject([{ kind: 'disks-restored', nodes: ['s2'] }]);
  await tamper(page, `loom/${id}/session`, { store: 'clocks', key: 1, value: 'noon' });
  expect((await openLoom(page)).notices).toMatchObject([
    {
      kind: 'history-begins-anew',
      why: 'unreadable',
      reason: expect.stringContaining('clocks'),
    },
  ]);
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(VALUE);
});

test('a lost cluster list is rebuilt from the clusters’ databases', async ({ page }) => {
  const id = await openAndWrite(page);
  await page.goto('/favicon.svg');
  await page.evaluate(() => void indexedDB.deleteDatabase('loom/clusters'));
  const { notices, cluster } = await openLoom(page);
  expect(notices).toMatchObject([{ kind: 'clusters-found', count: 1 }]);
  expect(cluster?.id).toBe(id);
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(VALUE);
});

test('a history that cannot be replayed is dropped, and every write is kept', async ({ page }) => {
  const id = await openAndWrite(page);
  expect(await complete(page, 'put bob 1')).toMatchObject({ status: 'ok' });
  // Change the stored seed, so that the replay diverges as if an old, unversioned engine had made the recording.
  const recording = { seed: 22, cluster: { stores: 3, clients: 1, settings: {} } };
  const head = { recording: { format: 'loom-recording/1', ...recording }, build: 'of yesterday' };
  await tamper(page, `loom/${id}/session`, { store: 'heads', key: 1, value: head });
  const { notices } = await openLoom(page);
  expect(notices).toMatchObject([{ kind: 'history-begins-anew', why: 'other-build' }]);
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(VALUE);

  // A recording that starts from saved disk contents works like any other: it survives a reload, and replays in Node.
  expect((await reload(page)).notices).toEqual([]);
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get bob')).toMatchObject({ result: { value: '1' } });
  const exported = JSON.parse(await page.evaluate(() => window.lab.export())) as Recording;
  expect((await replayInNode(exported)).hash).toBe(await page.evaluate(() => window.lab.hash()));

  for (const store of ['s1', 's2'])
    await tamper(page, `loom/${id}/2/${store}`, { store: 'meta', key: 'strange', value: 1 });
  expect((await openLoom(page)).notices).toMatchObject([
    { kind: 'history-begins-anew', why: 'disks-differ' },
  ]);
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(VALUE);
});

test('data from a newer version is left untouched, and another cluster can be created next to it', async ({
  page,
}) => {
  const id = await openAndWrite(page);
  await tamper(page, `loom/${id}/1/s1`, { version: 99 });
  expect((await openLoom(page, '', 'newer')).phase).toMatchObject({ where: `loom/${id}/1/s1` });
  const make = async () => {
    await page.getByRole('button', { name: 'New cluster' }).click();
    await page.getByRole('button', { name: 'Create' }).click();
    await page.waitForFunction(() => window.lab.status().phase.name === 'running');
  };
  await make();
  expect(await clusterNames(page)).toHaveLength(2);
  await tamper(page, 'loom/clusters', { version: 99 });
  expect((await openLoom(page, '', 'newer')).phase).toMatchObject({ where: 'loom/clusters' });
  await make();
  expect((await page.evaluate(() => window.lab.status())).storage.kind).toBe('memory');
});

test('full storage crashes the store whose commit failed, and it recovers once space is freed', async ({
  page,
  baseURL,
}) => {
  const devtools = await page.context().newCDPSession(page);
  const { origin } = new URL(baseURL ?? '');
  await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 150_000 });
  await openAndWrite(page, '?host=workers&seed=21');
  await page.evaluate(() => window.lab.play('max'));
  let writes = 0;
  const kinds = async () => {
    await run(page, `put big${writes++} ${'x'.repeat(1000)}`);
    const { notices } = await page.evaluate(() => window.lab.status());
    return notices.map(({ kind }) => kind);
  };
  await expect.poll(kinds, { intervals: [50], timeout: 45_000 }).toContain('storage-full');
  await page.evaluate(() => window.lab.stop());
  expect((await page.evaluate(() => window.lab.status())).phase).toEqual({ name: 'running' });
  const plan = { stores: 3, clients: 1, seed: 24, settings: {} };
  const more = await page.evaluate((what) => window.lab.clusters.create(what), plan);
  expect(more).toMatchObject({ ok: false, reason: expect.stringContaining('full') });

  await devtools.send('Storage.overrideQuotaForOrigin', { origin });
  const hosts = await page.evaluate(() => window.lab.hosts());
  const down = hosts.filter(({ status }) => status === 'down');
  for (const { node } of down) await run(page, `restart ${node}`);
  expect(await complete(page, 'get ann')).toEqual(VALUE);
  expect(await complete(page, 'put bob 1')).toMatchObject({ status: 'ok' });
  await reload(page);
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(VALUE);
});

test('when nodes share a thread, full storage stops time until space is freed, and nothing is lost @ci', async ({
  page,
  baseURL,
}) => {
  const devtools = await page.context().newCDPSession(page);
  const { origin } = new URL(baseURL ?? '');
  await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 150_000 });
  await openAndWrite(page, '?host=one&seed=21');
  const kinds = async () => {
    // This write completes only after storage space becomes available.
    await page.evaluate((value) => void window.lab.run(`put big ${value}`), 'x'.repeat(10_000));
    const { notices } = await page.evaluate(() => window.lab.status());
    return notices.map(({ kind }) => kind);
  };
  await page.evaluate(() => window.lab.play('max'));
  await expect.poll(kinds, { intervals: [50], timeout: 45_000 }).toContain('nothing-stored');
  expect(await page.evaluate(() => window.lab.export())).toContain('ann');
  expect(await page.evaluate(() => window.lab.now())).toBeGreaterThan(0);
  await expect(page.locator('.behind')).toHaveText('waiting for storage');
  await expect(page.locator('.button-play')).toHaveAttribute('aria-label', /Run time/);
  await devtools.send('Storage.overrideQuotaForOrigin', { origin });
  // Allow one remaining notice: saving the recording may have failed first, and that notice stays until it is dismissed.
  await page.waitForFunction(
    () => window.lab.status().notices.every(({ kind }) => kind === 'recording-not-stored'),
    null,
    { polling: 50 },
  );
  await reload(page);
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(VALUE);
});

test('if storage is full at startup, the page runs in memory and shows a notice', async ({
  page,
  baseURL,
}) => {
  const devtools = await page.context().newCDPSession(page);
  const { origin } = new URL(baseURL ?? '');
  await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
  const { storage } = await openLoom(page);
  expect(storage).toMatchObject({ kind: 'memory', reason: expect.stringContaining('Quota') });
});

test('only one tab owns a cluster, and a second tab reports this and creates its own', async ({
  page,
  context,
}) => {
  const id = await openAndWrite(page);
  const second = await context.newPage();
  const { cluster } = await openLoom(second, '', 'elsewhere');
  expect(cluster?.id).toBe(id);
  const rows = await second.evaluate(async () => (await window.lab.clusters.list()).clusters);
  expect(rows.map(({ open }) => open)).toEqual(['elsewhere']);
  expect(await second.evaluate((name) => window.lab.clusters.remove(name), id)).toMatchObject({
    ok: false,
  });
  const plan = { stores: 5, clients: 1, seed: 22, settings: {} };
  expect(await second.evaluate((what) => window.lab.clusters.create(what), plan)).toEqual({
    ok: true,
  });
  await waitForPhase(second, 'running');
  await second.evaluate(() => window.lab.stop());
  expect(await complete(second, 'put bob 1')).toMatchObject({ status: 'ok' });
  // The first tab is unaffected.
  expect(await complete(page, 'get ann')).toEqual(VALUE);
  await page.close();
  expect(await second.evaluate((name) => window.lab.clusters.open(name), id)).toEqual({ ok: true });
  await waitForPhase(second, 'running');
  await second.evaluate(() => window.lab.stop());
  expect(await complete(second, 'get ann')).toEqual(VALUE);
});

test('clusters can be listed with their sizes, renamed, reset, restored and deleted', async ({
  page,
}) => {
  const id = await openAndWrite(page);
  const plan = { name: 'Second', stores: 1, clients: 2, seed: 23, settings: {} };
  expect(await page.evaluate((what) => window.lab.clusters.create(what), plan)).toEqual({
    ok: true,
  });
  const { clusters, usage } = await page.evaluate(() => window.lab.clusters.list());
  expect(clusters.map(({ name, open, stores }) => [name, open, stores])).toEqual([
    ['Cluster 1', 'no', 3],
    ['Second', 'here', 1],
  ]);
  for (const { bytes } of clusters) expect(bytes).toBeGreaterThan(100);
  expect(usage).toBeGreaterThan(0);
  await page.evaluate((name) => window.lab.clusters.rename(name, 'First'), id);
  await page.evaluate((name) => window.lab.clusters.open(name), id);
  await waitForPhase(page, 'running');
  expect(await clusterNames(page)).toEqual(['First', 'Second']);

  expect(await page.evaluate(() => window.lab.clusters.startOver())).toEqual({ ok: true });
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(MISSING);
  expect((await reload(page)).cluster).toMatchObject({ id, canUndo: true });
  await page.evaluate(() => window.lab.clusters.undoStartOver());
  await waitForPhase(page, 'running');
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(VALUE);

  expect(await page.evaluate((name) => window.lab.clusters.remove(name), id)).toEqual({ ok: true });
  await waitForPhase(page, 'running');
  expect(await clusterNames(page)).toEqual(['Second', 'Cluster 1']);
  // Deletion is soft, so Undo restores the cluster unchanged, even after a reload.
  expect((await reload(page)).deleted).toMatchObject({ name: 'First' });
  expect(await page.evaluate(() => window.lab.clusters.undoRemove())).toEqual({ ok: true });
  await waitForPhase(page, 'running');
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toEqual(VALUE);
  expect(await clusterNames(page)).toEqual(['First', 'Second', 'Cluster 1']);

  // Once the cluster is deleted permanently, nothing remains of it.
  await page.evaluate((name) => window.lab.clusters.remove(name), id);
  await waitForPhase(page, 'running');
  expect(await page.evaluate(() => window.lab.clusters.forgetDeleted())).toEqual({ ok: true });
  const left = await page.evaluate(() => indexedDB.databases());
  expect(left.filter(({ name }) => name?.includes(id))).toEqual([]);
  expect(await clusterNames(page)).not.toContain('First');
  expect(await page.evaluate(() => window.lab.clusters.undoRemove())).toMatchObject({ ok: false });
});
