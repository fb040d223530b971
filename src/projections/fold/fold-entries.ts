// Adds the decoded contents of entries to a replica's log. The engine describes each entry in isolation, so this file
// adds what only the entry's transaction can tell.

import type { RegionId } from '../../tikv/ids.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import { entryAt, fillEntries } from '../state/log-window.ts';
import { versionsOn } from '../state/mvcc.ts';
import type { LogEntry, Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { txnOf } from '../topics/transactions/transaction.ts';

export function foldEntries(
  world: World,
  replica: Writable<Replica>,
  entries: readonly LogEntry[],
): void {
  const log = own(world, replica, 'log');
  if (!entries.some(({ content }) => content.type === 'txn'))
    return fillEntries(world, log, entries);
  for (const entry of entries)
    fillEntries(world, log, [corrected(world, replica, withWrites(world, replica.region, entry))]);
}

/** The journal lists only the keys of a one-phase commit, so its values come from the client's write buffer. */
export function withWrites(world: World, region: RegionId, entry: LogEntry): LogEntry {
  const { content, index, term } = entry;
  if (content.type !== 'txn' || content.does !== 'commit' || content.plain) return entry;
  // A replica that catches up copies what another one knows, because the transaction may be forgotten by then.
  for (const replicas of Object.values(world.replicas)) {
    const known = replicas[region] && entryAt(replicas[region].log, index);
    if (known?.term === term && known.content.onePhase) return known;
  }
  const txn = txnOf(world, content.startTs);
  // A store can fall back to locks before the client hears of it.
  if (txn?.path !== '1pc' || txn.keys.some(({ isPrewritten }) => isPrewritten)) return entry;
  // An entry that is new after the commit point only rewrites the commit record.
  if (txn.committedAt !== null && index > (world.regions[region]?.applied ?? 0)) return entry;
  const keys = new Set(content.keys);
  const onePhase = txn.buffer.filter(([key]) => keys.has(key));
  return onePhase.length === 0 ? entry : { ...entry, content: { ...content, onePhase } };
}

/**
 * When an async commit falls back to 2PC, the engine mistakes the prewrite for a reader pushing min_commit_ts. Only a
 * push has an earlier lock on its key.
 */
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
