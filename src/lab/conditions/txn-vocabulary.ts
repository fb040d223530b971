// Exposes transactions, locks and versions to conditions. Timestamps are PD's raw numbers, so they can be compared.

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import { BadArgument, type CallArgument, type Value } from '../../base/expression.ts';
import { t } from '../../language/translate.ts';
import {
  heldLocks,
  lockedKeys,
  txnState,
  type LockedKey,
} from '../../projections/topics/transactions/transaction.ts';
import { storeOfKey } from '../../projections/topics/transactions/key-lookup.ts';
import {
  tsPosition,
  versionsOn,
  type KeyVersions,
  type TrackedTxn,
} from '../../projections/state/mvcc.ts';
import type { World } from '../../projections/state/world.ts';

/** Returns the newest transaction with that name, or null if there is none. */
export function txnView(world: World, name: CallArgument | undefined): Value {
  if (typeof name !== 'string')
    throw new BadArgument(t("A transaction's name must be in quotes: txn('A')."));
  const txn = world.transactions.list.findLast((each) => each.name === name);
  return txn === undefined ? null : viewOf(world, txn);
}

export const txnViews = (world: World): Value =>
  world.transactions.list.map((txn) => viewOf(world, txn));

function viewOf(world: World, txn: TrackedTxn): Value {
  const { name, client, startTs, commitTs, path, primary, buffer, waits, conflict } = txn;
  const nameAt = (ts: number | 'max' | undefined): string | null =>
    world.transactions.list.findLast((each) => each.startTs === ts)?.name ?? null;
  return {
    name,
    client,
    phase: txnState(txn),
    // Also check the phase, because a read-only transaction has no commit time.
    committed: txn.committedAt !== null || txn.phase === 'committed',
    held: txn.heldAt ?? null,
    ended: txn.endedAt !== null,
    primary: primary === null ? null : textOf(primary),
    keys: buffer.map(([key]) => textOf(key)),
    locked: lockedKeys(txn).map(textOf),
    waits: nameAt(waits?.lockTs),
    conflict: nameAt(conflict?.startTs),
    path,
    startTs,
    commitTs,
  };
}

/** Implements `lock(k)`: returns the key's lock, or null if it is not locked. */
export function lockView(world: World, key: CallArgument | undefined): Value {
  const wanted = bytesOf(keyArgument(key, 'lock'));
  const locked = heldLocks(world).find((each) => each.key === wanted);
  return locked === undefined ? null : lockedKeyView(locked);
}

export const lockViews = (world: World): Value => heldLocks(world).map(lockedKeyView);

const lockedKeyView = ({ key, region, lock, txn, isExpired, waiting }: LockedKey): Value => ({
  key: textOf(key),
  region,
  txn: txn?.name ?? null,
  client: txn?.client ?? null,
  primary: textOf(lock.primary),
  expired: isExpired,
  waiting: waiting.map(({ name }) => name),
});

/** Returns a key's committed versions, newest first. */
export const versionViews = (world: World, key: CallArgument | undefined): Value =>
  committedOf(rowsOf(world, bytesOf(keyArgument(key, 'versions'))));

/** Implements `position(ts)`: a timestamp's rank among those that PD has issued, which is how the UI and console show it. */
export function positionView(world: World, ts: CallArgument | undefined): Value {
  if (typeof ts !== 'number')
    throw new BadArgument(t("Give a timestamp, such as position(txn('A').commitTs)."));
  const position = tsPosition(world.transactions, ts);
  return position === null ? null : Math.floor(position);
}

/** Returns the newest committed version of a transactional key, or null if it has none. */
export function newestVersion(world: World, key: Bytes): { region: number; value: string } | null {
  const rows = rowsOf(world, key);
  const [newest] = committedOf(rows);
  if (rows === null || newest === undefined || newest.value === null) return null;
  return { region: rows.region, value: newest.value };
}

function rowsOf(world: World, key: Bytes): KeyVersions | null {
  const store = storeOfKey(world, key);
  return store === null ? null : versionsOn(world.transactions, store, key);
}

interface Version {
  readonly [field: string]: Value;
  /** Null if the key was deleted. */
  readonly value: string | null;
}

const committedOf = (rows: KeyVersions | null): Version[] =>
  (rows?.writes ?? [])
    .filter(({ writeType }) => writeType === 'Put' || writeType === 'Delete')
    .map(({ writeType, shortValue, startTs, commitTs }) => {
      const value = shortValue ?? rows?.values.find((each) => each.startTs === startTs)?.value;
      return { value: writeType === 'Delete' ? null : textOf(value ?? ''), startTs, commitTs };
    });

/** Validates a key argument. `name` is the calling function's name, for the error message. */
export function keyArgument(key: CallArgument | undefined, name: string): string {
  if (typeof key !== 'string')
    throw new BadArgument(t("A key must be in quotes: {name}('ann').", { name }));
  return key;
}
