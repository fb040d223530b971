// The records that one node made for one input, and the record that triggered that input.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { sameId, WORLD } from '../../../sim/record-id.ts';
import type { Asked, RecordOf } from './search.ts';
import { isSameInput } from './turns.ts';

/** The records share their node, instant and cause. Timers and disk writes name the first as their cause. */
export type Input = readonly [JournalRecord, ...JournalRecord[]];

export function inputOf({ records }: Asked, record: JournalRecord): Input {
  const siblings = (direction: 1 | -1): JournalRecord[] => {
    const found = [];
    for (let n = record.n + direction; ; n += direction) {
      const other = records.numbered(n);
      if (other?.at !== record.at) return found;
      if (isSameInput(record, other)) found.push(other);
      // The network's note that it holds or copies a message stands between the messages of one input.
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

/** Null if the trigger is older than `since`, or is no longer kept. */
export function triggerOf({ records }: Asked, [first]: Input, since: number): JournalRecord | null {
  const { cause } = first;
  if (cause === null) return null;
  for (let n = first.n - 1; ; n--) {
    const record = records.numbered(n);
    if (record === null || record.at < since) return null;
    if (sameId(record.id, cause)) return record;
  }
}
