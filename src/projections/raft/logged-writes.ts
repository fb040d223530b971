// What the entries of one log do to raw keys.

import type { Bytes } from '../../base/bytes.ts';
import type { RegionState } from '../state/cluster.ts';
import type { LogEntry, Replica } from '../state/raft.ts';
import { dataAt } from '../state/region-data.ts';

export interface Written {
  /** It is null after a delete. */
  readonly value: Bytes | null;
  /** The last entry that changed the key. */
  readonly entry: LogEntry;
}

/** For each key that an applied entry names, the index of the last such entry. */
export function appliedIndexes(
  { applied }: RegionState,
  replicas: readonly Replica[],
): Map<Bytes, number> {
  const indexes = new Map<Bytes, number>();
  const note = (key: Bytes, index: number) =>
    indexes.set(key, Math.max(index, indexes.get(key) ?? 0));
  for (const { log, commit } of replicas)
    for (const { index, content } of log.entries) {
      if (index > Math.min(commit, applied)) break;
      if ('key' in content) note(content.key, index);
      if (content.type === 'batch') for (const [key] of content.writes) note(key, index);
    }
  return indexes;
}

/** The value that these entries leave for each key that they change. */
export function writesIn(
  entries: readonly LogEntry[],
  state: RegionState,
  appliedAt: ReadonlyMap<Bytes, number>,
): Map<Bytes, Written> {
  const written = new Map<Bytes, Written>();
  const write = (entry: LogEntry, key: Bytes, value: Bytes | null) =>
    written.set(key, { value, entry });
  for (const entry of entries) {
    const { content, index } = entry;
    if (content.type === 'put') write(entry, content.key, content.value);
    else if (content.type === 'delete') write(entry, content.key, null);
    else if (content.type === 'batch')
      for (const [key, value] of content.writes) write(entry, key, value);
    else if (content.type === 'cas') {
      const { key, previous, value } = content;
      const before = written.get(key);
      // If the value before it is older than the log, the Region's data tells how the comparison went.
      const expected = index <= (appliedAt.get(key) ?? 0) ? value : previous;
      const swaps =
        before === undefined ? dataAt(state, key) === expected : before.value === previous;
      if (swaps) write(entry, key, value);
    } else if (content.type === 'delete-range' && content.space === 'raw') {
      const { from, to } = content;
      const present = index > state.applied ? state.data.map(([key]) => key) : [];
      for (const key of [...written.keys(), ...present])
        if (key >= from && (to === '' || key < to)) write(entry, key, null);
    }
  }
  return written;
}
