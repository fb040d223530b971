// AcquirePessimisticLock locks keys before they are written. If another transaction holds a lock, the request may choose
// to wait for it. Invariant: it locks all of the requested keys, or none. (TiKV:
// src/storage/txn/commands/acquire_pessimistic_lock.rs)

import { plainTs } from '../mvcc/timestamp.ts';
import type { TxnError } from './error.ts';
import { lockKey } from './lock-key.ts';
import type { AcquirePessimisticLockRequest } from './request.ts';
import type { PessimisticLockResult } from './response.ts';
import type { CommandOutput, Work } from './work.ts';

export function acquirePessimisticLock(
  work: Work,
  request: AcquirePessimisticLockRequest,
): CommandOutput {
  const results: PessimisticLockResult[] = [];
  if (request.wakeUpMode === 'ForceLock' && request.keys.length > 1) {
    return reject(work, request, { kind: 'Other', reason: 'force-lock takes one key at a time' });
  }
  for (const { key, shouldNotExist } of request.keys) {
    const locked = lockKey(work, { request, key, shouldNotExist });
    if (!locked.ok) return reject(work, request, locked.error);
    results.push(locked.value);
  }
  const keys = request.keys.map(({ key }) => key);
  const conflicts = results.flatMap(({ lockedWithConflictTs }, i) =>
    lockedWithConflictTs === 0
      ? []
      : [{ key: keys[i] as string, commitTs: plainTs(lockedWithConflictTs) }],
  );
  return {
    response: { type: 'acquire-pessimistic-lock', results },
    events: [
      {
        type: 'txn/keys-locked',
        startTs: plainTs(request.startTs),
        primary: request.primary,
        keys,
        forUpdateTs: plainTs(request.forUpdateTs),
        conflicts,
        verdicts: work.verdicts,
      },
    ],
  };
}

/** Refuses the request, or tells the scheduler to queue it if it ran into a lock and is willing to wait. */
function reject(
  work: Work,
  request: AcquirePessimisticLockRequest,
  error: TxnError,
): CommandOutput {
  const keys = request.keys.map(({ key }) => key);
  const output = work.reject(request, 'txn/lock-rejected', keys, [error]);
  if (error.kind !== 'KeyIsLocked' || request.waitTimeoutMs === null) return output;
  const { kind: _, ...lock } = error;
  return { response: { type: 'wait', request, lock }, events: output.events };
}
