import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  failedJudges,
  judgedJournal,
  type HandJournal,
} from '../../testing/fixtures/hand-journal.ts';
import { WORLD } from '../record-id.ts';
import { epochMonotonic, noZombie, peerIdentity } from './identities.ts';

describe('S4 epochs', () => {
  const changed = (journal: HandJournal, node: string, version: number, confVer = 1) =>
    journal.tell(node, {
      type: 'raftstore/region-changed',
      region: 1,
      index: 9,
      to: { ...journal.region, epoch: { confVer, version } },
    });

  const tell = (journal: HandJournal, version: number, confVer = 1) => {
    journal.region = { ...journal.region, epoch: { confVer, version } };
    return journal.send('s1', 's2', { term: 5 });
  };

  test('a store learns of a change later than another', () => {
    const journal = judgedJournal();
    changed(journal, 's1', 2);
    changed(journal, 's1', 3);
    changed(journal, 's2', 2);
    expect(firstViolation(epochMonotonic(), journal)).toBeNull();
  });

  test('a change that was told to nobody may be lost with the power', () => {
    const journal = judgedJournal();
    changed(journal, 's1', 2);
    journal.kill('s1');
    journal.start('s1');
    expect(firstViolation(epochMonotonic(), journal)).toBeNull();
  });

  test('a store goes back while it runs', () => {
    const journal = judgedJournal();
    changed(journal, 's1', 2);
    changed(journal, 's1', 1, 2);
    expect(firstViolation(epochMonotonic(), journal)?.text).toMatch(/S1.*version 2.*version 1/);
  });

  test('a store starts with less than it has told', () => {
    const journal = judgedJournal();
    const before = journal.region;
    tell(journal, 1, 3);
    tell(journal, 2, 2);
    journal.kill('s1');
    journal.start('s1', { region: { ...before, epoch: { confVer: 2, version: 9 } } });
    expect(firstViolation(epochMonotonic(), journal)?.facts).toMatchObject({
      before: [2, 3],
      now: [9, 2],
    });
  });
});

describe('S6 no zombie', () => {
  test('a killed store comes back; a destroyed one under a new peer', () => {
    const journal = judgedJournal();
    journal.kill('s1');
    journal.start('s1');
    journal.tell(WORLD, { type: 'node/destroyed', node: 's3' });
    journal.start('s3', { peer: 1001 });
    expect(firstViolation(noZombie(), journal)).toBeNull();
  });

  test('a destroyed peer starts again', () => {
    const journal = judgedJournal();
    journal.tell(WORLD, { type: 'node/destroyed', node: 's3' });
    journal.start('s3');
    expect(firstViolation(noZombie(), journal)?.text).toMatch(/S3.*103/);
  });

  test('on another store as well', () => {
    const journal = judgedJournal();
    journal.tell(WORLD, { type: 'node/destroyed', node: 's3' });
    journal.start('s2', { peer: 103 });
    expect(firstViolation(noZombie(), journal)?.facts).toMatchObject({ node: 's2', peer: 103 });
  });

  const leave = (journal: HandJournal) => {
    journal.tell('s3', {
      type: 'raftstore/peer-destroyed',
      region: 1,
      peer: 103,
      reason: 'removed',
    });
    const write = { queue: 'kv', write: 7 } as const;
    journal.tell('s3', { type: 'disk/write-started', ...write, ops: 1, durableAt: 0 });
    return () => journal.tell('s3', { type: 'disk/durable', ...write });
  };

  test('a removal that had not reached the disk is undone by a power loss', () => {
    const journal = judgedJournal();
    leave(journal);
    journal.kill('s3');
    journal.start('s3');
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a removed peer starts again', () => {
    const journal = judgedJournal();
    leave(journal)();
    journal.kill('s3');
    journal.start('s3');
    expect(firstViolation(noZombie(), journal)?.facts).toMatchObject({ node: 's3', peer: 103 });
  });

  test('a removed peer is created again by a message', () => {
    const journal = judgedJournal();
    leave(journal)();
    journal.create('s3', 103);
    expect(firstViolation(noZombie(), journal)?.text).toMatch(/S3.*103/);
  });
});

describe('S7 who is who', () => {
  test('a peer may be replaced by another one after its end', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    journal.start('s3', { peer: 1001 });
    expect(firstViolation(peerIdentity(), journal)).toBeNull();
  });

  test('one id on two stores', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    journal.start('s3', { peer: 102 });
    expect(firstViolation(peerIdentity(), journal)?.text).toMatch(/102.*1.*S2.*1.*S3/);
  });

  test('one id in two Regions', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    journal.start('s3', { region: { ...journal.region, id: 9 } });
    expect(firstViolation(peerIdentity(), journal)?.facts).toMatchObject({
      peer: 103,
      regions: [1, 9],
    });
  });

  test('a peer starts a second time in one life', () => {
    const journal = judgedJournal();
    journal.start('s3');
    expect(firstViolation(peerIdentity(), journal)?.text).toMatch(/S3.*103.*1/);
  });

  test('two peers of a Region live on one store', () => {
    const journal = judgedJournal();
    journal.start('s3', { peer: 1001 });
    expect(firstViolation(peerIdentity(), journal)?.text).toMatch(/S3.*1001.*1.*103/);
  });

  test('a Region names two peers on one store', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    const peers = [...journal.region.peers, { id: 104, storeId: 3, role: 'Learner' as const }];
    journal.start('s3', { region: { ...journal.region, peers } });
    expect(firstViolation(peerIdentity(), journal)?.text).toMatch(/1.*S3/);
  });
});
