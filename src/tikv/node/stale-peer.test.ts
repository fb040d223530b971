// Tests that a peer without a leader asks the other peers, and finally PD, whether it is still a member. (TiKV:
// fsm/peer.rs on_check_peer_stale_state_tick, peer.rs check_stale_state)
import { expect, test } from 'vitest';
import { QUIET_PD } from '../../storm/run/quiet-pd.ts';
import { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { SettingChanges } from '../config.ts';
import type { NodeId } from '../ids.ts';
import type { RequestedChange } from '../raftstore/admin-command.ts';
import { newMessage } from '../raft/message.ts';

async function startCluster(settings: SettingChanges = {}): Promise<TestCluster> {
  const cluster = await TestCluster.start({
    stores: 5,
    settings: { ...QUIET_PD, 'replication.max-replicas': 3, ...settings },
  });
  await cluster.untilLeader();
  await cluster.run(500);
  return cluster;
}

const members = (w: TestCluster) =>
  w
    .eventsOf(w.leader(), 'raftstore/region-changed')
    .at(-1)
    ?.to.peers.map(({ storeId, role }) => `s${storeId}${role === 'Voter' ? '' : ' learns'}`)
    .toSorted()
    .join(' ');

async function change(w: TestCluster, wanted: RequestedChange, until: string): Promise<void> {
  await w.admin(w.leader() as NodeId, { type: 'change-peer', changes: [wanted] });
  await w.until(() => members(w) === until, 20_000);
  await w.run(300);
}

const destroyedPeers = (w: TestCluster, store: NodeId) =>
  w.eventsOf(store, 'raftstore/peer-destroyed');

/** Keeps S3 down while its Region moves to S4 and S5. S3 is removed last, so S1 and S2 never learn of its removal. */
async function withStaleS3(settings: SettingChanges = {}): Promise<TestCluster> {
  const w = await startCluster(settings);
  if (w.leader() === 's3') {
    await w.admin('s3', { type: 'transfer-leader', to: 1 });
    await w.until(() => w.leader() === 's1');
  }
  await w.run(500);
  await w.kill('s3');
  await change(w, { do: 'add-learner', store: 4 }, 's1 s2 s3 s4 learns');
  await w.run(2000);
  await change(w, { do: 'promote', store: 4 }, 's1 s2 s3 s4');
  await change(w, { do: 'add-learner', store: 5 }, 's1 s2 s3 s4 s5 learns');
  await w.run(2000);
  await change(w, { do: 'promote', store: 5 }, 's1 s2 s3 s4 s5');
  await w.admin(w.leader() as NodeId, { type: 'transfer-leader', to: 4 });
  await w.until(() => w.leader() === 's4');
  await w.run(500);
  await change(w, { do: 'remove-peer', store: 1 }, 's2 s3 s4 s5');
  await change(w, { do: 'remove-peer', store: 2 }, 's3 s4 s5');
  await change(w, { do: 'remove-peer', store: 3 }, 's4 s5');
  expect([destroyedPeers(w, 's1').length, destroyedPeers(w, 's2').length]).toEqual([1, 1]);
  return w;
}

test('store:P12 a stale peer finds the new members through the old ones, without PD', async () => {
  const w = await withStaleS3();
  const messages: string[] = [];
  w.watch = (from, to, message) => {
    if (message.type !== 'raft' || (from !== 's3' && to !== 's3')) return;
    const kind = message.isTombstone === true ? 'tombstone' : message.extra;
    if (kind !== undefined) messages.push(`${from} ${to} ${kind}`);
  };
  w.lose = (_from, _to, message) =>
    message.type === 'pd-request' && message.call.type === 'get-region-by-id';
  await w.restart('s3');
  await w.until(() => destroyedPeers(w, 's3').length > 0, 9000);
  expect(destroyedPeers(w, 's3')[0]?.reason).toBe('told');
  // The old members refer S3 to the new members, which it did not know about.
  expect(messages).toContain('s1 s3 check-stale-peer-response');
  expect(messages).toContain('s2 s3 check-stale-peer-response');
  expect(messages).not.toContain('s3 s1 tombstone');
  expect(messages.at(-1)).toMatch(/^s[45] s3 tombstone$/);
  expect(w.eventsOf('s3', 'raftstore/leader-missing')[0]).toMatchObject({
    region: 1,
    state: 'LeaderMissing',
  });
  await w.run(500);
  expect(JSON.stringify(w.disk('s3'))).toContain('Tombstone');
});

test('store:P14 a peer that reaches no other peer asks PD once, after max-leader-missing-duration', async () => {
  const w = await withStaleS3();
  const pdQueryTimes: number[] = [];
  w.lose = (from, to, message) => (from === 's3' || to === 's3') && message.type === 'raft';
  w.watch = (from, _to, message) => {
    if (from !== 's3' || message.type !== 'pd-request') return;
    if (message.call.type === 'get-region-by-id') pdQueryTimes.push(w.now);
  };
  const restartedAt = w.now;
  await w.restart('s3');
  await w.until(() => destroyedPeers(w, 's3').length > 0, 20_000);
  expect(destroyedPeers(w, 's3')[0]?.reason).toBe('forgotten');
  expect(pdQueryTimes).toHaveLength(1);
  expect((pdQueryTimes[0] as number) - restartedAt).toBeGreaterThanOrEqual(12_000_000);
  expect(w.eventsOf('s3', 'raftstore/leader-missing').map(({ state }) => state)).toEqual([
    'LeaderMissing',
    'LeaderMissing',
    'LeaderMissing',
    'LeaderMissing',
    'ToValidate',
  ]);
});

test('a member without a leader keeps checking its membership, and is not destroyed', async () => {
  const w = await startCluster();
  const [other, left] = ['s1', 's2', 's3'].filter((id) => id !== w.leader()) as [NodeId, NodeId];
  await w.kill(w.leader() as NodeId, other);
  await w.run(40_000);
  const states = w.eventsOf(left, 'raftstore/leader-missing').map(({ state }) => state);
  expect(states.filter((state) => state === 'ToValidate').length).toBe(3);
  expect(destroyedPeers(w, left)).toEqual([]);
});

test('a member’s stale-peer check wakes a hibernating leader', async () => {
  const w = await startCluster({ 'raftstore.hibernate-regions': true });
  const leader = w.leader() as NodeId;
  const asleep = (store: NodeId) =>
    w.eventsOf(store, 'raftstore/hibernated').length > w.eventsOf(store, 'raftstore/woken').length;
  await w.until(() => ['s1', 's2', 's3'].every(asleep), 20_000);
  const [other] = ['s1', 's2', 's3'].filter((id) => id !== leader) as [NodeId];
  const peers = w.eventsOf(leader, 'raftstore/peer-started')[0]?.region.peers ?? [];
  const peerOn = (store: NodeId) => peers.find(({ storeId }) => `s${storeId}` === store);
  const fromPeer = peerOn(other);
  const toPeer = peerOn(leader);
  if (fromPeer === undefined || toPeer === undefined) return expect.fail('no peers');
  await w.inject(leader, {
    type: 'message',
    now: w.now,
    from: other,
    message: {
      type: 'raft',
      regionId: 1,
      fromPeer,
      toPeer,
      regionEpoch: { confVer: 1, version: 1 },
      message: newMessage('MsgHup', toPeer.id),
      extra: 'check-stale-peer',
    },
  });
  expect(asleep(leader)).toBe(false);
});
