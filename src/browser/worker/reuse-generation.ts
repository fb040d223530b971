// Switches history in place, by overwriting the current generation (the stored recording and its disks) with only the
// rows that differ. Until the last step, the new history stays marked as the next generation. If the tab closes before
// then, the next tab replays it into new databases (unfinished-move.ts). That recovery works in every release, and does
// not need the half-written databases.
//
// IndexedDB takes one request to write each row, so this is faster when the disks are large and at least half of their
// rows stay.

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
  /** The names of the databases to reuse. All other disks are created from scratch. */
  readonly kept: readonly string[];
  readonly writes: DiskWrites;
}

/** Plans the writes that turn the stored disks into these images. Returns null if writing new disks would be about as fast. */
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

/** Overwrites a stopped generation's disks and recording. The caller must then clear the history's next-generation mark. */
export async function overwriteGeneration(
  databases: StoredCluster,
  { kept, writes }: Reuse,
  { conductor, historyStore }: { conductor: Conductor; historyStore: WithStorage },
  { build, onFilling }: Pick<ClusterEnv, 'build' | 'onFilling'>,
): Promise<void> {
  const { entry } = databases;
  // Unlink the old history first. Otherwise the next tab could mistake the new recording for a continuation of it.
  await reassignGeneration(historyStore, entry.generation, null);
  // Write through the log, so the disks stay consistent even if this is interrupted and the user skips the replay.
  const log = await replaceLog(entry, conductor.position, writes);
  await clearGeneration(entry, [log, ...kept]);
  await changeDisks(writes, onFilling);
  await replaceLog(entry, conductor.position, []);
  await storeRecording(databases, conductor, build);
}
