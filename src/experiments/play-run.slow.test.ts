// Tests playing an experiment's runs, including runs that share their first steps.

// @ci
import { expect, test } from 'vitest';
import { experimentWith } from '../testing/fixtures/experiment-fields.ts';
import { THIS_THREAD as threads } from './jobs.ts';
import { recordRun } from './play-run.ts';
import { runExperiment } from './run-experiment.ts';

test('a run that shares its first steps with others is identical to the same run played alone', async () => {
  const draw = { $wait: { below: 500 } };
  const script = [
    { draw, do: 'load uniform 20/s', until: '6s', bind: { $from: 'now' } },
    { draw, do: 'kill s{{$n}}', until: '{{3000 + $wait}}ms' },
  ];
  const fields = {
    cluster: {},
    vary: { $n: [1, 2, 3] },
    measure: {
      sent: "count('network/sent', e => e.t > 10) + $from",
      done: 'ops().filter(o => o.ok).length',
    },
  };
  const recordAll = async (steps: object[]) => {
    const experiment = experimentWith({ ...fields, script: steps });
    const all = [];
    for (const seed of [1, 2])
      for (const point of [0, 1, 2])
        all.push(await recordRun({ experiment, run: { point, seed } }));
    return all;
  };
  const shared = await recordAll(script);
  expect(shared.every(({ run }) => run.ok)).toBe(true);
  expect(shared).toEqual(await recordAll([{ expect: '$n > 0' }, ...script]));
});

test('a measure can check for invariant violations', async () => {
  const experiment = experimentWith({
    cluster: { mutations: '{{$off}}' },
    vary: { $off: ['', 'M01'] },
    seeds: 1,
    script: [
      { until: '300ms' },
      { do: 'set-timer s1 1100ms s2 1900ms s3 1900ms', until: '2700ms' },
      { do: ['cut s1 s3', 'put ann 43'], until: 'op(1).ok' },
      { do: ['kill s1', 'set-timer s3 1300ms s2 1900ms'], until: '5s' },
    ],
    measure: { lost: "broken('leader-completeness')" },
  });
  expect(await runExperiment(experiment, { threads })).toMatchObject([
    { values: [0] },
    { values: [1] },
  ]);
});
