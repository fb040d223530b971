// Tests the invariant checkers for the atomicity of transactions, on handwritten journals.

import { describe, expect, test } from 'vitest';
import { firstViolation, failedJudges } from '../../testing/fixtures/hand-journal.ts';
import { TxnJournal } from '../../testing/fixtures/txn-journal.ts';
import { allOrNothing, asyncCommit, oneCommitTs, oneOutcome, primaryDecides } from './txns.ts';

/** Builds a journal in which c1's transaction t5 started at timestamp 10, and has locked a (its primary) and b. */
function prewritten(more = {}): TxnJournal {
  const journal = new TxnJournal();
  journal.beginTxn(10, 't5');
  journal.lock('a', 10, more);
  journal.lock('b', 10, { primary: 'a', ...more, secondaries: [] });
  journal.applied();
  return journal;
}

test('allows one transaction to commit and another to roll back', () => {
  const journal = prewritten();
  journal.commitKey('a', [10, 20]);
  journal.endTxn(10, 20);
  journal.commitKey('b', [10, 20]);
  journal.lock('a', 30);
  journal.rollbackKey('a', 30);
  expect(failedJudges(journal)).toEqual([]);
});

test('allows other replicas to repeat the first replica’s writes', () => {
  const journal = prewritten();
  journal.commitKey('a', [10, 20]);
  journal.commitKey('b', [10, 20]);
  journal.lock('a', 10, {}, 's2');
  journal.write('a', [10, 20], {}, 's2');
  journal.unlock('a', 's2');
  expect(failedJudges(journal)).toEqual([]);
});

describe('M3 one outcome', () => {
  test('detects a commit after a rollback', () => {
    const journal = prewritten();
    const rollback = journal.rollbackKey('a', 10);
    journal.lock('a', 10);
    journal.commitKey('a', [10, 20]);
    const found = firstViolation(oneOutcome(), journal);
    expect(found?.text).toMatch(/c1’s transaction t5/);
    expect(found?.witnesses[1]).toEqual(rollback);
  });

  test('detects a rollback after a commit, but not another transaction’s overlapped rollback', () => {
    const journal = new TxnJournal();
    journal.put('a', [10, 20]);
    journal.put('a', [30, 40]);
    journal.write('a', [30, 40], { overlappedRollback: true });
    expect(firstViolation(oneOutcome(), journal)).toBeNull();
    journal.write('a', [10, 10], { writeType: 'Rollback' });
    expect(firstViolation(oneOutcome(), journal)?.text).toMatch(/T10/);
  });
});

describe('M4 primary first', () => {
  test('detects a secondary that commits before its primary', () => {
    const journal = prewritten();
    journal.commitKey('b', [10, 20]);
    expect(firstViolation(primaryDecides(), journal)?.text).toMatch(/c1’s transaction t5/);
  });

  test('one entry may commit both, in any order', () => {
    const journal = prewritten();
    journal.write('b', [10, 20]);
    journal.write('a', [10, 20]);
    journal.applied();
    expect(firstViolation(primaryDecides(), journal)).toBeNull();
  });

  test('an async commit has no such order', () => {
    const journal = prewritten({ useAsyncCommit: true, secondaries: ['b'] });
    journal.commitKey('b', [10, 11]);
    expect(failedJudges(journal)).toEqual([]);
  });
});

describe('M5 all or nothing', () => {
  test('detects a secondary that is rolled back after the commit', () => {
    const journal = prewritten();
    journal.commitKey('a', [10, 20]);
    journal.rollbackKey('b', 10);
    expect(firstViolation(allOrNothing(), journal)?.text).toMatch(/c1’s transaction t5/);
  });

  test('detects a rollback after the client was told of a commit', () => {
    const journal = prewritten({ useAsyncCommit: true, secondaries: ['b'] });
    journal.endTxn(10, 11);
    journal.rollbackKey('b', 10);
    expect(firstViolation(allOrNothing(), journal)?.facts).toMatchObject({
      key: 'b',
      commitTs: 11,
    });
  });

  test('detects a commit after one of its keys was rolled back', () => {
    const journal = prewritten();
    journal.rollbackKey('b', 10);
    journal.commitKey('a', [10, 20]);
    expect(firstViolation(allOrNothing(), journal)?.text).toMatch(/c1’s transaction t5/);
  });
});

test('M6 detects two commit timestamps in one transaction', () => {
  const journal = prewritten();
  journal.commitKey('a', [10, 20]);
  journal.commitKey('b', [10, 21]);
  expect(firstViolation(oneCommitTs(), journal)?.text).toMatch(/c1’s transaction t5.*21.*20/);
});

describe('M12 async commit', () => {
  test('detects a commit below the highest min_commit_ts of its locks', () => {
    const async = { useAsyncCommit: true, secondaries: ['b'] };
    const journal = prewritten({ ...async, minCommitTs: 15 });
    journal.lock('b', 10, { ...async, primary: 'a', secondaries: [], minCommitTs: 17 });
    journal.commitKey('a', [10, 15]);
    expect(firstViolation(asyncCommit(), journal)?.text).toMatch(/c1’s transaction t5.*15.*17/);
  });

  test('detects a commit although a key was never locked', () => {
    const journal = prewritten({ useAsyncCommit: true, secondaries: ['b', 'c'] });
    journal.commitKey('a', [10, 11]);
    expect(firstViolation(asyncCommit(), journal)?.text).toMatch(/c1’s transaction t5/);
  });
});
