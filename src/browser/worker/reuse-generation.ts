// Moves a new history into the generation of the one that it replaces, so that only the rows that differ are written.
// (architecture.md#changing-history)
//
// Until the last step, the shelf marks the new history as the next generation. If the tab ends before that, the next tab
// replays that history into new databases (unfinished-move.ts). Every release does so, and needs nothing from these.

import type { WithShelf } from '../../lab/histories/shelf.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { Home } from '../storage/cluster-list.ts';
import { changesBetween } from '../storage/disk-changes.ts';
import { replaceLog } from '../storage/disk-log.ts';
import { readDisk } from '../storage/disks.ts';
import { changeDisks, countRows, type NamedDisks } from '../storage/fill-disks.ts';
import type { DiskWrites } from '../storage/idb-disk.ts';
import { clearGeneration } from './generations.ts';
import { reassignGeneration } from './kept-histories.ts';
import { storeRecording, type Surroundings } from './live-cluster.ts';

/** Fewer rows than this are written again in a moment. */
const FEW_ROWS = 1000;

interface Reuse {
  /** The databases that stay. Any other disk is created, and its writes fill it. */
  readonly kept: readonly string[];
  readonly writes: DiskWrites;
}

/** How the stored disks of these names can come to hold these images. Null if new ones are about as quick. */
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

/** Replaces a stopped generation's disks and recording with the conductor's. The caller then takes the mark off. */
export async function overwriteGeneration(
  home: Home,
  { kept, writes }: Reuse,
  { conductor, shelf }: { readonly conductor: Conductor; readonly shelf: WithShelf },
  { build, onFilling }: Pick<Surroundings, 'build' | 'onFilling'>,
): Promise<void> {
  const { entry } = home;
  // Otherwise the next tab could take the new recording for a later part of the old history.
  await reassignGeneration(shelf, entry.generation, null);
  // Through the log, all disks change together. Someone who skips the next tab's replay goes on from them.
  const log = await replaceLog(entry, conductor.stand, writes);
  await clearGeneration(entry, [log, ...kept]);
  await changeDisks(writes, onFilling);
  await replaceLog(entry, conductor.stand, []);
  await storeRecording(home, conductor, build);
}
