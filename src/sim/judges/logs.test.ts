// Tests the invariant checkers for Raft logs, on handwritten journals.

import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  journalWithLeader,
  NOOP,
  failedJudges,
} from '../../testing/fixtures/hand-journal.ts';
import { leaderAppendOnly, leaderCompleteness, logMatching } from './logs.ts';

describe('R2 leader append-only', () => {
  test('a leader appends; a follower truncates entries that were never committed', () => {
    const journal = journalWithLeader();
    journal.store('s1', NOOP, [7, 6, 'a=1']);
    journal.kill('s1');
    journal.elect('s2', 7, ['s3']);
    journal.start('s1', { term: 6, vote: 101, log: [NOOP, [7, 6, 'a=1']] });
    journal.follow('s1', 7);
    journal.truncate('s1', 6);
    journal.append('s1', [6, 7, '']);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects a leader that truncates its log', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP, [7, 6, 'a=1']);
    journal.truncate('s1', 7);
    expect(firstViolation(leaderAppendOnly(), journal)?.text).toMatch(/S1.*6.*7/);
  });

  test('detects a leader that overwrites an entry', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP, [7, 6, 'a=1']);
    journal.append('s1', [7, 6, 'a=2']);
    expect(firstViolation(leaderAppendOnly(), journal)?.facts).toMatchObject({
      from: 7,
      lastIndex: 7,
    });
  });
});

describe('R3 log matching', () => {
  test('logs may differ where the terms differ', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP, [7, 6, 'a=1']);
    journal.elect('s2', 7, ['s3']);
    journal.append('s2', [6, 7, ''], [7, 7, 'b=2']);
    expect(firstViolation(logMatching(), journal)).toBeNull();
  });

  test('ignores an entry that was lost in a power cut', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP);
    journal.kill('s1');
    journal.start('s1', { term: 6, vote: 101 });
    journal.append('s2', [6, 6, 'x=1']);
    expect(firstViolation(logMatching(), journal)).toBeNull();
  });

  test('detects different entries with the same index and term', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP, [7, 6, 'a=1']);
    journal.append('s2', NOOP, [7, 6, 'a=2']);
    expect(firstViolation(logMatching(), journal)?.text).toMatch(/S2.*S1.*7.*6/);
  });

  test('detects equal entries that follow different ones', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP);
    journal.elect('s2', 7, ['s3']);
    journal.append('s2', [6, 7, ''], [7, 7, 'b=1']);
    journal.follow('s1', 7);
    journal.append('s1', [7, 7, 'b=1']);
    expect(firstViolation(logMatching(), journal)?.text).toMatch(/7.*7.*6.*S1.*7.*S2/);
  });

  test('a log that is read back from a disk is compared too', () => {
    const journal = journalWithLeader();
    journal.store('s1', NOOP, [7, 6, 'a=1']);
    journal.kill('s2');
    journal.start('s2', { term: 6, vote: 101, log: [NOOP, [7, 6, 'z=1']] });
    expect(firstViolation(logMatching(), journal)?.facts).toMatchObject({
      index: 7,
      nodes: ['s2', 's1'],
    });
  });
});

describe('R4 leader completeness', () => {
  const all = ['s1', 's2', 's3'];

  test('the next leader has what was committed; what was not may be missing', () => {
    const journal = journalWithLeader();
    journal.settle(all, NOOP);
    journal.store('s1', [7, 6, 'a=1']);
    journal.elect('s2', 7, ['s3'], 6);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('allows an old leader to lack a commit from a later term', () => {
    const journal = journalWithLeader();
    journal.settle(all, NOOP);
    journal.elect('s2', 7, ['s3'], 6);
    journal.settle(['s2', 's3'], [7, 7, '']);
    journal.lead('s1', 6, 6);
    expect(firstViolation(leaderCompleteness(), journal)).toBeNull();
  });

  test('detects a leader that lacks a committed entry', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2'], NOOP, [7, 6, 'a=1']);
    journal.store('s3', NOOP);
    journal.elect('s3', 7, ['s2'], 6);
    expect(firstViolation(leaderCompleteness(), journal)).toMatchObject({
      text: expect.stringMatching(/S3.*7.*7.*6.*6/) as string,
      facts: { leader: 's3', index: 7, found: null },
    });
  });

  test('detects a leader that has a different entry at a committed index', () => {
    const journal = journalWithLeader();
    journal.store('s3', NOOP);
    journal.store('s3', [7, 5, 'z=9']);
    journal.settle(['s1', 's2'], NOOP, [7, 6, 'a=1']);
    journal.lead('s3', 8, 7);
    expect(firstViolation(leaderCompleteness(), journal)?.text).toMatch(/one of term 5 there\.$/);
  });

  test('detects a commit in an old term that a newer leader lacks', () => {
    const journal = journalWithLeader();
    journal.settle(all, NOOP);
    journal.elect('s2', 7, ['s3'], 6);
    journal.store('s1', [7, 6, 'a=1']);
    journal.commit('s1', 7, 6, 'quorum');
    expect(firstViolation(leaderCompleteness(), journal)?.facts).toMatchObject({
      leader: 's2',
      term: 7,
      index: 7,
      committedIn: 6,
    });
  });
});
