// Recognizes a transfer: a transaction that takes an amount from one key and adds it to another.

import type { Bytes } from '../../../base/bytes.ts';
import { versionsOfKey } from '../transactions/key-lookup.ts';
import { isBalance, type TrackedTxn } from '../../state/mvcc.ts';
import { settledRead } from '../transactions/read-at.ts';
import type { World } from '../../state/world.ts';

const isNumber = (value: Bytes | null): value is Bytes => value !== null && isBalance(value);

export interface Transfer {
  readonly amount: number;
  readonly from: Bytes;
  readonly to: Bytes;
}

/** Returns the transfer that a transaction makes, or null if it does something else or the versions it read are gone. */
export function transferOf(world: World, { buffer, startTs }: TrackedTxn): Transfer | null {
  if (buffer.length !== 2) return null;
  const changes = buffer.map(([key, value]) => {
    const versions = versionsOfKey(world, key);
    const before = versions === null ? null : settledRead(world, versions, startTs).value;
    return isNumber(before) && isNumber(value) ? { key, by: Number(value) - Number(before) } : null;
  });
  const [debit, credit] = changes.toSorted((a, b) => (a?.by ?? 0) - (b?.by ?? 0));
  if (!debit || !credit || credit.by <= 0 || debit.by + credit.by !== 0) return null;
  return { amount: credit.by, from: debit.key, to: credit.key };
}
