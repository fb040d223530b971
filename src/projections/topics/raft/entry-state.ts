// Determines a log entry's state on a replica (in memory, on disk, committed or applied) and looks up its content.

import { entryAt } from '../../state/log-window.ts';
import { isAlive, leaderOf, replicasOf } from '../cluster/selectors.ts';
import type { LogEntry, Replica } from '../../state/raft.ts';
import type { StableWorld, World } from '../../state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';

/** `missing` means that the replica never had the entry or lost it, and `compacted` that it no longer needs it. */
export type EntryState = 'missing' | 'memory' | 'disk' | 'committed' | 'applied' | 'compacted';

/** Returns a replica's last index. A store that is down has only what is on its disk. */
export const lastIndexOf = (world: StableWorld, { store, log, disk }: Replica): number =>
  isAlive(world, store) ? log.lastIndex : Math.min(log.lastIndex, disk.lastIndex);

/** Whether the Region's leader no longer has the entry that this replica needs next. */
export const needsSnapshot = (world: World, replica: Replica): boolean =>
  lastIndexOf(world, replica) + 1 < (leaderOf(world, replica.region)?.log.firstIndex ?? 0);

export function entryState(world: World, replica: Replica, index: number): EntryState {
  if (!replica.initialized || index < 1) return 'missing';
  if (index < replica.log.firstIndex) return 'compacted';
  if (index > lastIndexOf(world, replica)) return 'missing';
  if (index <= replica.applied) return 'applied';
  if (index <= replica.commit) return 'committed';
  return index <= replica.persistedIndex ? 'disk' : 'memory';
}

/** Scores how up to date a log is: by its last term first, and then by its last index. */
const newness = ({ log }: Replica): number => (log.entries.at(-1)?.term ?? 0) * 1e9 + log.lastIndex;

/** Returns the entry at an index from the most up-to-date log that has one, or null if none does. */
export function newestEntry(world: World, region: RegionId, index: number): LogEntry | null {
  const newestFirst = replicasOf(world, region).toSorted((a, b) => newness(b) - newness(a));
  for (const { log } of newestFirst) {
    const entry = entryAt(log, index);
    if (entry !== null) return entry;
  }
  return null;
}
