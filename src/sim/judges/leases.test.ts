// Tests the invariant checker that no lease outlasts the election of the next leader, on handwritten journals.

import { describe, expect, test } from 'vitest';
import {
  firstViolation,
  NOOP,
  settledJournal,
  failedJudges,
  judgedJournal,
  type HandJournal,
} from '../../testing/fixtures/hand-journal.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import { WORLD } from '../record-id.ts';
import { leaseExclusivity } from './leases.ts';

const SECOND = 1_000_000;

const LEASE_READS_ON = { 'client.lease-reads': true };

/** Builds a journal in which S1 leads term 6 and has applied its first entry. */
const leaderJournal = (settings: SettingChanges = LEASE_READS_ON): HandJournal =>
  settledJournal([NOOP], settings);

const lease = (journal: HandJournal, node: string, until: number | null, state = 'valid') =>
  journal.tell(node, {
    type: 'raftstore/lease-changed',
    region: 1,
    state: state as 'valid',
    until,
  });

const serve = (journal: HandJournal, node: string, path: 'local' | 'read-index') =>
  journal.tell(node, {
    type: 'raftstore/read-served',
    region: 1,
    path,
    readIndex: 6,
    client: 'c1',
    request: 1,
  });

const skewClock = (journal: HandJournal, node: string, offset: number) =>
  journal.tell(WORLD, { type: 'node/clock-set', node, offset, ppm: 0 });

describe('R14 leases', () => {
  test('allows a new leader once the old lease has expired', () => {
    const journal = leaderJournal();
    lease(journal, 's1', journal.at + SECOND);
    serve(journal, 's1', 'local');
    journal.at += SECOND;
    journal.elect('s2', 7, ['s3'], 6);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('ignores a lease that is suspect, given up or lost in a power cut', () => {
    for (const end of [
      (journal: HandJournal) => void lease(journal, 's1', journal.at + SECOND, 'suspect'),
      (journal: HandJournal) => void lease(journal, 's1', null, 'none'),
      (journal: HandJournal) => journal.kill('s1'),
    ]) {
      const journal = leaderJournal();
      lease(journal, 's1', journal.at + SECOND);
      end(journal);
      journal.lead('s2', 7, 6);
      expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
    }
  });

  test('ignores the lease of a leader that has not yet applied an entry of its own term', () => {
    const journal = judgedJournal(3, LEASE_READS_ON);
    journal.elect('s1', 6, ['s2', 's3']);
    lease(journal, 's1', journal.at + SECOND);
    journal.elect('s2', 7, ['s3']);
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
  });

  test('allows a late renewal that has already expired', () => {
    const journal = leaderJournal();
    journal.elect('s2', 7, ['s3'], 6);
    lease(journal, 's1', journal.at - 1);
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
  });

  test('a read by read index needs no lease', () => {
    const journal = leaderJournal();
    journal.elect('s2', 7, ['s3'], 6);
    serve(journal, 's1', 'read-index');
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
  });

  test('allows a lease read if the newer leader has already died', () => {
    const journal = leaderJournal();
    journal.elect('s2', 7, ['s3'], 6);
    journal.kill('s2');
    serve(journal, 's1', 'local');
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
  });

  test('with lease reads off, only an actual lease read is a violation', () => {
    const journal = leaderJournal({});
    lease(journal, 's1', journal.at + SECOND);
    journal.elect('s2', 7, ['s3'], 6);
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
    serve(journal, 's1', 'local');
    expect(firstViolation(leaseExclusivity(), journal)).not.toBeNull();
  });

  test('notices when lease reads are switched on during the run', () => {
    const journal = leaderJournal({});
    journal.tell(WORLD, {
      type: 'command/given',
      command: { type: 'config-set', name: 'client.lease-reads', value: true },
      op: null,
    });
    lease(journal, 's1', journal.at + SECOND);
    journal.elect('s2', 7, ['s3'], 6);
    expect(firstViolation(leaseExclusivity(), journal)).not.toBeNull();
  });

  test('detects a new leader while the old lease is valid', () => {
    const journal = leaderJournal();
    lease(journal, 's1', journal.at + SECOND);
    journal.elect('s2', 7, ['s3'], 6);
    expect(firstViolation(leaseExclusivity(), journal)).toMatchObject({
      text: expect.stringMatching(/S1.*6.*S2.*7/) as string,
      facts: { holder: 's1', term: 6, leader: 's2', leaderTerm: 7 },
    });
  });

  test('detects a lease that a slow clock has extended', () => {
    const journal = leaderJournal();
    lease(journal, 's1', journal.at + SECOND);
    journal.at += SECOND / 2;
    skewClock(journal, 's1', -SECOND);
    journal.at += SECOND;
    journal.elect('s2', 7, ['s3'], 6);
    expect(firstViolation(leaseExclusivity(), journal)).not.toBeNull();
  });

  test('detects a lease that is renewed after a newer leader was elected', () => {
    const journal = leaderJournal();
    journal.elect('s2', 7, ['s3'], 6);
    lease(journal, 's1', journal.at + SECOND);
    expect(firstViolation(leaseExclusivity(), journal)?.facts).toMatchObject({
      holder: 's1',
      leader: 's2',
    });
  });

  test('detects a lease read at a replaced leader', () => {
    const journal = leaderJournal();
    journal.elect('s2', 7, ['s3'], 6);
    serve(journal, 's1', 'local');
    expect(firstViolation(leaseExclusivity(), journal)?.text).toContain(
      'S2 is the leader in term 7',
    );
  });

  test('detects a lease read at a follower', () => {
    const journal = leaderJournal();
    serve(journal, 's3', 'local');
    expect(firstViolation(leaseExclusivity(), journal)?.text).toContain('not the leader');
  });
});
