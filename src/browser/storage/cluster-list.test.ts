// Tests the list of clusters that is stored in IndexedDB.
import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { beforeEach, expect, test } from 'vitest';
import { setLanguage } from '../../language/translate.ts';
import { ClusterList, LIST_NAME, openRepairedList, type ClusterEntry } from './cluster-list.ts';
import { diskName, fillDisk } from './idb-disk.ts';

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});

const entry = (id: string, created: number): ClusterEntry => ({
  id,
  name: `Cluster ${id}`,
  created,
  seed: 7,
  stores: 3,
  clients: 1,
  settings: {},
  generation: 1,
  last: 1,
  aside: null,
});

test('clusters are listed oldest first, and put replaces a whole row', async () => {
  const list = await ClusterList.open();
  await list.put(entry('b', 2));
  await list.put(entry('a', 5));
  await list.put({ ...entry('b', 2), generation: 2, last: 2, aside: 1 });
  list.close();
  const again = await ClusterList.open();
  expect((await again.all()).map(({ id, generation }) => [id, generation])).toEqual([
    ['b', 2],
    ['a', 1],
  ]);
});

test('the last opened cluster is remembered until it is deleted', async () => {
  const list = await ClusterList.open();
  await list.put(entry('a', 1));
  await list.setRecent('a');
  expect(await list.recent()).toBe('a');
  await list.remove('a');
  expect(await list.recent()).toBeNull();
});

test('an unreadable row is ignored', async () => {
  const list = await ClusterList.open();
  await list.put(entry('a', 1));
  const database = await openDB(LIST_NAME);
  await database.put('clusters', { id: 'b' }, 'b');
  database.close();
  expect((await list.all()).map(({ id }) => id)).toEqual(['a']);
});

test('databases without a row count as a cluster only if they contain data', async () => {
  await fillDisk(diskName('empty', 1, 's1'), {});
  await fillDisk(diskName('used', 1, 's1'), { meta: [['a', 1]] });
  const { list, found } = await openRepairedList();
  expect([found, await list.all()]).toMatchObject([1, [{ id: 'used' }]]);
});

test('a new cluster is named in the user’s language, and stored names do not change', async () => {
  const list = await ClusterList.open();
  await list.put(entry('1', 1));
  setLanguage({ locale: 'zh-Hans', translate: (english) => english.replace('Cluster', '集群') });
  await list.put({ ...entry('2', 2), name: await list.freeName() });
  expect((await list.all()).map(({ name }) => name)).toEqual(['Cluster 1', '集群 1']);
  expect(await list.freeName()).toBe('集群 2');
  list.close();
});
