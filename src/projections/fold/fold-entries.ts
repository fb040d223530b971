// Adds the decoded contents of entries to a replica's log. The engine classifies each entry in isolation, so when an
// async commit falls back to 2PC, it mistakes the prewrite for a reader pushing min_commit_ts. This file tells the two
// apart by checking for an earlier lock on the key, which exists only for a push.

import { own, type Writable } from '../state/copy-on-write.ts';
import { entryAt, fillEntries } from '../state/log-window.ts';
import { versionsOn } from '../state/mvcc.ts';
import type { LogEntry, Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';

const isPush = ({ content }: LogEntry): boolean =>
  content.type === 'txn' && content.does === 'push';

export function foldEntries(
  world: World,
  replica: Writable<Replica>,
  entries: readonly LogEntry[],
): void {
  const log = own(world, replica, 'log');
  if (!entries.some(isPush)) return fillEntries(world, log, entries);
  for (const entry of entries) fillEntries(world, log, [corrected(world, replica, entry)]);
}

function corrected(world: World, { log, store }: Replica, entry: LogEntry): LogEntry {
  const { content, index, term } = entry;
  if (content.type !== 'txn' || content.does !== 'push') return entry;
  // Reuse the earlier classification. A restarted store reports its entries again, and by then their locks may be gone.
  const known = entryAt(log, index);
  if (known?.term === term && known.content.type === 'txn') return known;
  const [key = ''] = content.keys;
  const wasLocked =
    versionsOn(world.transactions, store, key)?.lock?.startTs === content.startTs ||
    log.entries.some(
      ({ index: earlier, content: other }) =>
        earlier < index &&
        other.type === 'txn' &&
        other.startTs === content.startTs &&
        other.keys.includes(key),
    );
  return wasLocked ? entry : { ...entry, content: { ...content, does: 'prewrite' } };
}
