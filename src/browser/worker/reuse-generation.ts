// Moves a new history into the generation of the one that it replaces, so that only the rows that differ are written.
// (architecture.md#changing-history) Until the last step, the saved histories mark the new one as the next generation. If
// the tab closes before that, the next tab replays that history into new databases (unfinished-move.ts). Every release
// does so, without needing the half-written ones.

import type { WithStorage } from '../../lab/histories/history-storage.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { StoredCluster } from '../storage/cluster-list.ts';
import { changesBetween } from '../storage/disk-changes.ts';
import { replaceLog } from '../storage/disk-log.ts';
import { readDisk } from '../storage/disks.ts';
import { changeDisks, countRows, type NamedDisks } from '../storage/fill-disks.ts';
import type { DiskWrites } from '../storage/idb-disk.ts';
import { clearGeneration } from './generations.ts';
import { reassignGeneration } from './saved-histories.ts';
import { storeRecording, type ClusterEnv } from './live-cluster.ts';

/** With fewer rows than this, rewriting all of them is fast enough. */
const FEW_ROWS = 1000;

interface Reuse {
  /** The databases that stay. Any other disk is created, and its writes fill it. */
  readonly kept: readonly string[];
  readonly writes: DiskWrites;
}

/** Plans the writes that turn the stored disks into these images. Returns null if new disks would be about as fast. */
export async function planReuse(disks: NamedDisks): Promise<Reuse | null> {
  const rows = countRows(disks);
  if (rows < FEW_ROWS) return null;
  const kept: string[] = [];
  const writes = await Promise.all(
    disks.map(async ([name, image]) => {
      const { image: stored } = await readDisk(name);
      if (stored !== null) kept.push(name);
      return [name, changesBetween(stored ?? {}, image)] as const;
    }),
  );
  return writes.flatMap(([, ops]) => ops).length <= rows / 2 ? { kept, writes } : null;
}

/** Replaces a stopped generation's disks and recording with the conductor's. The caller then removes the mark. */
export async function overwriteGeneration(
  home: StoredCluster,
  { kept, writes }: Reuse,
  {
    conductor,
    historyStore,
  }: { readonly conductor: Conductor; readonly historyStore: WithStorage },
  { build, onFilling }: Pick<ClusterEnv, 'build' | 'onFilling'>,
): Promise<void> {
  const { entry } = home;
  // Otherwise the next tab could mistake the new recording for a later part of the old history.
  await reassignGeneration(historyStore, entry.generation, null);
  // Use the log so that all disks change atomically. A user who skips the next tab's replay continues from them.
  const log = await replaceLog(entry, conductor.stand, writes);
  await clearGeneration(entry, [log, ...kept]);
  await changeDisks(writes, onFilling);
  await replaceLog(entry, conductor.stand, []);
  await storeRecording(home, conductor, build);
}
