// Histories that a cluster no longer runs. Each is kept as the text of a file until its owner deletes it or the cluster:
// a recording if it can be read, and a dump of its databases if it cannot.

import type { IDBPDatabase } from 'idb';
import type { KeptHistory } from '../protocol/session-types.ts';
import { openWithFormat, unlessDamaged } from '../protocol/stored.ts';

export interface HistoryShelf {
  /** Adds a history, or replaces the one with the same key. */
  put(cluster: string, history: KeptHistory, text: string): Promise<void>;
  /** Oldest first. */
  list(cluster: string): Promise<KeptHistory[]>;
  text(cluster: string, key: string): Promise<string | null>;
  remove(cluster: string, key: string): Promise<void>;
}

/** Texts have a store of their own, so that listing does not read them. */
const STORES = ['histories', 'texts'] as const;

/** Null if the cluster has kept nothing yet and `create` is false. */
async function withShelf<T>(
  cluster: string,
  create: boolean,
  work: (database: IDBPDatabase) => Promise<T>,
): Promise<T | null> {
  const database = await openWithFormat(`loom/${cluster}/kept`, STORES, create);
  return database === null ? null : work(database).finally(() => database.close());
}

export const storedShelf: HistoryShelf = {
  async put(cluster, history, text) {
    await withShelf(cluster, true, (database) => {
      const change = database.transaction(STORES, 'readwrite');
      return Promise.all([
        change.objectStore('histories').put(history, history.key),
        change.objectStore('texts').put(text, history.key),
        change.done,
      ]);
    });
  },
  async list(cluster) {
    const read = withShelf(cluster, false, (database) => database.getAll('histories'));
    // One damaged shelf must not hide the list of all clusters.
    const rows = (await unlessDamaged(read).catch(() => null)) ?? [];
    return (rows as KeptHistory[]).toSorted((a, b) => a.kept - b.kept);
  },
  async text(cluster, key) {
    const text: unknown = await withShelf(cluster, false, (database) => database.get('texts', key));
    return typeof text === 'string' ? text : null;
  },
  async remove(cluster, key) {
    await withShelf(cluster, false, (database) => {
      const change = database.transaction(STORES, 'readwrite');
      return Promise.all([
        ...STORES.map((store) => change.objectStore(store).delete(key)),
        change.done,
      ]);
    });
  },
};

/** For a page that stores nothing. Such a page has one cluster at a time, which keeps at most its original. */
export function memoryShelf(): HistoryShelf {
  let kept: { cluster: string; history: KeptHistory; text: string } | null = null;
  const of = (cluster: string, key = kept?.history.key) =>
    kept?.cluster === cluster && kept.history.key === key ? kept : null;
  return {
    async put(cluster, history, text) {
      kept = { cluster, history, text };
    },
    list: async (cluster) => (kept !== null && of(cluster) !== null ? [kept.history] : []),
    text: async (cluster, key) => of(cluster, key)?.text ?? null,
    async remove(cluster, key) {
      if (of(cluster, key) !== null) kept = null;
    },
  };
}
