// Tests the invariant checkers that nothing is acknowledged before it is on disk, on handwritten journals.

import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  journalWithLeader,
  NOOP,
  PUT,
  failedJudges,
  judgedJournal,
} from '../../testing/fixtures/hand-journal.ts';
import type { TxnAnswer } from '../../tikv/txn/message.ts';
import { durableAck, persistBeforeReply } from './durability.ts';

describe('R11 persist before reply', () => {
  test('votes and acknowledgements leave after the disk has them', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP);
    journal.send('s1', 's2', { msgType: 'MsgAppend', term: 6 });
    journal.store('s2', NOOP);
    journal.acknowledge('s2', 's1', 6, 6);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a rejection needs only its term on disk', () => {
    const journal = journalWithLeader();
    journal.send('s3', 's2', { msgType: 'MsgRequestVoteResponse', term: 6, reject: true });
    journal.send('s3', 's1', { msgType: 'MsgAppendResponse', term: 6, index: 9, reject: true });
    expect(firstViolation(persistBeforeReply(), journal)).toBeNull();
  });

  test('a later vote on disk covers an earlier one on the wire', () => {
    const journal = journalWithLeader();
    journal.vote('s3', 's2', 7);
    journal.send('s3', 's1', { msgType: 'MsgRequestVoteResponse', term: 6 });
    expect(firstViolation(persistBeforeReply(), journal)).toBeNull();
  });

  test('an acknowledgment to an old leader is checked against that leader’s term', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP);
    journal.store('s2', NOOP);
    journal.elect('s3', 7, ['s1']);
    journal.append('s3', [6, 7, '']);
    journal.acknowledge('s2', 's1', 6, 6);
    expect(firstViolation(persistBeforeReply(), journal)).toBeNull();
  });

  test('detects a term that is sent before it is on disk', () => {
    const journal = judgedJournal();
    journal.follow('s2', 6);
    journal.send('s2', 's1', { msgType: 'MsgHeartbeatResponse', term: 6 });
    expect(firstViolation(persistBeforeReply(), journal)?.text).toMatch(
      /S2.*MsgHeartbeatResponse.*6.*5/,
    );
  });

  test('detects a vote that is sent before it is on disk', () => {
    const journal = judgedJournal();
    journal.follow('s2', 6);
    journal.grant('s2', 's1', 6);
    journal.keep('s2', 6, 0);
    journal.answer('s2', 's1', 6);
    expect(firstViolation(persistBeforeReply(), journal)?.text).toMatch(/S2.*S1.*6/);
  });

  test('a write that is not yet durable does not count as on disk', () => {
    const journal = judgedJournal();
    journal.tell('s2', { type: 'raft/became-candidate', region: 1, term: 6 });
    journal.tell('s2', {
      type: 'raftstore/hard-state-written',
      region: 1,
      write: 9,
      term: 6,
      vote: 102,
    });
    journal.send('s2', 's1', { msgType: 'MsgRequestVote', term: 6 });
    expect(firstViolation(persistBeforeReply(), journal)?.facts).toMatchObject({
      term: 6,
      onDisk: 5,
    });
  });

  test('detects an acknowledged entry that is only in memory', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP);
    journal.append('s2', NOOP);
    journal.acknowledge('s2', 's1', 6, 6);
    expect(firstViolation(persistBeforeReply(), journal)?.text).toMatch(/S2.*6.*5/);
  });

  test('detects an acknowledgment while the disk has a different entry at that index', () => {
    const journal = journalWithLeader();
    journal.append('s1', NOOP);
    journal.store('s2', [6, 5, 'x=1']);
    journal.acknowledge('s2', 's1', 6, 6);
    expect(firstViolation(persistBeforeReply(), journal)?.text).toMatch(/S2.*6.*6.*5/);
  });

  test('a snapshot may be acknowledged only after it is installed', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2'], NOOP, PUT);
    journal.restore('s3', 7, 6);
    const early = journal.records.length;
    journal.install('s3', PUT);
    journal.acknowledge('s3', 's1', 7, 6);
    expect(failedJudges(journal)).toEqual([]);
    journal.records.splice(early, 1);
    expect(firstViolation(persistBeforeReply(), journal)?.text).toMatch(/S3.*7.*5/);
  });

  test('entries that come along with a snapshot are on the disk with it', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2'], NOOP, PUT);
    journal.append('s1', [8, 6, 'b=1']);
    journal.restore('s3', 7, 6);
    journal.append('s3', [8, 6, 'b=1']);
    journal.install('s3', PUT);
    journal.acknowledge('s3', 's1', 8, 6);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a peer that a message created need not persist anything before its first snapshot', () => {
    const journal = journalWithLeader();
    journal.region = {
      ...journal.region,
      peers: [...journal.region.peers, { id: 1001, storeId: 4, role: 'Learner' }],
    };
    journal.create('s4', 1001);
    journal.follow('s4', 6);
    journal.send('s4', 's1', { msgType: 'MsgHeartbeatResponse', term: 6 });
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects a lying disk that loses a committed entry in a restart', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2', 's3'], NOOP, PUT);
    journal.kill('s2');
    journal.start('s2', { term: 6, vote: 101, commit: 6, log: [NOOP] });
    expect(firstViolation(persistBeforeReply(), journal)?.text).toMatch(/S2.*7/);
  });

  test('allows an uncommitted entry to be missing after a restart, because another may have replaced it', () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2', 's3'], NOOP);
    journal.store('s2', PUT);
    journal.kill('s2');
    journal.start('s2', { term: 7, commit: 6, log: [NOOP] });
    expect(firstViolation(persistBeforeReply(), journal)).toBeNull();
  });
});

describe('durable acknowledgement', () => {
  const journalWithProposal = () => {
    const journal = journalWithLeader();
    journal.settle(['s1', 's2', 's3'], NOOP);
    journal.propose('s1', 'c1', 1, PUT);
    journal.append('s1', PUT);
    journal.store('s2', PUT);
    return journal;
  };

  test('allows acknowledging a write that is committed and on a quorum of disks', () => {
    const journal = journalWithProposal();
    journal.persist('s1', 7, 6);
    journal.commit('s1', 7, 6, 'quorum');
    journal.apply('s1', PUT);
    journal.reply('s1', 'c1', 1, { type: 'raw-put' });
    expect(failedJudges(journal)).toEqual([]);
  });

  test('allows a write that commits without ever being acknowledged', () => {
    const journal = journalWithProposal();
    journal.kill('s1');
    journal.elect('s2', 7, ['s3'], 7);
    journal.settle(['s2', 's3'], [8, 7, '']);
    expect(firstViolation(durableAck(), journal)).toBeNull();
  });

  test('a failed compare-and-swap and a read do not count as acknowledged writes', () => {
    const journal = journalWithProposal();
    journal.reply('s1', 'c1', 2, { type: 'raw-cas', succeeded: false, previous: 'x' });
    journal.reply('s1', 'c1', 3, { type: 'raw-get', value: null });
    expect(firstViolation(durableAck(), journal)).toBeNull();
  });

  test('detects an acknowledged write that is not committed', () => {
    const journal = journalWithProposal();
    journal.reply('s1', 'c1', 1, { type: 'raw-put' });
    expect(firstViolation(durableAck(), journal)?.text).toMatch(/S1.*c1.*7.*6/);
  });

  test('detects an acknowledged write whose index was committed with a different entry', () => {
    const journal = journalWithProposal();
    journal.elect('s2', 7, ['s3'], 6);
    journal.settle(['s2', 's3'], [7, 7, '']);
    journal.reply('s1', 'c1', 1, { type: 'raw-put' });
    expect(firstViolation(durableAck(), journal)?.facts).toMatchObject({ index: 7, term: 6 });
  });

  test('detects an acknowledged write that is on too few disks', () => {
    const journal = journalWithProposal();
    journal.commit('s1', 7, 6, 'quorum');
    journal.reply('s1', 'c1', 1, { type: 'raw-put' });
    expect(firstViolation(durableAck(), journal)?.text).toMatch(/S1.*c1.*1.*3.*7/);
  });

  test('ignores a change of voters after the commit', () => {
    const journal = journalWithProposal();
    journal.persist('s1', 7, 6);
    journal.commit('s1', 7, 6, 'quorum');
    const voters = [101, 103, 104];
    journal.tell('s1', {
      type: 'raft/conf-changed',
      region: 1,
      confState: { voters, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false },
    });
    journal.reply('s1', 'c1', 1, { type: 'raw-put' });
    expect(firstViolation(durableAck(), journal)).toBeNull();
  });

  test('detects a transactional write that is acknowledged before its commit', () => {
    const journal = journalWithProposal();
    journal.tell('s1', {
      type: 'network/sent',
      from: 's1',
      to: 'c1',
      message: {
        type: 'txn-response',
        id: 1,
        regionId: 1,
        result: { ok: true, response: {} as TxnAnswer },
      },
      arrivesAt: 0,
      lostAt: null,
    });
    expect(firstViolation(durableAck(), journal)?.text).toContain('is not committed');
  });

  test('detects an acknowledged write that was never proposed', () => {
    const journal = journalWithProposal();
    journal.reply('s1', 'c2', 8, { type: 'raw-delete' });
    expect(firstViolation(durableAck(), journal)?.text).toContain('never proposed it');
  });
});
