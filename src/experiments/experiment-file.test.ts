// Tests validating an experiment's file, and round-tripping it through YAML and links.

import { expect, test } from 'vitest';
import { experimentWith, SMALL_EXPERIMENT } from '../testing/fixtures/experiment-fields.ts';
import { EXPERIMENT_FILE } from './experiment-file.ts';
import { readFileLink } from '../scenes/format-link.ts';
import { readText } from '../scenes/format-text.ts';
import { experimentFragment } from './experiment-link.ts';
import { writeExperimentText } from './experiment-text.ts';

test.each([
  [{ format: 'loom-experiment/2' }, 'Open it with a newer version'],
  [{ format: 'loom/1' }, 'This is not an experiment.'],
  [{ theroy: [] }, 'Did you mean `theory`?'],
  [{ vary: { n: [1] } }, 'starts with $'],
  [{ vary: { $a: [1], $b: [1], $c: [1] } }, 'one or two names'],
  [{ vary: { $n: [1, 1] } }, '1 is listed twice'],
  [{ vary: { $n: { values: [0, 1], scale: 'log' } } }, 'numbers above 0'],
  [{ vary: { $n: { values: [1, 2], names: ['One'] } } }, 'one name for each value'],
  [{ vary: { $seed: [1] } }, 'varies the seed by itself'],
  [{ measure: { time: { value: 'now', range: [5, 5] } } }, 'from the lower number'],
  [{ measure: { time: { value: 'now', range: [0, 5], scale: 'log' } } }, 'numbers above 0'],
  [{ seeds: 60_000 }, 'Use 50,000 seeds or fewer.'],
  [{ seeds: 9000, script: [{ until: '60s' }] }, 'virtual seconds together'],
  [{ script: [{ until: '{{$n * 400}}s' }] }, 'script[0].until: A run takes at most 600'],
  [{ script: [{ until: 'false', within: '11m' }] }, 'script[0].within: A run takes at most 600'],
  [{ cluster: { stores: '{{$n * 4}}' } }, 'With $n = 2: A cluster starts with 1 to 7 stores'],
  [{ cluster: { config: { 'network.latency': '{{$n}}ms' } } }, 'Write 1200, not 1200ms.'],
  [{ cluster: { config: { 'network.latency': '$n' } } }, 'Write "{{$n}}", with the quotes.'],
  [{ cluster: { settings: { 'disk.fsync': 5 } } }, 'Settings go into `cluster.config`.'],
  [{ config: { 'disk.fsync': 5 } }, 'Settings go into `cluster.config`.'],
  [{ cluster: { mutations: 'M9{{$n}}9' } }, 'There is no rule M919.'],
  [{ script: [{ do: 'kil s{{$n}}' }] }, 'script[0].do[0]'],
  [{ script: [{ do: 'kill {{$other}}' }] }, '$other'],
  [{ script: [{ do: 'kill {{$n}' }] }, 'A placeholder needs an expression'],
  [{ measure: { time: 'op(1).startd' } }, 'started'],
  [{ measure: { n: '1' } }, 'already have a column n'],
  [{ theory: [{ name: 'None' }] }, 'either `points` or a `value`'],
  [{ theory: [{ name: 'Word', value: "'a'" }] }, 'a theory needs a number'],
  [{ conclusion: { title: 'So', say: '{{tiem(1)}}' } }, 'conclusion[0]'],
  [
    {
      ask: {
        question: 'So?',
        options: [
          { id: 'a', text: 'A' },
          { id: 'b', text: 'B' },
        ],
        answer: 'c',
      },
    },
    'a, b',
  ],
])('%j is refused before any run', (fields, reason) => {
  expect(() => experimentWith(fields)).toThrow(reason);
});

test.each([
  ['stores: 1', 'stores: {{$n}}', /^Line 5.*quotes/],
  ['time: now', 'time: ! quiet()', /^Line 12.*quotes/],
])('YAML that would lose its meaning is refused with its line: %s', (before, after, reason) => {
  const text = writeExperimentText({ file: SMALL_EXPERIMENT }).replace(before, () => after);
  expect(readText(EXPERIMENT_FILE, text)).toMatchObject({
    ok: false,
    reason: expect.stringMatching(reason),
  });
});

test('a link and a file keep the order of the axes and of the measures', () => {
  const experiment = experimentWith({
    vary: { $z: ['2pc', 'true', 'a, b'], $a: [true] },
    measure: { y: 'now', b: '!quiet()' },
    theory: { name: 'Some', points: [['2pc', 4]] },
  });
  expect(experiment.measures.map(({ summary }) => summary)).toEqual(['median', 'share']);
  expect(experiment.theories[0]?.values).toEqual([4, null, null]);
  expect(readFileLink(EXPERIMENT_FILE, experimentFragment(experiment))).toEqual({
    ok: true,
    experiment,
  });
  expect(readText(EXPERIMENT_FILE, writeExperimentText(experiment))).toMatchObject({ experiment });
});
