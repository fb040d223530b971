// Keeps a contiguous window of the newest entries in a replica's Raft log through appends, truncation and compaction.

import type { Micros } from '../../tikv/ids.ts';
import { own, type Writable } from './copy-on-write.ts';
import { LOG_WINDOW, type LogEntry, type LogWindow } from './raft.ts';
import type { World } from './world.ts';

export const emptyLog = (firstIndex: number): LogWindow => ({
  firstIndex,
  lastIndex: firstIndex - 1,
  firstKept: firstIndex,
  entries: [],
  removed: null,
});

/** Returns the entry at an index, or null if it is outside the window. */
export const entryAt = (log: LogWindow, index: number): LogEntry | null =>
  log.entries[index - log.firstKept] ?? null;

/** Appends entries in order. A conflicting entry replaces the existing one at its index and everything after it. */
export function appendEntries(
  world: World,
  log: Writable<LogWindow>,
  entries: readonly LogEntry[],
): void {
  const kept = own(world, log, 'entries');
  for (const entry of entries) {
    const offset = entry.index - log.firstKept;
    if (kept[offset]?.term === entry.term) continue;
    if (offset < 0 || offset > kept.length) {
      kept.length = 0;
      log.firstKept = entry.index;
    } else if (offset < kept.length) kept.length = offset;
    kept.push(entry);
  }
  log.lastIndex = entries.at(-1)?.index ?? log.lastIndex;
  const extra = kept.length - LOG_WINDOW;
  if (extra <= 0) return;
  kept.splice(0, extra);
  log.firstKept += extra;
}

/** Fills in the content of entries, which is reported after the entries themselves. Unknown entries are appended. */
export function fillEntries(
  world: World,
  log: Writable<LogWindow>,
  entries: readonly LogEntry[],
): void {
  const kept = own(world, log, 'entries');
  for (const entry of entries) {
    const known = entryAt(log, entry.index);
    if (known?.term === entry.term) kept[entry.index - log.firstKept] = entry;
    else appendEntries(world, log, [entry]);
  }
}

/** Removes all entries from `from` onward after a conflict. */
export function truncateLog(log: Writable<LogWindow>, from: number, at: Micros): void {
  if (from > log.lastIndex) return;
  const offset = Math.max(0, from - log.firstKept);
  log.removed = { at, from, entries: log.entries.slice(offset) };
  log.entries = log.entries.slice(0, offset);
  log.lastIndex = from - 1;
  log.firstKept = Math.min(log.firstKept, from);
}

/** Discards the entries before `firstIndex`. */
export function compactLog(log: Writable<LogWindow>, firstIndex: number): void {
  log.firstIndex = firstIndex;
  if (log.firstKept >= firstIndex) return;
  log.entries = log.entries.slice(firstIndex - log.firstKept);
  log.firstKept = firstIndex;
}
