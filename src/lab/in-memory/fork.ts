// Forks an in-memory cluster, so that many runs can continue from one moment without replaying their common prefix.

import { keepWorld } from '../../projections/state/copy-on-write.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts, type MemoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { planOf } from '../../sim/recording.ts';
import { ClusterLab } from '../lab.ts';

/** Starts a new copy of the cluster, without its bound `$` variables. `onDisks` receives the copy's disks. */
export type ClusterFork = (
  onRecords: (records: readonly JournalRecord[]) => void,
  onDisks?: (disks: MemoryHosts) => void,
) => Promise<ClusterLab>;

/** Returns a function that forks the cluster at this point. The original must not advance until the last copy has started. */
export async function forkPoint(original: ClusterLab, disks: MemoryHosts): Promise<ClusterFork> {
  const recording = original.conductor.recording();
  const saved = await original.conductor.save();
  const images = disks.images();
  return async (onRecords, onDisks) => {
    const lab = new ClusterLab({ ...original.version, dialect: original.dialect });
    lab.load(original.save());
    // Mark both states as copy-on-write, because they now share structure.
    keepWorld(lab.world);
    keepWorld(original.world);
    lab.journal.recall(original.journal);
    const take = (records: readonly JournalRecord[]): void => {
      lab.take(records);
      onRecords(records);
    };
    const options = { ...planOf(recording), hosts: memoryHosts({ images }), onRecords: take };
    onDisks?.(options.hosts);
    lab.attach(await Conductor.load(options, saved, recording.commands));
    return lab;
  };
}
