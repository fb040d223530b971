// Tests Region merges: when one may begin, how it ends, and how it affects reads and writes.
// (tikv/README.md#ids-in-test-names)
import { describe, expect, test } from 'vitest';
import { put } from '../../testing/harness/drivers/led-cluster.ts';
import {
  isOf,
  MergeCluster,
  SOURCE,
  splitAt,
  TARGET,
} from '../../testing/harness/drivers/merge-cluster.ts';
import type { TestCluster } from '../../testing/harness/drivers/test-cluster.ts';
import { bytesOn } from '../disk.ts';
import type { NodeId } from '../ids.ts';

const STORES = ['s1', 's2', 's3'];

const refusals = (w: TestCluster, store: NodeId | null = null) =>
  w.eventsOf(store, 'raftstore/request-refused').map(({ error }) => error.type);
const proposals = (w: TestCluster, store: NodeId | null, name: string) =>
  w.eventsOf(store, 'raftstore/admin-proposed').filter(({ command }) => command === name);

test('store:M1 the target covers both ranges, and the source is a tombstone everywhere', async () => {
  const c = await MergeCluster.start();
  await c.w.askPd({ type: 'merge-region', region: SOURCE, target: TARGET });
  await c.merged();
  for (const store of STORES) {
    expect(c.region(store, TARGET)).toMatchObject({
      startKey: '',
      endKey: '',
      epoch: { confVer: 1, version: 4 },
    });
    expect(c.region(store, SOURCE).epoch).toEqual({ confVer: 2, version: 3 });
    expect(c.keys(store)).toBe('a z');
  }
  expect(await c.w.do({ type: 'get', key: 'a' })).toMatchObject({ result: { value: 'a' } });
  expect(c.w.eventsOf(null, 'pd/operator-ended').map(({ status }) => status)).toEqual([
    'SUCCESS',
    'SUCCESS',
  ]);
  expect(c.violated).toEqual([]);
  expect(await c.w.isSameWhenSaved()).toBe(true);
});

test('store:M2 the store that leads the target proposes CommitMerge', async () => {
  const c = await MergeCluster.start();
  await c.hand(SOURCE, 2);
  expect(await c.order(TARGET, SOURCE)).toBeNull();
  await c.merged(STORES, TARGET);
  expect(STORES.map((store) => proposals(c.w, store, 'commit-merge').length)).toEqual([0, 1, 0]);
  expect(c.violated).toEqual([]);
});

describe('a merge does not begin', () => {
  type Setup = (c: MergeCluster) => Promise<unknown>;
  const cases: [name: string, setup: Setup, reason: RegExp][] = [
    [
      'M3 while a replica lacks many entries',
      async ({ w }) => {
        for (let i = 0; i < 5; i++) await w.do(put('a', `${i}`));
      },
      /log gap/,
    ],
    [
      'M4 while a replica may not know of a log compaction',
      ({ w }) => w.admin('s1', { type: 'compact-log', index: 5 + 1 }, SOURCE),
      /admin command in entry 8/,
    ],
    [
      'M4 while what a replica lacks would not fit into one entry',
      async ({ w }) => {
        for (const key of ['b', 'c']) await w.do(put(key, 'x'.repeat(250)));
      },
      /too large for one CommitMerge/,
    ],
    [
      'M6 while a replica is behind the snapshot of another',
      async ({ w }) => {
        await w.do(put('b'));
        await w.run(300);
        await w.admin('s2', { type: 'request-snapshot' }, SOURCE);
        await w.until(() => w.eventsOf('s2', 'raftstore/snapshot-installed').length > 0);
      },
      /has not reached entry 8/,
    ],
  ];
  test.each(cases)('store:%s', async (_, setup, reason) => {
    const settings = { 'raftstore.merge-max-log-gap': 4, 'raftstore.raft-entry-max-size': 500 };
    const c = await MergeCluster.start({ settings });
    await c.w.do(put('a'));
    await c.w.run(500);
    c.w.lose = (_from, to, message) => to === 's3' && isOf(SOURCE, message);
    await setup(c);
    await c.w.run(100);
    expect(await c.order()).toMatch(reason);
    c.heal();
    await c.w.run(1000);
    expect(await c.order()).toBeNull();
    await c.merged();
    expect(c.violated).toEqual([]);
  });

  test('store:M5 in a joint configuration, with other stores, or without a replica of the target', async () => {
    const c = await MergeCluster.start({ stores: 4, settings: { 'replication.max-replicas': 3 } });
    const { w } = c;
    w.lose = (_from, to, message) => to === 's4' && isOf(TARGET, message);
    const join = { type: 'change-peer', changes: [{ do: 'add-peer', store: 4 }] } as const;
    await w.admin('s1', join, SOURCE);
    await w.run(1500);
    expect(await c.order()).toMatch(/on other stores/);
    await w.admin('s1', join, TARGET);
    await c.hand(SOURCE, 4);
    expect(await c.order(SOURCE, TARGET, 's4')).toBe('the store has no replica of Region 1');
    c.heal();
    await w.run(1500);
    w.lose = (from) => from === 'pd1';
    const changes = [2, 3].map((store) => ({ do: 'demote', store }) as const);
    await w.admin('s1', { type: 'change-peer', changes }, TARGET);
    await w.run(300);
    expect(await c.order(TARGET, SOURCE)).toMatch(/joint configuration/);
  });
});

test('store:M7 writes wait for each step of a merge, are refused in between, and end up in the target', async () => {
  const c = await MergeCluster.start({ clients: 2 });
  const { w } = c;
  await w.do(put('a', '1'));
  await w.do(put('z', '1'), 'c2');
  await w.run(300);
  const before = refusals(w).length;
  const since = () => refusals(w).slice(before);
  w.lose = (_from, to, message) => to === 's1' && isOf(TARGET, message);
  await w.hold('s1');
  await c.order();
  const first = await w.request(put('a', '2'));
  await w.run(100);
  expect(since()).toEqual([]);
  await w.hold('s1', false);
  await w.run(150);
  expect([...new Set(since())]).toEqual(['EpochNotMatch', 'ProposalInMergingMode']);
  const second = await w.request(put('z', '2'), 'c2');
  await w.run(50);
  const toC2 = () =>
    w
      .eventsOf('s1', 'raftstore/request-refused')
      .slice(before)
      .filter(({ client }) => client === 'c2');
  expect([w.outcome(second), toC2()]).toEqual([null, []]);
  c.heal();
  await w.until(() => w.outcome(first) !== null && w.outcome(second) !== null);
  expect(toC2().map(({ error }) => error.type)).toEqual(['EpochNotMatch']);
  expect([w.outcome(first)?.status, w.outcome(second)?.status]).toEqual(['ok', 'ok']);
  expect(c.violated).toEqual([]);
});

describe('a merge rollback', () => {
  test.each([
    ['splits', splitAt('t')],
    ['changes its members', { type: 'change-peer', changes: [{ do: 'demote', store: 2 }] }],
  ] as const)('store:M8 happens when the target %s', async (_, request) => {
    const c = await MergeCluster.start();
    await c.freeze();
    await c.w.admin('s3', request, TARGET);
    await c.w.until(() => c.w.eventsOf('s1', 'raftstore/merge-rolled-back').length > 0);
    c.heal();
    expect(await c.w.do(put('b'))).toMatchObject({ status: 'ok' });
    await c.w.run(1500);
    for (const store of STORES) {
      expect(c.state(store, SOURCE)).toMatchObject({
        state: 'Normal',
        region: { epoch: { confVer: 2, version: 4 } },
      });
      expect(c.keys(store)).toBe('a b z');
    }
    expect(c.violated).toEqual([]);
  });

  test.each([true, false])(
    'store:M9 must be requested by a majority, rule on: %s',
    async (isOn) => {
      const c = await MergeCluster.start({
        broken: isOn ? [] : ['raftstore/merge-rollback-quorum'],
      });
      await c.freeze();
      const { lose } = c.w;
      c.w.lose = (from, to, message) =>
        lose(from, to, message) ||
        (message.type === 'raft' && message.extra === 'want-rollback-merge');
      await c.w.admin('s3', splitAt('t'), TARGET);
      await c.w.run(800);
      expect(c.state('s1', SOURCE)?.state).toBe(isOn ? 'Merging' : 'Normal');
      c.w.lose = lose;
      await c.w.run(400);
      expect(c.state('s1', SOURCE)?.state).toBe('Normal');
    },
  );

  test('store:M10 does not happen just because the target’s leader cannot propose for a while', async () => {
    const c = await MergeCluster.start();
    c.w.lose = (_from, _to, message) =>
      message.type === 'raft' && message.message.msgType === 'MsgTimeoutNow';
    await c.w.admin('s1', { type: 'transfer-leader', to: 2 }, TARGET);
    await c.w.run(50);
    await c.order();
    await c.w.run(200);
    expect([c.state('s1', SOURCE)?.state, proposals(c.w, null, 'commit-merge')]).toEqual([
      'Merging',
      [],
    ]);
    await c.merged();
    expect(c.w.eventsOf(null, 'raftstore/merge-doubted')).toEqual([]);
    expect(c.violated).toEqual([]);
  });

  test('store:M21 and a second merge attempt are applied in that order by a lagging store', async () => {
    const c = await MergeCluster.start();
    await c.freeze();
    await c.w.admin('s3', splitAt('t'), TARGET);
    await c.w.until(() => c.w.eventsOf('s1', 'raftstore/merge-rolled-back').length > 0);
    await c.w.do(put('b'));
    const neighbor = c.w.eventsOf('s1', 'raftstore/region-split').at(-1)?.regions[0]?.id;
    expect(await c.order(SOURCE, neighbor)).toMatch(/does not know yet/);
    c.heal();
    await c.w.run(1500);
    expect(await c.order(SOURCE, neighbor)).toBeNull();
    await c.merged();
    const steps = c.w.emitted.filter(
      ({ node, event }) => node === 's3' && /merge-(prep|roll)|merged/.test(event.type),
    );
    expect(steps.map(({ event }) => event.type.slice('raftstore/'.length))).toEqual([
      'merge-prepared',
      'merge-rolled-back',
      'merge-prepared',
      'region-merged',
    ]);
    expect([c.keys('s3'), c.violated]).toEqual(['a b z', []]);
  });
});

test('store:M14 a compaction after PrepareMerge has no effect, even after a restart', async () => {
  const c = await MergeCluster.start();
  await c.w.do(put('b'));
  await c.hand(TARGET, 3);
  c.w.lose = (_from, to, message) => to === 's3' && isOf(SOURCE, message);
  await c.order();
  await c.w.admin('s1', { type: 'compact-log', index: 6 }, SOURCE);
  await c.w.run(100);
  await c.w.kill('s1');
  await c.w.restart('s1');
  await c.w.run(500);
  expect(proposals(c.w, 's1', 'compact-log')).toHaveLength(1);
  expect(c.state('s1', SOURCE)?.state).toBe('Merging');
  c.heal();
  await c.merged();
  expect([c.w.eventsOf(null, 'raftstore/log-compacted'), c.violated]).toEqual([[], []]);
});

test('store:M22 an isolated old leader rejects a write with the epoch of a rollback that never happened', async () => {
  const c = await MergeCluster.start();
  await c.freeze();
  c.isolate('s1');
  const { epoch, peers } = c.region('s1', SOURCE);
  const regionEpoch = { ...epoch, version: epoch.version + 1 };
  const context = { regionId: SOURCE, regionEpoch, peer: peers[0]!, term: 0 };
  const request = { type: 'raw-put', key: 'b', value: 'b' } as const;
  const message = { type: 'kv-request', id: 1, context, request } as const;
  await c.w.inject('s1', { type: 'message', now: c.w.now, from: 'c1', message });
  await c.merged(['s2', 's3']);
  c.heal();
  await c.merged();
  expect(refusals(c.w, 's1').at(-1)).toBe('EpochNotMatch');
  expect(STORES.map((store) => c.keys(store))).toEqual(['a z', 'a z', 'a z']);
});

test('without merge-freezes-source, a frozen Region accepts a write that the merge does not carry over', async () => {
  const c = await MergeCluster.start({ broken: ['raftstore/merge-freezes-source'] });
  await c.freeze();
  expect(await c.w.do(put('b'))).toMatchObject({ status: 'ok' });
  expect(c.violated).toEqual(['merge-handover']);
});

test.each([true, false])(
  'store:M23 a lease ends with the commit of PrepareMerge, rule on: %s',
  async (isOn) => {
    const broken = isOn ? [] : ['raftstore/merge-suspects-lease'];
    const c = await MergeCluster.start({
      clients: 2,
      broken,
      settings: { 'client.lease-reads': true },
    });
    const { w } = c;
    await c.hand(TARGET, 3);
    await w.do({ type: 'get', key: 'a' });
    await w.hold('s1');
    await c.order();
    await c.merged(['s2', 's3']);
    expect(await w.do(put('a', 'new'), 'c2')).toMatchObject({ status: 'ok' });
    const read = await w.request({ type: 'get', key: 'a' });
    await w.run(50);
    await w.hold('s1', false);
    await w.until(() => w.outcome(read) !== null);
    expect(w.outcome(read)).toMatchObject({ result: { value: isOn ? 'new' : 'a' } });
    expect(c.violated).toEqual(isOn ? [] : ['merge-handover']);
  },
);

test('store:T7 a read that waits at a leader whose Region is merged away gets RegionNotFound', async () => {
  const c = await MergeCluster.start({
    settings: { 'raftstore.check-quorum': false, 'client.rpc-timeout': 9000 },
  });
  const { w } = c;
  await w.do({ type: 'get', key: 'a' });
  w.lose = (_from, to, message) => to === 's1' && isOf(SOURCE, message);
  const read = await w.request({ type: 'get', key: 'a' });
  await c.order();
  await w.run(50);
  w.lose = (from, to, message) => [from, to].includes('s1') && isOf(SOURCE, message);
  await c.hand(TARGET, 2);
  await w.give({ type: 'campaign', node: 's2', region: SOURCE });
  await w.until(() => w.outcome(read) !== null);
  expect(refusals(w, 's1')).toContain('RegionNotFound');
  expect(w.outcome(read)).toMatchObject({ result: { value: 'a' } });
});

describe('transactions', () => {
  test('store:M24 a pessimistic lock in the source is still held in the target', async () => {
    const c = await MergeCluster.start({}, 'txn');
    const { w } = c;
    await c.hand(TARGET, 2);
    await w.do({ type: 'begin', name: null, pessimistic: true });
    await w.do({ type: 'lock', keys: ['b'], wait: null });
    await w.run(300);
    await c.order();
    await c.merged();
    expect(STORES.map((store) => bytesOn(w.disk(store), 'cf_lock').length)).toEqual([1, 1, 1]);
    expect(await w.do({ type: 'commit', name: null })).toMatchObject({ status: 'ok' });
    expect(c.violated).toEqual([]);
  });

  test.each([true, false])(
    'store:M25 async commit waits for a fresh timestamp after a merge, rule on: %s',
    async (isOn) => {
      const c = await MergeCluster.start(
        { broken: isOn ? [] : ['raftstore/merge-syncs-max-ts'] },
        'txn',
      );
      const { w } = c;
      await c.hand(TARGET, 2);
      w.lose = (from, to, message) =>
        from === 'pd1' && to === 's2' && message.type === 'pd-response';
      await c.order();
      await c.merged();
      let isRefused = false;
      w.watch = (_from, _to, message) => {
        isRefused ||=
          message.type === 'txn-response' &&
          JSON.stringify(message).includes('MaxTimestampNotSynced');
      };
      await w.do({ type: 'begin', name: null, asyncCommit: true });
      await w.do(put('b'));
      const commit = await w.request({ type: 'commit', name: null });
      await w.run(400);
      expect(isRefused).toBe(isOn);
      c.heal();
      await w.until(() => w.outcome(commit) !== null);
      expect(w.outcome(commit)).toMatchObject({ status: 'ok' });
    },
  );
});

test('hibernating Regions wake for a merge, and the target hibernates again', async () => {
  const c = await MergeCluster.start({ settings: { 'raftstore.hibernate-regions': true } });
  await c.hand(TARGET, 2);
  const hibernations = () => c.w.eventsOf(null, 'raftstore/hibernated').length;
  await c.w.until(() => hibernations() >= 6);
  await c.order();
  await c.merged();
  const before = hibernations();
  await c.w.until(() => hibernations() >= before + 3);
  expect(c.violated).toEqual([]);
});
