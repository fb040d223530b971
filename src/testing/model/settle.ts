// Fully resolves locks in the model check, as garbage collection does, and as any client would if all others were dead.

import type { TxnResponse } from '../../tikv/txn/response.ts';
import { statusRequest } from './must-store.ts';
import type { ModelProfile } from './plan.ts';
import { runRequest, type ModelState } from './state.ts';

export function locksUpTo(state: ModelState, profile: ModelProfile, maxTs: number) {
  const request = { type: 'scan-lock', maxTs, startKey: '', endKey: null, limit: 0 } as const;
  const { response } = runRequest(state, profile, request);
  return response.type === 'scan-lock' ? response.locks : [];
}

/** Fully resolves one lock, as if its owner were dead. */
export function settleLock(
  state: ModelState,
  profile: ModelProfile,
  lock: { readonly key: string; readonly primary: string; readonly lockVersion: number },
): ModelState {
  const { key, primary, lockVersion: startTs } = lock;
  const expired = { currentTs: 'max', rollbackIfNotExist: true } as const;
  const status = runRequest(state, profile, statusRequest(primary, startTs, expired));
  let now = status.state;
  let commitTs = status.response.type === 'check-txn-status' ? status.response.commitTs : 0;
  let keys = [key];
  const found = status.response.type === 'check-txn-status' ? status.response.lock : null;
  if (found?.useAsyncCommit === true) {
    keys = [primary, ...found.secondaries];
    const secondaries = {
      type: 'check-secondary-locks',
      keys: found.secondaries,
      startTs,
    } as const;
    const checked = runRequest(now, profile, secondaries);
    now = checked.state;
    commitTs = asyncCommitTsOf(checked.response, found.minCommitTs);
  }
  const resolve = { type: 'resolve-lock-lite', startTs, commitTs, keys } as const;
  return runRequest(now, profile, resolve).state;
}

/** Derives an async commit's commit_ts from its secondaries. Returns 0 if it was rolled back. */
export function asyncCommitTsOf(response: TxnResponse, primaryMin: number): number {
  if (response.type !== 'check-secondary-locks' || response.status === 'RolledBack') return 0;
  if (response.status === 'Committed') return response.commitTs;
  return Math.max(primaryMin, ...response.locks.map(({ minCommitTs }) => minCommitTs));
}
