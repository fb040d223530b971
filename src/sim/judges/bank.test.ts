// Tests the invariant checker that the total of the bank's accounts never changes.

import { describe, expect, test } from 'vitest';
import { firstViolation, failedJudges } from '../../testing/fixtures/hand-journal.ts';
import { TxnJournal } from '../../testing/fixtures/txn-journal.ts';
import { WORLD } from '../record-id.ts';
import { sameTotal } from './bank.ts';

/** Builds a journal in which ann and bob have 100 each. */
function bank(): TxnJournal {
  const journal = new TxnJournal();
  const cluster = { stores: 3, clients: 1, settings: {}, accounts: ['ann', 'bob'] };
  journal.tell(WORLD, { type: 'world/started', seed: 1, cluster });
  pay(journal, [10, 20], { ann: '100', bob: '100' });
  return journal;
}

/** Records a two-phase commit of these balances, with the first account as the primary. */
function pay(
  journal: TxnJournal,
  at: readonly [number, number],
  amounts: Readonly<Record<string, string>>,
): void {
  const [primary = ''] = Object.keys(amounts);
  for (const [key, shortValue] of Object.entries(amounts))
    journal.lock(key, at[0], { primary, shortValue });
  journal.applied();
  for (const [key, shortValue] of Object.entries(amounts))
    journal.commitKey(key, at, { shortValue });
}

describe('the total of a bank', () => {
  test('allows transfers, and counts a partly finished commit as complete', () => {
    const journal = bank();
    pay(journal, [30, 40], { ann: '70', bob: '130' });
    pay(journal, [50, 60], { bob: '0', ann: '200' });
    expect(failedJudges(journal)).toEqual([]);
  });

  test('does not count a commit record again when it is rewritten with a rollback flag', () => {
    const journal = bank();
    pay(journal, [30, 40], { ann: '70', bob: '130' });
    journal.write('ann', [10, 20], { shortValue: '100', overlappedRollback: true, gcFence: 40 });
    journal.applied();
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a one-phase commit counts as a whole', () => {
    const journal = bank();
    journal.write('ann', [30, 31], { shortValue: '70' });
    journal.write('bob', [30, 31], { shortValue: '130' });
    journal.applied();
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects a transfer that creates money', () => {
    const journal = bank();
    journal.beginTxn(30, 't7');
    pay(journal, [30, 40], { ann: '70', bob: '140' });
    expect(firstViolation(sameTotal(), journal)?.text).toMatch(/c1’s transaction t7.*200.*210/);
  });
});
