// Tests lease reads, ReadIndex and replica reads. (tikv/README.md#ids-in-test-names)
import { expect, test } from 'vitest';
import type { ClusterOptions, TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { ClientRequest, ReadPath } from '../client/request.ts';
import type { NodeId } from '../ids.ts';
import type { MessageType } from '../raft/message.ts';
import { boundOf } from '../raftstore/key-space.ts';
import type { NodeMessage } from './message.ts';
import { ledCluster, put } from '../../testing/harness/drivers/led-cluster.ts';

const get = (read?: ReadPath): ClientRequest => ({
  type: 'get',
  key: 'a',
  ...(read === undefined ? {} : { read }),
});
const LEASE: ReadPath = { type: 'lease' };
const ON_S3: ReadPath = { type: 'replica', store: 3 };
const isRaftMessage = (message: NodeMessage, msgType: MessageType): boolean =>
  message.type === 'raft' && message.message.msgType === msgType;

/** Starts a cluster in which S1 leads, the key `a` is written, and PD's balancing is off. */
const startCluster = (options?: ClusterOptions) => ledCluster({ clients: 2, ...options }, ['a']);

const refusals = (w: TestCluster, store: NodeId) =>
  w.eventsOf(store, 'raftstore/request-refused').map(({ error }) => error.type);
const readPaths = (w: TestCluster, store: NodeId) =>
  w.eventsOf(store, 'raftstore/read-served').map(({ path }) => path);

test('store:L4 after a failed leader transfer, a read restores the lease', async () => {
  const w = await startCluster({
    settings: { 'raftstore.check-leader-lease-interval': 3_600_000 },
  });
  w.lose = (_from, _to, message) => isRaftMessage(message, 'MsgTimeoutNow');
  await w.admin('s1', { type: 'transfer-leader', to: 2 });
  await w.run(200);
  // Raft accepts no proposals during a leader transfer.
  for (let n = 0; n < 2; n++) await w.do(get(LEASE));
  await w.run(1500);
  const before = w.eventsOf('s1', 'raftstore/entries-taken').length;
  await w.do(get(LEASE));
  await w.run(100);
  await w.do(get(LEASE));
  expect(readPaths(w, 's1')).toEqual(['read-index', 'read-index', 'read-index', 'local']);
  const taken = w.eventsOf('s1', 'raftstore/entries-taken').slice(before);
  expect(taken.map(({ entries }) => entries.map(({ content }) => content.type))).toEqual([
    ['empty'],
  ]);
});

test('store:L10 a replica far behind refuses a read, and the client asks the leader', async () => {
  const w = await startCluster({ settings: { 'raftstore.raft-log-gc-count-limit': 100_000 } });
  w.lose = (_from, to, message) => to === 's3' && isRaftMessage(message, 'MsgAppend');
  for (let i = 0; i < 20; i++) await w.do(put('a', String(i)));
  expect(await w.do(get(ON_S3))).toMatchObject({ result: { value: '19' } });
  expect(refusals(w, 's3')).toEqual(['ReadIndexNotReady']);
  expect(readPaths(w, 's1')).toEqual(['read-index']);
});

test('store:L10 if a replica does not answer, the client reports the timeout and asks the leader', async () => {
  const w = await startCluster();
  w.lose = (_from, to) => to === 's3';
  expect(await w.do(get(ON_S3))).toMatchObject({ result: { value: 'a' } });
  const errors = w.eventsOf('c1', 'client/backed-off').map(({ error }) => error);
  expect(errors.at(-1)).toEqual({ type: 'timed-out', node: 's3' });
});

test('store:L12 a replica that knows no leader returns NotLeader at once, and wakes the group', async () => {
  const w = await startCluster({ settings: { 'raftstore.hibernate-regions': true } });
  const asleep = (store: NodeId) =>
    w.eventsOf(store, 'raftstore/hibernated').length > w.eventsOf(store, 'raftstore/woken').length;
  await w.until(() => ['s1', 's2', 's3'].every(asleep), 20_000);
  await w.kill('s3');
  await w.restart('s3');
  await w.until(() => w.eventsOf('s3', 'raftstore/peer-started').length > 1);
  await w.run(20);
  await w.do(get(ON_S3));
  expect(refusals(w, 's3')).toEqual(['NotLeader']);
  await w.run(100);
  expect(asleep('s1')).toBe(false);
  await w.do(get(ON_S3));
  expect(readPaths(w, 's3')).toEqual(['replica']);
});

test('store:L1 a leader with a lease reads locally, and the lease expires unless it is renewed', async () => {
  const w = await startCluster({
    settings: { 'raftstore.check-leader-lease-interval': 3_600_000 },
  });
  await w.do(get(LEASE));
  await w.run(1500);
  await w.do(get(LEASE));
  await w.do(get(LEASE));
  await w.run(1500);
  await w.do(put('a'));
  await w.do(get(LEASE));
  expect(readPaths(w, 's1')).toEqual(['local', 'read-index', 'local', 'local']);
});

test('store:L2 an idle leader renews its lease by itself', async () => {
  const w = await startCluster();
  await w.run(5000);
  await w.do(get(LEASE));
  expect(readPaths(w, 's1')).toEqual(['local']);
});

test('store:L8 a replica waits for a new leader that has committed nothing yet', async () => {
  const w = await startCluster();
  await w.do(put('a', '2'));
  await w.run(300);
  w.lose = (_from, to, message) => to === 's2' && isRaftMessage(message, 'MsgAppendResponse');
  await w.admin('s1', { type: 'transfer-leader', to: 2 });
  await w.until(() => w.leader() === 's2');
  await w.run(50);
  const op = await w.request(get(ON_S3));
  await w.run(500);
  expect(w.outcome(op)).toBeNull();
  w.lose = () => false;
  await w.until(() => w.outcome(op) !== null, 2000);
  expect(w.outcome(op)).toMatchObject({ result: { value: '2' } });
  expect(readPaths(w, 's3')).toEqual(['replica']);
});

test('store:L9 a replica answers once it has applied what was acknowledged', async () => {
  const w = await startCluster();
  await w.run(500);
  await w.hold('s3');
  await w.do(put('a', '2'));
  const op = await w.request(get(ON_S3));
  await w.run(500);
  expect(w.outcome(op)).toBeNull();
  await w.hold('s3', false);
  await w.until(() => w.outcome(op) !== null, 1000);
  expect(w.outcome(op)).toMatchObject({ result: { value: '2' } });
  expect(readPaths(w, 's3')).toEqual(['replica']);
});

test('store:L6 reads before and after a write do not share a ReadIndex round', async () => {
  const w = await startCluster();
  w.lose = (_from, _to, message) => isRaftMessage(message, 'MsgHeartbeat');
  const first = await w.request(get({ type: 'read-index' }));
  await w.run(50);
  expect(await w.do(put('a', '2'), 'c2')).toMatchObject({ status: 'ok' });
  const second = await w.request(get({ type: 'read-index' }), 'c2');
  await w.run(50);
  w.lose = () => false;
  await w.until(() => [first, second].every((op) => w.outcome(op) !== null), 3000);
  expect(w.outcome(second)).toMatchObject({ result: { value: '2' } });
});

test('a leader answers its own read while it confirms the first read of a follower', async () => {
  // Disable lease renewal, so that the lease expires and each read is the first ReadIndex request at its peer.
  const w = await startCluster({
    settings: { 'raftstore.check-leader-lease-interval': 3_600_000 },
  });
  await w.run(1500);
  w.lose = (_from, _to, message) => isRaftMessage(message, 'MsgHeartbeat');
  const atFollower = await w.request(get(ON_S3));
  await w.run(100);
  const atLeader = await w.request(get({ type: 'read-index' }), 'c2');
  await w.run(100);
  w.lose = () => false;
  await w.run(400);
  for (const op of [atFollower, atLeader])
    expect(w.outcome(op)).toMatchObject({ result: { value: 'a' } });
  expect(w.eventsOf('s1', 'raft/read-index-confirmed')).toHaveLength(2);
});

test('store:L7 an old leader that is cut off during a transfer serves no stale value', async () => {
  const w = await startCluster();
  await w.admin('s1', { type: 'transfer-leader', to: 3 });
  const suspect = () =>
    w.eventsOf('s1', 'raftstore/lease-changed').some(({ state }) => state === 'suspect');
  await w.until(suspect, 1000);
  w.lose = (from, to) => to === 's1' && from !== 'c1';
  const op = await w.request(get(LEASE));
  await w.until(() => w.leader() === 's3', 1000);
  await w.run(200);
  expect(await w.do(put('a', '2'), 'c2')).toMatchObject({ status: 'ok' });
  const later = await w.request(get(LEASE));
  await w.run(500);
  expect(readPaths(w, 's1')).toEqual([]);
  w.lose = () => false;
  await w.until(() => [op, later].every((each) => w.outcome(each) !== null), 10_000);
  expect(w.outcome(later)).toMatchObject({ result: { value: '2' } });
});

test('store:L11 a leader that has not applied a split serves no read for the part that was split off', async () => {
  const w = await startCluster();
  await w.do(put('z'));
  const applied = w.eventsOf('s1', 'raftstore/applied').length;
  const keys = [boundOf('raw', 'm')];
  await w.admin('s1', { type: 'split', policy: 'usekey', keys });
  await w.until(() => w.eventsOf('s1', 'raftstore/applied').length > applied);
  await w.hold('s1');
  await w.until(() => w.eventsOf(null, 'raft/became-leader').some(({ region }) => region !== 1));
  await w.run(300);
  expect(await w.do(put('a', '2'), 'c2')).toMatchObject({ status: 'ok' });
  for (const read of [LEASE, { type: 'read-index' } as const]) {
    const op = await w.request(get(read));
    await w.until(() => w.outcome(op) !== null, 30_000);
    const outcome = w.outcome(op);
    if (outcome?.status === 'ok') expect(outcome).toMatchObject({ result: { value: '2' } });
  }
  expect(readPaths(w, 's1')).toEqual([]);
});

test('store:T7 a read that is waiting at a replica gets RegionNotFound when the replica is removed', async () => {
  const w = await startCluster();
  w.lose = (_from, to, message) => to === 's3' && isRaftMessage(message, 'MsgReadIndexResp');
  const op = await w.request(get(ON_S3));
  await w.run(100);
  const changes = [{ do: 'remove-peer', store: 3 }] as const;
  await w.admin('s1', { type: 'change-peer', changes });
  await w.until(() => w.outcome(op) !== null, 1500);
  expect(refusals(w, 's3')).toEqual(['RegionNotFound']);
  expect(w.outcome(op)).toMatchObject({ result: { value: 'a' } });
});
