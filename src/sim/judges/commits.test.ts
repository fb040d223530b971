// Tests the invariant checkers for committed entries, on handwritten journals.

import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  journalWithLeader,
  NOOP,
  PUT,
  failedJudges,
} from '../../testing/fixtures/hand-journal.ts';
import { commitStable, currentTermCommit, quorumDurability } from './commits.ts';

describe('R6 committed entries never change', () => {
  test('allows a lower commit index after a restart', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2', 's3'], NOOP, PUT);
    journal.kill('s2');
    journal.start('s2', { term: 6, vote: 101, commit: 6, log: [NOOP, PUT] });
    journal.commit('s2', 7, 6);
    journal.apply('s2', PUT);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a follower may truncate above its commit index', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2', 's3'], NOOP);
    journal.store('s3', PUT);
    journal.truncate('s3', 7);
    expect(firstViolation(commitStable(), journal)).toBeNull();
  });

  test('detects a commit index that decreases', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2', 's3'], NOOP, PUT);
    journal.commit('s2', 6, 6);
    expect(firstViolation(commitStable(), journal)?.text).toMatch(/S2.*7.*6/);
  });

  test('detects a truncated committed entry', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2', 's3'], NOOP, PUT);
    journal.truncate('s3', 7);
    expect(firstViolation(commitStable(), journal)?.text).toMatch(/S3.*7/);
  });

  test('detects an overwritten committed entry', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2', 's3'], NOOP, PUT);
    journal.append('s3', [7, 7, 'b=2']);
    expect(firstViolation(commitStable(), journal)?.facts).toMatchObject({ from: 7, committed: 7 });
  });

  test('detects two peers that commit different entries at one index', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2'], NOOP, PUT);
    journal.store('s3', NOOP, [7, 7, 'b=2']);
    journal.commit('s3', 7, 7);
    expect(firstViolation(commitStable(), journal)?.text).toMatch(/S3.*7/);
  });

  test('detects a peer that commits an entry that it does not have', () => {
    const journal = journalWithLeader();
    journal.store('s1', NOOP);
    journal.commit('s1', 7, 6, 'quorum');
    expect(firstViolation(commitStable(), journal)?.text).toMatch(/no entry 7\.$/);
  });

  test('detects a restart with a different entry at a committed index', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2'], NOOP, PUT);
    journal.kill('s3');
    journal.start('s3', { term: 6, commit: 7, log: [NOOP, [7, 6, 'x=1']] });
    expect(firstViolation(commitStable(), journal)?.facts).toMatchObject({ node: 's3', index: 7 });
  });
});

describe('R7 commit by counting', () => {
  test('allows committing an entry of the leader’s own term', () => {
    const journal = journalWithLeader();
    journal.store('s1', NOOP);
    journal.elect('s2', 7, ['s3']);
    journal.settle(['s2', 's3'], [6, 7, '']);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('allows a follower to commit an entry of any term', () => {
    const journal = journalWithLeader();
    journal.store('s3', NOOP);
    journal.follow('s3', 7);
    journal.commit('s3', 6, 6);
    expect(firstViolation(currentTermCommit(), journal)).toBeNull();
  });

  test('detects a leader that commits an entry of an earlier term by counting replicas', () => {
    const journal = journalWithLeader();
    for (const node of journal.stores) journal.store(node, NOOP);
    journal.elect('s2', 7, ['s3'], 6);
    journal.commit('s2', 6, 6, 'quorum');
    expect(firstViolation(currentTermCommit(), journal)?.text).toMatch(/S2.*7.*6.*6/);
  });

  test('detects that even if the leader has appended an entry of its own term', () => {
    const journal = journalWithLeader();
    for (const node of journal.stores) journal.store(node, NOOP);
    journal.elect('s2', 7, ['s3'], 6);
    journal.append('s2', [7, 7, '']);
    journal.commit('s2', 6, 6, 'quorum');
    expect(firstViolation(currentTermCommit(), journal)?.facts).toMatchObject({
      entryTerm: 6,
      term: 7,
    });
  });
});

describe('R8 quorum durability', () => {
  test('the quorum of disks need not include the leader’s', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP);
    journal.store('s2', NOOP);
    journal.store('s3', NOOP);
    journal.commit('s1', 6, 6, 'quorum');
    expect(failedJudges(journal)).toEqual([]);
  });

  test('the disk of a dead store counts', () => {
    const journal = journalWithLeader();
    journal.store('s3', NOOP);
    journal.kill('s3');
    journal.store('s1', NOOP);
    journal.commit('s1', 6, 6, 'quorum');
    expect(failedJudges(journal)).toEqual([]);
  });

  test('two disks of four are enough, because they overlap every majority', () => {
    const journal = journalWithLeader(4);
    journal.store('s1', NOOP);
    journal.store('s2', NOOP);
    journal.commit('s1', 6, 6, 'quorum');
    expect(failedJudges(journal)).toEqual([]);
  });

  const journalWithReplacedEntry = () => {
    const journal = journalWithLeader();
    journal.append('s3', [6, 5, 'x=1']);
    journal.truncate('s3', 6);
    journal.append('s3', NOOP);
    journal.store('s1', NOOP);
    journal.persist('s3', 6, 5);
    return journal;
  };

  test('a disk does not count if it has only persisted an entry that was since replaced in memory', () => {
    const journal = journalWithReplacedEntry();
    journal.commit('s1', 6, 6, 'quorum');
    expect(firstViolation(quorumDurability(), journal)?.facts).toMatchObject({ holders: ['s1'] });
  });

  test('that disk counts once it has persisted the replacement', () => {
    const journal = journalWithReplacedEntry();
    journal.persist('s3', 6, 6);
    journal.commit('s1', 6, 6, 'quorum');
    expect(firstViolation(quorumDurability(), journal)).toBeNull();
  });

  test('a copy in memory does not count', () => {
    const journal = journalWithLeader();
    journal.store('s1', NOOP);
    journal.append('s2', NOOP);
    journal.commit('s1', 6, 6, 'quorum');
    expect(firstViolation(quorumDurability(), journal)).toMatchObject({
      text: expect.stringMatching(/S1.*6.*6.*1.*3/) as string,
      facts: { holders: ['s1'], voters: [101, 102, 103] },
    });
  });

  test('two disks of five are not enough', () => {
    const journal = journalWithLeader(5);
    journal.store('s1', NOOP);
    journal.store('s2', NOOP);
    journal.commit('s1', 6, 6, 'quorum');
    expect(firstViolation(quorumDurability(), journal)?.text).toContain(
      'Only 2 of 5 voters have it on disk',
    );
  });

  test('a different entry at the same index does not count', () => {
    const journal = journalWithLeader();
    journal.store('s1', NOOP);
    journal.store('s2', [6, 5, 'old=1']);
    journal.commit('s1', 6, 6, 'quorum');
    expect(firstViolation(quorumDurability(), journal)?.facts).toMatchObject({ holders: ['s1'] });
  });

  test('in a joint configuration both halves count', () => {
    const journal = journalWithLeader(5);
    const confState = {
      voters: [101, 102, 103],
      votersOutgoing: [101, 104, 105],
      learners: [],
      learnersNext: [],
      autoLeave: false,
    };
    journal.tell('s1', { type: 'raft/conf-changed', region: 1, confState });
    journal.store('s1', NOOP);
    journal.store('s2', NOOP);
    journal.commit('s1', 6, 6, 'quorum');
    expect(firstViolation(quorumDurability(), journal)?.facts).toMatchObject({
      voters: [101, 104, 105],
    });
  });
});
