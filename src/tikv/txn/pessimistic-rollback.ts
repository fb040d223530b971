// PessimisticRollback removes pessimistic locks without leaving a record. Invariant: it never removes a prewrite lock,
// and it never fails. (TiKV: src/storage/txn/commands/pessimistic_rollback.rs)

import type { Bytes } from '../../base/bytes.ts';
import { plainTs } from '../mvcc/timestamp.ts';
import type { PessimisticRollbackRequest } from './request.ts';
import type { CommandOutput, Work } from './work.ts';

export function pessimisticRollback(
  work: Work,
  request: PessimisticRollbackRequest,
): CommandOutput {
  const unlocked: Bytes[] = [];
  for (const key of request.keys) {
    const lock = work.reader.loadLock(key);
    if (lock?.type !== 'Pessimistic' || lock.startTs !== request.startTs) continue;
    // Keep a lock with a higher for_update_ts, because a later statement in the transaction acquired it.
    if (lock.forUpdateTs > request.forUpdateTs) continue;
    work.txn.unlock(key, lock, 0);
    unlocked.push(key);
  }
  return {
    response: { type: 'pessimistic-rollback' },
    events: [
      {
        type: 'txn/keys-unlocked',
        startTs: plainTs(request.startTs),
        keys: unlocked,
        verdicts: work.verdicts,
      },
    ],
  };
}
