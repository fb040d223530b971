// Defines a journal record: what happened, when, on which node, and which record caused it.

import type { Command } from './command.ts';
import type { EventOf, SimRecord } from './event.ts';

export { WORLD } from './record-id.ts';
export type { RecordId } from './record-id.ts';

export type JournalRecord = SimRecord<Command>;
export type LoomEvent = EventOf<Command>;

export type EventOfType<Type> = Extract<LoomEvent, { readonly type: Type }>;
