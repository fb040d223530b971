// Tests the invariant checkers for Region epochs and peer ids, on handwritten journals.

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
  const changeEpoch = (journal: HandJournal, node: string, version: number, confVer = 1) =>
    journal.tell(node, {
      type: 'raftstore/region-changed',
      region: 1,
      index: 9,
      to: { ...journal.region, epoch: { confVer, version } },
    });

  const sendEpoch = (journal: HandJournal, version: number, confVer = 1) => {
    journal.region = { ...journal.region, epoch: { confVer, version } };
    return journal.send('s1', 's2', { term: 5 });
  };

  test('allows a store to learn of a change later than another', () => {
    const journal = judgedJournal();
    changeEpoch(journal, 's1', 2);
    changeEpoch(journal, 's1', 3);
    changeEpoch(journal, 's2', 2);
    expect(firstViolation(epochMonotonic(), journal)).toBeNull();
  });

  test('allows a power loss to undo a change that was never sent', () => {
    const journal = judgedJournal();
    changeEpoch(journal, 's1', 2);
    journal.kill('s1');
    journal.start('s1');
    expect(firstViolation(epochMonotonic(), journal)).toBeNull();
  });

  test('detects an epoch that decreases while the store is running', () => {
    const journal = judgedJournal();
    changeEpoch(journal, 's1', 2);
    changeEpoch(journal, 's1', 1, 2);
    expect(firstViolation(epochMonotonic(), journal)?.text).toMatch(/S1.*version 2.*version 1/);
  });

  test('detects a store that restarts with an older epoch than it has sent', () => {
    const journal = judgedJournal();
    const before = journal.region;
    sendEpoch(journal, 1, 3);
    sendEpoch(journal, 2, 2);
    journal.kill('s1');
    journal.start('s1', { region: { ...before, epoch: { confVer: 2, version: 9 } } });
    expect(firstViolation(epochMonotonic(), journal)?.facts).toMatchObject({
      before: [2, 3],
      now: [9, 2],
    });
  });
});

describe('S6 no zombie', () => {
  test('allows a killed store to return, and a destroyed one to return with a new peer', () => {
    const journal = judgedJournal();
    journal.kill('s1');
    journal.start('s1');
    journal.tell(WORLD, { type: 'node/destroyed', node: 's3' });
    journal.start('s3', { peer: 1001 });
    expect(firstViolation(noZombie(), journal)).toBeNull();
  });

  test('detects a destroyed peer that starts again', () => {
    const journal = judgedJournal();
    journal.tell(WORLD, { type: 'node/destroyed', node: 's3' });
    journal.start('s3');
    expect(firstViolation(noZombie(), journal)?.text).toMatch(/S3.*103/);
  });

  test('detects a destroyed peer that starts on another store', () => {
    const journal = judgedJournal();
    journal.tell(WORLD, { type: 'node/destroyed', node: 's3' });
    journal.start('s2', { peer: 103 });
    expect(firstViolation(noZombie(), journal)?.facts).toMatchObject({ node: 's2', peer: 103 });
  });

  /** Removes S3's peer, and returns a function that makes the removal durable. */
  const removePeer = (journal: HandJournal) => {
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
    removePeer(journal);
    journal.kill('s3');
    journal.start('s3');
    expect(failedJudges(journal)).toEqual([]);
  });

  test('detects a removed peer that starts again', () => {
    const journal = judgedJournal();
    removePeer(journal)();
    journal.kill('s3');
    journal.start('s3');
    expect(firstViolation(noZombie(), journal)?.facts).toMatchObject({ node: 's3', peer: 103 });
  });

  test('detects a removed peer that a message creates again', () => {
    const journal = judgedJournal();
    removePeer(journal)();
    journal.create('s3', 103);
    expect(firstViolation(noZombie(), journal)?.text).toMatch(/S3.*103/);
  });
});

describe('S7 peer identity', () => {
  test('a peer may be replaced by another one after its end', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    journal.start('s3', { peer: 1001 });
    expect(firstViolation(peerIdentity(), journal)).toBeNull();
  });

  test('detects one peer id on two stores', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    journal.start('s3', { peer: 102 });
    expect(firstViolation(peerIdentity(), journal)?.text).toMatch(/102.*1.*S2.*1.*S3/);
  });

  test('detects one peer id in two Regions', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    journal.start('s3', { region: { ...journal.region, id: 9 } });
    expect(firstViolation(peerIdentity(), journal)?.facts).toMatchObject({
      peer: 103,
      regions: [1, 9],
    });
  });

  test('detects a peer that starts twice without a restart', () => {
    const journal = judgedJournal();
    journal.start('s3');
    expect(firstViolation(peerIdentity(), journal)?.text).toMatch(/S3.*103.*1/);
  });

  test('detects two running peers of a Region on one store', () => {
    const journal = judgedJournal();
    journal.start('s3', { peer: 1001 });
    expect(firstViolation(peerIdentity(), journal)?.text).toMatch(/S3.*1001.*1.*103/);
  });

  test('detects a Region that lists two peers on one store', () => {
    const journal = judgedJournal();
    journal.kill('s3');
    const peers = [...journal.region.peers, { id: 104, storeId: 3, role: 'Learner' as const }];
    journal.start('s3', { region: { ...journal.region, peers } });
    expect(firstViolation(peerIdentity(), journal)?.text).toMatch(/1.*S3/);
  });
});
