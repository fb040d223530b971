// Tests running an experiment: its CSV, random draws, failed and late runs, and canceling.

import { describe, expect, test } from 'vitest';
import { ThreadPool, doJob } from '../base/thread-pool.ts';
import { experimentWith } from '../testing/fixtures/experiment-fields.ts';
import { checkExperiment } from './check-experiment.ts';
import { experimentCsv } from './csv.ts';
import { JOBS, THIS_THREAD, type Jobs } from './jobs.ts';
import { recordRun } from './play-run.ts';
import { runExperiment } from './run-experiment.ts';

const threads = THIS_THREAD;

async function csvOf(fields: object) {
  const experiment = experimentWith(fields);
  return experimentCsv(experiment, await runExperiment(experiment, { threads }));
}

describe('running an experiment', () => {
  test('rows are ordered by the varied values and then the seed, with true as 1, null as empty and text as text', async () => {
    const csv = await csvOf({
      vary: { $n: [2, -1], $word: ['=A1', 'a,b'] },
      seeds: 1,
      measure: { third: '$n / 3', positive: '$n > 0', nothing: 'null', text: "'43'" },
    });
    expect(csv.split('\n')).toEqual([
      'n,word,seed,third,positive,nothing,text',
      "2,'=A1,1,0.666667,1,,43",
      '2,"a,b",1,0.666667,1,,43',
      "-1,'=A1,1,-0.333333,0,,43",
      '-1,"a,b",1,-0.333333,0,,43',
      '',
    ]);
  });

  test('a draw depends on the seed and its name, and a second draw goes on in the same stream', async () => {
    const draw = { $a: { below: 1e6 }, $b: { below: 1e6 } };
    const csv = await csvOf({
      script: [{ draw, bind: { $first: '$a' } }, { draw }],
      measure: { first: '$first', a: '$a', b: '$b' },
    });
    const [one = [], two = [], ...others] = csv
      .trim()
      .split('\n')
      .slice(1)
      .map((row) => row.split(',').slice(2));
    expect(others).toEqual([one, two]);
    expect(new Set([...one, ...two]).size).toBe(6);
  });

  test('a list gives one line for each item, and the recording holds only the commands', async () => {
    const experiment = experimentWith({
      cluster: { stores: 3 },
      script: [
        {
          draw: { $none: { of: "['s3']", percent: 0 }, $all: { of: "['s1', 's2']", percent: 100 } },
          do: ['kill {{$none}}', 'kill {{$all}}'],
        },
      ],
    });
    const { recording } = await recordRun({ experiment, run: { point: 0, seed: 1 } });
    expect(JSON.parse(recording).commands).toMatchObject([
      { command: { type: 'kill', node: 's1' } },
      { command: { type: 'kill', node: 's2' } },
    ]);
  });

  test.each([
    [{ script: [{ expect: '$n == 1' }] }, 'Step 1, expect[0]: $n == 1 — This is false. $n is 2.'],
    [{ script: [{ do: 'kill s{{$n}}' }] }, 'Step 1, do[0]: kill s2'],
    [{ script: [{ until: '$n == 1', within: '5ms' }] }, 'This did not happen within'],
    [{ script: [{ do: "kill {{$n == 1 ? 's1' : leader()}}" }] }, 'A placeholder needs a word'],
    [{ measure: { who: "$n == 1 ? 0 : 's1'" } }, "Measure who: This gives 's1'"],
    [{ measure: { part: { value: '$n', summary: 'share' } } }, 'Write summary: median.'],
  ])('a failed run names its point and seed, and the others stay: %j', async (fields, reason) => {
    const experiment = experimentWith(fields);
    const runs = await runExperiment(experiment, { threads });
    expect(runs.map(({ ok }) => ok)).toEqual([true, true, false, false]);
    const [first] = checkExperiment(experiment, runs);
    expect(first?.says).toContain('The run with $n = 2 and seed 1 failed.');
    expect(first?.says).toContain(reason);
  });

  test('a late run is measured at its limit', async () => {
    const experiment = experimentWith({
      seeds: 1,
      script: [{ until: '$n == 1', within: '5ms', late: 'measure' }],
    });
    expect(await runExperiment(experiment, { threads })).toMatchObject([
      { isLate: false, values: [0] },
      { isLate: true, values: [5] },
    ]);
  });

  test('canceling keeps the finished runs, and continuing on more threads gives the same bytes', async () => {
    const experiment = experimentWith({
      seeds: 6,
      script: [{ draw: { $d: { below: 9 } }, until: '{{$d}}ms' }],
    });
    const pool = new ThreadPool<Jobs>(4, async () => ({
      work: (kind, job) => doJob(JOBS, kind, job),
      end() {},
    }));
    const signal = { aborted: false };
    const onRuns = () => {
      signal.aborted = true;
      pool.cancel();
    };
    const done = await runExperiment(experiment, { threads: pool, signal, onRuns });
    expect(done).toHaveLength(1);
    const rest = await runExperiment(experiment, { threads: pool, done });
    const whole = await runExperiment(experiment, { threads });
    expect(whole.filter(({ ok }) => ok)).toHaveLength(12);
    expect(experimentCsv(experiment, [...rest, ...done])).toBe(experimentCsv(experiment, whole));
  });
});
