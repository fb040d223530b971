// Accounts: keys with whole numbers between which transactions have moved something. Nobody declares them; the journal shows
// who read two such keys and then wrote both.

import type { Bytes } from '../../../base/bytes.ts';
import { versionsOfKey } from '../transactions/key-home.ts';
import { isBalance, type Transaction } from '../../state/mvcc.ts';
import { settledRead } from '../transactions/read-at.ts';
import type { World } from '../../state/world.ts';

const isNumber = (value: Bytes | null): value is Bytes => value !== null && isBalance(value);

/** The largest group of keys that transfers connect, in their order; empty where nothing was moved. */
function accountsOf(list: readonly Transaction[]): Bytes[] {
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
