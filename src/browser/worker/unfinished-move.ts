// Finishes an interrupted change of history. If a tab closes after storing the change but before writing the new disks,
// the saved histories name a generation that the cluster has not reached. The next tab completes the move from the stored
// commands.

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

/** True if the cluster now runs in `generation`. Otherwise it stays in its old history, and the new one is kept. */
export async function finishMove(
  cluster: RunningCluster,
  { historyStore, from, generation }: Move,
  { prepare, flip }: NextGeneration,
): Promise<boolean> {
  const rows = await savedHistoryRows(historyStore);
  const row = rows.find((each) => each.generation === generation);
  if (row === undefined) return false;
  const complete = async (): Promise<void> => {
    // A generation that no history claims was being overwritten (reuse-generation.ts), so it has nothing to keep.
    if (rows.every((each) => each.generation !== from.entry.generation)) await dropGeneration(from);
    await flip();
  };
  try {
    const read = await historyStore('read', (open) => recordingOn(open, row.key));
    if (read.ok) {
      const home = await prepare();
      await cluster.run((environment) =>
        finishStartup(startFromRecording(home, read.recording, environment), complete),
      );
      return true;
    }
  } catch (error) {
    if (error instanceof RerunEnded && error.instead === 'other') throw error;
  }
  await cancelMove(historyStore, generation);
  return false;
}

/** Frees the generation's number for another use. */
export async function cancelMove(historyStore: WithStorage, generation: number): Promise<void> {
  const isMarked = (await savedHistoryRows(historyStore)).some(
    (row) => row.generation === generation,
  );
  if (isMarked) await reassignGeneration(historyStore, generation, null);
}
