// The rules for reading at a timestamp: which versions a read sees, and which locks it must wait for.

import type { Bytes } from '../../base/bytes.ts';
import type { Rule } from '../rules/rule.ts';
import { LOCK } from './exercise-questions.ts';
import type { LockType } from './lock.ts';
import { plainFacts, recordedLockCheck } from './recorded-facts.ts';
import type { Ts } from './timestamp.ts';

/**
 * A read sees only the versions that were committed at or before its timestamp, and returns the newest of them. Later
 * commits stay invisible, so all reads of a transaction see the same snapshot, however long it runs.
 */
export const versionVisible: Rule<{
  /** The timestamp at which the version was committed. */
  commitTs: Ts;
  /** The timestamp of the reader's snapshot. */
  readTs: Ts;
}> = {
  id: 'mvcc/version-visible',
  paper: 'Percolator §2.2',
  source: 'tikv src/storage/mvcc/reader/point_getter.rs load_data',
  holds: ({ commitTs, readTs }) => commitTs <= readTs,
};

/**
 * A lock blocks a read if its transaction changes the key and could commit at or before the read's timestamp. That
 * transaction may already have committed on another key, so a reader that ignored the lock could see only half of it.
 */
export const lockBlocksRead: Rule<{
  key: Bytes;
  /** The timestamp of the reader's snapshot. */
  readTs: Ts;
  /** The start timestamp of the transaction that holds the lock. */
  lockTs: Ts;
  /** The type of the lock. Only a `Put` or a `Delete` changes the key's value. */
  lockType: LockType;
  /** The earliest timestamp at which the lock may be committed, or 0 if the lock sets no such limit. */
  minCommitTs: Ts;
  /**
   * True if the reader already knows that it may skip this lock, or if it wants the latest value and this is a two-phase
   * commit's primary lock.
   */
  isBypassed: boolean;
  /** True if the client has learned that the lock's transaction cannot commit at or before the read's timestamp. */
  isResolved: boolean;
  /** The lock's time to live, in milliseconds. */
  ttl: number;
  /** The store's `max_ts`, which is the highest timestamp at which it may have served a read. */
  maxTs: Ts;
}> = {
  id: 'mvcc/lock-blocks-read',
  paper: 'Percolator §2.2',
  source: 'tikv components/txn_types/src/lock.rs check_ts_conflict_si',
  holds: ({ lockTs, readTs, lockType, minCommitTs, isBypassed }) =>
    lockTs <= readTs &&
    (lockType === 'Put' || lockType === 'Delete') &&
    minCommitTs <= readTs &&
    !isBypassed,
  off: () => false,
  mutation: 'mut:M20',
  exercise: LOCK,
  recorded: recordedLockCheck,
};

/**
 * A record with a GC fence is valid only for reads before the fence. A rollback can rewrite an old record just as garbage
 * collection removes that record and the Delete that followed it. Without the fence, the deleted value would reappear.
 */
export const gcFencePassed: Rule<{
  /** The commit timestamp of the next newer version. It is 0 if there was none, and null if the record has no fence. */
  gcFence: Ts | null;
  /** The timestamp of the reader's snapshot. */
  readTs: Ts;
  startTs: Ts;
}> = {
  id: 'mvcc/gc-fence-passed',
  source: 'tikv components/txn_types/src/write.rs check_gc_fence_as_latest_version',
  holds: ({ gcFence, readTs }) => gcFence === null || gcFence === 0 || gcFence > readTs,
  recorded: plainFacts,
};
