// Tests the invariant checkers for applied entries, on handwritten journals.

import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  NOOP,
  PUT,
  settledJournal,
  failedJudges,
  judgedJournal,
} from '../../testing/fixtures/hand-journal.ts';
import { appliedBound, replicaAgreement, stateMachineSafety } from './applies.ts';

describe('R5 state machine safety', () => {
  test('allows applying an entry again after a power loss', () => {
    const journal = settledJournal([NOOP, PUT]);
    journal.kill('s2');
    journal.start('s2', { term: 6, vote: 101, commit: 7, applied: 5, log: [NOOP, PUT] });
    journal.apply('s2', NOOP);
    journal.apply('s2', PUT);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects an entry of another term applied at the same index', () => {
    const journal = settledJournal([NOOP, PUT]);
    const id = journal.apply('s3', [7, 7, 'a=1']);
    const found = firstViolation(stateMachineSafety(), journal);
    expect(found?.text).toMatch(/S3.*7.*7.*S1.*6/);
    expect(found?.witnesses[0]).toEqual(id);
    expect(found?.witnesses[1]?.node).toBe('s1');
  });

  test('detects a store that applies a different entry with the same index and term', () => {
    const journal = settledJournal([NOOP, PUT]);
    journal.kill('s1');
    journal.start('s1', { term: 6, vote: 101, commit: 7, applied: 6, log: [NOOP, PUT] });
    journal.apply('s1', [7, 6, 'a=2']);
    expect(firstViolation(stateMachineSafety(), journal)?.facts).toMatchObject({
      node: 's1',
      first: 's1',
    });
  });
});

/** Builds a journal in which the leader, S1, has committed an entry that only its followers have on disk. */
function committedByOthers() {
  const journal = judgedJournal();
  journal.elect('s1', 6, ['s2', 's3']);
  journal.append('s1', NOOP);
  journal.store('s2', NOOP);
  journal.store('s3', NOOP);
  journal.commit('s1', 6, 6, 'quorum');
  return journal;
}

describe('R10 applied bound', () => {
  test('allows a leader to apply a committed entry before its own disk has it, and to restart in that state', () => {
    const journal = committedByOthers();
    journal.apply('s1', NOOP);
    journal.kill('s1');
    journal.start('s1', { term: 6, vote: 101, commit: 5, applied: 6, log: [] });
    expect(failedJudges(journal)).toEqual([]);
  });

  test('allows that leader’s disk to get the entry later, without the commit index', () => {
    const journal = committedByOthers();
    journal.apply('s1', NOOP);
    journal.persist('s1', 6, 6);
    journal.kill('s1');
    const stored = { term: 6, vote: 101, commit: 5, applied: 6, log: [NOOP] };
    journal.start('s1', stored);
    journal.kill('s1');
    journal.start('s1', stored);
    expect(failedJudges(journal)).toEqual([]);
    // The peer is removed, and the store loses power before the tombstone is on disk.
    journal.tell('s1', { type: 'raftstore/peer-destroyed', region: 1, peer: 101, reason: 'told' });
    for (const _ of ['once', 'again']) {
      journal.kill('s1');
      journal.start('s1', stored);
    }
    expect(firstViolation(appliedBound(), journal)).toBeNull();
  });

  test('detects a restart without the commit index of an entry that was on disk before it was applied', () => {
    const journal = judgedJournal();
    journal.elect('s1', 6, ['s2', 's3']);
    journal.store('s1', NOOP);
    journal.store('s2', NOOP);
    journal.commit('s1', 6, 6, 'quorum');
    journal.apply('s1', NOOP);
    journal.kill('s1');
    journal.start('s1', { term: 6, vote: 101, commit: 5, applied: 6, log: [NOOP] });
    expect(firstViolation(appliedBound(), journal)?.text).toMatch(
      /S1 started with entry 6 applied/,
    );
  });

  test('allows a leader that has stepped down to apply what it had committed', () => {
    const journal = committedByOthers();
    journal.follow('s1', 7);
    journal.apply('s1', NOOP);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects applying beyond the commit index', () => {
    const journal = judgedJournal();
    journal.elect('s1', 6, ['s2', 's3']);
    journal.store('s1', NOOP);
    journal.apply('s1', NOOP);
    expect(firstViolation(appliedBound(), journal)?.text).toMatch(/S1.*6.*5/);
  });

  test('detects a follower that applies an entry before its disk has it', () => {
    const journal = judgedJournal();
    journal.elect('s1', 6, ['s2', 's3']);
    journal.append('s2', NOOP);
    journal.commit('s2', 6, 6);
    journal.apply('s2', NOOP);
    expect(firstViolation(appliedBound(), journal)?.text).toMatch(/S2.*6.*6/);
  });

  test('detects a store that starts with its applied index above its commit index', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    journal.start('s3', { term: 6, commit: 6, applied: 7, log: [NOOP, PUT] });
    expect(firstViolation(appliedBound(), journal)?.facts).toMatchObject({
      applied: 7,
      committed: 6,
    });
  });
});

describe('S8 replicas agree', () => {
  test('allows different data at different applied indexes', () => {
    const journal = settledJournal([NOOP, PUT]);
    journal.store('s1', [8, 6, 'b=1']);
    journal.store('s2', [8, 6, 'b=1']);
    journal.commit('s1', 8, 6, 'quorum');
    journal.apply('s1', [8, 6, 'b=1'], 888);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects different data after the same entry', () => {
    const journal = settledJournal([NOOP, PUT]);
    journal.apply('s3', PUT, 99);
    expect(firstViolation(replicaAgreement(), journal)?.text).toMatch(/S3.*S1.*7.*1/);
  });

  test('a store that applies its log again after a power loss must reach the same data', () => {
    const journal = settledJournal([NOOP, PUT]);
    journal.kill('s2');
    journal.start('s2', { term: 6, vote: 101, commit: 7, applied: 5, log: [NOOP, PUT] });
    journal.apply('s2', NOOP, 0);
    expect(firstViolation(replicaAgreement(), journal)?.facts).toMatchObject({
      index: 6,
      states: [0, 6],
    });
  });

  test('a snapshot’s data must match the data after its last entry', () => {
    const journal = settledJournal([NOOP, PUT]);
    journal.restore('s3', 7, 6);
    journal.install('s3', PUT);
    expect(firstViolation(replicaAgreement(), journal)).toBeNull();
    journal.install('s3', PUT, 99);
    expect(firstViolation(replicaAgreement(), journal)?.facts).toMatchObject({
      index: 7,
      states: [99, 7],
    });
  });
});
