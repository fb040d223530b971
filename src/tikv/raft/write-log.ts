// Appends and deletes log entries, and records each change in the journal.

import { mapped } from '../../base/lists.ts';
import { entryDigest, onceForEntry, type Entry } from './entry.ts';
import type { LoggedEntry } from './event.ts';
import type { Raft } from './raft.ts';

/** Writes entries at their indexes. If the first index is already occupied, the log is truncated there first. */
export function writeEntries(raft: Raft, entries: readonly Entry[]): void {
  const head = entries[0];
  if (head === undefined) return;
  const truncates = head.index <= raft.log.lastIndex();
  raft.log.append(entries);
  if (!raft.trace) return;
  if (truncates) raft.tell({ type: 'raft/truncated', region: raft.region, from: head.index });
  raft.tell({
    type: 'raft/appended',
    region: raft.region,
    from: head.index,
    entries: mapped(entries, logged),
  });
}

/** Deletes the entries after `index`, except for those that are committed. */
export function cutAfter(raft: Raft, index: number): void {
  const { log } = raft;
  const end = Math.max(index, log.committed);
  if (end >= log.lastIndex()) return;
  log.cutAfter(end);
  if (raft.trace) raft.tell({ type: 'raft/truncated', region: raft.region, from: end + 1 });
}

const logged = onceForEntry((entry): LoggedEntry => ({
  index: entry.index,
  term: entry.term,
  digest: entryDigest(entry),
}));
