// Adds up the bank's account balances in two ways: as they are stored, and as a new read would return them.

import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { type Bank, totalBefore } from './bank.ts';
import { valuesRead } from '../transactions/values-read.ts';

export interface Totals {
  /** Both totals are written out as sums, such as `70 + 130 = 200`. */
  readonly stored: string;
  readonly read: string;
  /**
   * `differ` is not an error: the totals can differ while a committed transfer still has a lock. `bad` means that a
   * read would fail, or would see only half of a transfer.
   */
  readonly verdict: 'same' | 'differ' | 'bad';
}

/** Returns null unless there are at least two accounts and each holds a number. */
export function totalsOf(bank: Bank): Totals | null {
  const { accounts, stored, read, isWrong, outage } = bank;
  if (stored === null || accounts.length < 2) return null;
  const sum = (field: 'stored' | 'read'): string =>
    `${accounts.map((account) => account[field]).join(' + ')} = ${bank[field]}`;
  const unknown = outage?.type === 'race' ? t('uncertain') : t('no answer');
  const sums = { stored: sum('stored'), read: read === null ? unknown : sum('read') };
  if (read === null || isWrong) return { ...sums, verdict: 'bad' };
  return { ...sums, verdict: stored === read ? 'same' : 'differ' };
}

/**
 * Finds an open transaction that has seen an inconsistent snapshot: it has read every account, but the balances do not
 * add up to the bank's total at its start.
 */
export function wrongTotal(world: World, bank: Bank): { client: NodeId; sum: string } | null {
  for (const txn of world.transactions.list) {
    if (txn.phase !== 'open' || txn.buffer.length > 0 || txn.pessimistic) continue;
    const read = valuesRead(world, txn);
    const values = bank.accounts.map(({ key }) => Number(read.get(key)));
    const total = values.reduce((a, b) => a + b, 0);
    if (!Number.isNaN(total) && total !== (totalBefore(world, bank, txn) ?? total))
      return { client: txn.client, sum: `${values.join(' + ')} = ${total}` };
  }
  return null;
}
