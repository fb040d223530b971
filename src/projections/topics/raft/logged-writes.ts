// Computes the effect of a replica's log entries on raw keys, and on the transactional keys that they write without a lock.

import { isInRange, type Bytes } from '../../../base/bytes.ts';
import { boundsOf } from '../../../tikv/raftstore/key-space.ts';
import type { LogEntry, Replica } from '../../state/raft.ts';
import { writesIn } from '../../state/recovery.ts';
import { rawRowsIn } from '../../state/stored.ts';
import type { StableWorld } from '../../state/world.ts';
import { lastIndexOf } from './entry-state.ts';

export interface LoggedWrite {
  /** Null after a delete. */
  readonly value: Bytes | null;
  /** The last entry that changed the key. */
  readonly entry: LogEntry;
}

/** Returns the replica's log entries after `index`. For a store that is down, only entries on disk count. */
export function entriesAfter(world: StableWorld, replica: Replica, index: number): LogEntry[] {
  const { entries, firstKept } = replica.log;
  const offsetAfter = (each: number): number => Math.max(0, each + 1 - firstKept);
  return entries.slice(offsetAfter(index), offsetAfter(lastIndexOf(world, replica)));
}

/** Returns the final value of each transactional key that these entries write in one phase, as a plain write does. */
export const loggedOnePhaseWrites = (entries: readonly LogEntry[]): Map<Bytes, LoggedWrite> =>
  new Map(
    entries.flatMap((entry) => {
      const { content } = entry;
      const plain = content.type === 'txn' && content.plain;
      const writes = plain ? [[plain.key, plain.value] as const] : (content.onePhase ?? []);
      return writes.map(([key, value]) => [key, { value, entry }] as const);
    }),
  );

/** Returns the final value of each raw key that these entries write. */
export function loggedWrites(
  world: StableWorld,
  { store }: Replica,
  entries: readonly LogEntry[],
): Map<Bytes, LoggedWrite> {
  const written = new Map<Bytes, LoggedWrite>();
  for (const entry of entries) {
    const { content } = entry;
    for (const [key, value] of writesIn(content)) written.set(key, { value, entry });
    if (content.type !== 'delete-range' || content.space !== 'raw') continue;
    const rows = rawRowsIn(world.stored[store]?.raw ?? [], boundsOf('raw', content));
    for (const key of [...written.keys(), ...rows.map((row) => row.key)])
      if (isInRange(key, content)) written.set(key, { value: null, entry });
  }
  return written;
}
