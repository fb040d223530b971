// Lists this browser's clusters for the page, with their sizes and histories.

import type { WithStorage } from '../../lab/histories/history-storage.ts';
import type { ClusterRow, Clusters } from '../protocol/session-types.ts';
import { infoOf, storesWithDisks, type ClusterEntry } from '../storage/cluster-list.ts';
import { sizeUnder } from '../storage/stored-rows.ts';
import { savedHistoryRows } from './saved-histories.ts';

interface Listing {
  readonly isStored: boolean;
  readonly historyStore: (id: string) => WithStorage;
  readonly open: (id: string) => ClusterRow['open'];
}

export async function listClusters(
  entries: readonly ClusterEntry[],
  { isStored, historyStore, open }: Listing,
): ReturnType<Clusters['list']> {
  const clusters: ClusterRow[] = [];
  for (const entry of entries) {
    const histories = await savedHistoryRows(historyStore(entry.id));
    clusters.push({
      ...infoOf(entry),
      bytes: isStored ? await sizeUnder(`loom/${entry.id}/`) : null,
      storesNow: isStored ? await storesWithDisks(entry) : null,
      open: open(entry.id),
      histories: histories.filter(({ generation }) => generation !== entry.generation),
    });
  }
  // Insecure origins have no storage manager.
  const storage = navigator.storage as StorageManager | undefined;
  const estimate = await storage?.estimate().catch(() => null);
  return { clusters, usage: estimate?.usage ?? null, quota: estimate?.quota ?? null };
}
