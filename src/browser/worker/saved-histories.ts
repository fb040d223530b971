// Stores a cluster's saved histories (alternative timelines) in IndexedDB, until the user deletes them or the cluster.
// Each is stored as a full recording, as the commands that it adds to another history, or as a raw dump if its databases
// were unreadable.

import {
  memoryStorage,
  numberedRows,
  recordingOn,
  removeFrom,
  type StoredHistory,
  type NumberedHistory,
  type HistoryStorage,
  type WithStorage,
} from '../../lab/histories/history-storage.ts';
import { historyIsLive } from '../../lab/histories/history.ts';
import { refuse, writeRecording, type Read } from '../../lab/recording/recording-format.ts';
import { t } from '../../language/translate.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import { openWithFormat } from '../protocol/open-database.ts';

/** The recordings' text is in a separate object store, so that listing the histories does not load it. */
const STORES = ['histories', 'texts'] as const;

export const historyDbName = (cluster: string): string => `loom/${cluster}/kept`;

export const storedHistories =
  (cluster: string): WithStorage =>
  async (mode, work) => {
    const database = await openWithFormat(historyDbName(cluster), STORES, mode === 'write');
    if (database === null) return memoryStorage()(mode, work);
    const transaction = database.transaction(STORES, mode === 'write' ? 'readwrite' : 'readonly');
    const rows = transaction.objectStore('histories');
    const texts = transaction.objectStore('texts');
    const historyStore: HistoryStorage = {
      rows: () => rows.getAll() as Promise<StoredHistory[]>,
      async text(key) {
        const text: unknown = await texts.get(key);
        return typeof text === 'string' ? text : null;
      },
      async put(row, text) {
        await Promise.all([rows.put?.(row, row.key), text && texts.put?.(text, row.key)]);
      },
      async delete(key) {
        await Promise.all([rows.delete?.(key), texts.delete?.(key)]);
      },
    };
    const working = work(historyStore).catch((error: unknown) => {
      // Abort, so that a partial change is not committed. If the transaction itself failed, it is already aborted.
      if (transaction.error === null) transaction.abort();
      throw error;
    });
    const [result] = await Promise.all([working, transaction.done]).finally(() => database.close());
    return result;
  };

/** Keeps histories in memory, for a page without storage. Such a page has only one cluster at a time. */
export function memoryHistoryStores(): (cluster: string) => WithStorage {
  const stores = new Map<string, WithStorage>();
  return (cluster) => {
    const historyStore = stores.get(cluster) ?? memoryStorage();
    stores.set(cluster, historyStore);
    // Keep the previous cluster's histories too, because it is reopened if this one fails to open.
    for (const old of [...stores.keys()].slice(0, -2)) stores.delete(old);
    return historyStore;
  };
}

/** A damaged database counts as empty, so that it never prevents a cluster from opening. */
export const savedHistoryRows = (historyStore: WithStorage): Promise<NumberedHistory[]> =>
  historyStore('read', numberedRows).catch(() => []);

/** Reassigns the history that is linked to generation `from` to generation `to`, or unlinks it if `to` is null. */
export const reassignGeneration = (
  historyStore: WithStorage,
  from: number,
  to: number | null,
): Promise<void> =>
  historyStore('write', async (store) => {
    for (const { generation, ...row } of await numberedRows(store))
      if (generation === from) await store.put(to === null ? row : { ...row, generation: to });
  });

/** Returns a history as file contents: its whole recording, or a database dump if it is unreadable. */
export const historyText = (
  historyStore: WithStorage,
  key: string,
): Promise<Read<{ readonly text: string }>> =>
  historyStore('read', async (store) => {
    const row = (await store.rows()).find((each) => each.key === key);
    const text = await store.text(key);
    if (row === undefined || text === null)
      return refuse(t('This history is gone.'), 'no-such-history');
    const read = row.kind === 'earlier' ? await recordingOn(store, key) : null;
    return { ok: true, text: read?.ok === true ? writeRecording(read.recording, row.hash) : text };
  });

/** Deletes a saved history, unless it is running or about to run. */
export const removeSavedHistory = (
  historyStore: WithStorage,
  key: string,
  { generation, last }: ClusterEntry,
): Promise<Read<unknown>> =>
  historyStore('write', async (store) => {
    const linked = (await store.rows()).find((row) => row.key === key)?.generation;
    if (linked === generation || linked === last + 1) return historyIsLive();
    await removeFrom(store, key);
    return { ok: true };
  });
