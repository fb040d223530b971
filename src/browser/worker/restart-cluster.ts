// Starts a stored cluster from its databases, after a reload or a switch to or from the Traffic view.
// (determinism.md#reloads) A reload counts as a power cut. After a switch, the page remembers the cluster's commands,
// clock and hash, and if the databases still match them, the cluster resumes without a power cut.

import { assert } from '../../base/assert.ts';
import { equalPlain } from '../../base/plain.ts';
import { clusterAfter } from '../../sim/cluster-after.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import { Conductor, type ConductorOptions } from '../../sim/conductor.ts';
import type { Hosts } from '../../sim/host.ts';
import { compareKeys } from '../../sim/input-key.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { Recording } from '../../sim/recording.ts';
import { replayOn } from '../../sim/replay.ts';
import { nodesOfCluster } from '../../sim/simulation.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Checkpoint, JournalReaders } from '../storage/checkpoints.ts';
import type { ParkedPosition, StoredCluster } from '../storage/cluster-list.ts';
import { cutPoint, findDisks, type FoundDisk } from '../storage/disks.ts';
import { disksByName } from '../storage/fill-disks.ts';
import type { Locks } from '../storage/locks.ts';
import { lostDisksOf, repairDisks, expendableStores } from '../storage/lost-disks.ts';
import type { StoredSession } from '../storage/session-db.ts';
import {
  clusterParts,
  savepointHook,
  startOrStop,
  type LiveCluster,
  type ClusterEnv,
} from './live-cluster.ts';

/** Reads a stored cluster's disks, first waiting for any exiting worker to release them. */
export function disksOf(
  databases: StoredCluster,
  stored: StoredSession,
  locks: Locks,
): Promise<FoundDisk[]> {
  const { id, generation } = databases.entry;
  const nodes = nodesOfCluster(clusterNow(stored));
  return findDisks({ cluster: id, generation, locks }, nodes, stored.commands);
}

/** The cluster's configuration at the end of its recording, including added nodes and changed settings. */
export function clusterNow({ head, commands }: StoredSession): ClusterConfig {
  return clusterAfter(head.recording.cluster, commands);
}

/**
 * Checks that no disk was lost and no other tab ran the cluster since this page left it. The stored clock may lag,
 * because its writes are not awaited.
 */
export function isUnchangedSinceParked(
  { stored, disks }: Omit<ReloadState, 'checkpoint'>,
  left: ParkedPosition,
): boolean {
  const storedCut = cutPoint(stored.clock, disks);
  const { at, until } = cutPoint(left.stand, []);
  const hasMoved = storedCut.at > at || compareKeys(storedCut.until, until) > 0;
  return !hasMoved && lostDisksOf(disks).length === 0 && equalPlain(stored.commands, left.commands);
}

/** The stored state that a reload starts from. */
export interface ReloadState {
  readonly stored: StoredSession;
  readonly disks: readonly FoundDisk[];
  /** If null, the recording is replayed from the beginning. */
  readonly checkpoint: Checkpoint | null;
  /** Where the page left the cluster. If set, the replay ends there, and the nodes keep their in-memory state. */
  readonly left?: ParkedPosition;
}

/**
 * Replays the recording in memory up to where the reload interrupted it, records a power cut there, and starts the nodes
 * from their databases. Throws DisksDiffer or a replay error if the databases and the history disagree.
 */
export async function restartCluster(
  databases: StoredCluster,
  { stored, disks, checkpoint, left }: ReloadState,
  environment: ClusterEnv,
): Promise<LiveCluster> {
  const parts = clusterParts(databases, environment, stored.commands, checkpoint?.records);
  // Replay the inputs before `until`. `kept` lists the nodes whose disks got one commit further, and how far.
  const { until, at, kept } = cutPoint(left?.stand ?? stored.clock, disks);
  const recording: Recording = { ...stored.head.recording, commands: stored.commands, end: null };
  const memory = memoryHosts({ images: checkpoint?.disks ?? recording.base ?? [] });
  if (checkpoint === null && recording.base !== undefined) environment.onBase(recording.base);
  return startOrStop(parts, async () => {
    // During the replay, savepoints (in-memory snapshots) replace the stored cluster's usual work between time slices.
    let takeSavepoint: ReturnType<typeof savepointHook> | null = null;
    const betweenWindows = (conductor: Conductor) =>
      (takeSavepoint ?? parts.options.betweenWindows)(conductor);
    const options = { ...recording, ...parts.options, hosts: memory, betweenWindows };
    const conductor = await (checkpoint === null
      ? Conductor.start(options)
      : resume(checkpoint, recording, options, environment.followers));
    const from = conductor.now;
    if (checkpoint !== null) environment.savepoints.add(from, checkpoint);
    takeSavepoint = savepointHook(memory, environment);
    const onProgress = (done: { at: Micros }): Promise<void> =>
      environment.onProgress(Math.min(done.at, at) - from, at - from, 'own');
    await replayOn(conductor, recording, { until, onProgress });
    takeSavepoint = null;
    conductor.moveTo(at);
    parts.endReplay(conductor.recording().commands);
    const destroyed = lostDisksOf(disks).length > 0 ? expendableStores(disks, memory.images()) : [];
    for (const node of destroyed) await conductor.give({ type: 'destroy', node });
    const moveToStoredDisks = async (): Promise<Hosts> => {
      const images = memory.images();
      const restored = await repairDisks(disks, images, checkpoint === null && left === undefined);
      parts.cacheDisks(disksByName(databases, conductor, images));
      environment.onMended({ destroyed, restored });
      return parts.hosts;
    };
    if (left !== undefined) {
      assert(conductor.hash() === left.hash, 'a replay gives the same journal');
      const storedOptions = { ...recording, ...parts.options, hosts: await moveToStoredDisks() };
      return Conductor.load(storedOptions, await conductor.save(), conductor.commands);
    }
    const result = await conductor.give({ type: 'power-cut', kept }, { swap: moveToStoredDisks });
    assert(result.ok, 'a power cut is never refused');
    return conductor;
  });
}

/** Restores the conductor and the journal readers from a checkpoint. */
function resume(
  { conductor, commands, followers }: Checkpoint,
  recording: Recording,
  options: ConductorOptions,
  readers: JournalReaders,
): Promise<Conductor> {
  readers.load(followers);
  return Conductor.load(options, conductor, recording.commands.slice(0, commands));
}
