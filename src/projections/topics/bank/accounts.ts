// Accounts: keys with whole numbers between which transactions have moved something. Nobody declares them; the journal shows
// who read two such keys and then wrote both.

import type { Bytes } from '../../../base/bytes.ts';
import { tsOf } from '../../../tikv/mvcc/timestamp.ts';
import { versionsNow, versionsOfKey } from '../transactions/key-home.ts';
import { isBalance, type KeyVersions, type Transaction } from '../../state/mvcc.ts';
import { commitOfLock, missesCommit, settledRead } from '../transactions/read-at.ts';
import { isTorn } from '../transactions/transaction.ts';
import type { World } from '../../state/world.ts';

const isNumber = (value: Bytes | null): value is Bytes => value !== null && isBalance(value);

/** The largest group of keys that transfers connect, in their order; empty where nothing was moved. */
export function accountsOf(list: readonly Transaction[]): Bytes[] {
  const groups = new Map<Bytes, Set<Bytes>>();
  for (const txn of list) {
    const keys = movedBetween(txn);
    if (keys.length < 2) continue;
    const joined = new Set(keys.flatMap((key) => [key, ...(groups.get(key) ?? [])]));
    for (const key of joined) groups.set(key, joined);
  }
  const largest = [...groups.values()].toSorted((a, b) => b.size - a.size)[0];
  return [...(largest ?? [])].toSorted((a, b) => (a < b ? -1 : 1));
}

function movedBetween({ buffer, reads, committedAt }: Transaction): Bytes[] {
  if (committedAt === null) return [];
  const hadValue = (key: Bytes) => reads.some((read) => read.key === key && read.commitTs !== null);
  return buffer.flatMap(([key, value]) => (isNumber(value) && hadValue(key) ? [key] : []));
}

export interface Transfer {
  readonly amount: number;
  readonly from: Bytes;
  readonly to: Bytes;
}

/** What a transaction moves from one account to another; null: it does something else, or what it read is gone. */
export function transferOf(world: World, { buffer, startTs }: Transaction): Transfer | null {
  if (buffer.length !== 2) return null;
  const changes = buffer.map(([key, value]) => {
    const versions = versionsOfKey(world, key);
    const before = versions === null ? null : settledRead(world, versions, startTs).value;
    return isNumber(before) && isNumber(value) ? { key, by: Number(value) - Number(before) } : null;
  });
  const [pays, gets] = changes.toSorted((a, b) => (a?.by ?? 0) - (b?.by ?? 0));
  if (!pays || !gets || gets.by <= 0 || pays.by + gets.by !== 0) return null;
  return { amount: gets.by, from: pays.key, to: gets.key };
}

export interface Total {
  readonly accounts: readonly Bytes[];
  readonly sum: number;
  /** The timestamp from which every read has found the same sum; null: the sum has changed since all accounts exist. */
  readonly same: number | null;
  /** The read sees only part of a transaction, which takes a broken rule. */
  readonly isPartial: boolean;
}

/** What a read of all accounts at a timestamp adds up to; null where it cannot find every one of them. */
export function totalAt(world: World, ts: number): Total | null {
  const accounts = new Set(accountsOf(world.transactions.list));
  const rows = versionsNow(world).filter(({ key }) => accounts.has(key));
  if (rows.length === 0) return null;
  let sum = 0;
  for (const row of rows) {
    const { value } = settledRead(world, row, ts);
    if (!isNumber(value)) return null;
    sum += Number(value);
  }
  const isPartial =
    rows.some((row) => missesCommit(world, row, ts)) ||
    world.transactions.list.some(
      (txn) =>
        isTorn(txn) && (txn.commitTs ?? 0) <= ts && txn.keys.some(({ key }) => accounts.has(key)),
    );
  return {
    accounts: rows.map(({ key }) => key),
    sum,
    same: sameSince(world, rows, sum),
    isPartial,
  };
}

/** Walks through all changes in the order of their commits. */
function sameSince(world: World, rows: readonly KeyVersions[], sum: number): number | null {
  const changes = rows.flatMap((row) => changesOf(world, row)).toSorted((a, b) => a.at - b.at);
  const now = new Map<Bytes, number>();
  let since: number | null = null;
  for (const [i, { key, at, value }] of changes.entries()) {
    if (!isNumber(value)) return null;
    now.set(key, Number(value));
    if (now.size < rows.length || changes[i + 1]?.at === at) continue;
    if ([...now.values()].reduce((a, b) => a + b, 0) !== sum) return null;
    since ??= at;
  }
  return since;
}

interface Change {
  readonly key: Bytes;
  readonly at: number;
  readonly value: Bytes | null;
}

function changesOf(world: World, versions: KeyVersions): Change[] {
  const { key, lock, writes, values } = versions;
  const changes = writes.flatMap(({ commitTs, startTs, writeType, shortValue }): Change[] => {
    if (writeType !== 'Put' && writeType !== 'Delete') return [];
    const long = values.find((each) => each.startTs === startTs)?.value ?? null;
    return [{ key, at: tsOf(commitTs), value: shortValue ?? long }];
  });
  const at = lock === null ? null : commitOfLock(world, lock);
  return at === null
    ? changes
    : [...changes, { key, at, value: settledRead(world, versions, at).value }];
}
