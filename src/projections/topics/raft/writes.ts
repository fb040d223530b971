// The newest writes of a Region, and which store has them: all that a newcomer has to compare.

import type { Bytes } from '../../../base/bytes.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { entryAt } from '../../state/log-window.ts';
import { replicasOf } from '../cluster/questions.ts';
import type { LogEntry, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { entryState } from './entry.ts';

export interface RecentWrite {
  readonly key: Bytes;
  readonly value: Bytes;
  /** Where it is in the logs; null: only in the data, since the logs no longer have it. */
  readonly entry: { readonly index: number; readonly term: number } | null;
}

/** `memory`: not on its disk yet. `open`: on its disk, but not committed. */
type HasEntry = 'yes' | 'open' | 'memory';

/** Of each key the newest value that any log has, in the order in which they were written. */
export function recentWrites(world: World, region: RegionId, most: number): RecentWrite[] {
  const found = new Map<Bytes, RecentWrite & { entry: { index: number; term: number } }>();
  for (const { log } of replicasOf(world, region))
    for (const { index, term, content } of log.entries) {
      if (content.type !== 'put') continue;
      const { key, value } = content;
      const { entry } = found.get(key) ?? { entry: { index: 0, term: 0 } };
      if (term > entry.term || (term === entry.term && index > entry.index))
        found.set(key, { key, value, entry: { index, term } });
    }
  const logged = [...found.values()].toSorted((a, b) => a.entry.index - b.entry.index);
  const older = (world.regions[region]?.data ?? [])
    .filter(([key]) => !found.has(key))
    .map(([key, value]) => ({ key, value, entry: null }));
  return [...older, ...logged].slice(-most);
}

/** Of an entry in this replica's log. It is committed as soon as any store knows that. */
export function hasEntry(world: World, replica: Replica, { index, term }: LogEntry): HasEntry {
  if (entryState(world, replica, index) === 'memory') return 'memory';
  const knows = ({ commit, log }: Replica) => commit >= index && entryAt(log, index)?.term === term;
  return replicasOf(world, replica.region).some(knows) ? 'yes' : 'open';
}
