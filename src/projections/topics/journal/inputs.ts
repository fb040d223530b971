// Finds the journal records that a node wrote for one input, such as a message or a timer, and what caused that input.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { sameId, WORLD } from '../../../sim/record-id.ts';
import type { Query, RecordOf } from './search.ts';
import { isSameInput } from './queue-turns.ts';

/**
 * The records that a node wrote while handling one input. They all have the same time and cause. If the node set a
 * timer or started a disk write, the resulting records name the first record in this list as their cause.
 */
export type InputRecords = readonly [JournalRecord, ...JournalRecord[]];

export function inputOf({ records }: Query, record: JournalRecord): InputRecords {
  const siblings = (direction: 1 | -1): JournalRecord[] => {
    const found = [];
    for (let n = record.n + direction; ; n += direction) {
      const other = records.numbered(n);
      if (other?.at !== record.at) return found;
      if (isSameInput(record, other)) found.push(other);
      // Skip the simulator's own records. They can appear between the records of one input, for example when the
      // network holds or duplicates a message that the node has just sent.
      else if (other.id.node !== WORLD) return found;
    }
  };
  const [first = record, ...rest] = [...siblings(-1).toReversed(), record, ...siblings(1)];
  return [first, ...rest];
}

export const recordsIn = <Type extends LoomEvent['type']>(
  input: InputRecords | null,
  type: Type,
): RecordOf<Type>[] => (input ?? []).filter(({ event }) => event.type === type) as RecordOf<Type>[];

/** Returns the record that caused this input, or null if that record is older than `since` or is no longer kept. */
export function triggerOf(
  { records }: Query,
  [first]: InputRecords,
  since: number,
): JournalRecord | null {
  const { cause } = first;
  if (cause === null) return null;
  for (let n = first.n - 1; ; n--) {
    const record = records.numbered(n);
    if (record === null || record.at < since) return null;
    if (sameId(record.id, cause)) return record;
  }
}
