// Tests that a store that was down too long gets a snapshot, no matter which node loses power along the way.
import { describe, expect, test } from 'vitest';
import { NO_SPLITS, QUIET_PD } from '../../storm/run/quiet-pd.ts';
import { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { ClientRequest } from '../client/request.ts';
import type { SettingChanges } from '../config.ts';
import type { NodeId } from '../ids.ts';
import { EMPTY_CONF_STATE, newMessage } from '../raft/message.ts';
import type { SnapshotAnswer, SnapshotChunk } from '../raftstore/message.ts';
import type { NodeMessage } from './message.ts';

const put = (key: string, value: string): ClientRequest => ({ type: 'put', key, value });
const STORES = ['s1', 's2', 's3'];

/** Takes one store down while the others compact the log entries that it needs. */
async function withLaggingStore(options: { settings?: SettingChanges } = {}) {
  const settings = { ...QUIET_PD, ...NO_SPLITS, ...options.settings };
  const world = await TestCluster.start({ ...options, settings });
  const leader = await world.untilLeader();
  const away = STORES.find((id) => id !== leader) as NodeId;
  expect((await world.do(put('old', '1'))).status).toBe('ok');
  await world.run(600);
  await world.kill(away);
  for (let i = 0; i < 30; i++) expect((await world.do(put(`k${i}`, `v${i}`))).status).toBe('ok');
  await world.until(() => world.eventsOf(leader, 'raftstore/log-compacted').length > 0, 20_000);
  return { world, leader, away };
}

/** Maps each applied index to the set of state digests that the stores reported for it. */
function states(world: TestCluster): Map<number, Set<number>> {
  const found = new Map<number, Set<number>>();
  for (const { index, state } of world.eventsOf(null, 'raftstore/applied'))
    found.set(index, (found.get(index) ?? new Set()).add(state));
  return found;
}

const installed = (world: TestCluster, store: NodeId) =>
  world.eventsOf(store, 'raftstore/snapshot-installed').at(-1);

test('the log is compacted at the threshold, and a restarted store reports the remaining entries', async () => {
  const world = await TestCluster.start();
  const leader = await world.untilLeader();
  for (let i = 0; i < 20; i++) expect((await world.do(put(`k${i}`, 'v'))).status).toBe('ok');
  await world.run(3000);
  for (const store of STORES) {
    const [compacted] = world.eventsOf(store, 'raftstore/log-compacted').slice(-1);
    expect(compacted?.firstIndex).toBeGreaterThan(6);
    await world.kill(store);
    await world.restart(store);
  }
  await world.untilLeader();
  await world.run(500);
  for (const store of STORES) {
    const started = world.eventsOf(store, 'raftstore/peer-started').at(-1);
    expect(started?.log[0]?.index).toBe(started?.firstIndex);
    expect(started?.firstIndex).toBeGreaterThan(6);
  }
  expect(await world.do({ type: 'get', key: 'k3' })).toMatchObject({ result: { value: 'v' } });
  expect(leader).toBeTruthy();
});

test('store:N1 a store that is behind the compacted log gets a snapshot, and ends up with the same data', async () => {
  const { world, leader, away } = await withLaggingStore();
  await world.restart(away);
  await world.until(() => installed(world, away) !== undefined, 10_000);
  expect(world.eventsOf(leader, 'raftstore/snapshot-generated').length).toBeGreaterThan(0);
  expect(world.eventsOf(leader, 'raft/snapshot-postponed').at(0)).toMatchObject({
    reason: 'not-ready',
  });
  expect((await world.do(put('new', '2'))).status).toBe('ok');
  await world.run(2000);
  for (const [, found] of states(world)) expect(found.size).toBe(1);
  const last = (store: NodeId) => world.eventsOf(store, 'raftstore/applied').at(-1)?.index;
  expect(last(away)).toBe(last(leader));
  expect(world.eventsOf(leader, 'raft/snapshot-reported').at(-1)).toMatchObject({
    status: 'Finish',
  });
});

test('an isolated store does not campaign while it installs a snapshot', async () => {
  const { world, away } = await withLaggingStore();
  await world.restart(away);
  const installing = () => world.eventsOf(away, 'raftstore/snapshot-installing').length > 0;
  await world.until(installing, 10_000);
  await world.hold(away);
  world.lose = (_from, to) => to === away;
  await world.run(5000);
  expect(installed(world, away)).toBeUndefined();
  expect(world.eventsOf(away, 'raft/became-pre-candidate')).toEqual([]);
  await world.hold(away, false);
  await world.until(() => installed(world, away) !== undefined, 1000);
});

test('a snapshot is not acknowledged before it is installed', async () => {
  const { world, away } = await withLaggingStore();
  const answers: number[] = [];
  world.watch = (from, _to, message) => {
    if (from !== away || message.type !== 'raft' || installed(world, away) !== undefined) return;
    const { msgType, reject, index } = message.message;
    if (msgType === 'MsgAppendResponse' && reject !== true) answers.push(index);
  };
  await world.restart(away);
  await world.until(() => world.eventsOf(away, 'raftstore/snapshot-installing').length > 0, 10_000);
  const index = world.eventsOf(away, 'raftstore/snapshot-installing').at(-1)?.index ?? 0;
  await world.until(() => installed(world, away) !== undefined, 10_000);
  expect(answers.filter((each) => each >= index)).toEqual([]);
});

describe.each(['kv', 'raft', 'data'] as const)('store:N8 power lost in stage %s', async (stage) => {
  test.each([0, 3, 6])('%i ms into it', async (ms) => {
    const { world, leader, away } = await withLaggingStore();
    await world.restart(away);
    const reached = () =>
      world.eventsOf(away, 'raftstore/snapshot-installing').some((each) => each.stage === stage);
    await world.until(reached, 10_000);
    await world.run(ms);
    await world.kill(away);
    await world.run(300);
    await world.restart(away);
    const last = (store: NodeId) => world.eventsOf(store, 'raftstore/applied').at(-1)?.index;
    expect((await world.do(put('new', '2'))).status).toBe('ok');
    await world.until(() => last(away) === last(leader), 20_000);
    for (const [, found] of states(world)) expect(found.size).toBe(1);
    expect(world.eventsOf(away, 'raftstore/peer-started').at(-1)?.commit).toBeGreaterThan(5);
  });
});

describe('chunks', async () => {
  const isChunk = (message: NodeMessage, chunk: number): boolean =>
    message.type === 'snapshot-chunk' && message.chunk === chunk;
  const reports = (world: TestCluster, leader: NodeId) =>
    world.eventsOf(leader, 'raft/snapshot-reported').map(({ status }) => status);
  const streamFailures = (world: TestCluster, store: NodeId) =>
    world.eventsOf(store, 'raftstore/snapshot-broken').map(({ side, why }) => `${side}: ${why}`);
  const received = (world: TestCluster, store: NodeId) =>
    world.eventsOf(store, 'raftstore/snapshot-receiving');

  test('chunks arrive in order, and none exceeds the configured size', async () => {
    const { world, leader, away } = await withLaggingStore();
    const chunks: SnapshotChunk[] = [];
    world.watch = (_from, _to, message) => {
      if (message.type === 'snapshot-chunk') chunks.push(message);
      else if (message.type === 'raft') expect(message.message.snapshot).toBeUndefined();
    };
    await world.restart(away);
    await world.until(() => installed(world, away) !== undefined, 10_000);
    const [sending] = world.eventsOf(leader, 'raftstore/snapshot-sending');
    const chunkCount = sending?.chunks ?? 0;
    expect(chunkCount).toBeGreaterThan(3);
    expect(chunks.map(({ chunk }) => chunk)).toEqual(
      Array.from({ length: chunkCount + 1 }, (_, i) => i),
    );
    const lengths = chunks.map(({ data }) => data.length);
    expect(lengths[0]).toBe(0);
    expect(lengths.slice(1, -1).every((length) => length === 128)).toBe(true);
    expect(lengths.reduce((sum, length) => sum + length, 0)).toBe(sending?.bytes);
    expect(received(world, away).map(({ chunk }) => chunk)).toEqual(chunks.map((c) => c.chunk));
    await world.run(100);
    expect(reports(world, leader)).toEqual(['Finish']);
  });

  test.each([0, 1, 3])(
    'store:N5 chunk %i is lost twice: it fails twice, and is sent again',
    async (lost) => {
      const { world, leader, away } = await withLaggingStore();
      let times = 0;
      world.lose = (_from, _to, message) => isChunk(message, lost) && ++times <= 2;
      await world.restart(away);
      await world.until(() => installed(world, away) !== undefined, 20_000);
      await world.run(500);
      expect(reports(world, leader)).toEqual(['Failure', 'Failure', 'Finish']);
      expect(streamFailures(world, leader)).toEqual(Array(2).fill('sender: the connection broke'));
    },
  );

  test('a chunk that arrives out of order breaks the stream', async () => {
    const { world, leader, away } = await withLaggingStore();
    await world.restart(away);
    await world.until(() => received(world, away).at(-1)?.chunk === 1, 20_000);
    // Simulate a user holding back chunk 2.
    const stream = received(world, away).at(-1)?.stream ?? 0;
    const chunk = { type: 'snapshot-chunk', regionId: 1, stream, of: 9, bytes: 9 } as const;
    const late = { ...chunk, chunk: 3, head: null, data: 'x' };
    await world.inject(away, { type: 'message', now: world.now, from: leader, message: late });
    expect(streamFailures(world, away)).toEqual(['receiver: chunk 2 is missing']);
    await world.until(() => installed(world, away) !== undefined, 20_000);
    await world.run(500);
    expect(reports(world, leader)).toEqual(['Failure', 'Finish']);
  });

  test('duplicate chunks, and chunks of a finished stream, are ignored', async () => {
    const { world, leader, away } = await withLaggingStore();
    const chunks: SnapshotChunk[] = [];
    world.watch = (_from, _to, message) => {
      if (message.type === 'snapshot-chunk') chunks.push(message);
    };
    const resend = async (chunk: number) => {
      const message = chunks.find((each) => each.chunk === chunk) as SnapshotChunk;
      await world.inject(away, { type: 'message', now: world.now, from: leader, message });
    };
    await world.restart(away);
    await world.until(() => received(world, away).at(-1)?.chunk === 2, 20_000);
    for (const chunk of [0, 1, 2]) await resend(chunk);
    await world.until(() => installed(world, away) !== undefined, 10_000);
    await resend(2);
    await resend(0);
    await world.run(10_000);
    expect(reports(world, leader)).toEqual(['Finish']);
    for (const [, found] of states(world)) expect(found.size).toBe(1);
  });

  test.each(['receiver', 'sender'] as const)(
    'a snapshot is eventually installed if the %s loses power midway',
    async (who) => {
      const { world, leader, away } = await withLaggingStore();
      await world.restart(away);
      await world.until(() => received(world, away).at(-1)?.chunk === 2, 20_000);
      const dying = who === 'receiver' ? away : leader;
      await world.kill(dying);
      await world.run(who === 'receiver' ? 30 : 300);
      await world.restart(dying);
      await world.until(() => installed(world, away) !== undefined, 30_000);
      await world.run(4000);
      for (const [, found] of states(world)) expect(found.size).toBe(1);
      if (who === 'receiver') expect(reports(world, leader)).toEqual(['Failure', 'Finish']);
      else expect(streamFailures(world, away).length).toBeGreaterThan(0);
      expect((await world.do(put('new', '2'))).status).toBe('ok');
    },
  );

  test('store:N5 a lost snapshot response counts as a failure, but the follower still catches up', async () => {
    const { world, leader, away } = await withLaggingStore();
    world.lose = (_from, _to, message) => message.type === 'snapshot-answer';
    await world.restart(away);
    await world.until(() => streamFailures(world, leader).length > 0, 20_000);
    expect(streamFailures(world, leader)).toEqual(['sender: no answer arrived']);
    await world.run(1000);
    const last = (store: NodeId) => world.eventsOf(store, 'raftstore/applied').at(-1)?.index;
    expect((await world.do(put('new', '2'))).status).toBe('ok');
    await world.until(() => last(away) === last(leader), 5000);
  });

  test('a receiver rejects snapshots beyond its limit, and discards stalled ones', async () => {
    const { world, leader, away } = await withLaggingStore({
      settings: { 'server.concurrent-send-snap-limit': 1 },
    });
    await world.restart(away);
    await world.until(() => installed(world, away) !== undefined, 20_000);
    const head = (n: number): SnapshotChunk => {
      const message = newMessage('MsgSnapshot', 9);
      const peer = { id: 9, storeId: 1, role: 'Voter' } as const;
      const metadata = { index: 9, term: 9, confState: EMPTY_CONF_STATE };
      const raft = {
        type: 'raft',
        regionId: 50 + n,
        fromPeer: peer,
        toPeer: peer,
        regionEpoch: { confVer: 1, version: 1 },
        message: { ...message, snapshot: { data: '', metadata } },
      } as const;
      const firstChunk = {
        type: 'snapshot-chunk',
        regionId: 50 + n,
        chunk: 0,
        of: 2,
        bytes: 200,
      } as const;
      return { ...firstChunk, stream: 77 + n, head: raft, data: '' };
    };
    const answers: SnapshotAnswer[] = [];
    world.watch = (_from, _to, message) => {
      if (message.type === 'snapshot-answer') answers.push(message);
    };
    for (let n = 0; n < 6; n++)
      await world.inject(away, { type: 'message', now: world.now, from: leader, message: head(n) });
    expect(answers.map(({ why }) => why)).toEqual(Array(2).fill('too many snapshots are arriving'));
    // Partial snapshots that receive no more chunks are discarded.
    await world.run(5000);
    expect(streamFailures(world, away)).toEqual(
      Array(4).fill('receiver: the next chunk did not arrive in time'),
    );
  });
});

test('a snapshot transfer behaves the same after a save and restore at any moment', async () => {
  const { world, away } = await withLaggingStore();
  await world.restart(away);
  await world.until(() => installed(world, away) !== undefined, 10_000);
  await world.run(1000);
  expect(await world.isSameWhenSaved()).toBe(true);
});
