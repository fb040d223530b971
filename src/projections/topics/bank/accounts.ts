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
    if (!isNumber(before) || !isNumber(value)) return null;
    return { key, delta: Number(value) - Number(before) };
  });
  const [debit, credit] = changes.toSorted((a, b) => (a?.delta ?? 0) - (b?.delta ?? 0));
  if (!debit || !credit || credit.delta <= 0 || debit.delta + credit.delta !== 0) return null;
  return { amount: credit.delta, from: debit.key, to: credit.key };
}
