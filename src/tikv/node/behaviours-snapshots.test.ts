// Tests snapshots and log compaction. (tikv/README.md#ids-in-test-names)
import { expect, test } from 'vitest';
import type { ClusterOptions, TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { NodeId } from '../ids.ts';
import { newMessage } from '../raft/message.ts';
import type { RequestedChange } from '../raftstore/admin-command.ts';
import { boundOf } from '../raftstore/key-space.ts';
import type { Peer } from '../raftstore/region.ts';
import type { NodeMessage } from './message.ts';
import { ledCluster, put } from '../../testing/harness/drivers/led-cluster.ts';

/** Starts a cluster in which S1 leads and PD's balancing is off. */
const startCluster = ({ settings, ...options }: ClusterOptions = {}) =>
  ledCluster({ ...options, settings: { 'replication.max-replicas': 3, ...settings } });

async function change(w: TestCluster, wanted: RequestedChange, region = 1): Promise<void> {
  await w.admin('s1', { type: 'change-peer', changes: [wanted] }, region);
  await w.run(300);
}

const installed = (w: TestCluster) => w.eventsOf('s4', 'raftstore/snapshot-installed');
const compacted = (w: TestCluster, store: NodeId) =>
  w.eventsOf(store, 'raftstore/log-compacted').at(-1)?.index ?? 0;

test('store:N6 no snapshot is generated for a store that has reached its receive limit', async () => {
  const w = await startCluster({
    stores: 4,
    settings: {
      'server.concurrent-recv-snap-limit': 1,
      'server.snap-io-max-bytes-per-sec': 400,
    },
  });
  for (const key of ['a', 'b', 'y', 'z']) await w.do(put(key, 'x'.repeat(150)));
  await w.admin('s1', { type: 'split', policy: 'usekey', keys: [boundOf('raw', 'm')] });
  await w.run(1500);
  const [left] = w.eventsOf('s1', 'raftstore/region-split')[0]?.regions ?? [];
  for (const region of [1, left?.id ?? 0]) await change(w, { do: 'add-learner', store: 4 }, region);
  await w.run(1000);
  // One snapshot is being generated, and the other waits for its turn.
  expect(w.eventsOf(null, 'raftstore/snapshot-generating')).toHaveLength(1);
  await w.until(() => installed(w).length === 2, 20_000);
  expect(w.eventsOf(null, 'raftstore/snapshot-generated')).toHaveLength(2);
  expect(w.eventsOf(null, 'raftstore/snapshot-broken')).toEqual([]);
});

test('store:N7 a peer that learns of its removal while installing a snapshot is destroyed afterward', async () => {
  // Disable the removal lease, which would keep this peer alive until it is told a second time to remove itself.
  const w = await startCluster({ stores: 4, broken: ['raftstore/removal-lease'] });
  await w.do(put('a'));
  const members = w.eventsOf('s1', 'raftstore/peer-started')[0]?.region.peers ?? [];
  const fromPeer = members.find(({ storeId }) => storeId === 1) as Peer;
  const changes: RequestedChange[] = [{ do: 'add-learner', store: 4 }];
  await w.admin('s1', { type: 'change-peer', changes });
  await w.until(() => w.eventsOf('s4', 'raftstore/snapshot-installing').length > 0, 5000);
  await w.hold('s4');
  const { peer: id = 0 } = w.eventsOf('s4', 'raftstore/peer-created')[0] ?? {};
  const toPeer: Peer = { id, storeId: 4, role: 'Learner' };
  const gone: NodeMessage = {
    type: 'raft',
    regionId: 1,
    regionEpoch: { confVer: 3, version: 1 },
    fromPeer,
    toPeer,
    message: newMessage('MsgHup', id),
    isTombstone: true,
  };
  await w.inject('s4', { type: 'message', now: w.now, from: 's1', message: gone });
  w.lose = (_from, to) => to === 's4';
  await w.run(100);
  expect(w.eventsOf('s4', 'raftstore/peer-destroyed')).toEqual([]);
  await w.hold('s4', false);
  await w.run(500);
  expect(installed(w)).toHaveLength(1);
  expect(w.eventsOf('s4', 'raftstore/peer-destroyed')).toMatchObject([{ reason: 'told' }]);
  expect(w.disk('s4').region_state).toMatchObject([[1, { state: 'Tombstone' }]]);
});

test('store:G1 a log is compacted when it has too many entries', async () => {
  const w = await startCluster({
    settings: {
      'raftstore.raft-log-gc-count-limit': 30,
      'raftstore.raft-log-gc-threshold': 500,
      'raftstore.raft-log-reserve-max-ticks': 1_000_000,
    },
  });
  for (let n = 0; n < 15; n++) await w.do(put('a', `${n}`));
  await w.run(1500);
  expect(compacted(w, 's1')).toBe(0);
  for (let n = 0; n < 20; n++) await w.do(put('a', `${n}`));
  await w.run(1500);
  for (const store of ['s1', 's2', 's3']) expect(compacted(w, store)).toBeGreaterThan(10);
});

test('store:G2 a log is compacted when it is too large, even if one store lacks the entries', async () => {
  const w = await startCluster({
    settings: {
      'raftstore.raft-log-gc-count-limit': 100_000,
      'raftstore.raft-log-gc-size-limit': 4000,
    },
  });
  await w.kill('s3');
  for (let n = 0; n < 8; n++) await w.do(put('a', 'x'.repeat(250)));
  await w.run(4000);
  expect(compacted(w, 's1')).toBe(0);
  for (let n = 0; n < 12; n++) await w.do(put('a', 'x'.repeat(250)));
  await w.run(1500);
  expect(compacted(w, 's1')).toBeGreaterThan(10);
});

test('store:G3 a short log is compacted after enough ticks', async () => {
  const w = await startCluster({
    settings: {
      'raftstore.raft-log-gc-count-limit': 100_000,
      'raftstore.raft-log-gc-threshold': 500,
      'raftstore.raft-log-reserve-max-ticks': 2,
    },
  });
  for (let n = 0; n < 12; n++) await w.do(put('a', `${n}`));
  await w.run(3000);
  for (const store of ['s1', 's2', 's3']) expect(compacted(w, store)).toBeGreaterThan(10);
});

test('store:N2 a snapshot addressed to an earlier peer is ignored', async () => {
  const w = await startCluster({ stores: 4 });
  await w.do(put('a'));
  const chunks: NodeMessage[] = [];
  w.watch = (_from, _to, message) => {
    if (message.type === 'snapshot-chunk') chunks.push(message);
  };
  await change(w, { do: 'add-learner', store: 4 });
  await w.until(() => installed(w).length === 1, 5000);
  const first = chunks.splice(0);
  await change(w, { do: 'remove-peer', store: 4 });
  await w.run(500);
  w.lose = (_from, to, message) => to === 's4' && message.type === 'snapshot-chunk';
  await change(w, { do: 'add-learner', store: 4 });
  for (const message of first)
    await w.inject('s4', { type: 'message', now: w.now, from: 's1', message });
  await w.run(200);
  expect(installed(w)).toHaveLength(1);
  w.lose = () => false;
  await w.until(() => installed(w).length === 2, 10_000);
});

test('store:N4 a snapshot that is older than the compacted log is not sent', async () => {
  const w = await startCluster({
    stores: 4,
    settings: { 'server.snap-io-max-bytes-per-sec': 200 },
  });
  await w.do(put('a', 'x'.repeat(150)));
  await w.admin('s1', { type: 'change-peer', changes: [{ do: 'add-learner', store: 4 }] });
  await w.until(() => w.eventsOf('s1', 'raftstore/snapshot-generating').length > 0, 5000);
  // Raft picks up the snapshot with S4's next response. Until then, the log keeps growing.
  w.lose = (from) => from === 's4';
  await w.until(() => w.eventsOf('s1', 'raftstore/snapshot-generated').length > 0, 5000);
  for (let n = 0; n < 30; n++) await w.do(put('b', `${n}`));
  await w.until(() => compacted(w, 's1') > 20, 5000);
  w.lose = () => false;
  await w.until(() => installed(w).length > 0, 20_000);
  expect(installed(w)[0]?.index).toBeGreaterThanOrEqual(compacted(w, 's1'));
});
