// Tests the invariant checkers for MVCC versions and snapshot reads, on handwritten journals.

import { describe, expect, test } from 'vitest';
import { firstViolation, failedJudges } from '../../testing/fixtures/hand-journal.ts';
import { TxnJournal } from '../../testing/fixtures/txn-journal.ts';
import {
  commitAfterReads,
  noLostUpdate,
  seesAcknowledged,
  snapshotRead,
  versionStays,
} from './versions.ts';

describe('M7 version stays', () => {
  test('detects another transaction that commits at the same timestamp', () => {
    const journal = new TxnJournal();
    journal.put('a', [10, 20]);
    journal.write('a', [15, 20]);
    expect(firstViolation(versionStays(), journal)?.text).toMatch(/T15.*20.*T10/);
  });

  test('a commit may overwrite an unprotected rollback record, but not a protected one', () => {
    const journal = new TxnJournal();
    journal.write('a', [20, 20], { writeType: 'Rollback' });
    journal.write('a', [15, 20]);
    expect(firstViolation(versionStays(), journal)).toBeNull();
    journal.write('a', [30, 30], { writeType: 'Rollback', protected: true });
    journal.write('a', [25, 30]);
    expect(firstViolation(versionStays(), journal)?.facts).toMatchObject({
      startTs: 25,
      stood: 30,
    });
  });

  test('a commit record may replace the rollback of a primary if it carries that rollback', () => {
    const journal = new TxnJournal();
    journal.write('a', [30, 30], { writeType: 'Rollback', protected: true });
    journal.write('a', [25, 30], { overlappedRollback: true });
    expect(firstViolation(versionStays(), journal)).toBeNull();
  });
});

describe('M8 no lost update', () => {
  test('detects a write that is based on an old snapshot', () => {
    const journal = new TxnJournal();
    journal.beginTxn(10, 'one');
    journal.beginTxn(11, 'two', 'c2');
    journal.put('a', [10, 20]);
    journal.put('a', [11, 21]);
    expect(firstViolation(noLostUpdate(), journal)?.text).toMatch(
      /c2’s transaction two.*c1’s transaction one/,
    );
  });

  test('an old commit record that is written again with a rollback is not a new commit', () => {
    const journal = new TxnJournal();
    journal.put('a', [10, 20]);
    journal.lock('a', 30, { lockType: 'Delete', shortValue: null });
    journal.commitKey('a', [30, 40], { writeType: 'Delete', shortValue: null });
    journal.read('a', 50, null);
    journal.write('a', [10, 20], { overlappedRollback: true, gcFence: 40 });
    expect(failedJudges(journal)).toEqual([]);
    journal.write('a', [11, 60], { overlappedRollback: true });
    expect(firstViolation(noLostUpdate(), journal)?.facts).toMatchObject({
      startTs: 11,
      missed: 40,
    });
  });

  test('a pessimistic transaction has seen what it has locked', () => {
    const journal = new TxnJournal();
    journal.put('a', [10, 20]);
    journal.lock('a', 11, { lockType: 'Pessimistic', forUpdateTs: 25 });
    journal.lock('a', 11, { forUpdateTs: 25 });
    journal.commitKey('a', [11, 30]);
    expect(failedJudges(journal)).toEqual([]);
  });
});

describe('M9 snapshot read', () => {
  test('each read finds its version', () => {
    const journal = new TxnJournal();
    journal.read('a', 5, null);
    journal.put('a', [10, 20]);
    journal.lock('a', 30, { lockType: 'Delete', shortValue: null });
    journal.commitKey('a', [30, 40], { writeType: 'Delete', shortValue: null });
    journal.read('a', 19, null);
    journal.read('a', 39, 10);
    journal.read('a', 50, null);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects a read that misses a version', () => {
    const journal = new TxnJournal();
    journal.put('a', [10, 20]);
    journal.put('a', [30, 40]);
    journal.read('a', 45, 10);
    expect(firstViolation(snapshotRead(), journal)?.text).toMatch(/45.*T10.*T30.*40/);
  });

  test('a committed transaction is read through its lock', () => {
    const journal = new TxnJournal();
    journal.put('b', [5, 6]);
    journal.lock('a', 10);
    journal.lock('b', 10, { primary: 'a' });
    journal.commitKey('a', [10, 20]);
    journal.read('b', 19, 5);
    const read = { region: 1, key: 'b', readTs: 25, found: true, commitTs: null, startTs: 10 };
    journal.tell('s1', { type: 'mvcc/key-read', ...read, verdicts: [] });
    journal.commitKey('b', [10, 20]);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('an async commit is read through its lock before it has any record', () => {
    const journal = new TxnJournal();
    journal.put('a', [5, 6]);
    journal.lock('a', 10, { useAsyncCommit: true });
    const blocked = { rule: 'mvcc/lock-blocks-read', holds: true, facts: { lockTs: 10 } };
    const read = { region: 1, key: 'a', readTs: 25, found: true, commitTs: null, startTs: 10 };
    journal.tell('s1', { type: 'mvcc/key-read', ...read, verdicts: [blocked] });
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects a read that ignores the lock of a committed transaction', () => {
    const journal = new TxnJournal();
    journal.put('b', [5, 6]);
    journal.lock('a', 10);
    journal.lock('b', 10, { primary: 'a' });
    journal.commitKey('a', [10, 20]);
    journal.read('b', 25, 5);
    expect(firstViolation(snapshotRead(), journal)?.facts).toMatchObject({
      returned: 5,
      visible: 10,
    });
  });
});

test('M10 detects a commit below the timestamp of an earlier read', () => {
  const journal = new TxnJournal();
  journal.put('a', [10, 20]);
  journal.read('a', 50, 10);
  journal.lock('a', 30);
  journal.commitKey('a', [30, 45]);
  expect(firstViolation(commitAfterReads(), journal)?.text).toMatch(/T30.*45.*50/);
});

test('M15 detects a transaction that starts below an acknowledged commit', () => {
  const journal = new TxnJournal();
  journal.endTxn(10, 20);
  journal.beginTxn(21, 'later');
  expect(firstViolation(seesAcknowledged(), journal)).toBeNull();
  journal.beginTxn(19, 'early', 'c2');
  expect(firstViolation(seesAcknowledged(), journal)?.text).toMatch(
    /c2’s transaction early.*19.*20/,
  );
});
