// Saves a running cluster again after the browser has closed or deleted its databases. An in-memory replay rebuilds the
// disks, which are saved as a new generation (a fresh set of databases). Pending calls and the journal are unaffected.
// Until that is done, nodes drop failed writes and calls get no response. If the loss happens while opening another
// cluster or a file, or while starting over, the previous cluster is restored the same way. Clearing a site's data also
// creates a new set of Web Locks that running threads cannot see, so the tab holds its cluster's lock in a new worker.
// Until a reload, the tab may not notice if a node's worker dies silently.

import { assert } from '../../base/assert.ts';
import { nextGeneration, type ClusterEntry } from '../storage/cluster-list.ts';
import type { SessionDb } from '../storage/session-db.ts';
import { dropGeneration } from './generations.ts';
import { savedHistoryRows, storedHistories } from './saved-histories.ts';
import { resumeInMemory, storeAndResume, storeRecording, finishStartup } from './live-cluster.ts';
import {
  QUIET_MS,
  replayInBackground,
  type BackgroundReplay,
  type ReplayContext,
} from './background-replay.ts';
import { type ActiveCluster, replaceLive } from './active-cluster.ts';
import { retryStorage } from './retry-storage.ts';

/** The part of `RunningCluster` that this file needs. Importing that class would create an import cycle. */
interface Cluster extends ReplayContext {
  notice(facts: { kind: 'storage-lost'; cluster: 'storing' }): void;
}

interface ClusterStorage {
  readonly entry: ClusterEntry;
  /** Reopens the cluster list and the session database, and recreates them if the browser has deleted them. */
  reconnect(): Promise<SessionDb>;
  /** Saves the cluster's entry in the cluster list, and shows it on the page. */
  keep(entry: ClusterEntry): Promise<void>;
}

/**
 * Writes the running cluster back to the browser's databases. Call this inside `lab.serve`. If storing fails, it
 * throws, and the cluster keeps running in memory.
 */
export async function storeAgain(
  cluster: Cluster,
  running: ActiveCluster,
  storage: ClusterStorage,
): Promise<void> {
  const { entry } = storage;
  const environment = cluster.environmentOf(running.readers);
  // Store the recording before the disks. It is quick to write, and is enough to restore the cluster after a reload.
  const reconnect = async (): Promise<SessionDb> => {
    const session = await storage.reconnect();
    if (!(await session.has(entry.generation)))
      await storeRecording({ entry, session }, running.lab.conductor, environment.build);
    return session;
  };
  await reconnect().catch(() => undefined);
  const replayed = await replay(cluster, running);
  await running.live.stop().catch(() => undefined);
  replaceLive(running, await resumeInMemory(replayed, environment));
  await retryStorage(async () => {
    const session = await reconnect();
    const canUndo = entry.aside !== null && (await session.has(entry.aside));
    const databases = {
      entry: { ...nextGeneration(entry), aside: canUndo ? entry.aside : null },
      session,
    };
    await dropGeneration(databases);
    const starting = storeAndResume(databases, replayed, environment);
    replaceLive(running, await finishStartup(starting, () => storage.keep(databases.entry)));
    // If the old generation cannot be deleted now, it is deleted the next time the cluster starts over.
    await leaveGeneration(entry, session).catch(() => undefined);
  });
}

async function replay(cluster: Cluster, running: ActiveCluster): Promise<BackgroundReplay> {
  const { conductor } = running.lab;
  const beganMs = performance.now();
  const onProgress = async (): Promise<void> => {
    if (performance.now() - beganMs > QUIET_MS)
      cluster.notice({ kind: 'storage-lost', cluster: 'storing' });
  };
  const replayed = await replayInBackground(
    cluster,
    running,
    { recording: conductor.recording() },
    onProgress,
  );
  assert(replayed.conductor.hash() === conductor.hash(), 'a replay gives the same journal');
  return replayed;
}

/**
 * Deletes the cluster's previous stored copy (its old generation). The running history is first pointed at the new
 * generation, so that it keeps its name and number, unless another history already points there.
 */
async function leaveGeneration(entry: ClusterEntry, session: SessionDb): Promise<void> {
  const historyStore = storedHistories(entry.id);
  const rows = await savedHistoryRows(historyStore);
  const { generation } = nextGeneration(entry);
  const live = rows.find((row) => row.generation === entry.generation);
  if (live !== undefined && rows.every((row) => row.generation !== generation))
    await historyStore('write', (open) => open.put({ ...live, generation }));
  await dropGeneration({ entry, session });
}
