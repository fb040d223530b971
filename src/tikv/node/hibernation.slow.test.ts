// Tests that idle Regions hibernate, and wake on any activity.
// @ci
import { expect, test } from 'vitest';
import { QUIET_PD } from '../../storm/run/quiet-pd.ts';
import { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { ClientRequest } from '../client/request.ts';
import type { NodeId } from '../ids.ts';
import { boundOf } from '../raftstore/key-space.ts';

const put = (key: string, value: string): ClientRequest => ({ type: 'put', key, value });
const STORES = ['s1', 's2', 's3'] as const;
const asleep = (w: TestCluster, store: NodeId) =>
  w.eventsOf(store, 'raftstore/hibernated').length > w.eventsOf(store, 'raftstore/woken').length;

async function hibernatingCluster() {
  const settings = { ...QUIET_PD, 'raftstore.hibernate-regions': true };
  const w = await TestCluster.start({ settings });
  const leader = await w.untilLeader();
  await w.until(() => STORES.every((store) => asleep(w, store)), 20_000);
  return { w, leader };
}

const raftMessages = async (w: TestCluster, ms: number): Promise<string[]> => {
  const seen: string[] = [];
  w.watch = (_from, _to, message) => {
    if (message.type === 'raft') seen.push(message.extra ?? message.message.msgType);
  };
  await w.run(ms);
  w.watch = () => undefined;
  return seen;
};

test('store:H1 a hibernating Region holds no election, and its leader sends only occasional heartbeats', async () => {
  const { w } = await hibernatingCluster();
  const elections = w.eventsOf(null, 'raft/became-pre-candidate').length;
  const seen = await raftMessages(w, 8000);
  expect(new Set(seen)).toEqual(new Set(['MsgHeartbeat', 'MsgHeartbeatResponse']));
  expect(seen.length).toBeLessThan(24);
  expect(STORES.every((store) => asleep(w, store))).toBe(true);
  expect(w.eventsOf(null, 'raft/became-pre-candidate').length).toBe(elections);
});

test('Regions do not hibernate unless the setting is on', async () => {
  const w = await TestCluster.start();
  await w.untilLeader();
  await w.run(5000);
  expect(w.eventsOf(null, 'raftstore/hibernated')).toEqual([]);
});

test('a write wakes every peer, and they hibernate again afterward', async () => {
  const { w } = await hibernatingCluster();
  expect((await w.do(put('a', '1'))).status).toBe('ok');
  expect(STORES.some((store) => asleep(w, store))).toBe(false);
  await w.until(() => STORES.every((store) => asleep(w, store)), 20_000);
  expect(await w.do({ type: 'get', key: 'a' })).toMatchObject({ result: { value: '1' } });
});

test('store:H5 followers detect a leader that dies while hibernating', async () => {
  const { w, leader } = await hibernatingCluster();
  await w.kill(leader);
  await w.until(() => w.leader() !== null && w.leader() !== leader, 20_000);
  expect(w.eventsOf(null, 'raftstore/woken').map(({ why }) => why)).toContain('doubt');
  expect((await w.do(put('a', '1'))).status).toBe('ok');
});

test('store:H3 an unreachable peer keeps the others awake until it counts as down', async () => {
  const settings = { ...QUIET_PD, 'raftstore.hibernate-regions': true };
  const w = await TestCluster.start({ settings });
  const leader = await w.untilLeader();
  const [away, other] = STORES.filter((store) => store !== leader) as [NodeId, NodeId];
  await w.kill(away);
  await w.do(put('a', '1'));
  await w.run(5000);
  expect(w.eventsOf(leader, 'raftstore/hibernated')).toEqual([]);
  await w.run(5000);
  expect([leader, other].every((store) => asleep(w, store))).toBe(true);
  await w.run(10_000);
  expect([leader, other].every((store) => asleep(w, store))).toBe(true);
  await w.restart(away);
  const last = (store: NodeId) => w.eventsOf(store, 'raftstore/applied').at(-1)?.index;
  await w.until(() => last(away) === last(leader), 5000);
});

test('store:H4 a Region does not hibernate unless a majority is up to date', async () => {
  const settings = { ...QUIET_PD, 'raftstore.hibernate-regions': true };
  const w = await TestCluster.start({ settings: { ...settings, 'raftstore.check-quorum': false } });
  const leader = await w.untilLeader();
  await w.run(500);
  await w.kill(...STORES.filter((store) => store !== leader));
  await w.request(put('a', '1'));
  await w.run(15_000);
  expect(w.eventsOf(leader, 'raftstore/hibernated')).toEqual([]);
});

test('hibernation behaves the same after a save and restore at any moment', async () => {
  const { w } = await hibernatingCluster();
  await w.do(put('a', '1'));
  await w.run(6000);
  expect(await w.isSameWhenSaved()).toBe(true);
});

test('store:H2 a Region does not hibernate while a write is pending', async () => {
  const { w, leader } = await hibernatingCluster();
  w.lose = (from) => from === leader;
  await w.request(put('a', '1'), 'c1');
  await w.until(() => !asleep(w, leader), 3000);
  await w.run(700);
  expect(asleep(w, leader)).toBe(false);
  w.lose = () => false;
  await w.until(() => STORES.every((store) => asleep(w, store)), 20_000);
  expect(await w.do({ type: 'get', key: 'a' })).toMatchObject({ result: { value: '1' } });
});

test('store:H6 a follower that restarts wakes the others without causing an election', async () => {
  const { w, leader } = await hibernatingCluster();
  const follower = STORES.find((store) => store !== leader) as NodeId;
  const elected = w.eventsOf(null, 'raft/became-leader').length;
  await w.kill(follower);
  await w.restart(follower);
  await w.until(() => !asleep(w, leader), 5000);
  await w.until(() => STORES.every((store) => asleep(w, store)), 20_000);
  expect(w.eventsOf(null, 'raft/became-leader')).toHaveLength(elected);
});

test('store:H7 a learner that missed a split gets both Regions from hibernating leaders', async () => {
  const settings = {
    ...QUIET_PD,
    'raftstore.hibernate-regions': true,
    'replication.max-replicas': 3,
  };
  const w = await TestCluster.start({ stores: 4, settings });
  await w.lead('s1');
  for (const key of ['a', 'z']) await w.do(put(key, key));
  await w.admin('s1', { type: 'change-peer', changes: [{ do: 'add-learner', store: 4 }] });
  await w.run(2000);
  w.lose = (from, to) => from === 's4' || to === 's4';
  await w.admin('s1', { type: 'split', policy: 'usekey', keys: [boundOf('raw', 'm')] });
  await w.run(1000);
  for (let n = 0; n < 30; n++) for (const key of ['a', 'z']) await w.do(put(key, `${n}`));
  await w.run(12_000);
  expect(asleep(w, 's1')).toBe(true);
  w.lose = () => false;
  const dataOnS4 = () => JSON.stringify(w.disk('s4').cf_default ?? []);
  await w.until(() => dataOnS4() === JSON.stringify(w.disk('s1').cf_default), 30_000);
});
