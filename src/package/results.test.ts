// Tests the fields that `runExperiment` and `measureOdds` return.

import { expect, test } from 'vitest';
import { SMALL_EXPERIMENT } from '../testing/fixtures/experiment-fields.ts';
import { played, S1_LEADS } from '../testing/fixtures/odds-runs.ts';
import { measureOdds, runExperiment } from './library.ts';

test('an experiment returns rows and failures separately, and can replay either', async () => {
  const text = JSON.stringify({
    ...SMALL_EXPERIMENT,
    cluster: { stores: '{{$n}}' },
    script: [{ until: '1ms', expect: '$n == 2' }],
    measure: { third: '$n / 3' },
  });
  const progress: number[][] = [];
  const results = await runExperiment(text, {
    seeds: 3,
    onProgress: (...counts) => progress.push(counts),
  });

  expect(results.rows).toMatchObject([1, 2, 3].map((seed) => ({ n: 2, seed })));
  expect(results.failures).toMatchObject([1, 2, 3].map((seed) => ({ run: { n: 1, seed } })));
  expect(results.points[1]).toMatchObject({ at: { n: 2 }, runs: 3, late: 0 });
  expect(results.csv).toContain('\n2,3,0.666667\n');
  expect(progress.at(-1)).toEqual([6, 6]);
  for (const n of [1, 2])
    expect(JSON.parse(await results.recording({ n, seed: 3 }))).toMatchObject({
      seed: 3,
      cluster: { stores: n },
    });
});

test('the odds jump at the only random draw that matters, with times in milliseconds', async () => {
  const settings = { 'network.jitter': 0, 'disk.fsync-jitter': 0 };
  const lines = [
    'wait 300ms',
    'put a 0',
    'wait 700ms',
    'link c1 s1 100ms jitter 90ms',
    'put a 1',
    'wait 500ms',
  ];
  const lab = await played(lines, { cluster: { stores: 1, settings } });
  const ended = lab.evaluate('op(2).at');
  const outcome = `op(2).at == ${JSON.stringify(ended.ok && ended.value)}`;

  const odds = await measureOdds(lab.export(), { outcome, runs: 10 });
  expect(odds).toMatchObject({
    happened: true,
    runs: 10,
    otherWay: expect.stringContaining('reseed'),
  });
  expect(odds.steps).toEqual([
    { at: 1000, before: 0, after: 1, draw: expect.stringMatching(/c1.* to S1/) },
  ]);
  expect(odds.points.at(-1)).toEqual({ at: 1500, odds: 1 });
});

test.each([
  ['elected', true],
  ['split-vote', false],
  ['failed-op:1', false],
  ['failed-op', true],
  ['broken-rule:leader-completeness', false],
])('the commands make %s %s in every continuation', async (outcome, happened) => {
  // Run this twice, so that the second insert finds that the key already exists.
  const insert = ['begin', 'insert a 1', 'commit'].flatMap((line) => [line, 'wait 40ms']);
  const settings = {
    'network.latency': 1,
    'network.jitter': 0,
    'disk.fsync': 1,
    'disk.fsync-jitter': 0,
  };
  const lab = await played([...S1_LEADS, ...insert, ...insert], { cluster: { settings } });

  const odds = await measureOdds(lab.export(), { outcome, runs: 1 });
  expect(odds).toMatchObject({ happened, steps: [], otherWay: null });
  expect(new Set(odds.points.map((point) => point.odds))).toEqual(new Set([Number(happened)]));
});
