// @ci
// Tests the locks that let only one tab own a cluster, with and without the Web Locks API.
import { forceCloseDatabase } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { afterEach, expect, test, vi } from 'vitest';
import { fakeLocks } from '../../testing/harness/fakes/fake-locks.ts';
import { fakeBrowser } from '../../testing/harness/fakes/fake-tabs.ts';
import { browserLocks, claim, type Locks } from './locks.ts';

function locksOf(manager: LockManager | undefined): Locks {
  vi.stubGlobal('navigator', { locks: manager });
  return browserLocks();
}

async function granted(...args: Parameters<typeof claim>) {
  const claimed = await claim(...args);
  return claimed.status === 'granted' ? claimed.release : expect.fail(claimed.status);
}

afterEach(() => {
  vi.unstubAllGlobals();
});

test('a claim is rejected as soon as the owning tab responds', async () => {
  const locks = locksOf(fakeLocks());
  const release = await granted(locks, 'c');
  expect(await claim(locks, 'c')).toEqual({ status: 'owned' });
  const other = await granted(locks, 'd');
  other();
  release();
  const next = await granted(locks, 'c');
  next();
});

test('a claim waits for the lock of a closing tab that no longer responds', async () => {
  const locks = locksOf(fakeLocks());
  const dying = await locks.hold('c');
  const first = granted(locks, 'c');
  const second = claim(locks, 'c', { signal: new AbortController().signal });
  dying();
  const release = await first;
  expect(await second).toEqual({ status: 'owned' });
  release();
});

test('a claim can be aborted even if the lock manager ignores the signal, and the lock is released when granted', async () => {
  const locks = locksOf(fakeLocks());
  const release = await locks.hold('c');
  const giveUp = new AbortController();
  const waiting = locks.hold('c', giveUp.signal);
  giveUp.abort();
  await expect(waiting).rejects.toMatchObject({ name: 'AbortError' });
  release();
  (await locks.hold('c'))();
});

test('without Web Locks, a tab that responds still owns its cluster', async () => {
  const locks = locksOf(undefined);
  expect(locks.exclusive).toBe(false);
  const release = await granted(locks, 'c');
  expect(await claim(locks, 'c')).toEqual({ status: 'owned' });
  release();
  const next = await granted(locks, 'c');
  next();
});

test('without Web Locks, a frozen owner whose connections the browser closes learns that it lost the cluster', async () => {
  const newTab = fakeBrowser({ webLocks: false });
  const frozen = newTab();
  const second = newTab();
  const open = vi.spyOn(indexedDB, 'open');
  const lost = vi.fn<() => void>();
  const release = await frozen.run(() => granted(frozen.locks, 'c', { onLost: lost }));
  const connections = open.mock.results.map(({ value }) => (value as IDBOpenDBRequest).result);
  frozen.stall();
  for (const token of connections.filter(({ name }) => name.startsWith('loom owner ')))
    forceCloseDatabase(token as never);
  const taken = await second.run(() => granted(second.locks, 'c'));
  frozen.wake();
  await vi.waitFor(() => expect(lost).toHaveBeenCalledOnce(), 10_000);
  release();
  taken();
  const names = async () => (await indexedDB.databases()).map(({ name }) => name);
  await vi.waitFor(async () => expect(await names()).toEqual(['loom owners']), 10_000);
});
