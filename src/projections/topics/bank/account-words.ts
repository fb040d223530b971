// Picks the transfer that the bank picture's captions describe, and how they refer to it.

import { transferOf } from './accounts.ts';
import type { Bank } from './bank.ts';
import { lockedKeys, txnState, type TxnState } from '../transactions/transaction.ts';
import { shown } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';

export const primaryOf = (txn: TrackedTxn): string =>
  shown(txn.primary ?? txn.buffer[0]?.[0] ?? '');

/** Returns the transaction to describe. An unfinished writer takes priority over any reader. */
export function transferInFocus({ transfers }: Bank): TrackedTxn | null {
  const isOpen = (txn: TrackedTxn) => txn.endedAt === null || lockedKeys(txn).length > 0;
  const isSettledBy = (txn: TrackedTxn, { client, buffer }: TrackedTxn) =>
    buffer.length === 0 && txn.met.some((met) => met.client === client && met.status !== null);
  const open = transfers.find(isOpen);
  if (open === undefined) return transfers.at(-1) ?? null;
  // A reader that has cleaned up after a dead client leaves the focus on that client.
  return transfers.find((txn) => txn.phase === 'abandoned' && isSettledBy(txn, open)) ?? open;
}

/** Only a transaction that moves money is called a transfer. */
export const movesMoney = (world: World, txn: TrackedTxn): boolean =>
  (txn.move ?? transferOf(world, txn)) !== null;

/** The state as the transaction's client sees it. An unknown outcome stays unknown until its locks are resolved. */
export const stateFor = (txn: TrackedTxn): TxnState =>
  txn.phase === 'undetermined' && lockedKeys(txn).length > 0 ? 'undetermined' : txnState(txn);
