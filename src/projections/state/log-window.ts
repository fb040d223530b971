// The newest entries of a replica's log, kept without a gap: taking in, filling, cutting off.

import type { Micros } from '../../tikv/ids.ts';
import { own, type Own } from './copy-on-write.ts';
import { LOG_WINDOW, type LogEntry, type LogWindow } from './raft.ts';
import type { World } from './world.ts';

export const emptyLog = (firstIndex: number): LogWindow => ({
  firstIndex,
  lastIndex: firstIndex - 1,
  firstKept: firstIndex,
  entries: [],
  removed: null,
});

/** The entry at an index; null where it is not kept. */
export const entryAt = (log: LogWindow, index: number): LogEntry | null =>
  log.entries[index - log.firstKept] ?? null;

/** Entries reach the log, in order; they replace what stands at their place and whatever follows a replaced one. */
export function takeEntries(world: World, log: Own<LogWindow>, entries: readonly LogEntry[]): void {
  const kept = own(world, log, 'entries');
  for (const entry of entries) {
    const place = entry.index - log.firstKept;
    if (kept[place]?.term === entry.term) continue;
    if (place < 0 || place > kept.length) {
      kept.length = 0;
      log.firstKept = entry.index;
    } else if (place < kept.length) kept.length = place;
    kept.push(entry);
  }
  log.lastIndex = entries.at(-1)?.index ?? log.lastIndex;
  const extra = kept.length - LOG_WINDOW;
  if (extra <= 0) return;
  kept.splice(0, extra);
  log.firstKept += extra;
}

/** What the entries say, told after the entries themselves; unknown ones are taken in. */
export function fillEntries(world: World, log: Own<LogWindow>, entries: readonly LogEntry[]): void {
  const kept = own(world, log, 'entries');
  for (const entry of entries) {
    const known = entryAt(log, entry.index);
    if (known?.term === entry.term) kept[entry.index - log.firstKept] = entry;
    else takeEntries(world, log, [entry]);
  }
}

/** A conflict takes out everything from `from` on. */
export function truncateLog(log: Own<LogWindow>, from: number, at: Micros): void {
  if (from > log.lastIndex) return;
  const place = Math.max(0, from - log.firstKept);
  log.removed = { at, from, entries: log.entries.slice(place) };
  log.entries = log.entries.slice(0, place);
  log.lastIndex = from - 1;
  log.firstKept = Math.min(log.firstKept, from);
}

/** The log begins at `firstIndex` from now on: what stood before is given up. */
export function compactLog(log: Own<LogWindow>, firstIndex: number): void {
  log.firstIndex = firstIndex;
  if (log.firstKept >= firstIndex) return;
  log.entries = log.entries.slice(firstIndex - log.firstKept);
  log.firstKept = firstIndex;
}
