import { describe, expect, test } from 'vitest';
import { firstViolation, failedJudges } from '../../testing/fixtures/hand-journal.ts';
import { TxnJournal } from '../../testing/fixtures/txn-journal.ts';
import { onlyGarbage } from './garbage.ts';

const AT = { arrivesAt: null, lostAt: null };

class Collected extends TxnJournal {
  #calls = 0;

  move(txnSafePoint: number, gcSafePoint: number): void {
    this.tell('pd1', { type: 'pd/safe-point-moved', txnSafePoint, gcSafePoint });
  }

  collect(safePoint: number | null): void {
    this.tell('c2', { type: 'client/op-started', op: 99, request: { type: 'gc', safePoint } });
  }

  open(startTs: number): void {
    this.tell('c1', { type: 'client/txn-begun', op: 1, name: 'A', startTs, mode: {} });
  }

  /** c1 reports its read timestamp to PD. */
  report(startTs: number | null, isAnswered = true): number {
    const id = ++this.#calls;
    const call = { type: 'report-min-start-ts', startTs } as const;
    const request = { type: 'pd-request', id, call } as const;
    this.tell('c1', { type: 'network/sent', from: 'c1', to: 'pd1', message: request, ...AT });
    if (isAnswered) this.takeReport(id);
    return id;
  }

  takeReport(id: number): void {
    const answer = { type: 'gc-state', txnSafePoint: 0, gcSafePoint: 0 } as const;
    const message = { type: 'pd-response', id, answer } as const;
    this.tell('pd1', { type: 'network/sent', from: 'pd1', to: 'c1', message, ...AT });
  }

  remove(key: string, commitTs: number): void {
    this.tell('s1', { type: 'mvcc/write-removed', region: 1, key, commitTs });
  }
}

describe('M14 only garbage', () => {
  test('the safe point passes somebody who reads, and has said so', () => {
    const journal = new Collected();
    journal.open(40);
    journal.report(40);
    journal.collect(null);
    journal.move(39, 0);
    expect(failedJudges(journal)).toEqual([]);
    journal.move(40, 0);
    expect(firstViolation(onlyGarbage(), journal)?.text).toMatch(/40.*c1/);
  });

  test('a silent reader may be passed only if it died, was paused, or reported in vain', () => {
    const isPassable = (meanwhile: (journal: Collected) => unknown) => {
      const journal = new Collected();
      journal.open(40);
      journal.report(40);
      journal.go(20);
      meanwhile(journal);
      journal.move(50, 0);
      return firstViolation(onlyGarbage(), journal) === null;
    };
    expect(isPassable(() => null)).toBe(false);
    expect(isPassable((journal) => journal.report(40, false))).toBe(true);
    expect(isPassable((journal) => journal.collect(50))).toBe(true);
    for (const type of ['node/paused', 'node/destroyed'] as const)
      expect(isPassable((journal) => journal.tell('world', { type, node: 'c1' }))).toBe(true);
  });

  test('a lock from before the safe point is still there', () => {
    const journal = new Collected();
    journal.lock('a', 10);
    journal.lock('b', 11, { lockType: 'Pessimistic' });
    journal.move(20, 0);
    journal.lock('c', 12);
    const settled = journal.records.length;
    journal.move(20, 20);
    expect(firstViolation(onlyGarbage(), journal)?.text).toMatch(/T10.*\ba\b/);
    journal.records.length = settled;
    journal.rollbackKey('a', 10);
    journal.move(20, 20);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('each of two overlapping rounds answers only for the locks that it could find', () => {
    const journal = new Collected();
    journal.lock('a', 25);
    journal.move(20, 0);
    journal.lock('b', 12);
    journal.move(30, 0);
    journal.move(30, 20);
    expect(failedJudges(journal)).toEqual([]);
    journal.move(30, 30);
    expect(firstViolation(onlyGarbage(), journal)?.facts).toMatchObject({
      key: 'a',
      safePoint: 30,
    });
    const skipped = new Collected();
    skipped.lock('a', 10);
    skipped.move(20, 0);
    skipped.move(30, 0);
    skipped.move(30, 20);
    expect(firstViolation(onlyGarbage(), skipped)?.facts).toMatchObject({
      key: 'a',
      safePoint: 20,
    });
  });

  test('a reader’s silence is measured on PD’s clock', () => {
    const after = (node: 'pd1' | 's1', offset: number) => {
      const journal = new Collected();
      journal.open(40);
      journal.report(40);
      journal.tell('world', { type: 'node/clock-set', node, offset, ppm: 0 });
      journal.move(50, 0);
      return firstViolation(onlyGarbage(), journal)?.facts ?? null;
    };
    expect(after('pd1', 16_000_000)).toBeNull();
    expect(after('pd1', 5_000_000)).toMatchObject({ readTs: 40 });
    expect(after('s1', 16_000_000)).toMatchObject({ readTs: 40 });
  });

  test('a late withdrawal of the previous transaction is no excuse', () => {
    const journal = new Collected();
    const late = journal.report(null, false);
    journal.open(40);
    journal.report(40);
    journal.takeReport(late);
    journal.move(50, 0);
    expect(firstViolation(onlyGarbage(), journal)?.facts).toMatchObject({ readTs: 40 });
  });

  test('a version that is still read is removed', () => {
    const journal = new Collected();
    for (const startTs of [10, 20, 30]) journal.put('a', [startTs, startTs + 5]);
    journal.move(28, 28);
    journal.remove('a', 15);
    journal.read('a', 26, null);
    expect(failedJudges(journal)).toEqual([]);
    journal.remove('a', 25);
    expect(firstViolation(onlyGarbage(), journal)?.facts).toMatchObject({
      commitTs: 25,
      safePoint: 28,
    });
  });

  test('deletes and rollbacks go with what they hide', () => {
    const journal = new Collected();
    journal.put('a', [10, 15]);
    journal.commitKey('a', [20, 25], { writeType: 'Delete', shortValue: null });
    journal.rollbackKey('a', 27);
    journal.rollbackKey('a', 40);
    journal.move(30, 30);
    for (const ts of [15, 27, 25, 40]) journal.remove('a', ts);
    expect(failedJudges(journal)).toEqual([]);
  });
});
