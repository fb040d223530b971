// The records that one node made for one input, and the record that triggered that input.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { sameId, WORLD } from '../../../sim/record-id.ts';
import type { Asked, RecordOf } from './search.ts';
import { isSameInput } from './turns.ts';

/**
 * The records of one input, which all have the same node, instant and cause. If the input sets a timer or starts a disk
 * write, the records that result from it later name this input's first record as their cause.
 */
export type Input = readonly [JournalRecord, ...JournalRecord[]];

export function inputOf({ records }: Asked, record: JournalRecord): Input {
  const siblings = (direction: 1 | -1): JournalRecord[] => {
    const found = [];
    for (let n = record.n + direction; ; n += direction) {
      const other = records.numbered(n);
      if (other?.at !== record.at) return found;
      if (isSameInput(record, other)) found.push(other);
      // Skip the simulator's own records. If the network holds or duplicates a message, it records that in the middle
      // of the sender's input.
      else if (other.id.node !== WORLD) return found;
    }
  };
  const [first = record, ...rest] = [...siblings(-1).toReversed(), record, ...siblings(1)];
  return [first, ...rest];
}

export const recordsIn = <Type extends LoomEvent['type']>(
  input: Input | null,
  type: Type,
): RecordOf<Type>[] => (input ?? []).filter(({ event }) => event.type === type) as RecordOf<Type>[];

/** Returns the record that caused this input, or null if that record is older than `since` or is no longer kept. */
export function triggerOf({ records }: Asked, [first]: Input, since: number): JournalRecord | null {
  const { cause } = first;
  if (cause === null) return null;
  for (let n = first.n - 1; ; n--) {
    const record = records.numbered(n);
    if (record === null || record.at < since) return null;
    if (sameId(record.id, cause)) return record;
  }
}
