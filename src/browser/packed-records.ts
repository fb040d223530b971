// Records on their way between two threads, as one text. A structured clone of so many small objects takes almost twice
// as long.

import { interned } from '../base/remember.ts';
import type { JournalRecord, LoomEvent, RecordId } from '../sim/record.ts';

/** The cause of a record that has the same one as the record before it. */
const SAME = 0;

/** The records follow each other in the journal. */
export function packRecords(records: readonly JournalRecord[]): string {
  const flat: unknown[] = [records[0]?.n ?? 0];
  let before: RecordId | null = null;
  for (const { at, id, cause, event } of records) {
    flat.push(at, id.node, id.n, cause === before ? SAME : cause, event);
    before = cause;
  }
  return JSON.stringify(flat);
}

export function unpackRecords(text: string): JournalRecord[] {
  const flat = JSON.parse(text) as unknown[];
  const records: JournalRecord[] = [];
  let cause: RecordId | null = null;
  for (let i = 1, n = flat[0] as number; i < flat.length; i += 5, n++) {
    const id = { node: flat[i + 1] as string, n: flat[i + 2] as number };
    if (flat[i + 3] !== SAME) cause = flat[i + 3] as RecordId | null;
    const event = flat[i + 4] as { type: string };
    event.type = interned(event.type);
    records.push({ n, at: flat[i] as number, id, cause, event: event as LoomEvent });
  }
  return records;
}
