// Cancels a forced leader's own removal during an unsafe recovery. The leader keeps its whole log, but must not apply
// that entry, because it may hold the last copy of the data. It appends a canceling entry and commits both together, so
// that every survivor skips the removal. (TiKV has no such entry.)

import { isConfChange, type Entry } from '../raft/entry.ts';
import type { PeerId } from '../ids.ts';
import type { PeerChange } from './admin-command.ts';
import { commandOf } from './command.ts';

/** Returns the entry's membership changes, or null if it is another kind of entry. */
export function changesIn(entry: Entry): readonly PeerChange[] | null {
  const admin = isConfChange(entry) ? commandOf(entry).admin : undefined;
  return admin?.type === 'change-peer' ? admin.changes : null;
}

export const removes = (entry: Entry, id: PeerId): boolean =>
  changesIn(entry)?.some(({ type, peer }) => type === 'RemoveNode' && peer.id === id) === true;

/** The context of the empty entry that cancels entry `index`. */
export const cancellationOf = (index: number): string => `cancel:${index}`;

export function isCanceled(log: readonly Entry[], index: number): boolean {
  const cancellation = cancellationOf(index);
  return log.some(({ context }) => context === cancellation);
}
