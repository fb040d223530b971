// Types for narrowing journal records by their event type.

import type { JournalRecord, LoomEvent } from '../record.ts';

export type EventType = LoomEvent['type'];

type EventsByType = { [Event in LoomEvent as Event['type']]: Event };

/**
 * A record whose event is one of these types. An intersection with `JournalRecord` would make the compiler pair every event
 * with every other, which is very slow.
 */
export interface RecordOf<T extends EventType> extends JournalRecord {
  readonly event: EventsByType[T];
}
