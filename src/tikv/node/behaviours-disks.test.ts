// Tests slow, stuck and full disks. (tikv/README.md#ids-in-test-names)
import { describe, expect, test } from 'vitest';
import type { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { NodeId } from '../ids.ts';
import { boundOf } from '../raftstore/key-space.ts';
import { ledCluster, put } from '../../testing/harness/drivers/led-cluster.ts';

const splitAt = (key: string) =>
  ({ type: 'split', policy: 'usekey', keys: [boundOf('raw', key)] }) as const;

const FULL = { type: 'full' } as const;
const ALMOST_FULL = { type: 'almost-full' } as const;
const splits = (w: TestCluster) => w.eventsOf('s1', 'raftstore/region-split').length;
const refusals = (w: TestCluster, store: NodeId) =>
  w.eventsOf(store, 'raftstore/request-refused').flatMap(({ error }) => error);

describe('the leader’s disk', () => {
  test('store:R3 is stuck: an entry that the followers have persisted is still applied and answered', async () => {
    const world = await ledCluster();
    await world.do(put('a', '1'));
    await world.run(500);
    await world.hold('s1');
    expect(await world.do(put('a', '2'))).toMatchObject({ status: 'ok' });
    expect(await world.do({ type: 'get', key: 'a' })).toMatchObject({ result: { value: '2' } });
  });

  test('store:R3 loses power with more entries applied than logged: the store still recovers', async () => {
    const world = await ledCluster();
    await world.fault('s1', { type: 'slow', by: 3_000_000 });
    for (const value of ['1', '2', '3'])
      expect(await world.do(put('a', value))).toMatchObject({ status: 'ok' });
    await world.run(1000);
    await world.kill('s1');
    await world.fault('s1', { type: 'none' });
    expect(await world.do(put('b'))).toMatchObject({ status: 'ok' });
    await world.restart('s1');
    await world.run(2000);
    const started = world.eventsOf('s1', 'raftstore/peer-started').at(-1);
    expect(started?.applied).toBeGreaterThan(started?.lastIndex ?? 0);
    // S1 must end up with the same applied state as the leader, without reapplying the entries that its log lacked.
    const last = (store: NodeId) => world.eventsOf(store, 'raftstore/applied').at(-1);
    expect(last('s1')).toEqual(last(world.leader() as NodeId));
    await world.lead('s1');
    expect(await world.do({ type: 'get', key: 'a' })).toMatchObject({ result: { value: '3' } });
  });

  test('store:P10 is stuck while writing a split: no new election takes place', async () => {
    const world = await ledCluster();
    for (const key of ['a', 'z']) await world.do(put(key));
    const elected = () =>
      world.eventsOf(null, 'raft/became-leader').filter(({ region }) => region === 1).length;
    const applied = () => world.eventsOf('s1', 'raftstore/applied').length;
    const before = elected();
    const appliedBefore = applied();
    await world.admin('s1', splitAt('m'));
    await world.until(() => applied() > appliedBefore);
    await world.hold('s1');
    await world.run(2500);
    expect(elected()).toBe(before);
  });
});

describe('full disks', () => {
  test('store:R5 a full leader rejects writes and transfers leadership, but allows membership changes', async () => {
    const w = await ledCluster({ stores: 4, settings: { 'replication.max-replicas': 3 } });
    await w.do(put('a'));
    await w.fault('s1', FULL);
    await w.admin('s1', splitAt('m'));
    await w.run(500);
    expect(splits(w)).toBe(0);
    expect(w.eventsOf('s1', 'raftstore/admin-refused').at(-1)?.reason).toContain('S1 is full');
    await w.until(() => w.leader() !== 's1');
    await w.fault('s1', { type: 'none' });
    await w.lead('s1');
    await w.fault('s1', FULL);
    expect(await w.do(put('a', '2'))).toMatchObject({ status: 'ok' });
    expect(refusals(w, 's1')[0]).toEqual({ type: 'DiskFull', storeIds: [1] });
    await w.fault('s1', { type: 'none' });
    await w.lead('s1');
    await w.fault('s1', FULL);
    for (const change of ['add-learner', 'remove-peer'] as const) {
      await w.admin('s1', { type: 'change-peer', changes: [{ do: change, store: 4 }] });
      await w.run(2000);
    }
    const members = w.eventsOf('s1', 'raftstore/region-changed').map(({ to }) => to.peers.length);
    expect(members).toEqual([4, 3]);
  });

  test('store:R5 an almost full leader can still split, and a transaction still commits', async () => {
    const w = await ledCluster();
    await w.do({ type: 'begin', name: 'T' });
    await w.do({ type: 'txn-put', key: 't', value: '1' });
    await w.fault('s1', ALMOST_FULL);
    expect(await w.do(put('a'))).toMatchObject({ status: 'ok' });
    expect(refusals(w, 's1')).toEqual([]);
    await w.admin('s1', splitAt('m'));
    await w.run(500);
    expect(splits(w)).toBe(1);
    expect(await w.do({ type: 'commit', name: null })).toMatchObject({ status: 'ok' });
    expect(refusals(w, 's1')).toContainEqual({ type: 'DiskFull', storeIds: [1] });
  });

  test('store:R6 a full follower accepts neither leadership nor entries, but still votes', async () => {
    const w = await ledCluster();
    for (const fault of [ALMOST_FULL, FULL]) {
      await w.fault('s2', fault);
      await w.run(300);
      await w.admin('s1', { type: 'transfer-leader', to: 2 });
      await w.run(500);
      expect(w.leader()).toBe('s1');
      const reason = w.eventsOf('s2', 'raftstore/admin-refused').at(-1)?.reason;
      expect(reason).toContain('its own disk has no room');
      const taken = w.eventsOf('s2', 'raftstore/entries-taken').length;
      expect(await w.do(put('a'))).toMatchObject({ status: 'ok' });
      await w.run(300);
      expect(w.eventsOf('s2', 'raftstore/entries-taken')).toHaveLength(taken);
      await w.fault('s2', { type: 'none' });
      await w.run(500);
      expect(w.eventsOf('s2', 'raftstore/entries-taken').length).toBeGreaterThan(taken);
    }
    await w.fault('s2', FULL);
    w.lose = (from, _to, message) =>
      from === 's1' &&
      message.type === 'raft' &&
      message.message.msgType === 'MsgRequestVoteResponse';
    await w.admin('s1', { type: 'transfer-leader', to: 3 });
    await w.until(() => w.leader() === 's3');
  });

  test('store:R7 with two full followers, a leader rejects writes but allows membership changes', async () => {
    const w = await ledCluster({ stores: 4, settings: { 'replication.max-replicas': 3 } });
    for (const store of ['s2', 's3']) await w.fault(store, FULL);
    await w.run(500);
    const op = await w.request(put('a'));
    await w.run(300);
    expect(w.outcome(op)).toBeNull();
    expect(refusals(w, 's1')[0]).toEqual({ type: 'DiskFull', storeIds: [2, 3] });
    await w.admin('s1', { type: 'change-peer', changes: [{ do: 'add-learner', store: 4 }] });
    await w.until(() => w.eventsOf('s1', 'raftstore/region-changed').length > 0, 3000);
  });
});
