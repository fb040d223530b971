// Tests what happens when the browser closes, deletes or upgrades databases while a tab is open.

import { forceCloseDatabase } from 'fake-indexeddb';
import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { fakePage, type FakePage } from '../../testing/harness/fakes/fake-page.ts';
import { fakeBrowser, type FakeTab } from '../../testing/harness/fakes/fake-tabs.ts';
import type { OpenRequest } from '../protocol/protocol.ts';
import { freeSpaceAdvice } from '../protocol/storage-advice.ts';
import { databasesUnder } from '../storage/stored-rows.ts';
import { everyNth } from '../../testing/harness/whole-matrix.ts';

type Page = FakePage & { readonly tab: FakeTab };

const PLAN = { stores: 1, clients: 1, seed: 2, settings: {} };
let newTab: () => FakeTab;
let connections: IDBDatabase[];

function startBrowser(webLocks: boolean): void {
  newTab = fakeBrowser({ webLocks });
  connections = [];
  const open = indexedDB.open.bind(indexedDB);
  indexedDB.open = (name, version) => {
    const request = open(name, version);
    request.addEventListener('success', () => connections.push(request.result));
    return request;
  };
}

beforeEach(() => startBrowser(true));

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function load(host: OpenRequest['host'] = null): Promise<Page> {
  const tab = newTab();
  const page = await fakePage({ host }, tab);
  onTestFinished(page.close);
  return { ...page, tab };
}

/** Simulates the browser clearing site data: force-closes every connection and deletes every database. */
async function clearStorage(): Promise<void> {
  const names = await databasesUnder('loom');
  for (const connection of connections.splice(0)) forceCloseDatabase(connection as never);
  await Promise.all(names.map((name) => deleteDB(name)));
}

async function put({ lab }: Page, key: string): Promise<void> {
  expect(await lab.client.raw.put(key, key)).toMatchObject({ ok: true });
}

async function expectKeys({ lab }: Page, keys: string): Promise<void> {
  for (const key of keys) expect(await lab.client.raw.get(key)).toEqual({ ok: true, value: key });
}

async function reload({ tab }: Page): Promise<Page> {
  tab.close();
  const page = await load();
  expect(page.session.state().notices).toEqual([]);
  return page;
}

function fillStorage(): void {
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError');
  });
}

test.each([
  ['one', true],
  ['workers', true],
  ['one', false],
] as const)(
  'clearing storage twice loses no keys (host %s, Web Locks %s)',
  async (host, webLocks) => {
    startBrowser(webLocks);
    const page = await load(host);
    await page.call.startOver();
    await put(page, 'a');
    await page.call.run('kill s2');
    await Promise.all([put(page, 'b'), clearStorage()]);
    const hash = await page.call.hash();
    await clearStorage();
    expect(await page.call.hash()).toBe(hash);
    expect(await page.call.export()).not.toContain('crash');
    expect(page.session.state()).toMatchObject({
      notices: [{ kind: 'storage-lost', cluster: 'stored' }],
      cluster: { canUndo: false },
    });
    await expectKeys(await reload(page), 'ab');
  },
);

test('any one database may be deleted', async () => {
  const page = await load();
  await page.call.run('kill s2');
  await page.call['histories.rename'](1, 'Mine');
  for (const [i, end] of ['clusters', 'session', 'log', 's1', 's2', 'pd1'].entries()) {
    await put(page, `${i}`);
    const names = (await databasesUnder('loom/')).filter((name) => name.endsWith(end));
    expect(names).toHaveLength(1);
    await deleteDB(names[0] ?? '');
  }
  expect(await page.call.run('restart s2')).toMatchObject({ ok: true });
  expect(await page.call['histories.list']()).toMatchObject([{ name: 'Mine', live: true }]);
  await expectKeys(await reload(page), '012345');
});

test('storage may be cleared at any point during the repair or a history change', async () => {
  const page = await load();
  await put(page, 'a');
  for (const turns of [0, 5, 15, 30, 50, 80, 120])
    for (const isUndo of [false, true]) {
      await put(page, 'b');
      const first = isUndo ? page.call['histories.undo']().catch(() => null) : await clearStorage();
      for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate);
      await Promise.all([first, clearStorage()]);
    }
  await put(page, 'c');
  await expectKeys(await reload(page), 'abc');
});

test('a write survives when clearing storage leaves its IndexedDB transaction unanswered', async () => {
  const page = await load('one');
  await put(page, 'a');
  const committing = vi.spyOn(IDBTransaction.prototype, 'commit');
  committing.mockImplementation(function (this: IDBTransaction) {
    if (!this.db.name.endsWith('/log')) return;
    committing.mockRestore();
    const dispatch = this.dispatchEvent.bind(this);
    // fake-indexeddb only accepts events with its own internal fields.
    this.dispatchEvent = ({ type }) =>
      type === 'complete' ||
      dispatch({ type, initialized: true, eventPath: [], AT_TARGET: 2 } as never);
    void clearStorage();
  });
  await put(page, 'b');
  await expectKeys(await reload(page), 'ab');
});

test('the repair repeats requests that get no answer', async () => {
  const page = await load('one');
  await put(page, 'a');
  const deleting = deleteDB('loom/clusters');
  vi.spyOn(indexedDB, 'open').mockReturnValueOnce(new IDBOpenDBRequest());
  vi.spyOn(indexedDB, 'deleteDatabase').mockReturnValueOnce(new IDBOpenDBRequest());
  vi.spyOn(indexedDB, 'databases').mockReturnValueOnce(new Promise(() => undefined));
  await deleting;
  await put(page, 'b');
  await expectKeys(await reload(page), 'ab');
});

test.each([true, false])(
  'clearing storage during a switch restores the previous cluster (Web Locks %s)',
  async (webLocks) => {
    startBrowser(webLocks);
    const page = await load();
    const { call } = page;
    const file = await call.export();
    await put(page, 'a');
    for (const change of [
      () => call.create(PLAN),
      () => call.import(file, 'end'),
      () => call.startOver(),
    ]) {
      const creating = vi.spyOn(IDBDatabase.prototype, 'createObjectStore');
      creating.mockImplementation(function (this: IDBDatabase, name) {
        creating.mockRestore();
        void clearStorage();
        return this.createObjectStore(name);
      });
      expect(await change()).toMatchObject({
        ok: false,
        reason: expect.stringContaining('cleared'),
      });
      await expectKeys(page, 'a');
      expect(page.session.state().notices).toMatchObject([
        { kind: 'storage-lost', cluster: 'stored' },
      ]);
      expect((await call.list()).clusters).toHaveLength(1);
    }
    await expectKeys(await reload(page), 'a');
  },
);

test.each(['another cluster', 'the history before a start over'])(
  'clearing storage while %s opens leaves either the old or the new data intact',
  async (what) => {
    const outcomes = new Set<boolean>();
    for (const turns of [...everyNth(3, [0, 5, 10, 15, 20, 30, 45, 60, 90, 140, 300]), Infinity]) {
      startBrowser(true);
      const page = await load('one');
      const { call } = page;
      const isUndo = what !== 'another cluster';
      const { id } = page.session.state().cluster!;
      await put(page, 'a');
      await (isUndo ? call.startOver() : call.create(PLAN));
      await put(page, 'b');
      const opening = (isUndo ? call.undoStartOver() : call.open(id)).catch(() => ({ ok: false }));
      if (turns === Infinity) await opening;
      else for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate);
      const [{ ok }] = await Promise.all([opening, clearStorage()]);
      outcomes.add(ok);
      await expectKeys(page, ok ? 'a' : 'b');
      await expectKeys(await reload(page), ok ? 'a' : 'b');
    }
    expect(outcomes.size).toBe(2);
  },
);

test('every tab stores its own cluster again, and playback continues', async () => {
  const one = await load();
  const other = await load();
  await put(one, 'a');
  await clearStorage();
  await other.call.import(await one.call.export(), 'beginning');
  await clearStorage();
  while (!(await other.call.pump('max', false)).ended);
  expect(await other.call.hash()).toBe(await one.call.hash());
  expect((await one.call.list()).clusters).toHaveLength(2);
});

test('a cluster that cannot be stored again continues in memory', async () => {
  const page = await load();
  await put(page, 'a');
  vi.spyOn(indexedDB, 'open').mockImplementation(() => {
    throw new DOMException('', 'SecurityError');
  });
  await clearStorage();
  await put(page, 'b');
  for (const line of ['kill s1', 'restart s1'])
    expect(await page.call.run(line)).toMatchObject({ ok: true });
  expect(await page.call['histories.undo']()).toMatchObject({ ok: true });
  expect(page.session.state()).toMatchObject({
    storage: { kind: 'memory' },
    notices: [{ kind: 'storage-lost', cluster: 'memory' }],
  });
  await expectKeys(page, 'ab');
});

test.each(['clusters', 'session', 'kept', 'log', 's1', 's2'])(
  'a tab stores its work and gives way to an upgrade of %s',
  async (end) => {
    const page = await load();
    await page.call['histories.rename'](1, 'Mine');
    await page.call.run('kill s2');
    await put(page, 'a');
    const waiting = page.call.run('wait 600m');
    const where = (await databasesUnder('loom/')).find((name) => name.endsWith(end)) ?? '';
    // Abort the upgrade, so that the test can still read the data that a newer version would find.
    await openDB(where, 2, {
      upgrade(_database, _from, _to, change) {
        change.done.catch(() => undefined);
        change.abort();
      },
    }).catch(() => undefined);
    await waiting;
    await page.call.list();
    expect(page.session.state().phase).toEqual({ name: 'newer', where, gaveWay: true });
    await expectKeys(await load(), 'a');
  },
);

test('a cluster that is waiting for storage space can be exported, and survives an upgrade', async () => {
  const page = await load();
  await put(page, 'a');
  expect(freeSpaceAdvice(page.session.state())).not.toContain('delete');
  await page.call.create(PLAN);
  expect(freeSpaceAdvice(page.session.state())).toContain('delete another cluster');
  await put(page, 'b');
  fillStorage();
  const stuck = new Promise<void>((resolve) => {
    page.session.subscribe(() => {
      if (page.session.state().notices.some(({ kind }) => kind === 'nothing-stored')) resolve();
    });
  });
  const writing = put(page, 'c');
  await stuck;
  expect(await page.call.export()).toContain('"b"');
  (await openDB('loom/clusters', 2)).close();
  await writing;
  expect(page.session.state().notices).toMatchObject([{ kind: 'storage-lost', cluster: 'memory' }]);
  await expectKeys(page, 'bc');
});
