// Tests splitting a Region on command, by size and by key count. Every store must create the same Regions, and clients
// must find them.
import { expect, test } from 'vitest';
import { QUIET_PD } from '../../storm/run/quiet-pd.ts';
import { TestCluster, type ClusterOptions } from '../../testing/harness/drivers/test-cluster.ts';
import type { ClientRequest } from '../client/request.ts';
import type { NodeId } from '../ids.ts';
import type { PdOrder } from '../pd/message.ts';
import { EMPTY_CONF_STATE, newMessage, type Message } from '../raft/message.ts';
import { boundOf } from '../raftstore/key-space.ts';
import type { Peer, Region } from '../raftstore/region.ts';
import { encodeSnapshotData } from '../raftstore/snapshot-data.ts';

const put = (key: string, value: string): ClientRequest => ({ type: 'put', key, value });
const get = (key: string): ClientRequest => ({ type: 'get', key });

async function startCluster(options: ClusterOptions = {}): Promise<TestCluster> {
  const cluster = await TestCluster.start(options);
  await cluster.untilLeader();
  await cluster.run(500);
  return cluster;
}

async function split(w: TestCluster, ...keys: string[]): Promise<void> {
  const policy = keys.length === 0 ? 'scan' : 'usekey';
  const bounds = keys.map((key) => boundOf('raw', key));
  await w.admin(w.leader() as NodeId, { type: 'split', policy, keys: bounds });
}

const parts = (w: TestCluster, store: NodeId) =>
  w.eventsOf(store, 'raftstore/region-split').at(-1)?.regions;
const lastRefusal = (w: TestCluster) => w.eventsOf(null, 'raftstore/admin-refused').at(-1)?.reason;
const STORES = ['s1', 's2', 's3'] as const;

test('store:S2 the right part keeps the id, all parts have one new version, every store agrees', async () => {
  const w = await startCluster();
  for (const key of ['a', 'k', 'z']) expect((await w.do(put(key, key))).status).toBe('ok');
  await split(w, 'k', 'p');
  await w.until(() => STORES.every((store) => parts(w, store) !== undefined), 5000);
  const [left, middle, right] = parts(w, 's1') ?? [];
  expect(left).toMatchObject({ startKey: '', endKey: boundOf('raw', 'k') });
  expect(middle).toMatchObject({ startKey: boundOf('raw', 'k'), endKey: boundOf('raw', 'p') });
  expect(right).toMatchObject({ id: 1, startKey: boundOf('raw', 'p'), endKey: '' });
  for (const part of [left, middle, right]) expect(part?.epoch).toEqual({ confVer: 1, version: 3 });
  expect(left?.peers.map(({ storeId }) => storeId)).toEqual([1, 2, 3]);
  expect(
    new Set([left, middle, right].flatMap((part) => part?.peers.map(({ id }) => id))).size,
  ).toBe(9);
  for (const store of STORES) expect(parts(w, store)).toEqual([left, middle, right]);
});

test('store:S10 the new Regions are led by the store that led the old one, at once, and hold its data', async () => {
  const w = await startCluster();
  for (const key of ['a', 'k', 'z']) await w.do(put(key, key));
  const leader = w.leader() as NodeId;
  await split(w, 'k');
  await w.until(() => parts(w, leader) !== undefined, 5000);
  const id = parts(w, leader)?.[0]?.id as number;
  const leads = () => w.eventsOf(leader, 'raft/became-leader').find(({ region }) => region === id);
  await w.until(() => leads() !== undefined, 300);
  expect(leads()?.term).toBe(6);
  for (const key of ['a', 'k', 'z'])
    expect(await w.do(get(key))).toMatchObject({ status: 'ok', result: { value: key } });
  expect((await w.do(put('a', '2'))).status).toBe('ok');
  expect((await w.do(put('z', '3'))).status).toBe('ok');
  expect(await w.do(get('a'))).toMatchObject({ result: { value: '2' } });
});

test('store:S6 a client with the old Region gets an error that lists all the new Regions', async () => {
  const w = await startCluster();
  await w.do(put('a', '1'));
  await split(w, 'k', 'p');
  await w.run(1000);
  await w.do(get('a'));
  const error = w
    .eventsOf(null, 'raftstore/request-refused')
    .map((event) => event.error)
    .find(({ type }) => type === 'EpochNotMatch');
  expect(error).toMatchObject({ type: 'EpochNotMatch' });
  const regions = error?.type === 'EpochNotMatch' ? error.currentRegions : [];
  expect(regions.map(({ endKey }) => endKey)).toEqual([
    '',
    boundOf('raw', 'p'),
    boundOf('raw', 'k'),
  ]);
});

test('store:S7 a write that follows a split waits for it, and succeeds without applying a rejected entry', async () => {
  const w = await startCluster();
  await w.do(put('a', '1'));
  const leader = w.leader() as NodeId;
  await split(w, 'k');
  await w.until(() => w.eventsOf(leader, 'raftstore/admin-proposed').length > 0, 1000);
  const op = await w.request(put('a', '2'));
  await w.until(() => w.outcome(op) !== null, 5000);
  expect(w.outcome(op)?.status).toBe('ok');
  const applied = w.eventsOf(leader, 'raftstore/applied').filter((event) => event.refused);
  expect(applied).toEqual([]);
  expect(await w.do(get('a'))).toMatchObject({ result: { value: '2' } });
});

test('invalid splits are rejected with a reason', async () => {
  const w = await startCluster();
  await split(w);
  expect(lastRefusal(w)).toContain('holds no data');
  await w.do(put('a', '1'));
  await w.admin(w.leader() as NodeId, { type: 'split', policy: 'usekey', keys: [''] });
  expect(lastRefusal(w)).toContain('inside the Region');
  const follower = STORES.find((store) => store !== w.leader()) as NodeId;
  await w.admin(follower, { type: 'split', policy: 'scan', keys: [] });
  expect(lastRefusal(w)).toContain('not the leader');
});

test('a Region splits automatically when it has too many keys', async () => {
  const w = await startCluster({
    settings: { 'coprocessor.region-split-keys': 4, 'coprocessor.region-max-keys': 6 },
  });
  const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
  for (const key of keys) expect((await w.do(put(key, key))).status).toBe('ok');
  await w.until(() => STORES.every((store) => parts(w, store) !== undefined), 10_000);
  expect(w.eventsOf(null, 'raftstore/split-asked')[0]?.why).toBe('keys');
  expect(parts(w, 's1')?.[0]?.endKey).toBe(boundOf('raw', 'e'));
  for (const key of keys) expect(await w.do(get(key))).toMatchObject({ result: { value: key } });
});

test('a split that was applied but not persisted is redone from the log after a power loss', async () => {
  const w = await startCluster();
  for (const key of ['a', 'k', 'z']) await w.do(put(key, key));
  const leader = w.leader() as NodeId;
  const other = STORES.find((store) => store !== leader) as NodeId;
  await split(w, 'k');
  const applied = () => w.eventsOf(other, 'raftstore/applied').at(-1)?.index;
  const before = applied();
  await w.until(() => applied() !== before, 5000);
  expect(parts(w, other)).toBeUndefined();
  await w.kill(other);
  await w.restart(other);
  await w.until(() => parts(w, other) !== undefined, 10_000);
  expect(parts(w, other)).toEqual(parts(w, leader));
  await w.run(2000);
  expect(w.disk(other).region_state).toHaveLength(2);
});

test('store:S14 a store that missed the split creates the new Regions once it has caught up', async () => {
  const w = await startCluster();
  for (const key of ['a', 'k', 'z']) await w.do(put(key, key));
  const away = STORES.find((store) => store !== w.leader()) as NodeId;
  await w.kill(away);
  await split(w, 'k');
  await w.run(3000);
  await w.do(put('a', '2'));
  await w.restart(away);
  await w.until(() => parts(w, away) !== undefined, 20_000);
  const id = parts(w, away)?.[0]?.id;
  await w.until(
    () => w.eventsOf(away, 'raftstore/applied').some(({ region }) => region === id),
    20_000,
  );
});

test('a split behaves the same after a save and restore at any moment', async () => {
  const w = await startCluster();
  for (const key of ['a', 'k', 'z']) await w.do(put(key, key));
  await split(w, 'k');
  await w.run(700);
  await w.do(put('a', '2'));
  await w.run(1500);
  expect(parts(w, 's1')).toHaveLength(2);
  expect(await w.isSameWhenSaved()).toBe(true);
});

test('an order from PD is obeyed only if its peer, Region and epoch match', async () => {
  const w = await startCluster();
  for (const key of ['a', 'k', 'z']) await w.do(put(key, key));
  const leader = w.leader() as NodeId;
  const [region] = w.eventsOf(leader, 'raftstore/peer-started').map((event) => event.region);
  const order = (changes: Partial<PdOrder>) =>
    w.inject(leader, {
      type: 'message',
      now: w.now,
      from: 'pd1',
      message: {
        type: 'pd-order',
        regionId: 1,
        regionEpoch: region?.epoch ?? { confVer: 1, version: 1 },
        targetPeer: region?.peers.find(({ storeId }) => `s${storeId}` === leader) as Peer,
        order: { type: 'SplitRegion', policy: 'scan', keys: [] },
        ...changes,
      },
    });
  const last = () => w.eventsOf(leader, 'raftstore/order-received').at(-1)?.refused;
  await order({ targetPeer: { id: 999, storeId: 1, role: 'Voter' } });
  expect(last()).toContain('another peer');
  await order({ regionId: 77 });
  expect(last()).toContain('no replica');
  await order({ regionEpoch: { confVer: 1, version: 0 } });
  expect(last()).toContain('has changed');
  await order({});
  expect(last()).toBeNull();
  await w.until(() => parts(w, leader) !== undefined, 5000);
});

/**
 * Splits the Region while a fourth replica is being added on s4. The new Region requests a vote there, which creates an
 * uninitialized peer. Returns that Region, and a function that sends the peer a message from its leader.
 */
async function splitDuringSnapshot(w: TestCluster) {
  for (const key of ['a', 'k', 'z']) await w.do(put(key, key));
  const leader = w.leader() as NodeId;
  await w.admin(leader, { type: 'change-peer', changes: [{ do: 'add-peer', store: 4 }] });
  await w.until(() => w.eventsOf(leader, 'raftstore/snapshot-sending').length > 0, 5000);
  await split(w, 'k');
  await w.until(() => parts(w, leader) !== undefined, 5000);
  const left = parts(w, leader)?.[0] as Region;
  const createdRegions = () =>
    w.eventsOf('s4', 'raftstore/peer-created').map(({ region }) => region);
  await w.until(() => createdRegions().includes(left.id), 5000);
  const sendToS4 = (region: Region, term: number, fields: Partial<Message>) => {
    const peerOn = (store: NodeId) =>
      region.peers.find(({ storeId }) => `s${storeId}` === store) as Peer;
    const fromPeer = peerOn(leader);
    const toPeer = peerOn('s4');
    const heartbeat = { ...newMessage('MsgHeartbeat', toPeer.id), from: fromPeer.id, term };
    const envelope = { type: 'raft', regionId: region.id, regionEpoch: region.epoch } as const;
    const message = { ...envelope, fromPeer, toPeer, message: { ...heartbeat, ...fields } };
    return w.inject('s4', { type: 'message', now: w.now, from: leader, message });
  };
  return { left, sendToS4 };
}

const SLOW_SNAPSHOTS = {
  ...QUIET_PD,
  'replication.max-replicas': 3,
  'server.snap-io-max-bytes-per-sec': 300,
};

test('store:S17 a new peer does not reveal a term that the uninitialized peer before it has not persisted', async () => {
  const w = await startCluster({ stores: 4, settings: SLOW_SNAPSHOTS });
  const { left, sendToS4 } = await splitDuringSnapshot(w);
  await w.until(() => w.eventsOf('s4', 'raftstore/applied').length > 0, 5000);
  expect(parts(w, 's4')).toBeUndefined();
  const early: string[] = [];
  w.watch = (from, _to, message) => {
    if (from !== 's4' || message.type !== 'raft' || message.message.term !== 99) return;
    const kept = (w.disk('s4').raft_state ?? []).find(([region]) => region === left.id)?.[1];
    if (!JSON.stringify(kept ?? {}).includes('"term":99')) early.push(message.message.msgType);
  };
  await w.run(3);
  await sendToS4(left, 99, {});
  await w.until(() => parts(w, 's4') !== undefined, 10);
  await sendToS4(left, 99, {});
  await w.run(20);
  expect(early).toEqual([]);
});

test('a snapshot that is waiting for the disk blocks overlapping snapshots', async () => {
  const w = await startCluster({ stores: 4, settings: SLOW_SNAPSHOTS });
  const { left, sendToS4 } = await splitDuringSnapshot(w);
  const parent = w.eventsOf(null, 'raftstore/region-changed').at(-1)?.to as Region;
  const snapshotOf = (region: Region): Partial<Message> => {
    const data = encodeSnapshotData({ region, pairs: [] });
    const voters = region.peers.map(({ id }) => id);
    const metadata = { index: 9, term: 6, confState: { ...EMPTY_CONF_STATE, voters } };
    return { msgType: 'MsgSnapshot', snapshot: { data, metadata } };
  };
  await w.hold('s4');
  await sendToS4(left, 99, {});
  await sendToS4(left, 99, snapshotOf(left));
  await sendToS4(parent, 6, snapshotOf(parent));
  expect(w.eventsOf('s4', 'raft/snapshot-restored').map(({ region }) => region)).toEqual([left.id]);
  expect(w.eventsOf('s4', 'raftstore/snapshot-refused')).toMatchObject([{ region: 1 }]);
});
