// Checks that a key does not exist, based on its newest record other than a Lock or Rollback. (TiKV:
// src/storage/txn/actions/check_data_constraint.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { WriteAt } from '../mvcc/reader.ts';
import { prevTs } from '../mvcc/timestamp.ts';
import type { TxnError } from './error.ts';
import type { Work } from './work.ts';

/** Returns `AlreadyExist` if the key exists, and null otherwise. `newest` is the key's newest relevant record. */
export function existenceRefused(work: Work, key: Bytes, newest: WriteAt): TxnError | null {
  const { write, commitTs } = newest;
  const { startTs } = work.txn;
  // If the newest record has a GC fence, the version at the fence has been collected, along with all older ones.
  const isFenced = write.gcFence !== null && write.gcFence !== 0;
  if (write.type === 'Delete' || isFenced) return null;
  if (write.type === 'Put') return { kind: 'AlreadyExist', key, existingStartTs: write.startTs };
  const older = work.reader.getWrite(key, prevTs(commitTs), startTs);
  if (older === null) return null;
  return { kind: 'AlreadyExist', key, existingStartTs: older.write.startTs };
}
