// Finds the lock that limits a resolved timestamp, since its transaction may commit at any time after its start. TiKV
// tracks locks as they are applied, but Loom's Regions are small enough to scan. (TiKV: resolved_ts/src/resolver.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { KvSnapshot } from '../kv/engine.ts';
import { decodeKey } from '../mvcc/key.ts';
import { decodeLock, type Lock } from '../mvcc/lock.ts';
import type { Bounds } from '../raftstore/region.ts';
import type { Store } from '../raftstore/store.ts';
import { lowestSafeTs } from '../txn/stale-read.ts';
import type { OldestLock } from './event.ts';

export const older = (a: OldestLock | null, b: OldestLock | null): OldestLock | null =>
  a === null || (b !== null && b.startTs < a.startTs) ? b : a;

/**
 * Finds the oldest Put or Delete lock in a range. Pessimistic locks are ignored, because they must still be prewritten
 * before their transaction gets a commit timestamp.
 */
export function oldestStoredLock(data: KvSnapshot, range: Bounds): OldestLock | null {
  let oldest: OldestLock | null = null;
  for (const [encoded, record] of data.range('lock', range.startKey, range.endKey || null)) {
    const { type, startTs } = decodeLock(record, encoded);
    if (type === 'Put' || type === 'Delete')
      oldest = older(oldest, { key: decodeKey(encoded, 'lock'), startTs, isInMemory: false });
  }
  return oldest;
}

export const oldestMemoryLock = (table: ReadonlyMap<Bytes, Lock>): OldestLock | null =>
  [...table].map(([key, { startTs }]) => ({ key, startTs, isInMemory: true })).reduce(older, null);

/**
 * Computes the minimum resolved timestamp that a store reports to PD. Replicas that have no safe-ts yet contribute their
 * oldest lock instead.
 */
export function minResolvedTs(store: Store): number {
  const starts = store
    .replicas()
    .filter(({ readProgress }) => readProgress.safeTs === 0)
    .flatMap(({ region }) => oldestStoredLock(store.data, region)?.startTs ?? []);
  const lowest = lowestSafeTs(store.replicas().map(({ readProgress }) => readProgress.safeTs));
  return Math.min(lowest, ...starts);
}
