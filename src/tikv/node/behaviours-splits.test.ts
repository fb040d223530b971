// Tests Region splits. (tikv/README.md#ids-in-test-names)
import { describe, expect, test } from 'vitest';
import type { ClusterOptions, TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import type { Micros, NodeId } from '../ids.ts';
import type { SplitOptions } from '../raftstore/admin-command.ts';
import { boundOf } from '../raftstore/key-space.ts';
import { ledCluster, put } from '../../testing/harness/drivers/led-cluster.ts';

const splitAt = (...keys: string[]): { type: 'split' } & SplitOptions => ({
  type: 'split',
  policy: 'usekey',
  keys: keys.map((key) => boundOf('raw', key)),
});

/** Starts a cluster in which S1 leads a Region with a few keys, and PD's balancing is off. */
const startCluster = (options?: ClusterOptions) => ledCluster(options, ['a', 'k', 'z']);

test('store:S12 followers of an idle group learn at once that a split is committed', async () => {
  for (const phase of [0, 50, 100, 150]) {
    const w = await startCluster();
    await w.run(1000 + phase);
    const times = new Map<NodeId, Micros>();
    w.listen = (node, { type }) => {
      if (type === 'raftstore/region-split') times.set(node, w.now);
    };
    await w.admin('s1', splitAt('m'));
    await w.until(() => times.size === 3, 1000);
    // The delay is one network hop and two writes, well below the 200 ms heartbeat interval.
    const delay = (times.get('s2') ?? 0) - (times.get('s1') ?? 0);
    expect(delay).toBeLessThan(30_000);
  }
});

test('store:S22 a split check is postponed three times while a snapshot is being generated', async () => {
  const settings = {
    'replication.max-replicas': 3,
    'server.snap-io-max-bytes-per-sec': 50,
    'coprocessor.region-split-keys': 4,
    'coprocessor.region-max-keys': 6,
    'raftstore.split-region-check-tick-interval': 1000,
  };
  const w = await startCluster({ stores: 4, settings });
  await w.do(put('a', 'x'.repeat(300)));
  await w.admin('s1', { type: 'change-peer', changes: [{ do: 'add-learner', store: 4 }] });
  await w.until(() => w.eventsOf('s1', 'raftstore/snapshot-generating').length > 0);
  for (const key of ['b', 'c', 'd', 'e']) await w.do(put(key));
  const splitRequests = () => w.eventsOf('s1', 'raftstore/split-asked').length;
  await w.run(2900);
  expect(splitRequests()).toBe(0);
  await w.until(() => splitRequests() > 0, 1200);
  expect(w.eventsOf('s1', 'raftstore/snapshot-generated')).toEqual([]);
});

test.each([true, false])(
  'store:S1 both Regions serve reads after a split, right-derive %s',
  async (right) => {
    const w = await startCluster({ settings: { 'raftstore.right-derive-when-split': right } });
    await w.admin('s1', splitAt('m'));
    await w.run(1000);
    const [left, other] = w.eventsOf('s3', 'raftstore/region-split')[0]?.regions ?? [];
    expect((right ? other : left)?.id).toBe(1);
    for (const part of [left, other]) expect(part?.epoch).toEqual({ confVer: 1, version: 2 });
    for (const key of ['a', 'k', 'z'])
      expect(await w.do({ type: 'get', key })).toMatchObject({ result: { value: key } });
  },
);

test('store:S8 a write that precedes a split in the log succeeds', async () => {
  const w = await startCluster();
  w.lose = (_from, to, message) =>
    to === 's1' && message.type === 'raft' && message.message.msgType === 'MsgAppendResponse';
  const op = await w.request(put('a', '2'));
  await w.run(60);
  await w.admin('s1', splitAt('m'));
  await w.run(300);
  w.lose = () => false;
  await w.until(() => w.outcome(op) !== null);
  expect(w.outcome(op)).toMatchObject({ status: 'ok' });
  expect(w.eventsOf('s1', 'raftstore/region-split')).toHaveLength(1);
  expect(w.eventsOf('s1', 'raftstore/applied').filter(({ refused }) => refused)).toEqual([]);
});

test('store:S15 a store that missed a split and the compacted entries gets a snapshot of each Region', async () => {
  const w = await startCluster();
  await w.kill('s3');
  await w.admin('s1', splitAt('m'));
  await w.run(1000);
  for (let n = 0; n < 30; n++) for (const key of ['a', 'z']) await w.do(put(key, `${n}`));
  await w.run(1500);
  await w.restart('s3');
  const regions = () =>
    w.eventsOf('s3', 'raftstore/snapshot-installed').map(({ region }) => region);
  await w.until(() => regions().length === 2, 20_000);
  expect(regions()[0]).toBe(1);
  await w.run(500);
  const read = { type: 'replica', store: 3 } as const;
  for (const key of ['a', 'z'])
    expect(await w.do({ type: 'get', key, read })).toMatchObject({ result: { value: '29' } });
});

test('store:S5 a split is rejected if the Region’s members changed after it was requested', async () => {
  const w = await startCluster();
  w.holdBack = (from, _to, message) =>
    from === 'pd1' && message.type === 'pd-response' && message.answer.type === 'ask-batch-split';
  await w.admin('s1', splitAt('m'));
  await w.run(100);
  await w.admin('s1', { type: 'change-peer', changes: [{ do: 'remove-peer', store: 3 }] });
  await w.run(300);
  await w.release('pd1', 'deliver');
  await w.run(300);
  expect(w.eventsOf('s1', 'raftstore/admin-refused').at(-1)?.reason).toContain('has changed');
  expect(w.eventsOf(null, 'raftstore/region-split')).toEqual([]);
});

test('store:S11 a vote request that arrives before the split is kept until the split is applied', async () => {
  const w = await startCluster();
  await w.kill('s2');
  await w.run(300);
  // S3 has the entry, but does not learn that it is committed.
  w.lose = (_from, to, message) =>
    to === 's3' &&
    message.type === 'raft' &&
    message.regionId === 1 &&
    message.message.entries.length === 0;
  await w.admin('s1', splitAt('m'));
  await w.until(() => w.eventsOf('s1', 'raftstore/region-split').length > 0);
  const { id } = w.eventsOf('s1', 'raftstore/region-split')[0]?.regions[0] ?? {};
  await w.run(150);
  expect(w.eventsOf('s3', 'raftstore/peer-created')).toEqual([]);
  w.lose = () => false;
  const leads = () => w.eventsOf('s1', 'raft/became-leader').some(({ region }) => region === id);
  await w.until(leads, 400);
  const elections = w.eventsOf(null, 'raft/became-pre-candidate');
  expect(elections.filter(({ region }) => region === id)).toHaveLength(1);
});

test('store:S13 the parent’s new leader also campaigns for the new Regions', async () => {
  const w = await startCluster();
  await w.admin('s1', splitAt('m'));
  await w.until(() => w.eventsOf('s1', 'raftstore/admin-proposed').length > 0);
  const applied = w.eventsOf('s1', 'raftstore/applied').length;
  await w.until(() => w.eventsOf('s1', 'raftstore/applied').length > applied);
  await w.hold('s1');
  const splits = (store: NodeId) => w.eventsOf(store, 'raftstore/region-split');
  await w.until(() => splits('s2').length + splits('s3').length === 2);
  const { id } = splits('s2')[0]?.regions[0] ?? {};
  await w.kill('s1');
  const leads = (region: number) =>
    w.eventsOf(null, 'raft/became-leader').filter((each) => each.region === region).length;
  const before = leads(1);
  await w.until(() => leads(1) > before);
  await w.until(() => leads(id ?? 0) > 0, 300);
});

test('store:S23 peers that have not applied the split are reported to PD as pending', async () => {
  const w = await startCluster();
  const pending: number[][] = [];
  w.watch = (_from, _to, message) => {
    if (message.type !== 'pd-request' || message.call.type !== 'region-heartbeat') return;
    if (message.call.region.id !== 1)
      pending.push(message.call.pendingPeers.map(({ storeId }) => storeId));
  };
  await w.hold('s3');
  await w.admin('s1', splitAt('m'));
  await w.run(5000);
  expect(pending.length).toBeGreaterThan(1);
  for (const stores of pending) expect(stores).toContain(3);
  await w.hold('s3', false);
  await w.run(5000);
  expect(pending.at(-1)).toEqual([]);
});

test('store:S16 a late split creates a peer that was already removed, and that peer is then destroyed', async () => {
  const w = await startCluster();
  w.lose = (_from, to, message) => to === 's3' && message.type === 'raft';
  await w.admin('s1', splitAt('m'));
  await w.run(1000);
  const { id = 0 } = w.eventsOf('s1', 'raftstore/region-split')[0]?.regions[0] ?? {};
  const changes = [{ do: 'remove-peer', store: 3 }] as const;
  await w.admin('s1', { type: 'change-peer', changes }, id);
  await w.run(500);
  w.lose = () => false;
  const gone = () => w.eventsOf('s3', 'raftstore/peer-destroyed');
  await w.until(() => gone().length > 0, 20_000);
  expect(gone()).toMatchObject([{ region: id, reason: 'told' }]);
  expect(w.eventsOf('s3', 'raftstore/region-split')).toHaveLength(1);
});

describe('a Region splits while its snapshot is being sent to S4', () => {
  async function splitDuringSnapshot() {
    const settings = { 'replication.max-replicas': 3, 'server.snap-io-max-bytes-per-sec': 100 };
    const w = await startCluster({ stores: 4, settings });
    await w.admin('s1', { type: 'change-peer', changes: [{ do: 'add-learner', store: 4 }] });
    await w.until(() => w.eventsOf('s1', 'raftstore/snapshot-sending').length > 0, 9000);
    await w.admin('s1', splitAt('m'));
    await w.until(() => w.eventsOf('s1', 'raftstore/region-split').length > 0);
    const { id = 0 } = w.eventsOf('s1', 'raftstore/region-split')[0]?.regions[0] ?? {};
    await w.run(500);
    const change = async (kind: 'remove-peer' | 'add-learner') => {
      const changes = [{ do: kind, store: 4 }];
      await w.admin('s1', { type: 'change-peer', changes }, id);
      await w.run(500);
    };
    return { w, id, change };
  }
  const keysOn = (w: TestCluster, store: NodeId) => (w.disk(store).cf_default ?? []).length;

  test('store:N3 in the end S4 has the data of both parts', async () => {
    const { w } = await splitDuringSnapshot();
    await w.run(15_000);
    expect(keysOn(w, 's4')).toBe(3);
  });

  test('store:S18 a later peer of the new part gets a snapshot of its own', async () => {
    const { w, id, change } = await splitDuringSnapshot();
    await change('remove-peer');
    await change('add-learner');
    await w.run(20_000);
    expect(keysOn(w, 's4')).toBe(3);
    const installs = w
      .eventsOf('s4', 'raftstore/snapshot-installed')
      .filter((e) => e.region === id);
    expect(installs).toHaveLength(1);
  });

  test('store:S19 a peer of the new part that was removed does not come back', async () => {
    const { w, id, change } = await splitDuringSnapshot();
    await change('remove-peer');
    await w.run(15_000);
    expect(keysOn(w, 's4')).toBe(1);
    expect(w.disk('s4').region_state).toMatchObject([
      [1, { state: 'Normal' }],
      [id, { state: 'Tombstone' }],
    ]);
    await change('add-learner');
    await w.run(8000);
    expect(keysOn(w, 's4')).toBe(3);
  });
});
