// Tests the invariant checker for read indexes, on handwritten journals.

import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  PUT,
  settledJournal,
  failedJudges,
  type HandJournal,
} from '../../testing/fixtures/hand-journal.ts';
import { readIndex } from './reads.ts';

const requestIndex = (journal: HandJournal, node: string, index: number, ctx = 'r1') =>
  journal.tell(node, {
    type: 'raft/read-index-requested',
    region: 1,
    from: journal.peer(node).id,
    ctx,
    index,
  });

const confirm = (journal: HandJournal, node: string, index: number, ctx = 'r1') =>
  journal.tell(node, {
    type: 'raft/read-index-confirmed',
    region: 1,
    from: journal.peer(node).id,
    ctx,
    index,
    verdict: { rule: 'raft/read-index-quorum', holds: true, facts: {} },
  });

const get = (journal: HandJournal, node: string, call: number) =>
  journal.call('c1', node, call, { type: 'raw-get', key: 'a' });

const serve = (
  journal: HandJournal,
  node: string,
  read: { index: number; call: number; path?: 'read-index' | 'replica' | 'local' },
) =>
  journal.tell(node, {
    type: 'raftstore/read-served',
    region: 1,
    path: read.path ?? 'read-index',
    readIndex: read.index,
    client: 'c1',
    request: read.call,
  });

describe('R15 read index', () => {
  test('allows a read to miss what is committed while it is under way', () => {
    const journal = settledJournal();
    get(journal, 's1', 1);
    requestIndex(journal, 's1', 6);
    journal.settle(['s1', 's2'], PUT);
    confirm(journal, 's1', 6);
    serve(journal, 's1', { index: 6, call: 1 });
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a replica that asks again for the same read may get the answer to its first question', () => {
    const journal = settledJournal();
    requestIndex(journal, 's1', 6);
    journal.settle(['s1', 's2'], PUT);
    requestIndex(journal, 's1', 7);
    confirm(journal, 's1', 6);
    expect(firstViolation(readIndex(), journal)).toBeNull();
  });

  test('an old leader may be asked, as long as nobody confirms it', () => {
    const journal = settledJournal();
    journal.elect('s2', 7, ['s3'], 6);
    journal.settle(['s2', 's3'], [7, 7, '']);
    requestIndex(journal, 's1', 6);
    journal.tell('s1', {
      type: 'raft/read-index-dropped',
      region: 1,
      from: 101,
      ctx: 'r1',
      reason: 'role-changed',
    });
    expect(firstViolation(readIndex(), journal)).toBeNull();
  });

  test('two stores may use the same context', () => {
    const journal = settledJournal();
    requestIndex(journal, 's1', 6);
    journal.settle(['s1', 's2'], PUT);
    requestIndex(journal, 's2', 7);
    confirm(journal, 's1', 6);
    expect(firstViolation(readIndex(), journal)).toBeNull();
  });

  test('detects a deposed leader that confirms a read index', () => {
    const journal = settledJournal();
    journal.elect('s2', 7, ['s3'], 6);
    journal.settle(['s2', 's3'], [7, 7, '']);
    const asked = requestIndex(journal, 's1', 6);
    const confirmed = confirm(journal, 's1', 6);
    const found = firstViolation(readIndex(), journal);
    expect(found?.text).toMatch(/S1.*6.*7/);
    expect(found?.witnesses.slice(0, 2)).toEqual([confirmed, asked]);
  });

  test('detects a stale read index from a new leader that has committed nothing yet', () => {
    const journal = settledJournal();
    journal.settle(['s1', 's2'], PUT);
    journal.store('s3', PUT);
    journal.elect('s3', 7, ['s2'], 7);
    requestIndex(journal, 's3', 6);
    confirm(journal, 's3', 6);
    expect(firstViolation(readIndex(), journal)?.facts).toMatchObject({
      node: 's3',
      index: 6,
      committed: 7,
    });
  });

  test('detects a read that is served below the commit index at the time of its call', () => {
    const journal = settledJournal();
    journal.settle(['s1', 's2', 's3'], PUT);
    get(journal, 's1', 1);
    serve(journal, 's1', { index: 6, call: 1 });
    expect(firstViolation(readIndex(), journal)?.facts).toMatchObject({ index: 6, committed: 7 });
  });

  test('detects a read that is served before its index is applied', () => {
    const journal = settledJournal();
    journal.store('s1', PUT);
    journal.store('s2', PUT);
    journal.commit('s1', 7, 6, 'quorum');
    get(journal, 's1', 1);
    serve(journal, 's1', { index: 7, call: 1 });
    expect(firstViolation(readIndex(), journal)?.text).toMatch(/S1.*7.*6/);
  });

  test('a replica read is checked against the commit index too', () => {
    const journal = settledJournal();
    journal.settle(['s1', 's2', 's3'], PUT);
    get(journal, 's3', 1);
    serve(journal, 's3', { index: 7, call: 1, path: 'replica' });
    expect(firstViolation(readIndex(), journal)).toBeNull();
    get(journal, 's3', 2);
    serve(journal, 's3', { index: 6, call: 2, path: 'replica' });
    expect(firstViolation(readIndex(), journal)?.facts).toMatchObject({ index: 6, committed: 7 });
  });

  test('a leader with a lease answers from what it has applied', () => {
    const journal = settledJournal();
    for (const node of ['s1', 's2']) journal.store(node, PUT);
    journal.commit('s1', 7, 6, 'quorum');
    get(journal, 's1', 1);
    serve(journal, 's1', { index: 6, call: 1, path: 'local' });
    expect(firstViolation(readIndex(), journal)).toBeNull();
  });
});
