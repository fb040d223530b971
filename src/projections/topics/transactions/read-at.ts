// Computes what a read of a key would return at a given timestamp. It re-encodes the key's lock and versions and passes
// them to the engine's own MVCC reader, so the same rules apply as in a real read.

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
import { regionOfKey, versionsOfKey } from './key-lookup.ts';
import { expiryOf } from './transaction.ts';
import type { KeyVersions, LockRow, WriteRow } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { commitOfLock } from './lock-commit.ts';

export interface ReadAt {
  readonly result: ReadResult;
  /** The result of checking whether the key's lock blocks the read, or null if the key is not locked. */
  readonly lock: Verdict | null;
}

/** Caches an MVCC reader per `KeyVersions`. This is safe because those objects are immutable. */
const readers = new WeakMap<KeyVersions, MvccReader>();

function readerOf(versions: KeyVersions): MvccReader {
  const known = readers.get(versions);
  if (known !== undefined) return known;
  const engine = new KvEngine();
  engine.write(opsOf(versions));
  const reader = new MvccReader(engine);
  readers.set(versions, reader);
  return reader;
}

/**
 * After checking a lock's primary, a client tells the store to read the lock's value (`committed`) or to ignore the
 * lock (`passed`).
 */
export type LockResolution = 'committed' | 'passed';

/** Whether clients check the primary before they resolve a lock. They do unless the rule `primaryDecides` is off. */
export const asksPrimary = ({ broken }: World): boolean =>
  !decide(primaryDecides, { primaryStatus: 'unknown' }, broken).holds;

/**
 * Whether a client that reads all keys would roll back this lock without checking its primary. With `primaryDecides`
 * off, it does so for any expired secondary lock, unless it runs into the primary's lock first.
 */
export function skipsPrimary(world: World, key: Bytes, lock: LockRow): boolean {
  const { primary, startTs } = lock;
  if (asksPrimary(world) || key === primary || world.at < expiryOf(world, lock)) return false;
  const isLocked = versionsOfKey(world, primary)?.lock?.startTs === startTs;
  return !(isLocked && primary < key && regionOfKey(world, primary) === regionOfKey(world, key));
}

/**
 * Whether a client would roll back one of an async commit's secondary locks without checking the primary. That rollback
 * arrives before the check of the secondaries, so it undoes the commit.
 */
const isUndoneByReader = (world: World, { secondaries, startTs }: LockRow): boolean =>
  secondaries.some((key) => {
    const lock = versionsOfKey(world, key)?.lock;
    return lock?.startTs === startTs && skipsPrimary(world, key, lock);
  });

/** Whether a switched-off rule makes a new read ignore a lock that would normally block it. */
export function ignoresLocks(world: World, key: Bytes): boolean {
  const versions = versionsOfKey(world, key);
  if (versions === null) return false;
  const { lock } = readAt(versions, Number.MAX_SAFE_INTEGER, { broken: world.broken });
  return lock !== null && !lock.holds && lock.facts['passed'] === null;
}

/**
 * Whether a read at `ts` returns the old value, although the key's lock belongs to a transaction that committed at or
 * before `ts`. This can happen only if a rule is off.
 */
export function missesCommit(world: World, versions: KeyVersions, ts: number): boolean {
  const { lock } = versions;
  if (lock === null || world.broken.length === 0) return false;
  if (readAt(versions, ts, {}).result.type !== 'locked') return false;
  const isDue = (commitOfLock(world, lock) ?? Infinity) <= ts;
  return isDue && settledRead(world, versions, ts).asked === null;
}

export interface SettledRead {
  /** The value that was read, or null if the key does not exist at the read's timestamp. */
  readonly value: Bytes | null;
  /** The commit timestamp of the version that was read. Null if there is no value, or if it came from a lock. */
  readonly commitTs: number | null;
  /** The primary key that the client checked because a lock blocked its read, or null if it checked none. */
  readonly asked: Bytes | null;
}

/**
 * Returns the final result of a client's read, taking switched-off rules into account. If a lock blocks the read, the
 * client looks up the outcome of the lock's transaction and reads again.
 */
export function settledRead(world: World, versions: KeyVersions, ts: number): SettledRead {
  const { key, lock } = versions;
  let { result } = readAt(versions, ts, { broken: world.broken });
  let asked: Bytes | null = null;
  if (result.type === 'locked' && lock !== null) {
    asked = skipsPrimary(world, key, lock) ? null : lock.primary;
    const committed =
      asked === null || isUndoneByReader(world, lock) ? null : commitOfLock(world, lock);
    const resolved = committed !== null && committed <= ts ? 'committed' : 'passed';
    ({ result } = readAt(versions, ts, { resolved }));
  }
  return result.type === 'found'
    ? { value: result.value, commitTs: result.commitTs, asked }
    : { value: null, commitTs: null, asked };
}

interface ReadAtOptions {
  /** How to treat the key's lock, if the client has already checked the status of the lock's transaction. */
  readonly resolved?: LockResolution | null;
  /** The engine rules that are switched off. */
  readonly broken?: Broken;
}

/** Simulates a single snapshot-isolation read of the key at `ts`. It does not retry if a lock blocks the read. */
export function readAt(
  versions: KeyVersions,
  ts: number,
  { resolved = null, broken = [] }: ReadAtOptions,
): ReadAt {
  const { key } = versions;
  const reader = readerOf(versions);
  const lock = versions.lock === null ? null : lockOf(versions.lock);
  const locksResolvedAs = (as: LockResolution) =>
    lock !== null && resolved === as ? [lock.startTs] : [];
  const options = {
    ts,
    isolation: 'SI' as const,
    bypassLocks: locksResolvedAs('passed'),
    accessLocks: locksResolvedAs('committed'),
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
