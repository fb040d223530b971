// Lists a Region's latest writes and which stores have them, so that a beginner can compare replicas at a glance.

import type { Bytes } from '../../../base/bytes.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { entryAt } from '../../state/log-window.ts';
import { replicasOf } from '../cluster/selectors.ts';
import type { LogEntry, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { entryState } from './entry-state.ts';
import { shownContent } from './shown-content.ts';
import { regionPairs } from '../transactions/key-lookup.ts';

export interface RecentWrite {
  readonly key: Bytes;
  readonly value: Bytes;
  /** The write's position in the logs, or null if the logs no longer have it and it exists only in the data. */
  readonly entry: { readonly index: number; readonly term: number } | null;
}

/** An entry's status on a replica: `yes` is committed, `open` is on disk but uncommitted, `memory` is not on disk yet. */
type HasEntry = 'yes' | 'open' | 'memory';

/** Returns each key's newest value in any log, in write order. */
export function recentWrites(world: World, region: RegionId, limit: number): RecentWrite[] {
  const found = new Map<Bytes, RecentWrite & { entry: { index: number; term: number } }>();
  for (const { log } of replicasOf(world, region))
    for (const { index, term, content: logged } of log.entries) {
      const content = shownContent(logged);
      if (content.type !== 'put') continue;
      const { key, value } = content;
      const { entry } = found.get(key) ?? { entry: { index: 0, term: 0 } };
      if (term > entry.term || (term === entry.term && index > entry.index))
        found.set(key, { key, value, entry: { index, term } });
    }
  const logged = [...found.values()].toSorted((a, b) => a.entry.index - b.entry.index);
  const older = regionPairs(world, region)
    .filter(([key]) => !found.has(key))
    .map(([key, value]) => ({ key, value, entry: null }));
  return [...older, ...logged].slice(-limit);
}

/** Returns the entry's status on this replica. An entry on disk counts as committed once any replica knows that it is. */
export function hasEntry(world: World, replica: Replica, { index, term }: LogEntry): HasEntry {
  if (entryState(world, replica, index) === 'memory') return 'memory';
  const knows = ({ commit, log }: Replica) => commit >= index && entryAt(log, index)?.term === term;
  return replicasOf(world, replica.region).some(knows) ? 'yes' : 'open';
}
