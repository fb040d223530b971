// Tests membership changes. (tikv/README.md#ids-in-test-names)
import { describe, expect, test } from 'vitest';
import type { ClusterOptions, TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { NodeId } from '../ids.ts';
import { newMessage, type Message, type MessageType } from '../raft/message.ts';
import type { RequestedChange } from '../raftstore/admin-command.ts';
import { ledCluster, put } from '../../testing/harness/drivers/led-cluster.ts';

/** Starts four stores with a Region on S1 to S3, led by S1, and with PD's balancing off. */
const startCluster = ({ settings, ...options }: ClusterOptions = {}) =>
  ledCluster({ stores: 4, ...options, settings: { 'replication.max-replicas': 3, ...settings } });

/** Requests a change, and returns why it was refused, or null on success. */
async function change(w: TestCluster, ...changes: RequestedChange[]): Promise<string | null> {
  const refused = () => w.eventsOf('s1', 'raftstore/admin-refused');
  const before = refused().length;
  await w.admin('s1', { type: 'change-peer', changes });
  await w.run(500);
  return refused().length > before ? (refused().at(-1)?.reason ?? null) : null;
}

describe('store:P9 no change leaves a Region without a majority', () => {
  test('while one voter is down, it can be removed but a healthy voter cannot', async () => {
    const w = await startCluster();
    await w.kill('s3');
    await w.run(5000);
    const refused = await change(w, { do: 'remove-peer', store: 2 });
    expect(refused).toContain('S3 does not answer');
    expect(refused).toContain('raftstore/change-keeps-quorum');
    expect(await change(w, { do: 'demote', store: 2 })).toContain('S3 does not answer');
    expect((await w.do(put('a'))).status).toBe('ok');
    expect(await change(w, { do: 'remove-peer', store: 3 })).toBeNull();
    expect((await w.do(put('a'))).status).toBe('ok');
    expect(await change(w, { do: 'remove-peer', store: 2 })).toBeNull();
  });

  test('a change is rejected if too few of the resulting voters would have the log', async () => {
    const w = await startCluster();
    await w.do(put('a'));
    await w.run(500);
    // Compact the log while S3 is down. Only two of three stores are then up to date, and a new voter would need a
    // snapshot.
    await w.kill('s3');
    for (let n = 0; n < 30; n++) await w.do(put('a', `${n}`));
    await w.run(1500);
    expect(w.eventsOf('s1', 'raftstore/log-compacted').length).toBeGreaterThan(0);
    expect(await change(w, { do: 'add-peer', store: 4 })).toContain('raftstore/change-keeps-log');
    expect(await change(w, { do: 'remove-peer', store: 2 })).toContain('rule raftstore/change');
    expect(await change(w, { do: 'remove-peer', store: 3 })).toBeNull();
  });
});

const members = (w: TestCluster) =>
  w
    .eventsOf(w.leader(), 'raftstore/region-changed')
    .at(-1)
    ?.to.peers.map(({ storeId, role }) => `s${storeId} ${role}`)
    .toSorted();

test('store:P5 a joint configuration can be left while the new voter and one old voter are cut off', async () => {
  const w = await startCluster();
  expect(await change(w, { do: 'add-learner', store: 4 })).toBeNull();
  await w.run(1500);
  const swap = await change(w, { do: 'promote', store: 4 }, { do: 'demote', store: 3 });
  expect(swap).toBeNull();
  w.lose = (from, to) => [from, to].some((node) => node === 's3' || node === 's4');
  expect((await w.do(put('a'))).status).toBe('ok');
  expect(await change(w)).toBeNull();
  expect(members(w)).toEqual(['s1 Voter', 's2 Voter', 's3 Learner', 's4 Voter']);
});

test('store:P6 a leader that is being demoted keeps leading, and must transfer before leaving the joint state', async () => {
  const w = await startCluster();
  await change(w, { do: 'add-learner', store: 4 });
  await w.run(1500);
  expect(await change(w, { do: 'promote', store: 4 }, { do: 'demote', store: 1 })).toBeNull();
  expect(members(w)).toContain('s1 DemotingVoter');
  expect((await w.do(put('a'))).status).toBe('ok');
  expect(await change(w)).toContain('transfer its leadership first');
  await w.admin('s1', { type: 'transfer-leader', to: 4 });
  await w.until(() => w.leader() === 's4');
  await w.run(500);
  await w.admin('s4', { type: 'change-peer', changes: [] });
  await w.until(() => members(w)?.includes('s1 Learner') === true);
});

test('store:P8 a joint configuration outlives its leader, and can be left', async () => {
  const w = await startCluster();
  await change(w, { do: 'add-learner', store: 4 });
  await w.run(1500);
  await change(w, { do: 'promote', store: 4 }, { do: 'demote', store: 3 });
  await w.kill('s1');
  await w.until(() => w.leader() !== null && w.leader() !== 's1');
  await w.run(500);
  expect((await w.do(put('a'))).status).toBe('ok');
  await w.admin(w.leader() as NodeId, { type: 'change-peer', changes: [] });
  await w.until(() => members(w)?.includes('s3 Learner') === true);
});

test('store:P11 a learner that was promoted while down becomes a voter through its snapshot, and can lead', async () => {
  const w = await startCluster();
  await change(w, { do: 'add-learner', store: 4 });
  await w.run(1500);
  await w.kill('s4');
  expect(await change(w, { do: 'promote', store: 4 })).toBeNull();
  for (let n = 0; n < 30; n++) await w.do(put('a', `${n}`));
  await w.run(1500);
  await w.restart('s4');
  await w.until(() => w.eventsOf('s4', 'raftstore/snapshot-installed').length === 2, 10_000);
  await w.run(1500);
  await w.admin('s1', { type: 'transfer-leader', to: 4 });
  await w.until(() => w.leader() === 's4');
});

test('store:P16 a peer that never got its snapshot leaves nothing on its disk', async () => {
  const w = await startCluster();
  w.lose = (_from, to, message) => to === 's4' && message.type === 'snapshot-chunk';
  await change(w, { do: 'add-learner', store: 4 });
  await w.run(1000);
  expect(w.eventsOf('s4', 'raftstore/peer-created')).toHaveLength(1);
  w.lose = (from, to) => from === 's4' || to === 's4';
  await change(w, { do: 'remove-peer', store: 4 });
  await w.kill('s4');
  w.lose = () => false;
  await w.restart('s4');
  await w.run(3000);
  expect(w.eventsOf('s4', 'raftstore/store-started').at(-1)).toMatchObject({ regions: [] });
  expect(w.eventsOf('s4', 'raftstore/peer-created')).toHaveLength(1);
});

test('store:P17 leadership cannot be transferred to a learner or a non-member, and writes continue', async () => {
  const w = await startCluster();
  await change(w, { do: 'add-learner', store: 4 });
  await w.run(1500);
  await w.admin('s1', { type: 'transfer-leader', to: 4 });
  await change(w, { do: 'remove-peer', store: 4 });
  await w.admin('s1', { type: 'transfer-leader', to: 4 });
  await w.run(500);
  const reasons = w.eventsOf('s1', 'raftstore/admin-refused').map(({ reason }) => reason);
  expect(reasons).toEqual([
    'S4 has a learner, which cannot lead',
    'S4 has no replica of the Region',
  ]);
  expect(w.leader()).toBe('s1');
  expect((await w.do(put('a'))).status).toBe('ok');
});

test('store:P18 a lost transfer blocks writes for at most one election timeout', async () => {
  const w = await startCluster();
  await w.do(put('a'));
  w.lose = (_from, _to, message) =>
    message.type === 'raft' && message.message.msgType === 'MsgTimeoutNow';
  await w.admin('s1', { type: 'transfer-leader', to: 2 });
  await w.run(150);
  await w.request(put('a', '2'));
  await w.run(100);
  const refused = w.eventsOf('s1', 'raftstore/request-refused').at(0)?.error.type;
  expect(refused).toBe('NotLeader');
  await w.run(1500);
  expect((await w.do(put('a', '3'))).status).toBe('ok');
  expect(w.leader()).toBe('s1');
});

test('store:T1 store:T2 a removed peer leaves a tombstone, and a later one takes its place', async () => {
  const w = await startCluster();
  await w.do(put('a'));
  for (const round of [1, 2]) {
    await change(w, { do: 'add-learner', store: 4 });
    await w.until(() => w.eventsOf('s4', 'raftstore/snapshot-installed').length === round, 5000);
    await change(w, { do: 'remove-peer', store: 4 });
    await w.until(() => w.eventsOf('s4', 'raftstore/peer-destroyed').length === round, 5000);
    await w.run(1000);
    const { region_state: states, ...rest } = w.disk('s4');
    expect(states).toMatchObject([[1, { state: 'Tombstone' }]]);
    expect([rest.cf_default ?? [], rest.raft_log ?? []]).toEqual([[], []]);
  }
  const ids = w.eventsOf('s4', 'raftstore/peer-created').map(({ peer }) => peer);
  expect(ids[1]).toBeGreaterThan(ids[0] ?? 0);
});

test('store:T6 a peer applies no entry that follows its own removal', async () => {
  const w = await startCluster();
  await w.do(put('a'));
  // S3 receives nothing for a while, and then gets everything at once.
  w.lose = (_from, to, message) => to === 's3' && message.type === 'raft';
  await change(w, { do: 'remove-peer', store: 3 });
  const removal = w.eventsOf('s1', 'raftstore/region-changed').at(-1)?.index ?? 0;
  await w.do(put('b'));
  w.lose = () => false;
  await w.until(() => w.eventsOf('s3', 'raftstore/peer-destroyed').length > 0, 20_000);
  await w.run(1000);
  for (const { index } of w.eventsOf('s3', 'raftstore/applied'))
    expect(index).toBeLessThanOrEqual(removal);
  expect([w.disk('s3').cf_default ?? [], w.disk('s3').raft_log ?? []]).toEqual([[], []]);
});

test('store:P15 a learner that is cut off stays until it is removed', async () => {
  const w = await startCluster();
  await change(w, { do: 'add-learner', store: 4 });
  await w.run(1500);
  w.lose = (from, to) => from === 's4' || to === 's4';
  await change(w, { do: 'demote', store: 3 });
  w.lose = () => false;
  await w.run(8000);
  expect(w.eventsOf('s4', 'raftstore/peer-destroyed')).toEqual([]);
  w.lose = (from, to) => from === 's4' || to === 's4';
  await change(w, { do: 'remove-peer', store: 4 });
  w.lose = () => false;
  await w.until(() => w.eventsOf('s4', 'raftstore/peer-destroyed').length > 0, 20_000);
});

test('store:T3 a removed peer’s leftover data is deleted before a new peer’s data arrives', async () => {
  const w = await startCluster();
  for (const key of ['a', 'b', 'c']) await w.do(put(key));
  await change(w, { do: 'add-learner', store: 4 });
  await w.run(1500);
  await w.admin('s1', { type: 'change-peer', changes: [{ do: 'remove-peer', store: 4 }] });
  await w.until(() => w.eventsOf('s4', 'raftstore/peer-destroyed').length > 0);
  await w.kill('s4');
  await w.do({ type: 'delete', key: 'b' });
  await w.restart('s4');
  await w.run(1500);
  expect(w.disk('s4').cf_default ?? []).toEqual([]);
  await change(w, { do: 'add-learner', store: 4 });
  await w.run(2500);
  expect(w.disk('s4').cf_default).toEqual(w.disk('s1').cf_default);
});

test('store:T4 a store whose removed peer was never initialized does not make another peer destroy itself', async () => {
  const w = await startCluster({ stores: 5 });
  await w.do(put('a'));
  await change(w, { do: 'add-learner', store: 5 });
  await w.run(1500);
  w.lose = (_from, to, message) => to === 's4' && message.type === 'snapshot-chunk';
  await change(w, { do: 'add-learner', store: 4 });
  await change(w, { do: 'remove-peer', store: 4 });
  const isAway = (node: NodeId) => node === 's4' || node === 's5';
  w.lose = (from, to) => isAway(from) !== isAway(to);
  await w.run(10_000);
  expect(w.eventsOf('s5', 'raftstore/peer-destroyed')).toEqual([]);
  expect(w.disk('s5').cf_default).toHaveLength(1);
});

describe('an election delayed by a slow disk does not recreate a peer that was removed meanwhile', () => {
  test.each(['MsgRequestVote', 'MsgRequestPreVote'] as const)('%s', async (requestType) => {
    const prevote = requestType === 'MsgRequestPreVote';
    const w = await startCluster({ stores: 3, settings: { 'raftstore.prevote': prevote } });
    // Let the other two stores lead in turn, so that S2 has heard from each of them.
    for (const store of ['s3', 's1']) await w.lead(store);
    await w.do(put('a'));
    await w.run(500);
    const { index: known, term } = w.eventsOf('s2', 'raft/committed').at(-1) ?? {};
    if (known === undefined || term === undefined) return expect.fail('nothing is committed');
    // S2 has the entry that removes S3 on its disk, but does not learn that it is committed.
    w.lose = (_from, to, message) =>
      to === 's2' && message.type === 'raft' && message.message.commit > known;
    await change(w, { do: 'remove-peer', store: 3 });
    await w.until(() => w.eventsOf('s3', 'raftstore/peer-destroyed').length === 1, 5000);
    w.lose = (from, to) => from === 's1' && to === 's2';
    const injectFromS1 = (msgType: MessageType, rest: Partial<Message>) =>
      w.inject('s2', {
        type: 'message',
        now: w.now,
        from: 's1',
        message: {
          type: 'raft',
          regionId: 1,
          fromPeer: { id: 101, storeId: 1, role: 'Voter' },
          toPeer: { id: 102, storeId: 2, role: 'Voter' },
          regionEpoch: { confVer: 2, version: 1 },
          message: { ...newMessage(msgType, 102), from: 101, ...rest },
        },
      });
    await w.fault('s2', { type: 'slow', by: 500_000 });
    if (prevote) await injectFromS1('MsgHeartbeat', { term: term + 1 });
    await w.campaign('s2');
    await w.fault('s2', { type: 'none' });
    // S2 learns of the commit from another candidate's vote request, even though it rejects that request.
    const commit = { commit: known + 1, commitTerm: term };
    await injectFromS1('MsgRequestVote', { term: term + 1, index: 1, logTerm: 1, ...commit });
    await w.run(100);
    expect(w.eventsOf('s2', 'raftstore/region-changed')).toHaveLength(1);
    const recipients: NodeId[] = [];
    w.watch = (from, to, message) => {
      if (from === 's2' && message.type === 'raft' && message.message.msgType === requestType)
        recipients.push(to);
    };
    await w.run(450);
    expect(recipients).toContain('s1');
    expect(w.eventsOf('s3', 'raftstore/peer-created')).toEqual([]);
  });
});
