// Tests the invariant checker that garbage collection removes nothing that a reader still needs.

import { describe, expect, test } from 'vitest';
import { firstViolation, failedJudges } from '../../testing/fixtures/hand-journal.ts';
import { TxnJournal } from '../../testing/fixtures/txn-journal.ts';
import { onlyGarbage } from './garbage.ts';

const UNTIMED = { arrivesAt: null, lostAt: null };

/** A handwritten journal with helpers for garbage collection. */
class GcJournal extends TxnJournal {
  #calls = 0;

  moveSafePoint(txnSafePoint: number, gcSafePoint: number): void {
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
    this.tell('c1', { type: 'network/sent', from: 'c1', to: 'pd1', message: request, ...UNTIMED });
    if (isAnswered) this.takeReport(id);
    return id;
  }

  takeReport(id: number): void {
    const answer = { type: 'gc-state', txnSafePoint: 0, gcSafePoint: 0 } as const;
    const message = { type: 'pd-response', id, answer } as const;
    this.tell('pd1', { type: 'network/sent', from: 'pd1', to: 'c1', message, ...UNTIMED });
  }

  remove(key: string, commitTs: number): void {
    this.tell('s1', { type: 'mvcc/write-removed', region: 1, key, commitTs });
  }
}

describe('M14 only garbage', () => {
  test('detects a safe point that reaches a read timestamp that was reported to PD', () => {
    const journal = new GcJournal();
    journal.open(40);
    journal.report(40);
    journal.collect(null);
    journal.moveSafePoint(39, 0);
    expect(failedJudges(journal)).toEqual([]);
    journal.moveSafePoint(40, 0);
    expect(firstViolation(onlyGarbage(), journal)?.text).toMatch(/40.*c1/);
  });

  test('the safe point may pass a silent reader only if it died or was paused, its report was lost, or the user forced it', () => {
    const isPassable = (meanwhile: (journal: GcJournal) => unknown) => {
      const journal = new GcJournal();
      journal.open(40);
      journal.report(40);
      journal.go(20);
      meanwhile(journal);
      journal.moveSafePoint(50, 0);
      return firstViolation(onlyGarbage(), journal) === null;
    };
    expect(isPassable(() => null)).toBe(false);
    expect(isPassable((journal) => journal.report(40, false))).toBe(true);
    expect(isPassable((journal) => journal.collect(50))).toBe(true);
    for (const type of ['node/paused', 'node/destroyed'] as const)
      expect(isPassable((journal) => journal.tell('world', { type, node: 'c1' }))).toBe(true);
  });

  test('detects a lock that is left from before the safe point', () => {
    const journal = new GcJournal();
    journal.lock('a', 10);
    journal.lock('b', 11, { lockType: 'Pessimistic' });
    journal.moveSafePoint(20, 0);
    journal.lock('c', 12);
    const settled = journal.records.length;
    journal.moveSafePoint(20, 20);
    expect(firstViolation(onlyGarbage(), journal)?.text).toMatch(/T10.*\ba\b/);
    journal.records.length = settled;
    journal.rollbackKey('a', 10);
    journal.moveSafePoint(20, 20);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('each of two overlapping rounds is responsible only for the locks that it could find', () => {
    const journal = new GcJournal();
    journal.lock('a', 25);
    journal.moveSafePoint(20, 0);
    journal.lock('b', 12);
    journal.moveSafePoint(30, 0);
    journal.moveSafePoint(30, 20);
    expect(failedJudges(journal)).toEqual([]);
    journal.moveSafePoint(30, 30);
    expect(firstViolation(onlyGarbage(), journal)?.facts).toMatchObject({
      key: 'a',
      safePoint: 30,
    });
    const skipped = new GcJournal();
    skipped.lock('a', 10);
    skipped.moveSafePoint(20, 0);
    skipped.moveSafePoint(30, 0);
    skipped.moveSafePoint(30, 20);
    expect(firstViolation(onlyGarbage(), skipped)?.facts).toMatchObject({
      key: 'a',
      safePoint: 20,
    });
  });

  test('a reader’s silence is measured on PD’s clock', () => {
    const violationAfterSkew = (node: 'pd1' | 's1', offset: number) => {
      const journal = new GcJournal();
      journal.open(40);
      journal.report(40);
      journal.tell('world', { type: 'node/clock-set', node, offset, ppm: 0 });
      journal.moveSafePoint(50, 0);
      return firstViolation(onlyGarbage(), journal)?.facts ?? null;
    };
    expect(violationAfterSkew('pd1', 16_000_000)).toBeNull();
    expect(violationAfterSkew('pd1', 5_000_000)).toMatchObject({ readTs: 40 });
    expect(violationAfterSkew('s1', 16_000_000)).toMatchObject({ readTs: 40 });
  });

  test('a late withdrawal of the previous transaction’s report does not excuse passing the reader', () => {
    const journal = new GcJournal();
    const late = journal.report(null, false);
    journal.open(40);
    journal.report(40);
    journal.takeReport(late);
    journal.moveSafePoint(50, 0);
    expect(firstViolation(onlyGarbage(), journal)?.facts).toMatchObject({ readTs: 40 });
  });

  test('detects the removal of a version that is still visible', () => {
    const journal = new GcJournal();
    for (const startTs of [10, 20, 30]) journal.put('a', [startTs, startTs + 5]);
    journal.moveSafePoint(28, 28);
    journal.remove('a', 15);
    journal.read('a', 26, null);
    expect(failedJudges(journal)).toEqual([]);
    journal.remove('a', 25);
    expect(firstViolation(onlyGarbage(), journal)?.facts).toMatchObject({
      commitTs: 25,
      safePoint: 28,
    });
  });

  test('allows removing deletes and rollbacks along with the versions that they hide', () => {
    const journal = new GcJournal();
    journal.put('a', [10, 15]);
    journal.commitKey('a', [20, 25], { writeType: 'Delete', shortValue: null });
    journal.rollbackKey('a', 27);
    journal.rollbackKey('a', 40);
    journal.moveSafePoint(30, 30);
    for (const ts of [15, 27, 25, 40]) journal.remove('a', ts);
    expect(failedJudges(journal)).toEqual([]);
  });
});
