// A tab can end after it stored a change of history and before the new history had its disks. The shelf then names a
// generation that the cluster has not reached, and the next tab finishes the move from the stored commands.

import { recordingOn, type WithShelf } from '../../lab/histories/shelf.ts';
import { rowsOn } from './kept-histories.ts';
import { startFromRecording, whole } from './live-cluster.ts';
import type { NextGeneration, RunningCluster } from './running-cluster.ts';
import { RerunEnded } from './switch-refusals.ts';

/** True if the cluster now runs in `generation`. Otherwise it stays in its old history, and the new one is kept. */
export async function finishMove(
  cluster: RunningCluster,
  { shelf, generation }: { readonly shelf: WithShelf; readonly generation: number },
  { prepare, flip }: NextGeneration,
): Promise<boolean> {
  const row = (await rowsOn(shelf)).find((each) => each.generation === generation);
  if (row === undefined) return false;
  try {
    const read = await shelf('read', (open) => recordingOn(open, row.key));
    if (read.ok) {
      const home = await prepare();
      await cluster.run((around) => whole(startFromRecording(home, read.recording, around), flip));
      return true;
    }
  } catch (error) {
    if (error instanceof RerunEnded && error.instead === 'other') throw error;
  }
  await cancelMove(shelf, generation);
  return false;
}

/** Frees the generation's number for another use. */
export async function cancelMove(shelf: WithShelf, generation: number): Promise<void> {
  for (const { generation: its, ...row } of await rowsOn(shelf))
    if (its === generation) await shelf('write', (open) => open.put(row));
}
