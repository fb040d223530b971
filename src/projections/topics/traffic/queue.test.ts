// Tests a store's request queue when requests cost CPU time, and the traffic load that fills it.

import { expect, test } from 'vitest';
import { leaderOf } from '../cluster/selectors.ts';
import { measureTraffic } from './measure.ts';
import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { busyCluster } from '../../../testing/harness/drivers/busy-cluster.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';

/** Queues five writes at a leader that takes half a second per write. */
async function withQueue() {
  const records: JournalRecord[] = [];
  const lab = await busyCluster(3, { onRecords: (more) => void records.push(...more) });
  records.length = 0;
  await runAll(lab, [
    'config set cpu.request-time 500',
    'load traffic 100/s for 55ms',
    'wait 200ms',
  ]);
  const leader = leaderOf(lab.world, 1)!.store;
  const length = () => lab.world.traffic.queues[leader]?.length ?? 0;
  const all = <Type extends LoomEvent['type']>(type: Type) =>
    records.flatMap(({ at, id, event }) =>
      event.type === type
        ? { at, node: id.node, ...(event as Extract<LoomEvent, { type: Type }>) }
        : [],
    );
  expect(length()).toBe(5);
  return { lab, leader, length, all };
}

const requests = (events: readonly { request: number }[]) => events.map(({ request }) => request);

test('requests are served in order at their cost, and each follower spends half of that', async () => {
  const { lab, leader, all } = await withQueue();
  await runAll(lab, ['wait 4s']);
  const served = all('cpu/served');
  expect(requests(served)).toEqual(requests(all('cpu/queued')));
  expect(served.map(({ at }) => (at - all('cpu/queued')[0]!.at) / 1000)).toEqual([
    500, 1000, 1500, 2000, 2500,
  ]);
  expect(all('raftstore/proposed').map(({ at }) => at)).toEqual(served.map(({ at }) => at));
  expect(all('cpu/copied').map(({ node, cost }) => node !== leader && cost)).toEqual(
    Array(10).fill(250_000),
  );
});

test('a full queue answers ServerIsBusy, to transactions too, and the client tries again', async () => {
  const { lab, all } = await withQueue();
  await runAll(lab, ['config set cpu.queue-limit 2', 'c2: read bob', 'wait 8s']);
  expect(all('raftstore/request-refused')[0]).toMatchObject({
    client: 'c2',
    error: { type: 'ServerIsBusy' },
  });
  expect(lab.world.clients.c2!.ended.at(-1)!.outcome).toMatchObject({ status: 'ok' });
  const why = await lab.run(`why op ${lab.world.clients.c2!.ended.at(-1)!.op}`);
  expect(why).toMatchObject({ text: expect.stringMatching(/queue (?:is|was) full/) });
});

test('a pause freezes the queue, and a kill empties it', async () => {
  const { lab, leader, length, all } = await withQueue();
  await runAll(lab, [`pause ${leader}`, 'wait 600ms']);
  expect(length()).toBe(5);
  await runAll(lab, [`resume ${leader}`, 'wait 10ms']);
  expect(length()).toBe(4);
  await runAll(lab, [`kill ${leader}`, `restart ${leader}`, 'wait 3s']);
  expect([length(), all('cpu/served').length]).toEqual([0, 1]);
});

test('the requests that a split has outdated are refused at once when their turn comes', async () => {
  const { lab, all } = await withQueue();
  await runAll(lab, ['split-at-leader r1 max', 'wait 400ms']);
  expect(all('cpu/dropped').map(({ at }) => at)).toEqual(Array(4).fill(all('cpu/served')[0]!.at));
  expect(all('raftstore/request-refused').map(({ error }) => error.type)).toEqual(
    Array(5).fill('EpochNotMatch'),
  );
});

test('a lease that ends while a read waits does not serve it', async () => {
  const { lab, leader, all } = await withQueue();
  const cuts = ['s1', 's2', 's3']
    .filter((each) => each !== leader)
    .map((each) => `cut ${leader} ${each}`);
  await runAll(lab, ['get ann --path lease', 'wait 50ms', ...cuts, 'wait 6s']);
  expect(all('cpu/queued')[5]).toMatchObject({ node: leader, length: 6 });
  expect(all('raftstore/read-served').map(({ node }) => node === leader)).toEqual([false]);
});

test('a follower that catches up is at most a second behind, and then serves its own request', async () => {
  const { lab, leader, all } = await withQueue();
  const follower = leader === 's1' ? 's2' : 's1';
  await runAll(lab, [
    `kill ${follower}`,
    'wait 3s',
    'config set cpu.request-time 1000',
    `restart ${follower}`,
  ]);
  await runAll(lab, ['wait 600ms', `get ann --path replica --store ${follower}`, 'wait 3s']);
  const copied = all('cpu/copied').filter(({ node }) => node === follower);
  expect(copied.reduce((sum, { entries }) => sum + entries, 0)).toBe(5);
  expect(all('cpu/served').at(-1)).toMatchObject({
    node: follower,
    at: copied.at(-1)!.at + 2_000_000,
  });
});

test('when the CPU cost drops to zero, the queue drains in order, and later requests skip it', async () => {
  const { lab, all } = await withQueue();
  await runAll(lab, ['config set cpu.request-time 0', 'put a 1', 'wait 1s', 'put a 2', 'wait 1s']);
  expect(all('cpu/served').map(({ cost }) => cost)).toEqual([500_000, 0, 0, 0, 0, 0]);
  expect(all('raftstore/proposed')).toHaveLength(7);
});

test.each([
  [[], 20],
  [['mutate client/leave-silent-leader on'], 0],
])(
  'after %j, raw writes reach the successor of a paused leader %i times a second',
  async (lines, done) => {
    const lab = await busyCluster(3);
    await runAll(lab, [
      ...lines,
      `pause ${leaderOf(lab.world, 1)!.store}`,
      'load traffic 20/s',
      'wait 8500ms',
    ]);
    expect(measureTraffic(lab.world, 2).done).toBeCloseTo(done, -0.5);
  },
);

test('growing keys go on from the last one, also after the client restarts', async () => {
  const { lab, all } = await withQueue();
  const burst = ['load traffic 200/s for 52ms --keys growing', 'wait 500ms'];
  await runAll(lab, [
    'config set cpu.request-time 0',
    ...burst,
    ...burst,
    'kill c1',
    'restart c1',
    ...burst,
  ]);
  const keys = all('client/op-started')
    .slice(5)
    .map(({ request }) => ('key' in request ? request.key : ''));
  expect(keys).toHaveLength(30);
  expect(['zoe', ...keys]).toEqual([...new Set([...keys, 'zoe'])].toSorted());
});

test('a load’s demand equals its rate while it runs, and zero once its client is dead', async () => {
  const lab = await busyCluster(3);
  await runAll(lab, ['load traffic 100/s', 'wait 2500ms', 'kill c1', 'wait 3s']);
  expect(lab.world.traffic.seconds.map(({ wanted }) => wanted)).toEqual([100, 100, 50]);
  expect(measureTraffic(lab.world, 1)).toMatchObject({ wanted: 0, done: 0, median: null });
});

test.each([
  ['load traffic --reads 101%', 'Use 0% to 100%'],
  ['load traffic --reads 0.5', 'Use 0% to 100%'],
  ['load traffic --keys some', 'all, growing, one'],
  ['load traffic --path lease', 'leader, any'],
  ['load uniform --reads 50%', 'load traffic'],
  ['config set cpu.request-time 1001', 'at most 1'],
  ['config set cpu.queue-limit 0', 'at least 1'],
])('`%s` is refused with a remedy', async (line, remedy) => {
  expect(await (await busyCluster(3)).run(line)).toMatchObject({
    ok: false,
    reason: expect.stringContaining(remedy),
  });
});
