// Tests Loom's advice for a busy cluster by following it, and comparing the result with a control run.
// `LOOM_TRIALS=200 LOOM_TRIAL_SEED=1000 npm run unit -- traffic/advice` runs more trials.
//
// Each trial forks a random busy run, and removes the cause that Loom names or takes the step that it offers. It must
// then keep up with the requests, or serve a tenth more than the untouched run.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { adviceTrial } from '../../../testing/harness/drivers/advice-trial.ts';
import { busyCluster, underTraffic } from '../../../testing/harness/drivers/busy-cluster.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import { SECOND } from '../../../tikv/ids.ts';
import { narrateBottleneck } from '../../explanations/narrator/bottlenecks.ts';
import { narrateTraffic } from '../../explanations/narrator/traffic.ts';
import type { World } from '../../state/world.ts';
import { leaderOf } from '../cluster/selectors.ts';
import { mapRegions } from '../cluster/region-map.ts';
import { bottleneckOf } from './bottleneck.ts';

const TRIALS = Number(process.env['LOOM_TRIALS'] ?? sampled(2, 14));
const FIRST_SEED = Number(process.env['LOOM_TRIAL_SEED'] ?? 1);

/** Regression seeds, for which Loom once suggested a step that could not help, or named only one of two bottlenecks. */
const KNOWN_SEEDS = [
  15, 45, 120, 171, 5042, 5109, 5110, 6023, 6090, 6105, 6121, 6160, 6218, 6255, 6300, 7096, 7292,
  7510, 8006, 8036, 8153, 9049, 9092, 10155,
];

test.each([...KNOWN_SEEDS, ...Array.from({ length: TRIALS }, (_, place) => FIRST_SEED + place)])(
  'removing the named cause helps, and so does the offered step, with seed %i',
  async (seed) => {
    const { script, diagnosis, removal, step } = await adviceTrial(seed);
    const useless = [removal, step].filter((attempt) => attempt?.hasHelped === false);
    expect(useless, `${diagnosis.limit.type} after ${script}`).toEqual([]);
  },
);

const GROW = () => ['try grow'];

test.each([
  ['More stores would not help', [], '100/s', GROW],
  ['however many stores there are', ['try divide'], '100/s --keys growing', GROW],
  [
    'More Regions or stores would not help',
    [],
    '100/s --keys one --reads 100',
    () => ['try divide', 'try grow'],
  ],
  [
    'but that is not the limit',
    ['disk s1 slow 200ms', 'disk s2 slow 200ms', 'disk s3 slow 200ms'],
    '100/s',
    () => ['try repair'],
  ],
  [
    'Moving that Region would only move the queue',
    ['split-at-leader r1 eve'],
    '100/s --reads 100',
    (world: World) => {
      const { id, voters } = must(mapRegions(world).at(-1), 'a Region');
      const other = voters.find((store) => store !== leaderOf(world, id)?.store);
      return [`transfer-leader r${id} ${other}`];
    },
  ],
])('Loom is right to say “%s”', async (sentence, setup, options, dismissedRemedy) => {
  const lab = await busyCluster(1);
  await runAll(lab, setup);
  const before = await underTraffic(lab, options);
  expect(narrateBottleneck(lab.world, bottleneckOf(lab.world))?.then).toContain(sentence);
  await runAll(lab, dismissedRemedy(lab.world));
  const after = await underTraffic(lab, options);
  expect(after.done).toBeLessThan(1.05 * before.done);
});

test.each([
  [
    /latch longer because of the slow disks/,
    ['s1', 's2', 's3'].map((store) => `disk ${store} slow 50ms`),
    '30/s --keys one',
  ],
  [/c1’s slow links/, ['lag c1 600ms', 'config set client.rpc-timeout 1000'], '30/s'],
  [/latch is busy too/, [], '200/s --keys one --reads 75'],
])('the diagnosis matches %s', async (words, faults, options) => {
  const lab = await busyCluster(1);
  await runAll(lab, faults);
  await underTraffic(lab, options);
  expect(narrateBottleneck(lab.world, bottleneckOf(lab.world))?.then).toMatch(words);
});

test.each([1, 2, 3])(
  'requests that were lost before a repair are not blamed on it, with seed %i',
  async (seed) => {
    const lab = await busyCluster(seed);
    await runAll(lab, [`loss c1 ${leaderOf(lab.world, 1)?.store} 20%`, 'load traffic 100/s']);
    await runAll(lab, [`wait ${8 + seed}s`, 'try repair']);
    const limits = new Set();
    for (let second = 0; second < 12; second++) {
      await runAll(lab, ['wait 1s']);
      limits.add(bottleneckOf(lab.world).limit.type);
    }
    expect([...limits]).toEqual(['measuring', 'one-leader']);
  },
);

test('a step that helps gets its credit, although the cluster still falls behind', async () => {
  const lab = await busyCluster(1);
  await underTraffic(lab, '100/s');
  await runAll(lab, ['try divide', 'wait 20s']);
  expect(narrateTraffic(lab.world, lab.world.at).then).toMatch(
    /about 75 .* Before, the cluster managed 50\./,
  );
});

test('no limit is named while PD pauses between its moves to a new store', async () => {
  const lab = await busyCluster(1, { regions: 6 });
  await runAll(lab, ['load traffic 100/s', 'wait 6s', 'store limit all 3', 'join s4']);
  const began = lab.conductor.now;
  const diagnosedAt = [];
  for (let second = 0; second < 60; second++) {
    await runAll(lab, ['wait 1s']);
    const { at, limit } = bottleneckOf(lab.world);
    if (!['measuring', 'moving'].includes(limit.type)) diagnosedAt.push(at);
  }
  const lastMove = Math.max(
    ...lab.world.pd.ended
      .filter(({ plan }) => plan.desc === 'balance-region-scheduler')
      .map(({ endedAt }) => endedAt ?? 0),
  );
  expect(lastMove).toBeGreaterThan(began + 10 * SECOND);
  expect(diagnosedAt.filter((at) => at < lastMove)).toEqual([]);
});
