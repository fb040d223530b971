// Tests the precautions that keep a database usable after WebKit stops or caches the page that was writing to it.

import { IDBDatabase, IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SessionDb, type RecordingHeader } from '../storage/session-db.ts';
import { openWithFormat } from './open-database.ts';

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('IDBKeyRange', IDBKeyRange);
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.resetModules();
});

test('the session database runs one transaction at a time, in the order of the calls', async () => {
  // oxlint-disable-next-line typescript/unbound-method -- The spy calls it with its own `this`.
  const begin = IDBDatabase.prototype.transaction;
  let running = 0;
  let most = 0;
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (
    this: IDBDatabase,
    ...parameters
  ) {
    const transaction = begin.apply(this, parameters);
    most = Math.max(most, (running += 1));
    transaction.addEventListener('complete', () => (running -= 1));
    return transaction;
  });
  const session = await SessionDb.open('a');
  const head = { recording: { seed: 1, cluster: {} }, build: 'test' } as RecordingHeader;
  const writes = [
    session.begin(1, head),
    session.command(1, 0, [{ at: 5, after: null, command: { type: 'kill', node: 's1' } }]),
    session.clock(1, { at: 9, after: null }),
  ];
  const reading = session.read(1);
  session.close();
  await Promise.all(writes);
  expect(await reading).toMatchObject({ commands: [{ at: 5 }], clock: { at: 9 } });
  expect(most).toBe(1);
});

test('the page’s own thread does not start an upgrade to find that a database is missing', async () => {
  vi.stubGlobal('document', {});
  const open = vi.spyOn(indexedDB, 'open');
  expect(await openWithFormat('loom/a/kept', ['rows'], false)).toBeNull();
  expect(open).not.toHaveBeenCalled();
  (await openWithFormat('loom/a/kept', ['rows']))?.close();
  expect(await openWithFormat('loom/a/kept', ['rows'], false)).not.toBeNull();
});

test('a page that abandons its databases aborts its writes, and blocks nobody', async () => {
  vi.resetModules();
  const { abandonDatabases, openDatabase } = await import('./database-requests.ts');
  const database = await openDatabase('a', 1, { upgrade: (fresh) => fresh.createObjectStore('s') });
  const writing = database.put('s', 'value', 'key');
  abandonDatabases();
  await expect(writing).rejects.toMatchObject({ name: 'AbortError' });
  const open = vi.spyOn(indexedDB, 'open');
  void openDatabase('a');
  expect(open).not.toHaveBeenCalled();
  const outcome = await new Promise((resolve) => {
    const request = indexedDB.deleteDatabase('a');
    for (const type of ['success', 'blocked']) request.addEventListener(type, () => resolve(type));
  });
  expect(outcome).toBe('success');
});
