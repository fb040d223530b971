// Tests creating, opening, renaming and deleting clusters, and recovering from a damaged cluster list.

import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { beforeEach, expect, test, vi } from 'vitest';
import { must } from '../../base/assert.ts';
import { runLine } from '../../lab/run-line.ts';
import { testRunningCluster } from '../../testing/harness/fakes/test-running-cluster.ts';
import { ClusterSwitcher } from './cluster-switcher.ts';
import { ClusterList, LIST_NAME } from '../storage/cluster-list.ts';
import type { Locks } from '../storage/locks.ts';
import { SessionDb } from '../storage/session-db.ts';
import { databasesUnder } from '../storage/stored-rows.ts';

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  vi.stubGlobal('navigator', {});
});

const first = { stores: 1, clients: 1, seed: 5, settings: {} };

/** A tab's cluster switcher, whose locks are released when the tab closes. */
function newTab() {
  const held = new Set<string>();
  const locks: Locks = {
    exclusive: true,
    hold(name) {
      held.add(name);
      return Promise.resolve(() => void held.delete(name));
    },
    held: () => Promise.resolve(held),
  };
  const { room } = testRunningCluster({ locks });
  const switcher = new ClusterSwitcher(room, locks);
  const request = {
    link: null,
    host: 'one' as const,
    first,
    cluster: null,
    stopped: null,
  };
  const open = (memory: string | null = null) => switcher.begin({ ...request, memory }, null);
  const names = async () => (await switcher.list()).clusters.map(({ name }) => name);
  return { room, switcher, open, names };
}

test('a lost cluster list is rebuilt from the clusters’ databases, with a notice', async () => {
  const before = newTab();
  await before.open();
  await before.switcher.create({ ...first, seed: 6, name: 'Mine' });
  await before.room.end();
  const list = await openDB(LIST_NAME);
  await list.clear('clusters');
  await list.delete('loom', 'recent');
  list.close();

  const after = newTab();
  await after.open();
  expect(after.room.state.notices).toMatchObject([{ kind: 'clusters-found', count: 2 }]);
  const { clusters } = await after.switcher.list();
  expect(clusters.map(({ name }) => name)).toEqual(['Cluster 1', 'Cluster 2']);
  expect(new Set(clusters.map(({ seed }) => seed))).toEqual(new Set([5, 6]));
  expect(after.room.state.phase).toEqual({ name: 'running' });
  await after.room.end();
});

test('a damaged row in the list loses only the cluster’s name', async () => {
  const before = newTab();
  await before.open();
  await before.switcher.create({ ...first, name: 'Mine' });
  await before.room.end();
  const id = before.room.state.cluster?.id ?? '';
  const list = await openDB(LIST_NAME);
  await list.put('clusters', 7, id);
  list.close();
  const after = newTab();
  await after.open();
  expect(await after.names()).toEqual(['Cluster 2', 'Cluster 1']);
  await after.room.end();
});

test('a cluster that fails to start leaves nothing behind, and the previous cluster reopens', async () => {
  const { room, switcher, open, names } = newTab();
  await open();
  vi.spyOn(room, 'run').mockRejectedValueOnce(new TypeError('30.5 is not an integer'));
  const done = await switcher.create(first);
  expect(done).toMatchObject({ ok: false, reason: expect.stringContaining('30.5') });
  expect(room.state.phase).toEqual({ name: 'running' });
  expect(await names()).toEqual(['Cluster 1']);
  expect((await databasesUnder('loom/')).filter((name) => name.endsWith('/session'))).toHaveLength(
    1,
  );
  await room.end();
});

test('a cluster whose tab closed while it was starting is cleaned up', async () => {
  const before = newTab();
  await before.open();
  await before.room.end();
  const list = await ClusterList.open();
  const [entry] = await list.all();
  if (entry === undefined) return expect.fail('the first cluster is listed');
  await list.put({ ...entry, id: 'unstarted', name: 'Never ran', starting: true });
  (await SessionDb.open('unstarted')).close();

  const after = newTab();
  await after.open();
  expect(await after.names()).toEqual(['Cluster 1']);
  expect(after.room.state.notices).toEqual([]);
  expect(await databasesUnder('loom/unstarted/')).toEqual([]);
  await after.room.end();
});

test('after a failure the same cluster can be opened again, or another one', async () => {
  const { room, switcher, open } = newTab();
  await open();
  const id = room.state.cluster?.id ?? '';
  room.abandon();
  room.set({ phase: { name: 'failed', why: 'bug', reason: 'TypeError' } });
  expect((await switcher.list()).clusters.map((row) => row.open)).toEqual(['no']);
  expect(await switcher.open(id)).toEqual({ ok: true });
  expect(room.state.phase).toEqual({ name: 'running' });
  await room.end();
});

test('the list counts the stores that a cluster has now', async () => {
  const { room, switcher, open } = newTab();
  await open();
  const id = room.state.cluster?.id;
  for (const line of ['join s4', 'join s5', 'join s6', 'wait 1s', 'destroy s6', 'wait 1s'])
    expect(await runLine(must(room.running, 'a cluster').lab, line)).toMatchObject({ ok: true });
  await switcher.create({ stores: 1, clients: 1, seed: 2, settings: {} });
  const row = (await switcher.list()).clusters.find((each) => each.id === id);
  expect(row).toMatchObject({ stores: 1, storesNow: 3 });
  await room.end();
});

test('without storage, starting over keeps the old run as a history', async () => {
  const { room, switcher, open } = newTab();
  await open('There is no storage.');
  await room.loadDeferred();
  for (const line of ['wait 2s', 'put ann 1', 'wait 1s'])
    await runLine(must(room.running, 'a cluster').lab, line);
  const commands = () => room.running?.lab.conductor.recording().commands;
  const before = commands();
  await switcher.startOver();
  expect(commands()).toEqual([]);
  expect(await switcher.histories.list()).toHaveLength(2);
  expect(await switcher.histories.loaded?.open(1)).toMatchObject({ ok: true });
  expect(commands()).toEqual(before);
  await room.end();
});

test('a cluster’s new name is trimmed and stored, whether or not the cluster is open', async () => {
  const { room, switcher, open, names } = newTab();
  await open();
  const closed = room.state.cluster?.id ?? '';
  await switcher.create({ ...first, name: 'Mine' });

  await switcher.rename(room.state.cluster?.id ?? '', ' Ours ');
  await switcher.rename(closed, 'x'.repeat(81));
  expect(await switcher.rename(closed, ' ')).toMatchObject({ ok: false });
  expect(room.state.cluster?.name).toBe('Ours');
  expect((await names()).toSorted()).toEqual(['Ours', 'x'.repeat(80)]);
  await room.end();
});

test('deleting the open cluster opens a new one like it, and can be undone once', async () => {
  const { room, switcher, open } = newTab();
  await open();
  await switcher.create({ ...first, clients: 2, seed: 6 });
  const id = room.state.cluster?.id ?? '';

  await switcher.remove(id);
  expect(room.state.cluster).toMatchObject({ stores: 1, clients: 2, seed: 6 });
  expect(await switcher.open(id)).toMatchObject({ ok: false });

  await switcher.undoRemove();
  expect(room.state).toMatchObject({ cluster: { id }, deleted: null });
  expect(await switcher.undoRemove()).toMatchObject({ kind: 'no-cluster' });
  await room.end();
});
