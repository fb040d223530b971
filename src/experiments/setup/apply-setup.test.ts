// Tests applying a user's changes to an experiment's setup: varied and fixed values, seeds and steps.

import { expect, test } from 'vitest';
import { experimentWith } from '../../testing/fixtures/experiment-fields.ts';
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

test.each<[string, Partial<Setup>]>([
  ['Runs at each point: ', { seeds: '0' }],
  ['Expression: ', { measure: { name: 'result', value: 'foo(', label: '', unit: '' } }],
  ['disk.fsync', { fixed: [row('disk.fsync', 'x')] }],
])('an error begins with its subject: %s', (subject, change) => {
  expect(applied(change)).toMatchObject({ reason: expect.stringMatching(`^${subject}`) });
});
