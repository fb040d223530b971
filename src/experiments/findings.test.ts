// Tests the sentences and statistics that summarize an experiment's results.

import { expect, test } from 'vitest';
import { textOfParts } from '../projections/topics/wording/line.ts';
import { experimentWith } from '../testing/fixtures/experiment-fields.ts';
import type { ExperimentRun } from './experiment.ts';
import { findingsOf } from './findings.ts';
import { medianOf, shareOf } from './statistics.ts';

/** Creates three runs per data point, spread around its value. */
const runsAround = (values: number[]): ExperimentRun[] =>
  values.flatMap((value, point) =>
    [1, 2, 3].map((seed) => ({ ok: true, point, seed, values: [value + seed - 2], isLate: false })),
  );

const FIELDS = { vary: { $n: [1, 2, 3] }, measure: { time: { value: 'now', unit: 'ms' } } };

/** Returns the findings' headline and paragraphs as plain text. */
function findingLines(fields: object, values: number[], guess: number[] | null = null) {
  const { title, paragraphs, note } = findingsOf(
    experimentWith({ ...FIELDS, ...fields }),
    runsAround(values),
    { guess },
  );
  const lines = [...paragraphs, ...(note?.paragraphs ?? [])].map((parts) =>
    parts.map(({ text }) => text).join(''),
  );
  return [title, ...lines].map((line) => line.replaceAll('\u00A0', ' '));
}

test.each([
  [[], 'No run has a result.'],
  [[5, 5, 5], 'The result is 5 ms throughout.'],
  [[5, 6, 7], '“N” makes no clear difference.'],
  [[5, 50, 1500], 'The curve rises from 5 ms to 1.5 s.'],
  [[50, 5, 6], 'The curve falls from 50 ms to 5 ms.'],
  [[50, 5, 20], 'The result is lowest at N = 2.'],
  [[5, 50, 20], 'The result is highest at N = 2.'],
])('the headline for %j is: %s', (values, title) => {
  expect(findingLines({}, values)[0]).toBe(title);
});

test('flat curves at different levels are reported as a difference between the series', () => {
  const fields = { vary: { $n: [1, 2], $way: ['long', 'middle', 'short'] } };
  const lines = findingLines(fields, [20, 20, 10, 20, 21, 11]);
  expect(lines[0]).toBe('The result is lower for short than for long and middle.');
  expect(lines.at(-1)).toBe('“N” makes no clear difference.');
  expect(findingLines(fields, [20, 20, 20, 20, 21, 21])[0]).toBe('“N” makes no clear difference.');
});

test('a flat median does not hide that many runs hit the time limit', () => {
  const runs = [0, 1, 2].flatMap((point) =>
    Array.from({ length: 20 }, (_, i): ExperimentRun => {
      const isLate = point === 2 && i < 9;
      return { ok: true, point, seed: i + 1, values: [isLate ? 5000 : 100 + i], isLate };
    }),
  );
  expect(findingsOf(experimentWith(FIELDS), runs).title.replaceAll('\u00A0', ' ')).toBe(
    'At N = 3, 9 of 20 runs hit the time limit.',
  );
});

test('runs that hit the time limit are counted against the other runs with the same result', () => {
  const experiment = experimentWith({
    script: [{ until: 'now > 1', within: '8s', late: 'measure' }],
    measure: { ok: { value: 'now > 1', summary: 'share' } },
  });
  const runs = [1, 2, 3, 4].map((seed): ExperimentRun => {
    const values = [Number(seed === 4)];
    return { ok: true, point: 0, seed, values, isLate: seed < 3 };
  });
  expect(textOfParts(findingsOf(experiment, runs).paragraphs.at(-1)!)).toMatch(
    /^Of the 3 runs with the result “no,” 2 were still waiting at the time limit of 8\ss\. The other one ended sooner\.$/,
  );
});

test('the settings that all runs share have their units', () => {
  const config = { 'disk.fsync': 20, 'raftstore.prevote': false };
  expect(experimentWith({ cluster: { stores: 1, config } }).same.map(([, value]) => value)).toEqual(
    ['1', '20\u00A0ms', 'false'],
  );
});

test('a conclusion uses the measured numbers, and is dropped if the runs contradict it', () => {
  const fields = {
    conclusion: {
      when: 'time(3) > time(1)',
      title: 'It grows.',
      say: '{{time(3)}} is {{time(3) / time(1)}} times as much.',
    },
    theory: { name: 'Line', value: '10 * $n' },
  };
  expect(findingLines(fields, [10, 20, 35], [10, 90, 30])).toEqual([
    'It grows.',
    '35 ms is 3.5 times as much.',
    'Your guess was farthest off at N = 2: you drew 90 ms, and the runs gave 20 ms.',
    '“Line” is farthest off at N = 3: it says 30 ms, and the runs gave 35 ms.',
  ]);
  expect(findingLines(fields, [30, 20, 10])[0]).toBe('The curve falls from 30 ms to 10 ms.');
  expect(findingLines(fields, [10, 20])[0]).toBe('The curve rises from 10 ms to 20 ms.');
});

test('quantiles are actual run values, and a share has a Wilson interval', () => {
  expect(medianOf(Array.from({ length: 30 }, (_, i) => i + 1))).toEqual({
    value: 15,
    low: 3,
    high: 27,
  });
  expect(shareOf(0, 10)).toEqual({ value: 0, low: 0, high: expect.closeTo(0.2775, 4) });
  expect(shareOf(50, 100).low).toBeCloseTo(0.4038, 4);
});

test('a curve follows the order of its axis, and an axis of words has no slope', () => {
  expect(findingLines({ vary: { $n: [3, 1, 2] } }, [5, 50, 20])[0]).toContain(
    'falls from 50 ms to 5 ms',
  );
  expect(findingLines({ vary: { $n: ['a', 'b', 'c'] } }, [5, 20, 50])[0]).toContain('highest');
});

test.each([
  ['linear', [40, 100, 900], 'N = 3'],
  ['log', [40, 100, 900], 'N = 1'],
  ['log', [40, 20, 900], 'N = 2'],
  ['log', [10, 100, 1000], 'matches'],
])('on a %s scale, the verdict on the guess %j has: %s', (scale, guess, words) => {
  const lines = findingLines(
    { measure: { time: { value: 'now', scale } } },
    [10, 100, 1000],
    guess,
  );
  expect(lines.find((line) => line.startsWith('Your guess'))).toContain(words);
});

test('the first true conclusion is shown, and it can name a series and the theory', () => {
  const say = "{{time(2)}}, {{time(1, 'b')}}, {{theory(2)}}, {{$way}}";
  const fields = {
    vary: { $n: [1, 2], $way: ['a', 'b'] },
    theory: { name: 'Paper', points: [[2, 7]] },
    conclusion: ['1 > 2', '2 > 1', '3 > 1'].map((when) => ({ when, title: when, say })),
  };
  expect(findingLines(fields, [10, 20, 30, 40]).slice(0, 2)).toEqual([
    '2 > 1',
    '30 ms, 20 ms, 7 ms, a',
  ]);
});
