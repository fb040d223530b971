// Tests the fold on handwritten journals. In the ring fixture, the leader has just died and an election is under way.

import { flightById } from '../state/flights.ts';
import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { equalPlain } from '../../base/plain.ts';
import { HandJournal } from '../../testing/fixtures/hand-journal.ts';
import { ringFixture } from '../../testing/fixtures/ring-fixture.ts';
import { dataAt } from '../state/region-data.ts';
import { foldRecord } from './fold.ts';
import type { Replica } from '../state/raft.ts';
import { keepWorld } from '../state/copy-on-write.ts';
import { newWorld, type World } from '../state/world.ts';
import { worldOf } from '../../testing/fixtures/world-of.ts';
import { messageLabel } from '../topics/network/message-label.ts';

const replica = (world: World, store: string): Replica => must(world.replicas[store]?.[1], store);

describe('the ring fixture', () => {
  const world = worldOf(ringFixture());

  test('the dead leader keeps its disk and its last known state', () => {
    expect(world.nodes['s1']).toMatchObject({ status: 'down', since: 12_528_578, writes: [] });
    const dead = replica(world, 's1');
    expect(dead).toMatchObject({ role: 'leader', term: 6, persistedIndex: 11, timer: null });
    expect(dead.progress).toMatchObject([
      { store: 's2', matched: 11, next: 13, state: 'replicate' },
      { store: 's3', matched: 11, next: 13 },
    ]);
  });

  test('the candidate has its votes, log and timer', () => {
    const candidate = replica(world, 's2');
    expect(candidate).toMatchObject({
      role: 'candidate',
      term: 7,
      votedFor: 's2',
      leader: null,
      commit: 11,
      applied: 11,
      persistedIndex: 12,
      disk: { term: 7, vote: 102, lastIndex: 12, lastTerm: 6 },
    });
    expect(candidate.campaign).toMatchObject({
      kind: 'vote',
      term: 7,
      majorities: [{ side: 'only', needed: 2 }],
      votes: [
        { store: 's1', answer: 'coming' },
        { store: 's2', answer: 'own' },
        { store: 's3', answer: 'coming' },
      ],
    });
    expect(candidate.log.entries.map((entry) => [entry.index, entry.term])).toEqual(
      [6, 7, 8, 9, 10, 11, 12].map((index) => [index, 6]),
    );
    expect(candidate.log.entries.at(-1)?.content).toEqual({ type: 'put', key: 'a', value: '3' });
    expect(candidate.timer?.endsAt).toBe(14_705_509);
  });

  test('the voter has stored its vote', () => {
    expect(replica(world, 's3')).toMatchObject({ role: 'follower', term: 7, votedFor: 's2' });
    expect(replica(world, 's3').disk).toMatchObject({ term: 7, vote: 102 });
  });

  test('one message in flight will be lost, and one will arrive', () => {
    const flights = world.flights.filter((flight) => flight.term === 7);
    expect(
      flights.map(({ from, to, message, sign, doomed }) => [
        from,
        to,
        messageLabel(message),
        sign,
        doomed?.reason,
      ]),
    ).toEqual([
      ['s2', 's1', 'vote request, term 7', null, 'receiver-down'],
      ['s3', 's2', 'vote granted, term 7', '+', undefined],
    ]);
  });

  test('the Region’s data reflects the highest applied entry', () => {
    const region = must(world.regions[1], 'Region 1');
    expect(region).toMatchObject({ applied: 11, whole: true });
    expect(['a', 'b', 'c', 'd'].map((key) => dataAt(region, key))).toEqual(['2', '8', '5', null]);
  });

  test('the timeline lists terms, campaigns, writes and faults', () => {
    expect(world.timeline.terms[1]).toEqual([
      { term: 5, from: 217_612, leader: null, leaderFrom: null, leaderTo: null },
      {
        term: 6,
        from: 1_643_053,
        leader: 's1',
        leaderFrom: 1_723_760,
        leaderTo: 12_528_578,
        inherited: 5,
      },
      { term: 7, from: 13_650_752, leader: null, leaderFrom: null, leaderTo: null },
    ]);
    expect(
      world.timeline.campaigns.map(({ store, kind, term, won }) => [store, kind, term, won]),
    ).toEqual([
      ['s1', 'pre-vote', 6, true],
      ['s1', 'vote', 6, true],
      ['s2', 'pre-vote', 7, true],
      ['s2', 'vote', 7, null],
    ]);
    expect(world.timeline.writes.at(-1)).toMatchObject({
      op: 6,
      startedAt: 12_500_000,
      endedAt: null,
    });
    expect(world.timeline.faults.at(-1)).toEqual({
      at: 12_528_578,
      command: { type: 'kill', node: 's1' },
    });
  });

  test('a restart clears the prediction that messages to the store will be lost', () => {
    const fixture = ringFixture();
    fixture.go(13.7).boot('s1', 2);
    fixture.start('s1', { term: 6, vote: 101, lastIndex: 11 });
    const after = worldOf(fixture);
    expect(after.flights.every((flight) => flight.doomed === null)).toBe(true);
    expect(replica(after, 's1')).toMatchObject({
      role: 'follower',
      term: 6,
      progress: [],
      votedFor: 's1',
    });
    expect(after.nodes['s1']).toMatchObject({ status: 'up', incarnation: 2 });
  });
});

test('a leader that was killed does not lead when it starts, even before it has read its disk', () => {
  const fixture = ringFixture();
  fixture.go(13.7).boot('s1', 2);
  const world = worldOf(fixture);
  expect(world.nodes['s1']?.status).toBe('up');
  expect(replica(world, 's1')).toMatchObject({ role: 'follower', leader: null, progress: [] });
});

describe('folding', () => {
  test('folding on from a keyframe gives the same world as folding without one', () => {
    const { records } = ringFixture();
    const continuous = newWorld();
    let branch = newWorld();
    for (const [i, record] of records.entries()) {
      foldRecord(continuous, record);
      foldRecord(branch, record);
      if (i % 7 === 3) branch = keepWorld(branch);
    }
    expect(equalPlain(continuous, branch)).toBe(true);
  });

  test('a record is never changed', () => {
    const fixture = ringFixture();
    const before = JSON.stringify(fixture.records);
    worldOf(fixture);
    expect(JSON.stringify(fixture.records)).toBe(before);
  });

  test('throws on a record that is out of order', () => {
    const world = newWorld();
    expect(() => foldRecord(world, must(ringFixture().records[1], 'record'))).toThrow(
      /record 1 is folded where 0/,
    );
  });
});

describe('messages', () => {
  test('a message to a paused store waits, and is processed on resume', () => {
    const fixture = new HandJournal();
    fixture.go(1).raft('s1', { type: 'raft/became-follower', term: 6, leader: 0 });
    fixture.tell('world', { type: 'node/paused', node: 's1' });
    fixture.deliver(fixture.send('s2', 's1', { term: 6 }), 's1');
    const world = worldOf(fixture);
    expect(world.nodes['s1']?.waiting).toHaveLength(1);
    expect(replica(world, 's1').heardAt).toBeNull();
    fixture.go(2).tell('world', { type: 'node/resumed', node: 's1' });
    worldOf(fixture, world);
    expect(world.nodes['s1']?.waiting).toEqual([]);
    expect(replica(world, 's1')).toMatchObject({ heardAt: 2_000_000, leader: 's2' });
  });

  test('a message that was lost stays readable, with its reason', () => {
    const fixture = new HandJournal();
    fixture.go(1).tell('world', { type: 'network/cut', from: 's1', to: 's2' });
    const sent = fixture.send('s1', 's2', { msgType: 'MsgRequestVote', term: 6 }, null);
    expect(flightById(worldOf(fixture), `s1#${sent.n}`)?.doomed).toEqual({
      reason: 'cut',
      since: 1_000_000,
    });
    fixture.go(1.015).tell('world', { type: 'network/lost', sent, to: 's2', reason: 'cut' }, sent);
    const world = worldOf(fixture);
    expect(world.flights).toEqual([]);
    expect(world.losses).toMatchObject([
      { at: 1_015_000, reason: 'cut', flight: { kind: 'vote', term: 6 } },
    ]);
    expect(world.links['s1>s2']).toMatchObject({ cut: true, sent: 1, lost: 1 });
  });
});

describe('disks', () => {
  test('a power loss keeps durable writes and drops pending ones', () => {
    const fixture = new HandJournal();
    fixture.go(1).append('s1', [6, 5, 'a=1']);
    fixture.tell('s1', {
      type: 'disk/write-started',
      queue: 'raft',
      write: 1,
      ops: 2,
      durableAt: 1_010_000,
    });
    fixture.go(1.01).tell('s1', { type: 'disk/durable', queue: 'raft', write: 1 });
    fixture.tell('s1', { type: 'raftstore/persisted', region: 1, index: 6, term: 5 });
    fixture.append('s1', [7, 5, 'a=2']);
    fixture.tell('s1', {
      type: 'disk/write-started',
      queue: 'raft',
      write: 2,
      ops: 2,
      durableAt: 1_020_000,
    });
    const world = worldOf(fixture);
    expect(world.nodes['s1']?.writes).toMatchObject([{ write: 2, durableAt: 1_020_000 }]);
    fixture.go(1.015).tell('world', { type: 'node/killed', node: 's1', why: 'command' });
    worldOf(fixture, world);
    expect(replica(world, 's1').disk).toEqual({ term: 5, vote: 0, lastIndex: 6, lastTerm: 5 });
    expect(world.nodes['s1']?.writes).toEqual([]);
  });
});

describe('logs', () => {
  test('a conflict truncates entries, which remain available for display', () => {
    const fixture = new HandJournal();
    fixture.go(1).append('s1', [6, 6, 'x=1'], [7, 6, 'x=2'], [8, 6, 'x=3']);
    fixture.go(2).raft('s1', { type: 'raft/truncated', from: 7 });
    fixture.append('s1', [7, 7, 'no-op']);
    const { log } = replica(worldOf(fixture), 's1');
    expect(log.entries.map(({ index, term }) => [index, term])).toEqual([
      [6, 6],
      [7, 7],
    ]);
    expect(log).toMatchObject({ lastIndex: 7, removed: { at: 2_000_000, from: 7 } });
    expect(log.removed?.entries.map(({ index }) => index)).toEqual([7, 8]);
  });

  test('a long log keeps its newest entries', () => {
    const fixture = new HandJournal();
    fixture.go(1);
    for (let index = 6; index < 2006; index++) fixture.append('s1', [index, 5, `k=${index}`]);
    const { log } = replica(worldOf(fixture), 's1');
    expect(log).toMatchObject({ firstIndex: 6, lastIndex: 2005, firstKept: 1494 });
    expect(log.entries).toHaveLength(512);
    expect(log.entries[0]?.content).toEqual({ type: 'put', key: 'k', value: '1494' });
  });
});

test('a client that loses its power abandons its operations', () => {
  const fixture = ringFixture();
  fixture.go(14).tell('world', { type: 'node/killed', node: 'c1', why: 'command' });
  const world = worldOf(fixture);
  expect(world.clients['c1']?.open).toEqual([]);
  expect(world.clients['c1']?.ended.at(-1)).toMatchObject({
    op: 6,
    abandoned: true,
    endedAt: 14_000_000,
  });
  expect(world.timeline.writes.at(-1)).toMatchObject({ outcome: 'abandoned' });
});

test('a replica that was never persisted is gone after a power loss', () => {
  const fixture = new HandJournal({ stores: 4 });
  const verdict = { rule: 'raftstore/creates-peer', holds: true, facts: {} } as const;
  fixture.tell('s4', { type: 'raftstore/peer-destroyed', region: 1, peer: 104, reason: 'removed' });
  fixture.tell('s4', { type: 'raftstore/peer-created', region: 1, peer: 1001, verdict });
  expect(replica(worldOf(fixture), 's4')).toMatchObject({ peer: 1001, initialized: false });
  const started = { type: 'raftstore/store-started', firstTickIn: 1 } as const;
  fixture.tell('s4', { ...started, store: 4, regions: [] });
  fixture.tell('s3', { ...started, store: 3, regions: [1] });
  const world = worldOf(fixture);
  expect(world.replicas['s4']).toEqual({});
  expect(replica(world, 's3').peer).toBe(103);
});
