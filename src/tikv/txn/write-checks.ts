// The two checks on a key's write records that both prewrites and pessimistic lock requests must pass.

import type { Bytes } from '../../base/bytes.ts';
import type { WriteAt } from '../mvcc/reader.ts';
import type { Ts } from '../mvcc/timestamp.ts';
import { selfRolledBack, writeConflict } from './rules.ts';
import type { Work } from './work.ts';

/** Returns whether this record conflicts with a write by a transaction that read the key at `ts`. */
export function isWriteConflict(work: Work, key: Bytes, found: WriteAt, ts: Ts): boolean {
  return work.decide(writeConflict, {
    key,
    ts,
    conflictStartTs: found.write.startTs,
    conflictCommitTs: found.commitTs,
    conflictType: found.write.type,
  });
}

/** Returns whether this record is the rollback of the command's own transaction. */
export function isOwnRollback(
  work: Work,
  key: Bytes,
  { commitTs, write }: WriteAt,
  options?: { readonly isJournaled: boolean },
): boolean {
  const facts = {
    key,
    startTs: work.txn.startTs,
    foundTs: commitTs,
    foundType: write.type,
    hasOverlappedRollback: write.hasOverlappedRollback,
  };
  return work.decide(selfRolledBack, facts, options);
}
