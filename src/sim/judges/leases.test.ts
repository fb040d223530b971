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

const USED = { 'client.lease-reads': true };

/** Builds a journal in which S1 leads term 6 and has applied its first entry. */
const led = (settings: SettingChanges = USED): HandJournal => settledJournal([NOOP], settings);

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

const clock = (journal: HandJournal, node: string, offset: number) =>
  journal.tell(WORLD, { type: 'node/clock-set', node, offset, ppm: 0 });

describe('R14 leases', () => {
  test('the lease has run out when the next leader comes', () => {
    const journal = led();
    lease(journal, 's1', journal.at + SECOND);
    serve(journal, 's1', 'local');
    journal.at += SECOND;
    journal.elect('s2', 7, ['s3'], 6);
    expect(failedJudges(journal)).toEqual([]);
  });

  test('a lease that is suspect, given up or lost with the power binds nobody', () => {
    for (const end of [
      (journal: HandJournal) => void lease(journal, 's1', journal.at + SECOND, 'suspect'),
      (journal: HandJournal) => void lease(journal, 's1', null, 'none'),
      (journal: HandJournal) => journal.kill('s1'),
    ]) {
      const journal = led();
      lease(journal, 's1', journal.at + SECOND);
      end(journal);
      journal.lead('s2', 7, 6);
      expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
    }
  });

  test('a new leader answers nothing from its lease before it has applied an entry of its own', () => {
    const journal = judgedJournal(3, USED);
    journal.elect('s1', 6, ['s2', 's3']);
    lease(journal, 's1', journal.at + SECOND);
    journal.elect('s2', 7, ['s3']);
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
  });

  test('an old round is confirmed late: that lease has run out already', () => {
    const journal = led();
    journal.elect('s2', 7, ['s3'], 6);
    lease(journal, 's1', journal.at - 1);
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
  });

  test('a read by read index needs no lease', () => {
    const journal = led();
    journal.elect('s2', 7, ['s3'], 6);
    serve(journal, 's1', 'read-index');
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
  });

  test('a later leader that is dead again does no harm', () => {
    const journal = led();
    journal.elect('s2', 7, ['s3'], 6);
    journal.kill('s2');
    serve(journal, 's1', 'local');
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
  });

  test('nobody reads from leases', () => {
    const journal = led({});
    lease(journal, 's1', journal.at + SECOND);
    journal.elect('s2', 7, ['s3'], 6);
    expect(firstViolation(leaseExclusivity(), journal)).toBeNull();
    serve(journal, 's1', 'local');
    expect(firstViolation(leaseExclusivity(), journal)).not.toBeNull();
  });

  test('reads from leases are switched on', () => {
    const journal = led({});
    journal.tell(WORLD, {
      type: 'command/given',
      command: { type: 'config-set', name: 'client.lease-reads', value: true },
      op: null,
    });
    lease(journal, 's1', journal.at + SECOND);
    journal.elect('s2', 7, ['s3'], 6);
    expect(firstViolation(leaseExclusivity(), journal)).not.toBeNull();
  });

  test('the next leader comes while the lease is good', () => {
    const journal = led();
    lease(journal, 's1', journal.at + SECOND);
    journal.elect('s2', 7, ['s3'], 6);
    expect(firstViolation(leaseExclusivity(), journal)).toMatchObject({
      text: expect.stringMatching(/S1.*6.*S2.*7/) as string,
      facts: { holder: 's1', term: 6, leader: 's2', leaderTerm: 7 },
    });
  });

  test('the holder has a slow clock', () => {
    const journal = led();
    lease(journal, 's1', journal.at + SECOND);
    journal.at += SECOND / 2;
    clock(journal, 's1', -SECOND);
    journal.at += SECOND;
    journal.elect('s2', 7, ['s3'], 6);
    expect(firstViolation(leaseExclusivity(), journal)).not.toBeNull();
  });

  test('a lease is renewed behind the back of a later leader', () => {
    const journal = led();
    journal.elect('s2', 7, ['s3'], 6);
    lease(journal, 's1', journal.at + SECOND);
    expect(firstViolation(leaseExclusivity(), journal)?.facts).toMatchObject({
      holder: 's1',
      leader: 's2',
    });
  });

  test('a read is answered from a lease that has run out', () => {
    const journal = led();
    journal.elect('s2', 7, ['s3'], 6);
    serve(journal, 's1', 'local');
    expect(firstViolation(leaseExclusivity(), journal)?.text).toContain(
      'S2 is the leader in term 7',
    );
  });

  test('a follower has no lease', () => {
    const journal = led();
    serve(journal, 's3', 'local');
    expect(firstViolation(leaseExclusivity(), journal)?.text).toContain('not the leader');
  });
});
