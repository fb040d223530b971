// Commit is the second phase of a two-phase commit. It commits all of the requested keys, or none. The whole transaction
// counts as committed once its primary key is. (TiKV: src/storage/txn/commands/commit.rs)

import { plainTs } from '../mvcc/timestamp.ts';
import { commitKey } from './commit-key.ts';
import type { CommitRequest } from './request.ts';
import type { CommandOutput, Work } from './work.ts';

export function commit(work: Work, request: CommitRequest): CommandOutput {
  const { startTs, commitTs, keys } = request;
  if (commitTs <= startTs) {
    const error = { kind: 'InvalidTxnTso', startTs, commitTs } as const;
    return work.reject(request, 'txn/commit-rejected', keys, [error]);
  }
  for (const key of keys) {
    const done = commitKey(work, key, commitTs);
    if (!done.ok) return work.reject(request, 'txn/commit-rejected', keys, [done.error]);
  }
  return {
    response: { type: 'commit', commitTs },
    events: [
      {
        type: 'txn/committed',
        startTs: plainTs(startTs),
        commitTs: plainTs(commitTs),
        keys,
        verdicts: work.verdicts,
      },
    ],
  };
}
