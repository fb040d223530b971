// Works out which version of each key a read returned. This must be inferred, because a store reports neither the
// versions it skipped nor the reads that a client served locally.

import { isInRange, type Bytes } from '../../../base/bytes.ts';
import {
  isLockingScan,
  type ClientRequest,
  type ClientResult,
} from '../../../tikv/client/request.ts';
import type { Operation } from '../../state/clients.ts';
import { isVersion, valueOf, type KeyVersions, type TrackedTxn } from '../../state/mvcc.ts';
import type {
  KeyReadDetails,
  RangeChange,
  ReadDetails,
  ReadVersion,
} from '../../state/read-details.ts';
import type { World } from '../../state/world.ts';
import { versionsNow, versionsOfKey } from '../transactions/key-lookup.ts';
import { commitOfLock } from '../transactions/lock-commit.ts';
import { txnOf } from '../transactions/transaction.ts';
import { stepAround } from './step-requests.ts';

/** A read of many keys is explained by only its most relevant ones, such as those for which it got an old value. */
const KEYS_EXPLAINED = 3;

/** Infers the versions behind a finished read. Returns null if it read no transactional key or cannot be explained. */
export function readDetailsOf(
  world: World,
  operation: Operation,
  result: ClientResult,
): ReadDetails | null {
  const answers = answersOf(world, operation.request, result);
  if (answers === null) return null;
  const txn = txnOf(world, operation.txnTs ?? -1);
  const readTime = timestampOf(world, operation, txn);
  const keys: KeyReadDetails[] = [];
  const changes: RangeChange[] = [];
  const since = isLockingScan(operation.request)
    ? (operation.firstScanTs ?? operation.txnTs)
    : undefined;
  for (const [key, value] of answers) {
    const read: KeyReadDetails | null = txn?.buffer.some(([each]) => each === key)
      ? { key, value, source: 'own', version: null, newer: null, pending: null }
      : keyDetails(world, operation, readTime.ts, [key, value]);
    if (read === null) return null;
    if (since !== undefined) changes.push(...changeSince(world, read, since));
    // For a scan, skip keys that have been absent for a long time, because the request did not ask for them by name.
    if (result.type !== 'scan' || value !== null || relevanceOf(read) > 0) keys.push(read);
  }
  keys.sort((a, b) => relevanceOf(b) - relevanceOf(a));
  // A key that came or went changes what the scan found, so it matters more than a new value.
  changes.sort((a, b) => Number(a.does === 'put') - Number(b.does === 'put'));
  return {
    ...readTime,
    keys: keys.slice(0, KEYS_EXPLAINED),
    ...(changes.length > 0 && { changes: changes.slice(0, KEYS_EXPLAINED) }),
  };
}

/** Compares the version that was read with the one that the key had at `ts`. */
function changeSince(world: World, { key, version }: KeyReadDetails, ts: number): RangeChange[] {
  if (version === null || version.commitTs <= ts) return [];
  const rows = versionsOfKey(world, key);
  const before = rows && versionsIn(rows).find(({ commitTs }) => commitTs <= ts);
  const existed = (before?.value ?? null) !== null;
  const { startTs, value } = version;
  if (value === null) return existed ? [{ key, startTs, does: 'delete' }] : [];
  return [{ key, startTs, does: existed ? 'put' : 'insert' }];
}

/** Ranks how much a key's read needs explaining. Zero means that it simply returned the newest version. */
export function relevanceOf({ source, pending, newer }: KeyReadDetails): number {
  if (newer) return 4;
  if (source === 'lock') return 3;
  if (pending) return 2;
  return source === 'own' ? 1 : 0;
}

type Answer = readonly [key: Bytes, value: Bytes | null];

function answersOf(
  world: World,
  request: ClientRequest,
  result: ClientResult,
): readonly Answer[] | null {
  if (request.type === 'txn-get' && result.type === 'get') return [[request.key, result.value]];
  if (result.type === 'lock') return result.values.length > 0 ? result.values : null;
  if ((request.type !== 'read' && request.type !== 'txn-scan') || !('pairs' in result)) return null;
  const found = new Map(result.pairs);
  const answer = (key: Bytes): Answer => [key, found.get(key) ?? null];
  if (request.type === 'read') return [...new Set(request.keys)].map(answer);
  const to = found.size < request.limit ? request.to : (result.pairs.at(-1)?.[0] ?? request.from);
  const missing = versionsNow(world)
    .map(({ key }) => key)
    .filter((key) => !found.has(key) && isInRange(key, { from: request.from, to }));
  return [...result.pairs, ...missing.map(answer)];
}

function timestampOf(
  world: World,
  { op, request, readTs, tries = [] }: Operation,
  txn: TrackedTxn | null,
): Omit<ReadDetails, 'keys'> {
  if (request.type === 'lock') return { basis: 'locking', ts: null };
  const ts = readTs ?? txn?.startTs ?? tries.findLast((each) => each.readTs)?.readTs ?? null;
  if (isLockingScan(request)) return { basis: 'current', ts };
  if (request.type === 'read' && (request.at !== null || request.read?.type === 'stale'))
    return { basis: 'chosen', ts: request.at ?? ts };
  if (ts === null) return { basis: 'latest', ts };
  const isFresh = txn === null || txn.readCommitted || stepAround(world, op)?.mode === 'none';
  return { basis: isFresh ? 'fresh' : 'start', ts };
}

/** Finds the version that a read returned, and any newer or uncommitted write. Returns null if none matches. */
function keyDetails(
  world: World,
  { op, txnTs, startedAt }: Operation,
  ts: number | null,
  [key, value]: Answer,
): KeyReadDetails | null {
  const rows = versionsOfKey(world, key);
  const inLock = rows && versionInLock(world, rows);
  const all = [inLock ?? [], rows === null ? [] : versionsIn(rows)].flat();
  const [newest = null, previous = null] = all;
  // Use the previous version if the newest one was written while the response was in flight.
  const isOvertaken = newest?.value !== value && (inLock || (rows?.changedAt ?? 0) > startedAt);
  const latest = isOvertaken ? previous : newest;
  const version = ts === null ? latest : (all.find(({ commitTs }) => commitTs <= ts) ?? null);
  if ((version?.value ?? null) !== value) return null;
  // `met` lists the operations that ran into the writer's locks, and what each learned from its primary.
  const hasCheckedPrimary = txnOf(world, version?.startTs ?? -1)?.met.some(
    (encounter) => encounter.op === op && encounter.key === key && encounter.status === 'committed',
  );
  const lock = inLock === null && rows?.lock?.startTs !== txnTs ? rows?.lock : null;
  const pending = world.transactions.list.findLast(
    ({ startTs, endedAt, committedAt, buffer }) =>
      committedAt === null &&
      (lock ? lock.startTs === startTs : endedAt === null && buffer.some(([each]) => each === key)),
  );
  return {
    key,
    value,
    source: version !== null && (hasCheckedPrimary || version === inLock) ? 'lock' : 'version',
    version,
    newer: newest === version || (newest?.value ?? value) === null ? null : newest,
    pending: pending ? { startTs: pending.startTs, isLocked: Boolean(lock) } : null,
  };
}

const versionsIn = (rows: KeyVersions): ReadVersion[] =>
  rows.writes.filter(isVersion).map((write) => ({
    startTs: Number(write.startTs),
    commitTs: Number(write.commitTs),
    value: write.writeType === 'Put' ? valueOf(rows, write) : null,
  }));

/** Returns the value in a lock as a version if the lock's transaction has committed, and null otherwise. */
function versionInLock(world: World, { lock, values }: KeyVersions): ReadVersion | null {
  if (lock?.lockType !== 'Put' && lock?.lockType !== 'Delete') return null;
  const commitTs = commitOfLock(world, lock);
  const value =
    lock.shortValue ?? values.find((row) => row.startTs === lock.startTs)?.value ?? null;
  return commitTs === null ? null : { startTs: Number(lock.startTs), commitTs, value };
}
