// Tests the invariant checkers for leaders, terms and votes, on handwritten journals.

import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  failedJudges,
  judgedJournal,
} from '../../testing/fixtures/hand-journal.ts';
import { electionSafety, termMonotonic } from './elections.ts';

describe('R1 election safety', () => {
  test('two leaders at once, in different terms, are legal: the older one does not know yet', () => {
    const journal = judgedJournal();
    journal.elect('s1', 6, ['s2']);
    journal.elect('s2', 7, ['s3']);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('allows the same peer to be recorded twice as the leader of a term', () => {
    const journal = judgedJournal();
    journal.elect('s1', 6, ['s2']);
    journal.lead('s1', 6, 5);
    expect(firstViolation(electionSafety(), journal)).toBeNull();
  });

  test('detects two leaders in one term', () => {
    const journal = judgedJournal();
    const first = journal.lead('s1', 6, 5);
    const second = journal.lead('s3', 6, 5);
    expect(firstViolation(electionSafety(), journal)).toMatchObject({
      judge: 'inv:R1',
      text: expect.stringMatching(/S1.*S3.*1.*6/) as string,
      facts: { region: 1, term: 6, leaders: ['s1', 's3'] },
      witnesses: [second, first],
    });
  });

  test('detects a second leader of a term even after the first has died', () => {
    const journal = judgedJournal();
    journal.lead('s1', 6, 5);
    journal.kill('s1');
    journal.elect('s2', 7, ['s3']);
    journal.lead('s3', 6, 5);
    expect(firstViolation(electionSafety(), journal)?.text).toContain('S1 and S3');
  });
});

describe('R9 terms and votes', () => {
  const journalOfVote = () => {
    const journal = judgedJournal();
    journal.candidate('s1', 6);
    journal.vote('s2', 's1', 6);
    return journal;
  };

  test('a vote that is on disk survives the restart; the next term brings a new one', () => {
    const journal = journalOfVote();
    journal.kill('s2');
    journal.start('s2', { term: 6, vote: 101 });
    journal.vote('s2', 's3', 7);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a vote that reached neither disk nor wire may be forgotten', () => {
    const journal = judgedJournal();
    journal.follow('s2', 6);
    journal.grant('s2', 's1', 6);
    journal.kill('s2');
    journal.start('s2');
    journal.candidate('s3', 6);
    journal.vote('s2', 's3', 6);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('asking for a pre-vote, and granting one, promises no term', () => {
    const journal = judgedJournal();
    journal.send('s1', 's2', { msgType: 'MsgRequestPreVote', term: 6 });
    journal.send('s2', 's1', { msgType: 'MsgRequestPreVoteResponse', term: 6 });
    journal.kill('s1');
    journal.start('s1');
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects a term that decreases while the peer is running', () => {
    const journal = judgedJournal();
    journal.follow('s1', 7);
    journal.follow('s1', 6);
    expect(firstViolation(termMonotonic(), journal)).toMatchObject({
      text: expect.stringMatching(/S1.*7.*6/) as string,
    });
  });

  test('detects two votes in one term', () => {
    const journal = journalOfVote();
    journal.grant('s2', 's3', 6);
    expect(firstViolation(termMonotonic(), journal)?.text).toMatch(/S2.*S3.*6.*S1/);
  });

  test('detects a candidate that also votes for another peer', () => {
    const journal = judgedJournal();
    journal.candidate('s2', 6);
    journal.grant('s2', 's1', 6);
    expect(firstViolation(termMonotonic(), journal)?.facts).toMatchObject({
      first: 102,
      second: 101,
    });
  });

  test('detects a vote that was sent but is gone after a restart', () => {
    const journal = journalOfVote();
    journal.kill('s2');
    journal.start('s2', { term: 6, vote: 0 });
    expect(firstViolation(termMonotonic(), journal)?.text).toMatch(/S2.*6.*S1/);
  });

  test('detects a term that was sent but is gone after a restart', () => {
    const journal = journalOfVote();
    journal.kill('s2');
    journal.start('s2');
    expect(firstViolation(termMonotonic(), journal)?.text).toMatch(/S2.*5.*6/);
  });

  test('detects a vote that is sent to two candidates', () => {
    const journal = journalOfVote();
    journal.answer('s2', 's3', 6);
    expect(firstViolation(termMonotonic(), journal)?.facts).toMatchObject({
      first: 101,
      second: 103,
    });
  });
});
