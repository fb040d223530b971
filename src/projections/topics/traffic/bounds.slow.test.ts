// Tests that throughput matches the capacity model: a store serves 50 requests a second, and a write costs one request at
// its leader and half at each follower.

import { describe, expect, test } from 'vitest';
import { withSaves } from '../../../testing/harness/drivers/replays.ts';
import { leaderOf } from '../cluster/selectors.ts';
import { measureTraffic } from './measure.ts';
import {
  busyCluster,
  underTraffic,
  type BusyShape,
} from '../../../testing/harness/drivers/busy-cluster.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { everyNth } from '../../../testing/harness/whole-matrix.ts';

/** Checks that throughput is close to `bound`, and that the queues obey Little's law. */
async function expectThroughput(seed: number, shape: BusyShape, options: string, bound: number) {
  const measure = await underTraffic(await busyCluster(seed, shape), `200/s ${options}`);
  expect(measure.done / bound).toBeGreaterThanOrEqual(0.8);
  expect(measure.done / bound).toBeLessThanOrEqual(1.02);
  for (const { queue, served, waited } of Object.values(measure.stores))
    expect(Math.abs(queue - (served * (waited ?? 0)) / 1e6)).toBeLessThanOrEqual(0.1 * queue);
  return measure;
}

describe.each(everyNth(10, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]))('seed %i', (seed) => {
  test('with 18 Regions, six stores write nearly twice as much as three, which answer ServerIsBusy', async () => {
    const three = await expectThroughput(seed, { regions: 18 }, '', 75);
    const six = await expectThroughput(seed, { stores: 6, regions: 18 }, '', 150);
    expect(six.done / three.done).toBeGreaterThanOrEqual(1.7);
    expect(three.stores.s1!.refused).toBeGreaterThan(0);
  });

  const splitAt600 = { 'coprocessor.region-split-keys': 400, 'coprocessor.region-max-keys': 600 };
  test.each([
    ['one Region', {}, ''],
    ['growing keys', { regions: 18, settings: splitAt600 }, '--keys growing'],
  ])('more stores do not help with %s', async (_, shape, options) => {
    const three = await expectThroughput(seed, shape, options, 50);
    const six = await expectThroughput(seed, { ...shape, stores: 6 }, options, 50);
    expect(six.done / three.done).toBeLessThanOrEqual(1.1);
  });

  test('after growing keys, six stores keep up with scattered keys again', async () => {
    const lab = await busyCluster(seed, { stores: 6, regions: 6 });
    await underTraffic(lab, '100/s --keys growing');
    expect((await underTraffic(lab, '100/s')).done).toBeGreaterThan(97);
  });

  test('more replicas reduce write throughput', async () => {
    const shape = { stores: 5, regions: 18 };
    const three = await expectThroughput(seed, shape, '', 125);
    const five = await expectThroughput(
      seed,
      { ...shape, settings: { 'replication.max-replicas': 5 } },
      '',
      250 / 3,
    );
    expect(five.done).toBeLessThan(three.done);
  });

  test('reads use every store, and so does one key if followers serve it', async () => {
    await expectThroughput(seed, { regions: 18 }, '--reads 100%', 150);
    const leader = await expectThroughput(seed, {}, '--reads 100% --keys one', 50);
    const all = await expectThroughput(seed, {}, '--reads 100% --keys one --path any', 150);
    expect(all.done / leader.done).toBeGreaterThanOrEqual(2.4);
  });

  test('after a kill, the Regions that still have a leader go on in every second, and the others recover', async () => {
    const lab = await busyCluster(seed, { stores: 6, regions: 6 });
    await runAll(lab, ['load traffic 80/s', 'wait 3s']);
    const dead = leaderOf(lab.world, 1)!.store;
    const regions = Object.keys(lab.world.regions).map(Number);
    const healthy = regions.filter((id) => leaderOf(lab.world, id)!.store !== dead);
    // Ignore the dead store. Responses are counted on arrival, so its last one can fall in the second after its death.
    const serving = () =>
      regions.filter((id) =>
        Object.entries(measureTraffic(lab.world, 1).stores).some(
          ([store, { replicas }]) => store !== dead && replicas[id]?.served,
        ),
      );
    await runAll(lab, [`kill ${dead}`, 'wait 1100ms']);
    expect(serving()).not.toContain(1);
    for (let second = 0; second < 8; second++) {
      expect(serving()).toEqual(expect.arrayContaining(healthy));
      await runAll(lab, ['wait 1s']);
    }
    expect(serving()).toEqual(regions);
  });
});

test('stores that mostly replicate count as saturated, and load starts no election', async () => {
  const settings = { 'replication.max-replicas': 5, 'schedule.hot-region-schedule-limit': 0 };
  const lab = await busyCluster(1, { stores: 5, regions: 5, settings });
  const campaigns = lab.world.timeline.campaigns.length;
  const { stores } = await underTraffic(lab, '200/s');
  expect(Object.values(stores).map(({ busy, served }) => busy > 0.95 && served > 1)).toEqual(
    Array(5).fill(true),
  );
  expect(lab.world.timeline.campaigns).toHaveLength(campaigns);
});

test('checkpoints preserve full queues', async () => {
  const lab = await busyCluster(2, { settings: { 'cpu.queue-limit': 10 } });
  await runAll(lab, ['load traffic 200/s --reads 50% --keys growing --path any', 'wait 6s']);
  expect(
    Object.values(measureTraffic(lab.world, 5).stores).some(({ refused }) => refused > 0),
  ).toBe(true);
  expect(await withSaves(lab.conductor.recording(), 2, { every: 700_000 })).toBe(
    lab.conductor.hash(),
  );
});
