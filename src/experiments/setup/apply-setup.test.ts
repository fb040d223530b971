// Tests applying a user's changes to an experiment's setup: varied and fixed values, seeds and steps.

import { expect, test } from 'vitest';
import { builtInExperiment, EXPERIMENT_IDS } from '../../lessons/experiments/all.ts';
import { experimentWith } from '../../testing/fixtures/experiment-fields.ts';
import { accepted } from '../../testing/release/testdata.ts';
import { labelsBeside, legendOf, resultLabels } from '../chart/labels.ts';
import { DEFAULT_CHART_VIEW, plotDataOf } from '../chart/plot-data.ts';
import { variedIn } from '../experiment.ts';
import { applySetup } from './apply-setup.ts';
import { setupOf, type Setup } from './setup.ts';

const original = experimentWith({
  cluster: {
    stores: 1,
    clients: 2,
    mutations: ['M01'],
    config: { 'network.latency': '{{$n * 20}}' },
  },
  vary: { $n: [1, 4, 9] },
  theory: { name: 'Line', value: '10 * $n' },
  conclusion: { when: 'true', title: 'It grows.', say: 'It does.' },
});
const applied = (change: Partial<Setup>) =>
  applySetup(original, { ...setupOf(original), ...change });
const row = (knob: string, values: string) => ({ knob, values });

test.each([
  [
    'disk.fsync',
    '20 ms 1s',
    { name: '$diskFsync', unit: 'ms', values: [20, 1000], scale: 'linear' },
  ],
  ['disk.fsync', '19, 1,000', { values: [19, 1000], scale: 'log' }],
  ['network.jitter', '[0,60]', { values: [0, 60], scale: 'linear' }],
  ['raftstore.prevote', 'ON; off', { values: [true, false] }],
])('%s can be varied as %s', (knob, values, x) => {
  expect(applied({ varied: [row(knob, values)] })).toMatchObject({ experiment: { x } });
});

test.each<[string, Partial<Setup>, object]>([
  ['more seeds keep the conclusion', { seeds: '1,000' }, { seeds: 1000, conclusions: [{}] }],
  [
    'other values keep only the theory',
    { varied: [row('$n', '2 3')] },
    { id: 'my-small', theories: [{ values: [20, 30] }], conclusions: [] },
  ],
  [
    'a name that is no longer varied keeps its middle value',
    { varied: [row('stores', '3 5')] },
    {
      cluster: { clients: 2, mutations: ['M01'], config: { 'network.latency': 80 } },
      theories: [],
    },
  ],
])('%s', (_, change, experiment) => {
  expect(applied(change)).toMatchObject({ experiment });
});

test.each<[string, string, Partial<Setup>]>([
  ['vary', 'Both rows', { varied: [row('$n', '1 2'), row('$n', '3 4')] }],
  ['vary', '{{$x}}', { varied: [row('$x', '1 2')] }],
  ['cluster', 'only one value', { fixed: [row('stores', '3, 5')] }],
  ['cluster', 'Enter a value', { fixed: [row('stores', ' ')] }],
  ['script', 'Step 2, do', { steps: '- until: 1ms\n- do: kil s1' }],
])('a mistake in %s says: %s', (field, words, change) => {
  expect(applied(change)).toEqual({ ok: false, field, reason: expect.stringContaining(words) });
});

const builtIn = EXPERIMENT_IDS.flatMap((id) => builtInExperiment(id) ?? []);
const variables = builtIn.flatMap((experiment) =>
  variedIn(experiment).map(({ label }, i) => [experiment.id, label, experiment, i] as const),
);

test.each(variables)('%s refuses nonsense for “%s”, and names it', (_, label, experiment, i) => {
  const setup = setupOf(experiment);
  const { knob, values } = setup.varied[i]!;
  const [first] = values.split(', ');
  for (const wrong of ['-5', 'abc', first]) {
    const varied = setup.varied.with(i, row(knob, `${first}, ${wrong}`));
    expect(applySetup(experiment, { ...setup, varied })).toMatchObject({
      field: 'vary',
      reason: expect.stringContaining(label),
    });
  }
});

test.each<[string, Partial<Setup>]>([
  ['Runs at each point: ', { seeds: '0' }],
  ['Expression: ', { measure: { name: 'result', value: 'foo(', label: '', unit: '' } }],
  ['disk.fsync', { fixed: [row('disk.fsync', 'x')] }],
])('an error begins with its subject: %s', (subject, change) => {
  expect(applied(change)).toMatchObject({ reason: expect.stringMatching(`^${subject}`) });
});

test('no name of a curve is cut off, on a wide chart or a narrow one', () => {
  const distance = builtInExperiment('distance')!;
  const setup = setupOf(distance);
  const varied = setup.varied.with(1, row('$second', '30, 90'));
  const { experiment } = accepted(applySetup(distance, { ...setup, varied }));
  const labels = resultLabels(plotDataOf(experiment, [], DEFAULT_CHART_VIEW));
  const wanted = labels.map((label) => ({ label, y: 0 }));
  for (const marks of [labelsBeside(wanted, 0, 400), legendOf(labels, 180).marks]) {
    const words = marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : [])).join(' ');
    expect(words).toContain('Distance of the second replica: 90\u00a0ms');
  }
});
