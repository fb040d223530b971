// Lets a transaction read from a follower. The follower cannot see locks that are still only in the leader's memory, and
// only the leader's max_ts affects commit timestamps. So the follower describes the read in its ReadIndex request, and
// the leader raises max_ts and returns any locks that block the read. (TiKV: src/server/raftkv/mod.rs
// ReplicaReadLockChecker)

import type { Bytes } from '../../base/bytes.ts';
import { lockCheckFacts } from '../mvcc/point-getter.ts';
import { lockBlocksRead } from '../mvcc/rules.ts';
import { tsOf, type PlainTs } from '../mvcc/timestamp.ts';
import { holds } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import {
  loadConcurrencyManager,
  raisedMaxTs,
  saveConcurrencyManager,
  type ConcurrencyManager,
  type SavedConcurrencyManager,
} from './concurrency.ts';
import type { TxnRequest } from './request.ts';

/** Describes a follower's read to the leader. It is sent as JSON in the context of the ReadIndex request. */
interface LockCheck {
  readonly version: PlainTs;
  readonly from: Bytes;
  /** The exclusive end of the range, or null if it is unbounded. */
  readonly to: Bytes | null;
  /** The leader fills this in with the locks that block the read. */
  readonly locks?: SavedConcurrencyManager['locks'];
}

/** Encodes the lock check that a follower sends to its leader. It is empty unless the request reads at a timestamp. */
export function lockCheckOf(request: TxnRequest): Bytes {
  const range = rangeOf(request);
  if (range === null || !('version' in request)) return '';
  return JSON.stringify({ version: request.version, ...range } satisfies LockCheck);
}

function rangeOf(request: TxnRequest): Pick<LockCheck, 'from' | 'to'> | null {
  if (request.type === 'get') return { from: request.key, to: `${request.key}\0` };
  if (request.type === 'scan' && !request.reverse)
    return { from: request.startKey, to: request.endKey };
  // For a reverse scan or a batch get, the leader checks all keys. Any extra locks that it returns are harmless,
  // because the follower looks only at the keys that it reads.
  return request.type === 'scan' || request.type === 'batch-get' ? { from: '', to: null } : null;
}

/** Runs the lock check on the leader. It raises max_ts first, so that any later prewrite commits after the read. */
export function answerLockCheck(leader: ConcurrencyManager, request: Bytes, broken: Broken): Bytes {
  const check = JSON.parse(request) as LockCheck;
  const ts = tsOf(check.version);
  leader.maxTs = raisedMaxTs(leader.maxTs, ts);
  const blocking = [...leader.lockTable].filter(
    ([key, lock]) =>
      key >= check.from &&
      (check.to === null || key < check.to) &&
      holds(lockBlocksRead, lockCheckFacts(key, lock, { ts, isReplicaRead: true }), broken),
  );
  const { locks } = saveConcurrencyManager({ maxTs: 0, lockTable: new Map(blocking) });
  return JSON.stringify({ ...check, locks } satisfies LockCheck);
}

/** Combines the follower's in-memory locks with those that the leader returned, so that the read checks both. */
export function withLeaderLocks(follower: ConcurrencyManager, answer: Bytes): ConcurrencyManager {
  const { locks = [] } = JSON.parse(answer) as LockCheck;
  if (locks.length === 0) return follower;
  const { lockTable } = loadConcurrencyManager({ maxTs: 0, locks });
  return { maxTs: follower.maxTs, lockTable: new Map([...follower.lockTable, ...lockTable]) };
}
