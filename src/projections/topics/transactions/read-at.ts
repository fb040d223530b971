// What a read of a key would find at a timestamp, from the rows that a store has applied. The engine's own reader and
// rules decide; here its records are only put back together.

import type { Bytes } from '../../../base/bytes.ts';
import { KvEngine, type KvOp } from '../../../tikv/kv/engine.ts';
import { appendTs, encodeKey } from '../../../tikv/mvcc/key.ts';
import { encodeLock, newLock, type Lock } from '../../../tikv/mvcc/lock.ts';
import { lockCheckFacts, readKey, type ReadResult } from '../../../tikv/mvcc/point-getter.ts';
import { MvccReader } from '../../../tikv/mvcc/reader.ts';
import { lockBlocksRead } from '../../../tikv/mvcc/rules.ts';
import { tsOf } from '../../../tikv/mvcc/timestamp.ts';
import { encodeWrite, newRollback, newWrite, type WriteType } from '../../../tikv/mvcc/write.ts';
import { decide } from '../../../tikv/rules/decide.ts';
import type { Broken, Verdict } from '../../../tikv/rules/rule.ts';
import { primaryDecides } from '../../../tikv/txn/protocol-rules.ts';
import { regionOfKey, versionsOfKey } from './key-home.ts';
import { expiryOf, txnOf } from './transaction.ts';
import type { KeyVersions, LockRow, WriteRow } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';

export interface ReadAt {
  readonly result: ReadResult;
  /** What the rule says of the key's lock; null where it has none. */
  readonly lock: Verdict | null;
}

/** Rows are replaced when they change, so each needs one reader for all timestamps. */
const readers = new WeakMap<KeyVersions, MvccReader>();

function readerOf(versions: KeyVersions): MvccReader {
  const known = readers.get(versions);
  if (known !== undefined) return known;
  const engine = new KvEngine();
  engine.write(opsOf(versions));
  const reader = new MvccReader(engine, new Map());
  readers.set(versions, reader);
  return reader;
}

/** What a client that has asked a lock's primary tells the store about the lock. */
export type Resolved = 'committed' | 'passed';

/** The commit that a key's records hold for a transaction; null if there is none, or a rollback. */
function commitIn(versions: KeyVersions | null, startTs: LockRow['startTs']): number | null {
  const record = versions?.writes.find((write) => write.startTs === startTs);
  return record === undefined || record.writeType === 'Rollback' ? null : tsOf(record.commitTs);
}

/** The commit timestamp that a client finds for a lock's transaction, in the records that it would check. Null: none. */
export function commitOfLock(world: World, { startTs, primary }: LockRow): number | null {
  const versions = versionsOfKey(world, primary);
  // The page keeps only so many keys. For one that it has forgotten, the transaction's own past has to do.
  if (versions === null) {
    const txn = txnOf(world, startTs);
    return txn === null || txn.committedAt === null ? null : txn.commitTs;
  }
  const { lock } = versions;
  if (lock?.startTs !== startTs) return commitIn(versions, startTs);
  if (!lock.useAsyncCommit) return null;
  let commitTs = tsOf(lock.minCommitTs);
  for (const key of lock.secondaries) {
    const other = versionsOfKey(world, key);
    if (other?.lock?.startTs !== startTs) return commitIn(other, startTs);
    if (!other.lock.useAsyncCommit) return null;
    commitTs = Math.max(commitTs, tsOf(other.lock.minCommitTs));
  }
  return commitTs;
}

/** False while the rule is off by which only the primary decides what becomes of a lock. */
export const asksPrimary = ({ broken }: World): boolean =>
  !decide(primaryDecides, { decided: false }, broken).holds;

/** Without that rule, a client that reads all keys rolls back an expired lock at once, unless it met the primary's first. */
export function skipsPrimary(world: World, key: Bytes, lock: LockRow): boolean {
  const { primary, startTs } = lock;
  if (asksPrimary(world) || key === primary || world.at < expiryOf(world, lock)) return false;
  const isOpen = versionsOfKey(world, primary)?.lock?.startTs === startTs;
  return !(isOpen && primary < key && regionOfKey(world, primary) === regionOfKey(world, key));
}

/** That rollback also undoes an async commit: it arrives before the check of all keys does. */
const isUndercut = (world: World, { secondaries, startTs }: LockRow): boolean =>
  secondaries.some((key) => {
    const lock = versionsOfKey(world, key)?.lock;
    return lock?.startTs === startTs && skipsPrimary(world, key, lock);
  });

/** Whether a new read passes the key's lock only because a rule is off. */
export function ignoresLocks(world: World, key: Bytes): boolean {
  const versions = versionsOfKey(world, key);
  if (versions === null) return false;
  const { lock } = readAt(versions, Number.MAX_SAFE_INTEGER, { broken: world.broken });
  return lock !== null && !lock.holds && lock.facts['passed'] === null;
}

/** Whether a read takes the old value although the key's lock belongs to a commit that it should see. That takes a broken rule. */
export function missesCommit(world: World, versions: KeyVersions, ts: number): boolean {
  const { lock } = versions;
  if (lock === null || world.broken.length === 0) return false;
  if (readAt(versions, ts, {}).result.type !== 'locked') return false;
  const isDue = (commitOfLock(world, lock) ?? Infinity) <= ts;
  return isDue && settledRead(world, versions, ts).asked === null;
}

export interface SettledRead {
  /** Null: the key does not exist at that timestamp. */
  readonly value: Bytes | null;
  /** The version's commit; null where there is none, or where it was read through a lock. */
  readonly commitTs: number | null;
  /** The primary of the lock that was in the way; null: none was. */
  readonly asked: Bytes | null;
}

/**
 * What a client's read finds in the end, under the rules that are in force. Where a lock is in its way, it finds out what
 * became of that transaction and reads again.
 */
export function settledRead(world: World, versions: KeyVersions, ts: number): SettledRead {
  const { key, lock } = versions;
  let { result } = readAt(versions, ts, { broken: world.broken });
  let asked: Bytes | null = null;
  if (result.type === 'locked' && lock !== null) {
    asked = skipsPrimary(world, key, lock) ? null : lock.primary;
    const committed = asked === null || isUndercut(world, lock) ? null : commitOfLock(world, lock);
    const resolved = committed !== null && committed <= ts ? 'committed' : 'passed';
    ({ result } = readAt(versions, ts, { resolved }));
  }
  return result.type === 'found'
    ? { value: result.value, commitTs: result.commitTs, asked }
    : { value: null, commitTs: null, asked };
}

interface Reading {
  /** The reader has met the key's lock before, and knows what became of it. */
  readonly resolved?: Resolved | null;
  /** The rules that are off. */
  readonly broken?: Broken;
}

/** One snapshot-isolation read of the key at a store. */
export function readAt(
  versions: KeyVersions,
  ts: number,
  { resolved = null, broken = [] }: Reading,
): ReadAt {
  const { key } = versions;
  const reader = readerOf(versions);
  const lock = versions.lock === null ? null : lockOf(versions.lock);
  const told = (as: Resolved) => (lock !== null && resolved === as ? [lock.startTs] : []);
  const options = {
    ts,
    isolation: 'SI' as const,
    bypassLocks: told('passed'),
    accessLocks: told('committed'),
    isReplicaRead: false,
    broken,
  };
  const result = readKey(reader, { key, lock }, options);
  if (lock === null) return { result, lock: null };
  return { result, lock: decide(lockBlocksRead, lockCheckFacts(key, lock, { ts }), broken) };
}

function opsOf({ key, lock, writes, values }: KeyVersions): KvOp[] {
  const encoded = encodeKey(key);
  const put = (cf: 'lock' | 'write' | 'default', at: Bytes, value: Bytes): KvOp => ({
    type: 'put',
    cf,
    key: at,
    value,
  });
  return [
    ...(lock === null ? [] : [put('lock', encoded, encodeLock(lockOf(lock)))]),
    ...writes.map((row) =>
      put('write', appendTs(encoded, tsOf(row.commitTs)), encodeWrite(writeOf(row))),
    ),
    ...values.map((row) => put('default', appendTs(encoded, tsOf(row.startTs)), row.value)),
  ];
}

export function lockOf(row: LockRow): Lock {
  return newLock({
    type: row.lockType as Lock['type'],
    primary: row.primary,
    startTs: tsOf(row.startTs),
    ttl: Number(row.ttl),
    shortValue: row.shortValue,
    forUpdateTs: tsOf(row.forUpdateTs),
    txnSize: Number(row.txnSize),
    minCommitTs: tsOf(row.minCommitTs),
    useAsyncCommit: row.useAsyncCommit,
    secondaries: row.secondaries,
    rollbackTs: row.rollbackTs.map(tsOf),
  });
}

function writeOf(row: WriteRow) {
  const startTs = tsOf(row.startTs);
  const write =
    row.writeType === 'Rollback'
      ? newRollback(startTs, row.protected)
      : newWrite(row.writeType as WriteType, startTs, row.shortValue);
  const gcFence = row.gcFence === null ? null : tsOf(row.gcFence);
  return { ...write, hasOverlappedRollback: row.overlappedRollback, gcFence };
}
