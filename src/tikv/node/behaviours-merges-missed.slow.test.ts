// Tests stores that miss part of a merge, or lose power in the middle of one. (tikv/README.md#ids-in-test-names)
// @ci
import { expect, test } from 'vitest';
import { put } from '../../testing/harness/drivers/led-cluster.ts';
import {
  isOf,
  MergeCluster,
  SOURCE,
  splitAt,
  TARGET,
} from '../../testing/harness/drivers/merge-cluster.ts';
import type { NodeId } from '../ids.ts';
import { regionStatesOn } from '../raftstore/engines.ts';

const STORES = ['s1', 's2', 's3'];

/** The Regions that have a live replica on the store's disk. */
const liveRegions = ({ w }: MergeCluster, store: NodeId): number[] =>
  regionStatesOn(w.disk(store)).flatMap(({ state, region }) =>
    state === 'Tombstone' ? [] : [region.id],
  );

/** Compacts the target Region's log, so that a store that is down can no longer catch up from it. */
async function compactTargetLog({ w }: MergeCluster): Promise<void> {
  for (const value of ['1', '2']) await w.do(put('z', value));
  const applied = w.eventsOf('s1', 'raftstore/applied').findLast(({ region }) => region === TARGET);
  await w.admin('s1', { type: 'compact-log', index: (applied?.index ?? 0) - 1 }, TARGET);
  await w.run(200);
}

const removal = (store: number) =>
  ({ type: 'change-peer', changes: [{ do: 'remove-peer', store }] }) as const;

test('store:M11 a merge resumes by itself after the whole cluster restarts', async () => {
  const c = await MergeCluster.start();
  await c.freeze();
  await c.w.kill(...STORES);
  expect([c.state('s1', SOURCE)?.state, c.state('s1', TARGET)?.state]).toEqual([
    'Merging',
    'Normal',
  ]);
  c.heal();
  await c.w.restart(...STORES);
  await c.merged();
  expect(c.region('s3', TARGET).epoch.version).toBe(4);
  expect([c.keys('s3'), c.violated]).toEqual(['a z', []]);
});

test.each(['nothing', 'a restart', 'a campaign', 'no rule'])(
  'store:M12 CommitMerge brings the entries that a source lacks, with %s in between',
  async (between) => {
    const isOn = between !== 'no rule';
    const c = await MergeCluster.start({ broken: isOn ? [] : ['raftstore/merge-catches-up'] });
    const { w } = c;
    w.lose = (from, to, message) => [from, to].includes('s3') && isOf(SOURCE, message);
    await w.do(put('b'));
    if (between === 'a campaign') await w.give({ type: 'campaign', node: 's3', region: SOURCE });
    await c.order();
    if (between === 'a restart') {
      await w.until(() => w.eventsOf('s3', 'raftstore/merge-catching-up').length > 0);
      await w.kill('s3');
      await w.restart('s3');
    }
    await c.merged();
    expect(w.eventsOf('s3', 'raftstore/merge-catching-up')[0]?.missing).toBe(isOn ? 2 : undefined);
    expect(c.keys('s3')).toBe(isOn ? 'a b z' : 'a z');
    expect(c.violated.toSorted()).toEqual(isOn ? [] : ['merge-handover', 'replica-agreement']);
  },
);

test('store:M13 CommitMerge tells a source that its entries are committed', async () => {
  const c = await MergeCluster.start();
  c.w.lose = (_from, to, message) =>
    to === 's3' && message.type === 'raft' && isOf(SOURCE, message) && message.message.commit > 6;
  await c.order();
  await c.merged();
  expect(c.w.eventsOf('s3', 'raftstore/merge-catching-up')).toMatchObject([
    { missing: 0, commit: 7 },
  ]);
  expect(c.violated).toEqual([]);
});

test.each([false, true])(
  'store:M15 M16 an isolated store follows two merges, by snapshot: %s',
  async (isCompacted) => {
    const c = await MergeCluster.start();
    const { w } = c;
    await w.admin('s1', splitAt('f'), SOURCE);
    await w.run(1000);
    const first = liveRegions(c, 's1').at(-1) ?? 0;
    c.isolate('s3');
    await w.do(put('b'));
    expect(await c.order(SOURCE, TARGET)).toBeNull();
    await c.merged(['s1', 's2']);
    expect(await c.order(first, TARGET)).toBeNull();
    await c.merged(['s1', 's2'], first);
    if (isCompacted) await compactTargetLog(c);
    await w.run(2000);
    c.heal();
    await c.merged();
    await c.merged(STORES, first);
    expect(w.eventsOf('s3', 'raftstore/region-merged')).toHaveLength(isCompacted ? 0 : 2);
    expect(w.eventsOf('s3', 'raftstore/snapshot-installed')).toHaveLength(isCompacted ? 1 : 0);
    expect([liveRegions(c, 's3'), c.keys('s3'), c.violated]).toEqual([[TARGET], 'a b z', []]);
  },
);

test.each(['kv', 'raft', 'data'])(
  'store:M17 a power loss at stage %s of a post-merge snapshot leaves either both Regions or the merged one',
  async (stage) => {
    const c = await MergeCluster.start();
    const { w } = c;
    c.isolate('s3');
    await w.do(put('b'));
    await c.order();
    await c.merged(['s1', 's2']);
    await compactTargetLog(c);
    c.heal();
    await w.until(() =>
      w.eventsOf('s3', 'raftstore/snapshot-installing').some((each) => each.stage === stage),
    );
    await w.kill('s3');
    expect(liveRegions(c, 's3')).toEqual(stage === 'kv' ? [TARGET, SOURCE] : [TARGET]);
    expect(c.region('s3', TARGET).startKey === '').toBe(stage !== 'kv');
    await w.restart('s3');
    await w.until(() => w.eventsOf('s3', 'raftstore/snapshot-installed').length > 0);
    expect([liveRegions(c, 's3'), c.keys('s3'), c.violated]).toEqual([[TARGET], 'a b z', []]);
  },
);

test('store:M18 a store that never had the target destroys its source peer, and gets the new Regions by snapshot', async () => {
  const c = await MergeCluster.start({ stores: 4, settings: { 'replication.max-replicas': 3 } });
  const { w } = c;
  w.lose = (_from, to, message) => to === 's4' && isOf(TARGET, message);
  for (const region of [SOURCE, TARGET])
    await w.admin('s1', { type: 'change-peer', changes: [{ do: 'add-peer', store: 4 }] }, region);
  await w.run(1500);
  c.isolate('s4');
  expect(await c.order()).toBeNull();
  await c.merged();
  await w.admin('s1', splitAt('f'));
  await w.run(500);
  c.heal();
  await w.until(() => w.eventsOf('s4', 'raftstore/snapshot-installed').length === 3);
  expect(w.eventsOf('s4', 'raftstore/peer-destroyed')).toMatchObject([
    { region: SOURCE, reason: 'merged' },
  ]);
  expect([liveRegions(c, 's4'), c.keys('s4'), c.violated]).toEqual([
    liveRegions(c, 's1'),
    'a z',
    [],
  ]);
});

test('store:M19 a removed peer learns of its removal, even though its Region no longer exists', async () => {
  const c = await MergeCluster.start();
  c.isolate('s3');
  for (const region of [SOURCE, TARGET]) await c.w.admin('s1', removal(3), region);
  await c.w.run(600);
  expect(await c.order()).toBeNull();
  await c.merged(['s1', 's2']);
  c.heal();
  await c.merged();
  expect(
    c.w.eventsOf('s3', 'raftstore/peer-destroyed').find(({ region }) => region === SOURCE)?.reason,
  ).toBe('told');
  expect(c.violated).toEqual([]);
});

test('store:M20 a source destroys itself when its target has left the store', async () => {
  const c = await MergeCluster.start();
  c.isolate('s3');
  await c.order();
  await c.merged(['s1', 's2']);
  await c.w.admin('s1', removal(3));
  await c.w.run(300);
  c.heal();
  await c.merged();
  expect(c.w.eventsOf('s3', 'raftstore/peer-destroyed').map(({ reason }) => reason)).toEqual([
    'told',
    'merged',
  ]);
  expect([liveRegions(c, 's3'), c.keys('s3'), c.violated]).toEqual([[], '', []]);
});

test.each(['s1', 's3'])(
  'a merge survives a power loss of %s at each of its writes',
  async (store) => {
    let cuts = 0;
    for (let isOver = false; !isOver; cuts++) {
      const c = await MergeCluster.start();
      const { w } = c;
      let writes = 0;
      w.listen = (node, { type }) => {
        if (node === store && (type as string) === 'disk/durable') writes += 1;
      };
      await w.askPd({ type: 'merge-region', region: SOURCE, target: TARGET });
      await w.until(() => writes > cuts);
      isOver = w.eventsOf(store, 'raftstore/region-merged').length > 0;
      await w.kill(store);
      await w.restart(store);
      await c.merged();
      for (const each of STORES)
        expect([liveRegions(c, each), c.keys(each)]).toEqual([[TARGET], 'a z']);
      expect(c.violated).toEqual([]);
    }
    expect(cuts).toBeGreaterThanOrEqual(4);
  },
);

test.each([true, false])(
  'a store that has lost its target cannot roll a committed merge back alone, rule on: %s',
  async (isOn) => {
    const c = await MergeCluster.start({ broken: isOn ? [] : ['raftstore/merge-rollback-quorum'] });
    const { w } = c;
    const untilNext = async (type: 'raftstore/persisted' | 'raftstore/applied') => {
      const count = () => w.eventsOf('s3', type).filter(({ region }) => region === SOURCE).length;
      const before = count();
      await w.until(() => count() > before);
    };
    await c.hand(SOURCE, 2);
    w.lose = (_from, to, message) => to === 's2' && isOf(TARGET, message);
    await c.order(SOURCE, TARGET, 's2');
    // S3 is slow to apply PrepareMerge. Meanwhile it postpones applying CommitMerge, but still acknowledges entries for
    // both Regions.
    await untilNext('raftstore/persisted');
    await w.fault('s3', { type: 'slow', by: 4_000_000 });
    await untilNext('raftstore/applied');
    await w.fault('s3', { type: 'none' });
    await w.until(() => w.eventsOf('s1', 'raftstore/merge-prepared').length > 0);
    w.lose = (from, to) => from === 's1' && to === 's2';
    await c.merged(['s1']);
    await w.admin('s1', removal(2));
    await w.run(200);
    // S2 leads the source Region. It learns that it was removed from the target Region, but not that the merge happened
    // first.
    w.lose = (from, to, message) => from === 's1' && to === 's2' && isOf(SOURCE, message);
    await w.until(() => w.eventsOf('s2', 'raftstore/merge-doubted').length > 0);
    await w.run(300);
    expect(c.state('s2', SOURCE)?.state).toBe(isOn ? 'Merging' : 'Normal');
    expect(c.violated.includes('merge-handover')).toBe(!isOn);
    if (!isOn) return;
    c.heal();
    await c.merged();
    expect(c.violated).toEqual([]);
  },
);
