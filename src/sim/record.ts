// One line of the journal: what happened, when, where, and because of which record.

import type { Command } from './command.ts';
import type { EventOf, RecordOf } from './event.ts';

export { WORLD } from './record-id.ts';
export type { RecordId } from './record-id.ts';

export type JournalRecord = RecordOf<Command>;
export type LoomEvent = EventOf<Command>;

export type EventOfType<Type> = Extract<LoomEvent, { readonly type: Type }>;
