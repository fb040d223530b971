// Tests membership changes through the log, one at a time or by joint consensus, with TiKV's checks.
import { expect, test } from 'vitest';
import { QUIET_PD } from '../../storm/run/quiet-pd.ts';
import { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { ClientRequest } from '../client/request.ts';
import type { NodeId } from '../ids.ts';
import type { NodeMessage } from './message.ts';
import { newMessage } from '../raft/message.ts';
import type { Peer } from '../raftstore/region.ts';
import type { RequestedChange } from '../raftstore/admin-command.ts';

const put = (key: string, value: string): ClientRequest => ({ type: 'put', key, value });

/** Starts five stores, with the Region on three of them. */
async function startCluster(): Promise<TestCluster> {
  const cluster = await TestCluster.start({
    stores: 5,
    settings: { ...QUIET_PD, 'replication.max-replicas': 3 },
  });
  await cluster.untilLeader();
  await cluster.run(500);
  return cluster;
}

async function change(w: TestCluster, ...changes: RequestedChange[]): Promise<void> {
  await w.admin(w.leader() as NodeId, { type: 'change-peer', changes });
}

const lastChange = (w: TestCluster) => w.eventsOf(w.leader(), 'raftstore/region-changed').at(-1);
const roles = (w: TestCluster) =>
  lastChange(w)
    ?.to.peers.map(({ storeId, role }) => `s${storeId} ${role}`)
    .toSorted();
const lastRefusal = (w: TestCluster) => w.eventsOf(null, 'raftstore/admin-refused').at(-1)?.reason;
const appliedIndex = (w: TestCluster, store: NodeId) =>
  Math.max(
    w.eventsOf(store, 'raftstore/applied').at(-1)?.index ?? 0,
    w.eventsOf(store, 'raftstore/snapshot-installed').at(-1)?.index ?? 0,
  );

async function untilCaughtUp(w: TestCluster, ...stores: NodeId[]): Promise<void> {
  await w.until(
    () => stores.every((store) => appliedIndex(w, store) === appliedIndex(w, w.leader() as NodeId)),
    20_000,
  );
}

test('stores outside the first Region start normally, with no Regions', async () => {
  const w = await startCluster();
  expect(w.eventsOf('s4', 'raftstore/store-started')).toMatchObject([{ regions: [] }]);
  expect(w.eventsOf('s4', 'raftstore/start-refused')).toEqual([]);
});

test('store:P1 a learner is added, catches up by snapshot, is promoted, and is removed', async () => {
  const w = await startCluster();
  expect((await w.do(put('a', '1'))).status).toBe('ok');
  await change(w, { do: 'add-learner', store: 4 });
  await w.until(() => w.eventsOf('s4', 'raftstore/snapshot-installed').length > 0, 10_000);
  await untilCaughtUp(w, 's4');
  expect(roles(w)).toContain('s4 Learner');
  expect(w.eventsOf('s4', 'raftstore/peer-created')).toHaveLength(1);
  expect(lastChange(w)?.to.epoch.confVer).toBe(2);
  await change(w, { do: 'promote', store: 4 });
  await w.until(() => roles(w)?.includes('s4 Voter') === true, 5000);
  expect((await w.do(put('b', '2'))).status).toBe('ok');
  await change(w, { do: 'remove-peer', store: 4 });
  await w.until(() => w.eventsOf('s4', 'raftstore/peer-destroyed').length > 0, 20_000);
  await w.run(1000);
  expect(w.disk('s4').raft_log ?? []).toEqual([]);
  expect(w.disk('s4').region_state).toMatchObject([[1, { state: 'Tombstone' }]]);
  expect(w.disk('s4').cf_default ?? []).toEqual([]);
  // The peer may be added again, under a new id.
  await change(w, { do: 'add-peer', store: 4 });
  await w.until(() => w.eventsOf('s4', 'raftstore/snapshot-installed').length > 1, 20_000);
  const [first, second] = w.eventsOf('s4', 'raftstore/peer-created');
  expect(second?.peer).toBeGreaterThan(first?.peer ?? 0);
  await untilCaughtUp(w, 's4');
});

test('store:P3 store:P4 a joint change needs both majorities until it is left', async () => {
  const w = await startCluster();
  const leader = w.leader() as NodeId;
  const away = ['s1', 's2', 's3'].find((id) => id !== leader) as NodeId;
  const storeId = Number(away.slice(1));
  await change(w, { do: 'add-peer', store: 4 }, { do: 'demote', store: storeId });
  await w.until(() => lastChange(w) !== undefined, 5000);
  expect(roles(w)).toContain('s4 IncomingVoter');
  expect(roles(w)).toContain(`${away} DemotingVoter`);
  await untilCaughtUp(w, 's4');
  await change(w, { do: 'add-peer', store: 5 });
  await w.run(100);
  expect(lastRefusal(w)).toContain('leave it first');
  await change(w);
  await w.until(() => roles(w)?.includes('s4 Voter') === true, 5000);
  expect(roles(w)).toContain(`${away} Learner`);
  expect(lastChange(w)?.to.epoch.confVer).toBe(1 + 2 + 2);
  await change(w, { do: 'remove-peer', store: storeId });
  await w.until(() => w.eventsOf(away, 'raftstore/peer-destroyed').length > 0, 20_000);
  expect((await w.do(put('c', '3'))).status).toBe('ok');
});

test('store:P2 store:P7 invalid membership changes are rejected with a reason, as in TiKV', async () => {
  const w = await startCluster();
  const leader = Number((w.leader() as NodeId).slice(1));
  await change(w, { do: 'remove-peer', store: leader });
  expect(lastRefusal(w)).toContain('transfer its leadership first');
  await change(w, { do: 'promote', store: 2 });
  expect(lastRefusal(w)).toContain('no learner');
  await change(w);
  expect(lastRefusal(w)).toContain('not in a joint configuration');
  await w.admin(leader === 1 ? 's2' : 's1', { type: 'change-peer', changes: [] });
  expect(lastRefusal(w)).toContain('not the leader');
  await change(w, { do: 'add-learner', store: 4 });
  await change(w, { do: 'add-learner', store: 5 });
  await w.run(50);
  expect(lastRefusal(w)).toContain('not applied yet');
});

test('store:P13 a peer that was removed while down learns of its removal when it contacts the others', async () => {
  const w = await startCluster();
  const leader = w.leader() as NodeId;
  const away = ['s1', 's2', 's3'].find((id) => id !== leader) as NodeId;
  await w.kill(away);
  await change(w, { do: 'remove-peer', store: Number(away.slice(1)) });
  await w.until(() => lastChange(w) !== undefined, 5000);
  await w.restart(away);
  await w.until(() => w.eventsOf(away, 'raftstore/peer-destroyed').length > 0, 20_000);
  expect(w.eventsOf(away, 'raftstore/peer-destroyed')[0]?.reason).toBe('told');
});

test('a store does not reveal a membership change before its own disk has it', async () => {
  const w = await startCluster();
  const leader = w.leader() as NodeId;
  const behind = ['s1', 's2', 's3'].find((id) => id !== leader) as NodeId;
  // This store learns that the change is committed only when the next entry arrives, so both are persisted together.
  w.lose = (_from, to, message) =>
    to === behind && message.type === 'raft' && message.message.entries.length === 0;
  await change(w, { do: 'add-learner', store: 4 });
  await w.until(() => lastChange(w) !== undefined, 5000);
  const sentEpochs: { readonly confVer: number; readonly known: boolean }[] = [];
  w.watch = (from, _to, message) => {
    if (from !== behind || message.type !== 'raft') return;
    const known = w.eventsOf(behind, 'raftstore/region-changed').length > 0;
    sentEpochs.push({ confVer: message.regionEpoch.confVer, known });
  };
  expect((await w.do(put('a', '1'))).status).toBe('ok');
  w.lose = () => false;
  await w.run(400);
  expect(sentEpochs.filter(({ known }) => !known).length).toBeGreaterThan(0);
  for (const { confVer, known } of sentEpochs) expect(confVer).toBe(known ? 2 : 1);
  expect(sentEpochs.at(-1)?.known).toBe(true);
});

test('a transfer is answered only when the disk has the term', async () => {
  const w = await startCluster();
  const leader = w.leader() as NodeId;
  const follower = ['s1', 's2', 's3'].find((id) => id !== leader) as NodeId;
  const acknowledged = () => w.eventsOf(follower, 'raftstore/persisted').length;
  const before = acknowledged();
  await change(w, { do: 'add-learner', store: 4 });
  await w.until(() => acknowledged() > before, 5000);
  // From here on, this follower cannot persist any new term.
  await w.hold(follower);
  await w.run(200);
  const terms = new Set<number>();
  w.watch = (from, _to, message) => {
    if (from === follower && message.type === 'raft') terms.add(message.message.term);
  };
  const { peers = [] } = w.eventsOf(follower, 'raftstore/peer-started').at(-1)?.region ?? {};
  const [fromPeer, toPeer] = [leader, follower].map((id) =>
    peers.find(({ storeId }) => `s${storeId}` === id),
  ) as [Peer, Peer];
  for (const msgType of ['MsgHeartbeat', 'MsgTransferLeader'] as const) {
    const message = { ...newMessage(msgType, toPeer.id), from: fromPeer.id, term: 99 };
    const regionEpoch = { confVer: 1, version: 1 };
    const sent = { type: 'raft', regionId: 1, regionEpoch, fromPeer, toPeer, message } as const;
    await w.inject(follower, { type: 'message', now: w.now, from: leader, message: sent });
  }
  await w.run(10);
  expect(terms).not.toContain(99);
  await w.hold(follower, false);
  await w.run(200);
  expect(terms).toContain(99);
});

test('a store does not reveal a snapshot’s Region epoch before its disk has it', async () => {
  const w = await startCluster();
  const leader = w.leader() as NodeId;
  const away = ['s1', 's2', 's3'].find((id) => id !== leader) as NodeId;
  await w.kill(away);
  await change(w, { do: 'add-learner', store: 4 });
  await w.until(() => lastChange(w) !== undefined, 5000);
  expect((await w.do(put('a', '1'))).status).toBe('ok');
  await w.admin(leader, { type: 'compact-log', index: lastChange(w)?.index ?? 0 });
  await w.run(500);
  await w.restart(away);
  await w.until(() => w.eventsOf(away, 'raftstore/snapshot-installing').length > 0, 10_000);
  await w.hold(away);
  const sentConfVers = new Set<number>();
  w.watch = (from, _to, message) => {
    if (from === away && message.type === 'raft') sentConfVers.add(message.regionEpoch.confVer);
  };
  // A removed peer sends a message with an old epoch, and a peer with a newer epoch tells it that it was removed.
  const [region] = w.eventsOf(away, 'raftstore/peer-started').map((event) => event.region);
  const toPeer = region?.peers.find(({ storeId }) => `s${storeId}` === away) as Peer;
  const fromPeer: Peer = { id: 99, storeId: 5, role: 'Voter' };
  const regionEpoch = { confVer: 1, version: 1 };
  const message = { ...newMessage('MsgHeartbeat', toPeer.id), from: 99, term: 6 };
  const sent = { type: 'raft', regionId: 1, regionEpoch, fromPeer, toPeer, message } as const;
  await w.inject(away, { type: 'message', now: w.now, from: 's5', message: sent });
  await w.run(100);
  expect(sentConfVers).not.toContain(2);
  await w.hold(away, false);
  await untilCaughtUp(w, away);
  expect(sentConfVers).toContain(2);
});

test('an uninitialized voter keeps its vote across a power loss', async () => {
  const w = await startCluster();
  const leader = w.leader() as NodeId;
  const other = ['s1', 's2', 's3'].find((id) => id !== leader) as NodeId;
  w.lose = (_from, to, message) => to === 's4' && message.type === 'snapshot-chunk';
  await change(w, { do: 'add-peer', store: 4 });
  await w.until(() => lastChange(w) !== undefined, 5000);
  await w.kill(leader);
  await w.run(3000);
  await w.campaign(other);
  const voted = () =>
    w
      .eventsOf('s4', 'raft/voted')
      .filter(({ pre, granted }) => granted && !pre)
      .at(-1);
  await w.until(() => voted() !== undefined, 20_000);
  await w.run(100);
  const { term, candidate } = voted() ?? {};
  await w.kill('s4');
  expect(w.disk('s4').raft_state).toMatchObject([[1, { hardState: { term, vote: candidate } }]]);
  await w.restart('s4');
  await w.until(() => w.eventsOf('s4', 'raftstore/peer-created').length > 1, 5000);
  await w.run(3000);
  const again = w
    .eventsOf('s4', 'raft/voted')
    .filter((vote) => vote.term === term && vote.granted && !vote.pre);
  expect(again.every((vote) => vote.candidate === candidate)).toBe(true);
});

test('a follower cannot request a snapshot while the leader may need its log', async () => {
  const w = await startCluster();
  const leader = w.leader() as NodeId;
  const [near, away] = ['s1', 's2', 's3'].filter((id) => id !== leader) as [NodeId, NodeId];
  await w.kill(away);
  w.lose = (from, to) => from === near && to === leader;
  await w.request(put('a', '1'));
  await w.run(150);
  await w.admin(near, { type: 'request-snapshot' });
  expect(lastRefusal(w)).toContain('not known to be committed');
});

test('a membership change that a slow disk finishes late is not applied over a newer snapshot', async () => {
  // Disable CheckQuorum, so that a silent peer still counts as active and is sent a snapshot.
  const settings = { ...QUIET_PD, 'replication.max-replicas': 5, 'raftstore.check-quorum': false };
  const w = await TestCluster.start({ stores: 5, settings });
  const leader = await w.untilLeader();
  await w.run(500);
  const others = ['s1', 's2', 's3', 's4', 's5'].filter((id) => id !== leader);
  const [slow, changing] = others as [NodeId, NodeId];
  const store = Number(changing.slice(1));
  const applied = () => w.eventsOf(slow, 'raftstore/applied').length;
  const before = applied();
  await change(w, { do: 'demote', store });
  await w.until(() => applied() > before, 5000);
  await w.hold(slow);
  // While the slow store is cut off, the changing peer becomes a voter again, and the log entries from when it was a
  // learner are compacted.
  w.lose = (_from, to) => to === slow;
  await w.until(() => roles(w)?.includes(`${changing} Learner`) === true, 5000);
  await change(w, { do: 'promote', store });
  await w.until(() => roles(w)?.includes(`${changing} Voter`) === true, 5000);
  expect((await w.do(put('a', '1'))).status).toBe('ok');
  await w.admin(leader, { type: 'compact-log', index: lastChange(w)?.index ?? 0 });
  await w.run(100);
  w.lose = () => false;
  // The connection broke, so the leader resumes from what the slow store has acknowledged.
  const message = { type: 'raft', toPeer: { storeId: Number(slow.slice(1)) } } as NodeMessage;
  await w.inject(leader, { type: 'send-failed', now: w.now, to: slow, message });
  const restored = () => w.eventsOf(slow, 'raft/snapshot-restored').length > 0;
  for (let n = 0; n < 9 && !restored(); n++)
    expect((await w.do(put('b', `${n}`))).status).toBe('ok');
  expect(restored()).toBe(true);
  expect(w.eventsOf(slow, 'raftstore/region-changed')).toEqual([]);
  await w.hold(slow, false);
  await untilCaughtUp(w, slow);
  expect(w.eventsOf(slow, 'raftstore/region-changed')).toHaveLength(1);
  expect(w.eventsOf(slow, 'raft/conf-changed').at(-1)?.confState.voters).toHaveLength(5);
});

test('store:P13 a learner that was removed while down learns of its removal when it checks its membership', async () => {
  const w = await startCluster();
  await change(w, { do: 'add-learner', store: 4 });
  await w.until(() => w.eventsOf('s4', 'raftstore/snapshot-installed').length > 0, 10_000);
  await w.run(2500);
  await w.kill('s4');
  await change(w, { do: 'remove-peer', store: 4 });
  await w.run(500);
  await w.restart('s4');
  await w.until(() => w.eventsOf('s4', 'raftstore/peer-destroyed').length > 0, 40_000);
  expect(w.eventsOf('s4', 'raftstore/peer-destroyed')[0]?.reason).toBe('told');
});

test('a leader transfer takes less than an election timeout', async () => {
  const w = await startCluster();
  const leader = w.leader() as NodeId;
  const to = ['s1', 's2', 's3'].find((id) => id !== leader) as NodeId;
  await w.admin(leader, { type: 'transfer-leader', to: Number(to.slice(1)) });
  await w.until(() => w.leader() === to, 500);
  expect(w.eventsOf(leader, 'raftstore/lease-changed').map(({ state }) => state)).toContain(
    'suspect',
  );
  await w.admin(to, { type: 'transfer-leader', to: 4 });
  expect(lastRefusal(w)).toContain('no replica');
});

test('the log can be compacted manually, and a follower can request a snapshot', async () => {
  const w = await startCluster();
  for (let i = 0; i < 6; i++) await w.do(put(`k${i}`, 'v'));
  await w.run(200);
  const leader = w.leader() as NodeId;
  await w.admin(leader, { type: 'compact-log', index: 8 });
  await w.run(500);
  expect(w.eventsOf(leader, 'raftstore/log-compacted')[0]).toMatchObject({ firstIndex: 9 });
  await w.admin(leader, { type: 'compact-log', index: 900 });
  expect(lastRefusal(w)).toContain('only entries below');
  const follower = ['s1', 's2', 's3'].find((id) => id !== leader) as NodeId;
  await w.admin(follower, { type: 'request-snapshot' });
  await w.until(() => w.eventsOf(follower, 'raftstore/snapshot-installed').length > 0, 10_000);
  await untilCaughtUp(w, follower);
});

test('membership changes behave the same after a save and restore at any moment', async () => {
  const w = await startCluster();
  await change(w, { do: 'add-peer', store: 4 }, { do: 'add-peer', store: 5 });
  await w.run(3000);
  await change(w);
  await w.run(1000);
  const gone = ['s1', 's2', 's3'].find((id) => id !== w.leader()) as NodeId;
  await change(w, { do: 'remove-peer', store: Number(gone.slice(1)) });
  await w.run(3000);
  expect(w.eventsOf(gone, 'raftstore/peer-destroyed')).toHaveLength(1);
  expect(await w.isSameWhenSaved()).toBe(true);
});
