// Checks the hand-optimized journal hashing and record packing of frequent events against the generic code that walks
// every field.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { equalPlain } from '../../base/plain.ts';
import { ofPlain } from '../../base/field-hash.ts';
import { packRecords, unpackRecords } from '../../sim/packed-records.ts';
import { ofEvent } from '../../sim/event-summary.ts';
import type { JournalRecord } from '../../sim/record.ts';

/** Describes the first of these consecutive records that a fast path gets wrong, or returns null. */
export function fastPathProblem(records: readonly JournalRecord[]): string | null {
  const arrived = unpackRecords(packRecords(records));
  for (const [i, record] of records.entries()) {
    const { n, event } = record;
    if (ofEvent(event) !== ofPlain(event, 'event'))
      return `record ${n}: event-summary.ts hashes ${JSON.stringify(event)} incorrectly`;
    if (!equalPlain(record, arrived[i]))
      return `record ${n}: packed-records.ts changes ${JSON.stringify(event)}`;
  }
  return null;
}
