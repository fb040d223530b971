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

const CHANGE: EntrySpec = [7, 6, '!'];

const change = (journal: HandJournal, node: string, conf: Partial<ConfState>) =>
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
  test('the next one follows the applied one', () => {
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

  test('one that was cut off does not count', () => {
    const journal = settledJournal();
    journal.store('s2', CHANGE);
    journal.elect('s2', 7, ['s3'], 7);
    journal.truncate('s2', 7);
    journal.append('s2', [7, 7, ''], [8, 7, '!']);
    expect(firstViolation(singleConfChange(), journal)).toBeNull();
  });

  test('one that a power loss took away does not count', () => {
    const journal = settledJournal();
    journal.store('s2', CHANGE);
    journal.start('s2', { term: 6, commit: 6, log: [NOOP] });
    journal.elect('s2', 7, ['s3'], 6);
    journal.append('s2', [7, 7, ''], [8, 7, '!']);
    expect(firstViolation(singleConfChange(), journal)).toBeNull();
  });

  test('a second one before the first is applied', () => {
    const journal = settledJournal();
    journal.append('s1', CHANGE);
    journal.append('s1', [8, 6, '!']);
    expect(firstViolation(singleConfChange(), journal)?.text).toMatch(/S1.*8.*7/);
  });

  test('two in one batch', () => {
    const journal = settledJournal();
    journal.append('s1', CHANGE, [8, 6, '!']);
    expect(firstViolation(singleConfChange(), journal)?.facts).toMatchObject({
      index: 8,
      pending: 7,
    });
  });

  test('joint inside joint', () => {
    const journal = settledJournal();
    change(journal, 's1', { votersOutgoing: [101, 102, 103] });
    change(journal, 's1', {});
    change(journal, 's1', { votersOutgoing: [101, 102] });
    change(journal, 's1', { votersOutgoing: [101, 103] });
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
  change(journal, 's3', { votersOutgoing: [101, 102, 103] });
  journal.restore('s3', 9, 6);
  change(journal, 's3', { votersOutgoing: [101, 102] });
  expect(firstViolation(singleConfChange(), journal)).toBeNull();
  change(journal, 's3', { votersOutgoing: [101, 103] });
  expect(firstViolation(singleConfChange(), journal)).not.toBeNull();
});

describe('R13 configurations', () => {
  test('a demoted voter waits on its way out', () => {
    const journal = settledJournal();
    change(journal, 's1', {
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
  ])('%j', (conf, words) => {
    const journal = settledJournal();
    change(journal, 's1', conf);
    expect(firstViolation(confConsistency(), journal)?.text).toContain(words);
  });

  test('a Region in which nobody votes', () => {
    const journal = settledJournal();
    const peers = journal.region.peers.map((peer) => ({ ...peer, role: 'Learner' as const }));
    journal.kill('s1');
    journal.start('s1', { region: { ...journal.region, peers } });
    expect(firstViolation(confConsistency(), journal)?.text).toMatch(/S1/);
  });
});

describe('R13 Raft and the Region', () => {
  const changed = (journal: HandJournal, node: string, ...roles: PeerRole[]): Region => {
    const peers = journal.region.peers.map((peer, i) => ({ ...peer, role: roles[i] ?? peer.role }));
    const to = { ...journal.region, peers: peers.slice(0, roles.length) };
    journal.tell(node, { type: 'raftstore/region-changed', region: 1, index: 7, to });
    return to;
  };

  test('two changes in one round are told Region by Region, then configuration by configuration', () => {
    const journal = settledJournal();
    changed(journal, 's1', 'Voter', 'Voter', 'Learner');
    changed(journal, 's1', 'Voter', 'Voter');
    change(journal, 's1', { voters: [101, 102], learners: [103] });
    change(journal, 's1', { voters: [101, 102] });
    expect(firstViolation(confConsistency(), journal)).toBeNull();
  });

  test('in between, who comes and who goes have roles of their own', () => {
    const journal = settledJournal();
    changed(journal, 's1', 'Voter', 'IncomingVoter', 'DemotingVoter');
    change(journal, 's1', {
      voters: [101, 102],
      votersOutgoing: [101, 103],
      learnersNext: [103],
    });
    expect(firstViolation(confConsistency(), journal)).toBeNull();
  });

  test('Raft counts a voter that the Region calls a learner', () => {
    const journal = settledJournal();
    changed(journal, 's1', 'Voter', 'Voter', 'Learner');
    change(journal, 's1', {});
    expect(firstViolation(confConsistency(), journal)?.text).toMatch(/S1/);
  });

  test('Raft switches at once where the Region goes through a joint configuration', () => {
    const journal = settledJournal();
    changed(journal, 's1', 'Voter', 'IncomingVoter', 'DemotingVoter');
    change(journal, 's1', { voters: [101, 102], learners: [103] });
    expect(firstViolation(confConsistency(), journal)).not.toBeNull();
  });

  test('a snapshot brings both books', () => {
    const journal = settledJournal();
    const bring = (voters: number[]) => {
      journal.restore('s3', 9, 6);
      change(journal, 's3', { voters });
      journal.install('s3', [9, 6, '']);
    };
    bring([101, 102, 103]);
    expect(firstViolation(confConsistency(), journal)).toBeNull();
    bring([101, 102]);
    expect(firstViolation(confConsistency(), journal)?.facts).toMatchObject({ voters: [101, 102] });
  });
});

describe('R13 snapshots', () => {
  const learning = (journal: HandJournal, voters: readonly number[]): Region => {
    const peers = journal.region.peers.map((peer) =>
      voters.includes(peer.id) ? peer : { ...peer, role: 'Learner' as const },
    );
    return { ...journal.region, peers };
  };

  test('a change from before a snapshot is applied over it', () => {
    const journal = settledJournal();
    journal.restore('s3', 9, 6);
    change(journal, 's3', {});
    const to = learning(journal, [102, 103]);
    journal.tell('s3', { type: 'raftstore/region-changed', region: 1, index: 7, to });
    change(journal, 's3', { voters: [102, 103], learners: [101] });
    expect(firstViolation(confConsistency(), journal)).toBeNull();
    journal.install('s3', [9, 6, '']);
    expect(firstViolation(confConsistency(), journal)?.facts).toMatchObject({ voters: [102, 103] });
  });

  test('the first snapshot of a new peer is looked at too', () => {
    const journal = settledJournal();
    journal.restore('s3', 9, 6);
    change(journal, 's3', { voters: [102, 103], learners: [101] });
    journal.start('s3', { commit: 9, firstIndex: 10 });
    journal.install('s3', [9, 6, '']);
    expect(firstViolation(confConsistency(), journal)?.facts).toMatchObject({ voters: [102, 103] });
  });

  test('a second one may come while the first is installed; a power loss takes both', () => {
    const journal = settledJournal();
    journal.restore('s3', 9, 6);
    change(journal, 's3', {});
    journal.restore('s3', 12, 6);
    change(journal, 's3', { voters: [102, 103], learners: [101] });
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
  const learning = (region: Region, confVer: number): Region => ({
    ...region,
    epoch: { ...region.epoch, confVer },
    peers: region.peers.map((peer, i) => (i === 2 ? { ...peer, role: 'Learner' } : peer)),
  });

  test('a change of roles has a conf_ver of its own, and an old copy may come later', () => {
    const journal = settledJournal();
    const before = journal.region;
    journal.kill('s1');
    journal.start('s1', { region: learning(before, 2) });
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

  test('one conf_ver, two roles', () => {
    const journal = settledJournal();
    journal.kill('s2');
    journal.start('s2', { region: learning(journal.region, 1) });
    expect(firstViolation(peerRoles(), journal)?.text).toMatch(/S2.*S1.*1.*1/);
  });

  test('PD knows other peers', () => {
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
