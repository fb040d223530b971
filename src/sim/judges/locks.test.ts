// Tests the invariant checkers for transaction locks, on handwritten journals.

import { describe, expect, test } from 'vitest';
import { firstViolation, failedJudges } from '../../testing/fixtures/hand-journal.ts';
import { TxnJournal } from '../../testing/fixtures/txn-journal.ts';
import { noLostLock, noOrphanLock, oneLock, pessimisticLock } from './locks.ts';

test('M1 detects two transactions that lock one key', () => {
  const journal = new TxnJournal();
  const first = journal.lock('a', 10);
  journal.lock('a', 10, { minCommitTs: 30 });
  expect(firstViolation(oneLock(), journal)).toBeNull();
  journal.lock('a', 20);
  const found = firstViolation(oneLock(), journal);
  expect(found?.text).toMatch(/T20.*T10/);
  expect(found?.witnesses[1]?.node).toBe(first.node);
});

test('M1 forgets a replayed lock if another store starts beyond that entry', () => {
  const journal = new TxnJournal();
  const cluster = { stores: 3, clients: 1, settings: {}, begins: 0 };
  journal.tell('world', { type: 'world/started', seed: 7, cluster });
  journal.tell('pd1', { type: 'pd/tso-given', to: 'c1', timestamp: 20, count: 1 });
  journal.lock('a', 10);
  journal.start('s2', { commit: 9, lastIndex: 9 });
  journal.lock('a', 20, {}, 's2');
  expect(firstViolation(oneLock(), journal)).toBeNull();
  journal.lock('a', 30, {}, 's2');
  expect(firstViolation(oneLock(), journal)?.text).toMatch(/T30.*T20/);
});

describe('M2 no lost lock', () => {
  test('detects a lock that is removed without a commit or rollback record', () => {
    const journal = new TxnJournal();
    const lock = journal.lock('a', 10);
    journal.unlock('a');
    const found = firstViolation(noLostLock(), journal);
    expect(found?.text).toMatch(/T10/);
    expect(found?.witnesses[1]).toEqual(lock);
  });

  test('allows removing a pessimistic lock, or a lock whose rollback timestamp is taken by a commit', () => {
    const journal = new TxnJournal();
    journal.lock('a', 10, { lockType: 'Pessimistic' });
    journal.unlock('a');
    journal.put('b', [5, 10]);
    journal.lock('b', 10);
    journal.unlock('b');
    expect(failedJudges(journal)).toEqual([]);
  });
});

test('M11 detects a commit on a key that another transaction has locked pessimistically', () => {
  const journal = new TxnJournal();
  journal.beginTxn(10, 'mine');
  journal.lock('a', 10, { lockType: 'Pessimistic', forUpdateTs: 12 });
  journal.write('a', [15, 15], { writeType: 'Rollback' });
  expect(firstViolation(pessimisticLock(), journal)).toBeNull();
  journal.write('a', [15, 20]);
  expect(firstViolation(pessimisticLock(), journal)?.text).toMatch(/T15.*c1’s transaction mine/);
});

describe('M13 no orphan lock', () => {
  test('detects a late prewrite that locks the primary of a finished transaction', () => {
    const journal = new TxnJournal();
    journal.lock('b', 10, { primary: 'a' });
    journal.tell('s1', {
      type: 'txn/rolled-back',
      region: 1,
      keys: ['a'],
      startTs: 10,
      verdicts: [],
    });
    journal.lock('a', 10);
    expect(firstViolation(noOrphanLock(), journal)?.text).toMatch(/T10/);
  });

  test('detects a finished transaction’s lock that a writer keeps running into', () => {
    const journal = new TxnJournal();
    journal.lock('a', 10);
    const settle = () =>
      journal.tell('c2', {
        type: 'client/lock-settled',
        op: 1,
        startTs: 20,
        key: 'a',
        lockTs: 10,
        status: 'rolled-back',
        commitTs: null,
      });
    for (let i = 0; i < 3; i++) settle();
    expect(firstViolation(noOrphanLock(), journal)).toBeNull();
    settle();
    expect(firstViolation(noOrphanLock(), journal)?.text).toMatch(/c2.*T10/);
  });
});
