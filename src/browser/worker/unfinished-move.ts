// Finishes an interrupted switch to another history. If a tab closes after storing the new history but before writing its
// disks, the history points to a generation (set of databases) that the cluster has not reached. The next tab completes
// the switch by replaying the stored commands.

import { recordingOn, type WithStorage } from '../../lab/histories/history-storage.ts';
import type { StoredCluster } from '../storage/cluster-list.ts';
import { dropGeneration } from './generations.ts';
import { reassignGeneration, savedHistoryRows } from './saved-histories.ts';
import { startFromRecording, finishStartup } from './live-cluster.ts';
import type { NextGeneration, RunningCluster } from './running-cluster.ts';
import { RerunEnded } from './switch-refusals.ts';

interface Move {
  readonly historyStore: WithStorage;
  readonly from: StoredCluster;
  readonly generation: number;
}

/** Returns true if the cluster now runs in `generation`. Otherwise it keeps its old history, and the new one remains saved. */
export async function finishMove(
  cluster: RunningCluster,
  { historyStore, from, generation }: Move,
  { prepare, flip }: NextGeneration,
): Promise<boolean> {
  const rows = await savedHistoryRows(historyStore);
  const row = rows.find((each) => each.generation === generation);
  if (row === undefined) return false;
  const complete = async (): Promise<void> => {
    // If no history points to the old generation, it was partly overwritten (reuse-generation.ts), so delete it.
    if (rows.every((each) => each.generation !== from.entry.generation)) await dropGeneration(from);
    await flip();
  };
  try {
    const read = await historyStore('read', (open) => recordingOn(open, row.key));
    if (read.ok) {
      const databases = await prepare();
      await cluster.run((environment) =>
        finishStartup(startFromRecording(databases, read.recording, environment), complete),
      );
      return true;
    }
  } catch (error) {
    if (error instanceof RerunEnded && error.instead === 'other') throw error;
  }
  await cancelMove(historyStore, generation);
  return false;
}

/** Unlinks any history from this generation, so that its number can be reused. */
export async function cancelMove(historyStore: WithStorage, generation: number): Promise<void> {
  const rows = await savedHistoryRows(historyStore);
  if (rows.some((row) => row.generation === generation))
    await reassignGeneration(historyStore, generation, null);
}
