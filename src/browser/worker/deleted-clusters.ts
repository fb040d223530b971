// Removes the databases of clusters that were deleted or never started. `list` is null if the page has no storage.

import type { EngineState } from '../protocol/protocol.ts';
import type { ClusterList } from '../storage/cluster-list.ts';
import { deleteUnder, sizeUnder } from '../storage/stored-rows.ts';
import type { ClusterLocks } from './cluster-locks.ts';

export async function discardCluster(list: ClusterList | null, id: string): Promise<void> {
  await deleteUnder(`loom/${id}/`);
  await list?.remove(id);
}

/** Deletes the clusters whose tab closed during their first start. They never ran, so no work is lost. */
export async function discardUnstarted(list: ClusterList, locks: ClusterLocks): Promise<void> {
  for (const id of await list.starting()) {
    const isHeld = await locks.held();
    if (isHeld !== null && !isHeld(id) && (await list.get(id)) === null)
      await discardCluster(list, id);
  }
}

/** Removes the databases of the most recently deleted cluster, which can then no longer be restored. */
export async function purgeDeleted(list: ClusterList | null): Promise<void> {
  const entry = await list?.deleted();
  if (!entry) return;
  await deleteUnder(`loom/${entry.id}/`);
  await list?.forgetDeleted();
}

/** The name and size of the cluster that can still be restored, if there is one. */
export async function describeDeleted(list: ClusterList | null): Promise<EngineState['deleted']> {
  const entry = (await list?.deleted()) ?? null;
  return entry && { name: entry.name, bytes: await sizeUnder(`loom/${entry.id}/`) };
}
