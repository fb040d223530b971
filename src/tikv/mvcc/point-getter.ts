// Reads one key at one timestamp, by checking its lock and then finding its newest visible version. If the lock's
// transaction could still change the answer, the read returns the lock for the client to resolve.
// (TiKV: src/storage/mvcc/reader/point_getter.rs)

import type { Bytes } from '../../base/bytes.ts';
import { decide } from '../rules/decide.ts';
import type { Broken, Verdict } from '../rules/rule.ts';
import type { Lock } from './lock.ts';
import { checkGcFence, type MvccReader } from './reader.ts';
import type { LockCheckFacts } from './recorded-facts.ts';
import { lockBlocksRead } from './rules.ts';
import { TS_MAX, type Ts } from './timestamp.ts';

/** Snapshot isolation (`SI`) respects locks. Read committed (`RC`) ignores them and returns what is committed. */
export type IsolationLevel = 'SI' | 'RC';

export interface ReadOptions {
  readonly ts: Ts;
  readonly isolation: IsolationLevel;
  /** The client knows that these transactions cannot commit at or before `ts`, so the read ignores their locks. */
  readonly bypassLocks: readonly Ts[];
  /** The client knows that these transactions committed at or before `ts`, so the read uses their locks' values. */
  readonly accessLocks: readonly Ts[];
  readonly isReplicaRead: boolean;
  readonly broken: Broken;
  readonly maxTs?: Ts;
}

export type ReadResult =
  | {
      readonly type: 'found';
      readonly value: Bytes;
      /** The version's commit timestamp, or null if the value came from the lock of a committed transaction. */
      readonly commitTs: Ts | null;
      readonly startTs: Ts;
      readonly verdicts: readonly Verdict[];
    }
  | { readonly type: 'none'; readonly verdicts: readonly Verdict[] }
  | { readonly type: 'locked'; readonly lock: Lock; readonly verdicts: readonly Verdict[] };

/** Reads the key at `options.ts`. The caller passes the key's stored lock, or null if it has none. */
export function readKey(
  reader: MvccReader,
  at: { readonly key: Bytes; readonly lock: Lock | null },
  options: ReadOptions,
): ReadResult {
  const { key, lock } = at;
  const verdicts: Verdict[] = [];
  if (lock !== null && options.isolation === 'SI') {
    const blocked = decide(lockBlocksRead, lockCheckFacts(key, lock, options), options.broken);
    verdicts.push(blocked);
    if (blocked.holds) {
      if (!options.accessLocks.includes(lock.startTs)) return { type: 'locked', lock, verdicts };
      if (lock.type !== 'Put') return { type: 'none', verdicts };
      const value = reader.loadValue(key, lock);
      return { type: 'found', value, commitTs: null, startTs: lock.startTs, verdicts };
    }
  }
  return readVersions(reader, key, { ts: options.ts, verdicts });
}

/** Finds the newest visible Put or Delete. Lock and Rollback records change no data, so they are skipped. */
function readVersions(
  reader: MvccReader,
  key: Bytes,
  { ts, verdicts }: { ts: Ts; verdicts: Verdict[] },
): ReadResult {
  for (const { commitTs, write } of reader.visibleWrites(key, ts)) {
    if (write.gcFence !== null) {
      const passed = checkGcFence(write, ts);
      verdicts.push(passed);
      if (!passed.holds) break;
    }
    if (write.type === 'Delete') break;
    if (write.type !== 'Put') continue;
    const value = reader.loadValue(key, write);
    return { type: 'found', value, commitTs, startTs: write.startTs, verdicts };
  }
  return { type: 'none', verdicts };
}

/** Gathers the facts that `lockBlocksRead` needs about a lock and the read that runs into it. */
export function lockCheckFacts(
  key: Bytes,
  lock: Lock,
  read: Pick<ReadOptions, 'ts'> & Partial<ReadOptions>,
): LockCheckFacts {
  const isResolved = read.bypassLocks?.includes(lock.startTs) ?? false;
  // A two-phase transaction has not committed while its primary is locked, so the old value is still the latest.
  const readsLatest = read.ts === TS_MAX && read.isReplicaRead !== true;
  const isTwoPhasePrimary = lock.primary === key && !lock.useAsyncCommit && !lock.useOnePc;
  return {
    key,
    readTs: read.ts,
    lockTs: lock.startTs,
    lockType: lock.type,
    minCommitTs: lock.minCommitTs,
    isBypassed: isResolved || (readsLatest && isTwoPhasePrimary),
    isResolved,
    ttl: lock.ttl,
    maxTs: read.maxTs ?? 0,
  };
}
