// Describes transactional log entries for the raftstore, which knows nothing about MVCC. It reports what an entry means,
// and what it changed once applied. (TiKV: the coprocessor host's observers)

import type { Bytes } from '../../base/bytes.ts';
import type { WriteBatch } from '../kv/engine.ts';
import { eventsOfBatch } from '../mvcc/batch-events.ts';
import type { MvccEvent } from '../mvcc/event.ts';
import type { PlainTs } from '../mvcc/timestamp.ts';
import { entryDigest, onceForEntry } from '../raft/entry.ts';
import type { ApplyObserver } from '../raftstore/apply.ts';
import { contentOf, deletedRange } from '../raftstore/command.ts';
import type { DescribedEntry, EntryContent } from '../raftstore/event.ts';
import type { RegionTxnEvent } from './message.ts';

/** Reports what transactional entries changed, on every replica that applies them. */
export function txnObserver(emit: (event: RegionTxnEvent) => void): ApplyObserver {
  return {
    describe: describeEntry,
    onApplied: (region, ops) => {
      for (const event of sharedEvents(ops)) emit({ region, ...event });
      const range = deletedRange(ops);
      if (range?.space === 'txn')
        emit({ type: 'mvcc/range-deleted', region, from: range.from, to: range.to });
    },
  };
}

const decoded = new WeakMap<WriteBatch, readonly MvccEvent[]>();

/** Decodes a batch into events and caches them, because replicas in the same thread share the batch. */
function sharedEvents(ops: WriteBatch): readonly MvccEvent[] {
  const events = decoded.get(ops) ?? eventsOfBatch(ops);
  if (events.length > 0) decoded.set(ops, events);
  return events;
}

export const describeEntry = onceForEntry((entry): DescribedEntry => ({
  index: entry.index,
  term: entry.term,
  digest: entryDigest(entry),
  content: contentOf(entry, txnContentOf),
}));

type TxnContent = Extract<EntryContent, { type: 'txn' }>;
type LockWritten = Extract<MvccEvent, { type: 'mvcc/lock-written' }>;
type WriteWritten = Extract<MvccEvent, { type: 'mvcc/write-written' }>;

/** Describes what a batch does to transactional keys, or returns null if it touches none. */
function txnContentOf(ops: WriteBatch): TxnContent | null {
  const events = sharedEvents(ops);
  if (events.length === 0) return null;
  const writes = events.filter((event) => event.type === 'mvcc/write-written');
  const locks = events.filter((event) => event.type === 'mvcc/lock-written');
  const committed = writes.filter(({ writeType }) => writeType !== 'Rollback');
  if (committed.length > 0) return commitContent(committed, events);
  if (writes.length > 0) return content('rollback', keysOf(writes), writes[0]?.startTs ?? 0);
  if (locks.length > 0) return lockContent(locks);
  const onlyUnlocks = events.every(({ type }) => type === 'mvcc/lock-removed');
  return content(onlyUnlocks ? 'unlock' : 'collect', keysOf(events), 0);
}

function content(
  action: TxnContent['does'],
  keys: readonly Bytes[],
  startTs: PlainTs,
  commitTs: PlainTs | null = null,
): TxnContent {
  return { type: 'txn', does: action, keys, startTs, commitTs };
}

const keysOf = (events: readonly { readonly key: Bytes }[]): Bytes[] => [
  ...new Set(events.map(({ key }) => key)),
];

function commitContent(writes: readonly WriteWritten[], events: readonly MvccEvent[]): TxnContent {
  const [first] = writes as [WriteWritten];
  const commit = content('commit', keysOf(writes), first.startTs, first.commitTs);
  // A rollback can rewrite an existing commit record, which is not a new write.
  if (first.isAutocommit !== true || first.gcFence !== null) return commit;
  const longValue = events.find((event) => event.type === 'mvcc/value-written')?.value;
  return { ...commit, plain: { key: first.key, value: first.shortValue ?? longValue ?? null } };
}

/** Describes a batch that writes locks. If min_commit_ts is higher than a prewrite would set it, a reader has pushed it. */
function lockContent(locks: readonly LockWritten[]): TxnContent {
  const [first] = locks as [LockWritten];
  const { startTs, minCommitTs, lockType, forUpdateTs, useAsyncCommit } = first;
  if (lockType === 'Pessimistic') return content('lock', keysOf(locks), startTs);
  const isOptimistic = forUpdateTs === 0 && !useAsyncCommit;
  const isPushed = isOptimistic && Number(minCommitTs) > Number(startTs) + 1;
  return content(isPushed ? 'push' : 'prewrite', keysOf(locks), startTs);
}
