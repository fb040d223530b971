// Picks the transfer that the bank picture's captions describe, and the words that they use for it.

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
  // If the open transaction is a reader that resolved a dead client's locks, keep describing the dead client's transaction.
  return transfers.find((txn) => txn.phase === 'abandoned' && isSettledBy(txn, open)) ?? open;
}

/** Checks whether a transaction moves money, in which case the captions call it a transfer. */
export const movesMoney = (world: World, txn: TrackedTxn): boolean =>
  (txn.move ?? transferOf(world, txn)) !== null;

/** Returns a transaction's state as its client sees it. An unknown outcome stays unknown until the locks are resolved. */
export const stateFor = (txn: TrackedTxn): TxnState =>
  txn.phase === 'undetermined' && lockedKeys(txn).length > 0 ? 'undetermined' : txnState(txn);
