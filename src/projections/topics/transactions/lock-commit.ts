// Determines whether a lock's transaction has committed. It is separate from `read-at.ts`, so that the fold can use it
// without loading the engine's MVCC reader.

import { tsOf } from '../../../tikv/mvcc/timestamp.ts';
import type { KeyVersions, LockRow } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { versionsOfKey } from './key-lookup.ts';
import { txnOf } from './transaction.ts';

/** Returns the timestamp at which a transaction committed this key, or null if it has not, or has rolled back. */
function commitIn(versions: KeyVersions | null, startTs: LockRow['startTs']): number | null {
  const record = versions?.writes.find((write) => write.startTs === startTs);
  return record === undefined || record.writeType === 'Rollback' ? null : tsOf(record.commitTs);
}

/**
 * Returns the commit timestamp of a lock's transaction, or null if it is not committed. Like a client, this checks the
 * primary key and, for an async commit, the secondary keys.
 */
export function commitOfLock(world: World, { startTs, primary }: LockRow): number | null {
  const versions = versionsOfKey(world, primary);
  // `World` keeps versions for a limited number of keys. If the primary is not among them, use the tracked transaction.
  if (versions === null) {
    const txn = txnOf(world, startTs);
    return txn === null || txn.committedAt === null ? null : txn.commitTs;
  }
  const { lock } = versions;
  if (lock?.startTs !== startTs) return commitIn(versions, startTs);
  if (!lock.useAsyncCommit) return null;
  let commitTs = tsOf(lock.minCommitTs);
  for (const key of lock.secondaries) {
    const other = versionsOfKey(world, key);
    if (other?.lock?.startTs !== startTs) return commitIn(other, startTs);
    if (!other.lock.useAsyncCommit) return null;
    commitTs = Math.max(commitTs, tsOf(other.lock.minCommitTs));
  }
  return commitTs;
}
