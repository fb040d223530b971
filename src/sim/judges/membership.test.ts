// Tests the invariant checkers for membership changes and peer roles, on handwritten journals.

import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  NOOP,
  settledJournal,
  failedJudges,
  type HandJournal,
  type EntrySpec,
} from '../../testing/fixtures/hand-journal.ts';
import type { ConfState } from '../../tikv/raft/message.ts';
import type { PeerRole, Region } from '../../tikv/raftstore/region.ts';
import { WORLD } from '../record.ts';
import { confConsistency, peerRoles, singleConfChange } from './membership.ts';

/** An entry that changes the membership. */
const CHANGE: EntrySpec = [7, 6, '!'];

const changeConf = (journal: HandJournal, node: string, conf: Partial<ConfState>) =>
  journal.tell(node, {
    type: 'raft/conf-changed',
    region: 1,
    confState: {
      voters: [101, 102, 103],
      learners: [],
      votersOutgoing: [],
      learnersNext: [],
      autoLeave: false,
      ...conf,
    },
  });

describe('R12 one membership change at a time', () => {
  test('allows a change after the previous one is applied', () => {
    const journal = settledJournal();
    journal.settle(['s1', 's2', 's3'], CHANGE);
    journal.append('s1', [8, 6, '!']);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a new leader may find two in its log', () => {
    const journal = settledJournal();
    journal.store('s2', CHANGE, [8, 6, '!']);
    journal.elect('s2', 7, ['s3'], 8);
    journal.append('s2', [9, 7, '']);
    expect(firstViolation(singleConfChange(), journal)).toBeNull();
  });

  test('a truncated change does not count', () => {
    const journal = settledJournal();
    journal.store('s2', CHANGE);
    journal.elect('s2', 7, ['s3'], 7);
    journal.truncate('s2', 7);
    journal.append('s2', [7, 7, ''], [8, 7, '!']);
    expect(firstViolation(singleConfChange(), journal)).toBeNull();
  });

  test('a change that was lost in a power cut does not count', () => {
    const journal = settledJournal();
    journal.store('s2', CHANGE);
    journal.start('s2', { term: 6, commit: 6, log: [NOOP] });
    journal.elect('s2', 7, ['s3'], 6);
    journal.append('s2', [7, 7, ''], [8, 7, '!']);
    expect(firstViolation(singleConfChange(), journal)).toBeNull();
  });

  test('detects a second change before the first is applied', () => {
    const journal = settledJournal();
    journal.append('s1', CHANGE);
    journal.append('s1', [8, 6, '!']);
    expect(firstViolation(singleConfChange(), journal)?.text).toMatch(/S1.*8.*7/);
  });

  test('detects two changes in one batch', () => {
    const journal = settledJournal();
    journal.append('s1', CHANGE, [8, 6, '!']);
    expect(firstViolation(singleConfChange(), journal)?.facts).toMatchObject({
      index: 8,
      pending: 7,
    });
  });

  test('detects entering a joint configuration from another one', () => {
    const journal = settledJournal();
    changeConf(journal, 's1', { votersOutgoing: [101, 102, 103] });
    changeConf(journal, 's1', {});
    changeConf(journal, 's1', { votersOutgoing: [101, 102] });
    changeConf(journal, 's1', { votersOutgoing: [101, 103] });
    expect(firstViolation(singleConfChange(), journal)?.facts).toMatchObject({
      before: [
        [101, 102, 103],
        [101, 102],
      ],
    });
  });
});

test('inv:R12 a snapshot may bring the joint configuration that is in force already, or the next one', () => {
  const journal = settledJournal();
  changeConf(journal, 's3', { votersOutgoing: [101, 102, 103] });
  journal.restore('s3', 9, 6);
  changeConf(journal, 's3', { votersOutgoing: [101, 102] });
  expect(firstViolation(singleConfChange(), journal)).toBeNull();
  changeConf(journal, 's3', { votersOutgoing: [101, 103] });
  expect(firstViolation(singleConfChange(), journal)).not.toBeNull();
});

describe('R13 configurations', () => {
  test('allows a demoted voter to remain an outgoing voter in a joint configuration', () => {
    const journal = settledJournal();
    changeConf(journal, 's1', {
      voters: [101, 102],
      votersOutgoing: [101, 102, 103],
      learnersNext: [103],
      learners: [104],
    });
    expect(failedJudges(journal)).toEqual([]);
  });

  test.each([
    [{ voters: [] }, 'no voters'],
    [{ learners: [102] }, 'peer 102 is both'],
    [{ votersOutgoing: [101, 104], learners: [104] }, 'peer 104 is both'],
    [{ votersOutgoing: [101], learnersNext: [104] }, 'peer 104 should become a learner'],
  ])('detects the invalid configuration %j', (conf, words) => {
    const journal = settledJournal();
    changeConf(journal, 's1', conf);
    expect(firstViolation(confConsistency(), journal)?.text).toContain(words);
  });

  test('detects a Region without voters', () => {
    const journal = settledJournal();
    const peers = journal.region.peers.map((peer) => ({ ...peer, role: 'Learner' as const }));
    journal.kill('s1');
    journal.start('s1', { region: { ...journal.region, peers } });
    expect(firstViolation(confConsistency(), journal)?.text).toMatch(/S1/);
  });
});

describe('R13 Raft and the Region', () => {
  const changeRoles = (journal: HandJournal, node: string, ...roles: PeerRole[]): Region => {
    const peers = journal.region.peers.map((peer, i) => ({ ...peer, role: roles[i] ?? peer.role }));
    const to = { ...journal.region, peers: peers.slice(0, roles.length) };
    journal.tell(node, { type: 'raftstore/region-changed', region: 1, index: 7, to });
    return to;
  };

  test('allows two Region changes to be recorded before their two Raft configurations', () => {
    const journal = settledJournal();
    changeRoles(journal, 's1', 'Voter', 'Voter', 'Learner');
    changeRoles(journal, 's1', 'Voter', 'Voter');
    changeConf(journal, 's1', { voters: [101, 102], learners: [103] });
    changeConf(journal, 's1', { voters: [101, 102] });
    expect(firstViolation(confConsistency(), journal)).toBeNull();
  });

  test('allows incoming and demoting voters in a joint configuration', () => {
    const journal = settledJournal();
    changeRoles(journal, 's1', 'Voter', 'IncomingVoter', 'DemotingVoter');
    changeConf(journal, 's1', {
      voters: [101, 102],
      votersOutgoing: [101, 103],
      learnersNext: [103],
    });
    expect(firstViolation(confConsistency(), journal)).toBeNull();
  });

  test('detects a Raft voter that the Region lists as a learner', () => {
    const journal = settledJournal();
    changeRoles(journal, 's1', 'Voter', 'Voter', 'Learner');
    changeConf(journal, 's1', {});
    expect(firstViolation(confConsistency(), journal)?.text).toMatch(/S1/);
  });

  test('detects Raft skipping the Region’s joint configuration', () => {
    const journal = settledJournal();
    changeRoles(journal, 's1', 'Voter', 'IncomingVoter', 'DemotingVoter');
    changeConf(journal, 's1', { voters: [101, 102], learners: [103] });
    expect(firstViolation(confConsistency(), journal)).not.toBeNull();
  });

  test('a snapshot’s Raft configuration must match its Region', () => {
    const journal = settledJournal();
    const installSnapshot = (voters: number[]) => {
      journal.restore('s3', 9, 6);
      changeConf(journal, 's3', { voters });
      journal.install('s3', [9, 6, '']);
    };
    installSnapshot([101, 102, 103]);
    expect(firstViolation(confConsistency(), journal)).toBeNull();
    installSnapshot([101, 102]);
    expect(firstViolation(confConsistency(), journal)?.facts).toMatchObject({ voters: [101, 102] });
  });
});

describe('R13 snapshots', () => {
  const withVoters = (journal: HandJournal, voters: readonly number[]): Region => {
    const peers = journal.region.peers.map((peer) =>
      voters.includes(peer.id) ? peer : { ...peer, role: 'Learner' as const },
    );
    return { ...journal.region, peers };
  };

  test('detects a change from before a snapshot that is applied on top of it', () => {
    const journal = settledJournal();
    journal.restore('s3', 9, 6);
    changeConf(journal, 's3', {});
    const to = withVoters(journal, [102, 103]);
    journal.tell('s3', { type: 'raftstore/region-changed', region: 1, index: 7, to });
    changeConf(journal, 's3', { voters: [102, 103], learners: [101] });
    expect(firstViolation(confConsistency(), journal)).toBeNull();
    journal.install('s3', [9, 6, '']);
    expect(firstViolation(confConsistency(), journal)?.facts).toMatchObject({ voters: [102, 103] });
  });

  test('the first snapshot of a new peer is checked too', () => {
    const journal = settledJournal();
    journal.restore('s3', 9, 6);
    changeConf(journal, 's3', { voters: [102, 103], learners: [101] });
    journal.start('s3', { commit: 9, firstIndex: 10 });
    journal.install('s3', [9, 6, '']);
    expect(firstViolation(confConsistency(), journal)?.facts).toMatchObject({ voters: [102, 103] });
  });

  test('allows a second snapshot while the first is being installed, and forgets both after a power loss', () => {
    const journal = settledJournal();
    journal.restore('s3', 9, 6);
    changeConf(journal, 's3', {});
    journal.restore('s3', 12, 6);
    changeConf(journal, 's3', { voters: [102, 103], learners: [101] });
    journal.install('s3', [9, 6, '']);
    expect(firstViolation(confConsistency(), journal)).toBeNull();
    journal.kill('s3');
    journal.tell(WORLD, { type: 'node/booted', node: 's3', incarnation: 2, digest: '' });
    journal.start('s3', { commit: 9, firstIndex: 10 });
    journal.install('s3', [12, 6, '']);
    expect(firstViolation(confConsistency(), journal)).toBeNull();
  });
});

describe('S9 peers and roles', () => {
  const withLearner = (region: Region, confVer: number): Region => ({
    ...region,
    epoch: { ...region.epoch, confVer },
    peers: region.peers.map((peer, i) => (i === 2 ? { ...peer, role: 'Learner' } : peer)),
  });

  test('allows new roles with a new conf_ver, even if an old copy of the Region arrives later', () => {
    const journal = settledJournal();
    const before = journal.region;
    journal.kill('s1');
    journal.start('s1', { region: withLearner(before, 2) });
    journal.tell('pd1', {
      type: 'pd/region-learned',
      region: before,
      leader: journal.peer('s1'),
      term: 6,
    });
    expect(firstViolation(peerRoles(), journal)).toBeNull();
  });

  test('the order of peers does not matter', () => {
    const journal = settledJournal();
    const region = { ...journal.region, peers: journal.region.peers.toReversed() };
    journal.tell('pd1', { type: 'pd/bootstrapped', region, by: 1 });
    expect(firstViolation(peerRoles(), journal)).toBeNull();
  });

  test('detects different roles under one conf_ver', () => {
    const journal = settledJournal();
    journal.kill('s2');
    journal.start('s2', { region: withLearner(journal.region, 1) });
    expect(firstViolation(peerRoles(), journal)?.text).toMatch(/S2.*S1.*1.*1/);
  });

  test('detects PD listing different peers under one conf_ver', () => {
    const journal = settledJournal();
    const region = { ...journal.region, peers: journal.region.peers.slice(1) };
    journal.tell('pd1', {
      type: 'pd/region-learned',
      region,
      leader: journal.peer('s2'),
      term: 6,
    });
    expect(firstViolation(peerRoles(), journal)?.text).toContain('PD1 and S1');
  });
});
