// A transaction reads at a follower. The follower cannot see the locks of prewrites that are still on their way through
// the leader, and its max_ts protects nothing. So its ReadIndex request says what is read, and the leader raises its own
// max_ts and answers with the locks in the way. (TiKV: src/server/raftkv/mod.rs ReplicaReadLockChecker)

import type { Bytes } from '../../base/bytes.ts';
import { lockCheckFacts } from '../mvcc/point-getter.ts';
import { lockBlocksRead } from '../mvcc/rules.ts';
import { tsOf, type PlainTs } from '../mvcc/timestamp.ts';
import { decide } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import {
  loadConcurrencyManager,
  raisedMaxTs,
  saveConcurrencyManager,
  type ConcurrencyManager,
  type SavedConcurrencyManager,
} from './concurrency.ts';
import type { TxnRequest } from './request.ts';

/** It travels as JSON in the context of the ReadIndex request. */
interface LockCheck {
  readonly version: PlainTs;
  readonly from: Bytes;
  /** Not included. Null: no end. */
  readonly to: Bytes | null;
  /** The leader's answer. */
  readonly locks?: SavedConcurrencyManager['locks'];
}

/** What a follower asks its leader to check; empty for a request that reads no versions. */
export function lockCheckOf(request: TxnRequest): Bytes {
  const range = rangeOf(request);
  if (range === null || !('version' in request)) return '';
  return JSON.stringify({ version: request.version, ...range } satisfies LockCheck);
}

function rangeOf(request: TxnRequest): Pick<LockCheck, 'from' | 'to'> | null {
  if (request.type === 'get') return { from: request.key, to: `${request.key}\0` };
  if (request.type === 'scan' && !request.reverse)
    return { from: request.startKey, to: request.endKey };
  // Checking too much is safe, because the follower only looks at the keys that it reads.
  return request.type === 'scan' || request.type === 'batch-get' ? { from: '', to: null } : null;
}

/** At the leader. max_ts goes up first, so a prewrite that comes after this check commits above the read. */
export function answerLockCheck(leader: ConcurrencyManager, asked: Bytes, broken: Broken): Bytes {
  const check = JSON.parse(asked) as LockCheck;
  const ts = tsOf(check.version);
  leader.maxTs = raisedMaxTs(leader.maxTs, ts);
  const inTheWay = [...leader.lockTable].filter(
    ([key, lock]) =>
      key >= check.from &&
      (check.to === null || key < check.to) &&
      decide(lockBlocksRead, lockCheckFacts(key, lock, { ts, isReplicaRead: true }), broken).holds,
  );
  const { locks } = saveConcurrencyManager({ maxTs: 0, lockTable: new Map(inTheWay) });
  return JSON.stringify({ ...check, locks } satisfies LockCheck);
}

/** At the follower: the memory that the read runs against, which includes the leader's locks. */
export function withLeaderLocks(own: ConcurrencyManager, answer: Bytes): ConcurrencyManager {
  const { locks = [] } = JSON.parse(answer) as LockCheck;
  if (locks.length === 0) return own;
  const { lockTable } = loadConcurrencyManager({ maxTs: 0, locks });
  return { maxTs: own.maxTs, lockTable: new Map([...own.lockTable, ...lockTable]) };
}
