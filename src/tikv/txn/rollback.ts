// With BatchRollback, a client rolls back its own transaction. With Cleanup, another client does so once the lock has
// expired. Invariant: a committed transaction stays committed, and the caller gets an error. (TiKV:
// src/storage/txn/commands/{rollback,cleanup}.rs)

import type { Bytes } from '../../base/bytes.ts';
import { plainTs, tsOf } from '../mvcc/timestamp.ts';
import type { CleanupRequest, RollbackRequest } from './request.ts';
import { cleanupKey } from './rollback-lock.ts';
import type { CommandOutput, Work } from './work.ts';

export function rollback(work: Work, request: RollbackRequest): CommandOutput {
  for (const key of request.keys) {
    const done = cleanupKey(work, key, { currentTs: 0, protect: false });
    if (!done.ok) return work.reject(request, 'txn/rollback-rejected', request.keys, [done.error]);
  }
  return accept(work, request.type, request.keys);
}

export function cleanup(work: Work, request: CleanupRequest): CommandOutput {
  const { key, currentTs } = request;
  // Raise max_ts so that no later commit can use this timestamp and overwrite the protected rollback written here.
  work.raiseMaxTs(request.startTs);
  const done = cleanupKey(work, key, { currentTs: tsOf(currentTs), protect: true });
  if (!done.ok) return work.reject(request, 'txn/rollback-rejected', [key], [done.error]);
  return accept(work, request.type, [key]);
}

function accept(work: Work, type: 'rollback' | 'cleanup', keys: readonly Bytes[]): CommandOutput {
  const startTs = plainTs(work.txn.startTs);
  return {
    response: { type },
    events: [{ type: 'txn/rolled-back', startTs, keys, verdicts: work.verdicts }],
  };
}
