// Tests that an experiment's chart plots each run at its value, and that its labels neither overlap nor overflow.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { textWidth } from '../../language/text-width.ts';
import { experimentWith } from '../../testing/fixtures/experiment-fields.ts';
import type { Experiment, ExperimentRun } from '../experiment.ts';
import { readingWords } from './chart-words.ts';
import { spacingOf } from './columns.ts';
import { dotNear } from './dots.ts';
import { experimentChart, type Chart } from './experiment-chart.ts';
import { experimentSvg } from './experiment-svg.ts';
import { PAINTS } from './marks.ts';
import { plotDataOf, DEFAULT_CHART_VIEW, type ChartView } from './plot-data.ts';
import { paddedEnds } from './value-axis.ts';

type Outcome = (seed: number, point: number) => number | null | 'late' | 'failed';

const DESKTOP = { width: 944, height: 660 };
const PHONE = { width: 358, height: 400 };
const LONG = 'A name that is far too long for a label';
const LOG = { time: { value: 'now', scale: 'log', unit: 'ms' } };
const SHARE = { done: { value: 'now > 0', summary: 'share' } };

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

const runsOf = ({ points, seeds }: Experiment, outcome: Outcome): ExperimentRun[] =>
  points.flatMap((_, point) =>
    upTo(seeds).map((seed): ExperimentRun => {
      const value = outcome(seed, point);
      if (value === 'failed') return { point, seed, ok: false, reason: 'It failed.' };
      return {
        point,
        seed,
        ok: true,
        values: [value === 'late' ? 100 : value],
        isLate: value === 'late',
      };
    }),
  );

function chartOf(fields: object, outcome: Outcome, view: Partial<ChartView> = {}): Chart {
  const experiment = experimentWith(fields);
  return experimentChart(
    plotDataOf(experiment, runsOf(experiment, outcome), { ...DEFAULT_CHART_VIEW, ...view }),
    DESKTOP,
  );
}

/** Lists the labels that overflow the chart or overlap another label. */
function labelProblems({ marks, width, height }: Chart): string[] {
  const boxes = marks
    .filter((mark) => mark.kind === 'text')
    .map(({ text, x, y, size, isBold, anchor = 'start' }) => {
      const length = textWidth(text, size, isBold);
      const left = x - length * { start: 0, middle: 0.5, end: 1 }[anchor];
      return { text, left, right: left + length, top: y - size / 2, bottom: y + size / 2 };
    });
  return boxes.flatMap((a, i) => {
    if (a.left < -1 || a.top < 0 || a.right > width + 1 || a.bottom > height)
      return `${a.text} is outside`;
    return boxes
      .slice(0, i)
      .filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
      .map((b) => `${a.text} touches ${b.text}`);
  });
}

const MIXED: Outcome = (seed) => ([null, 'late', 'failed', 0, seed] as const)[seed % 5] ?? null;

const CASES: [name: string, fields: object, outcome: Outcome][] = [
  ['one run', { vary: { $n: [1] }, seeds: 1 }, () => 3],
  ['only zeros', { measure: LOG }, () => 0],
  ['equal values on a log scale', { measure: LOG }, () => 100],
  ['negative values on a log scale', { measure: LOG, seeds: 9 }, (seed) => seed * 7 - 30],
  ['a span of many powers of ten', { measure: LOG, seeds: 30 }, (seed) => Number(`1e${seed - 9}`)],
  ['every kind of run', { measure: LOG, seeds: 24, vary: { $n: [50, 0, 10] } }, MIXED],
  ['only failures', {}, () => 'failed'],
  [
    'forty columns',
    { vary: { $n: { values: upTo(40), unit: 'ms' } } },
    (seed, point) => seed * point,
  ],
  [
    'eight series that coincide',
    {
      vary: { $n: [1, 2], $m: { values: upTo(8), label: LONG } },
      theory: { name: LONG, value: 5 },
    },
    () => 5,
  ],
  [
    'long names',
    { vary: { $n: upTo(5).map((n) => `${n} ${LONG}`), $m: [true, false] }, seeds: 9 },
    (seed, point) => seed + point,
  ],
  [
    'shares of three series',
    { vary: { $n: [1, 2, 8], $m: upTo(3) }, measure: SHARE, seeds: 20 },
    (seed, point) => Number(seed > 2 * point),
  ],
];

test.each(CASES)(
  'a chart with %s has a dot for each run, and readable texts',
  (_, fields, outcome) => {
    const experiment = experimentWith(fields);
    const runs = runsOf(experiment, outcome);
    const plotted = plotDataOf(experiment, runs, {
      ...DEFAULT_CHART_VIEW,
      guess: experiment.x.values.map(() => 1),
    });
    for (const size of [DESKTOP, PHONE, { width: 620, height: 280 }]) {
      const chart = experimentChart(plotted, size);
      const { left, right, base } = chart.axes;
      expect(JSON.stringify(chart.marks)).not.toMatch(/NaN|null|Infinity/);
      expect(labelProblems(chart)).toEqual([]);
      expect(new Set(chart.dots.map(({ run }) => run)).size).toBe(runs.length);
      expect(chart.dots.filter(({ x, y }) => x < left || x > right || y < 0 || y > base)).toEqual(
        [],
      );
      expect(chart.dots.filter((dot) => dotNear(chart, dot, 1) !== dot)).toEqual([]);
    }
  },
);

test('a dot is at its value, a late run is an arrow, and zero lies below a log axis', () => {
  const { dots, axes } = chartOf({ measure: LOG, seeds: 8, vary: { $n: [1] } }, MIXED);
  const [late, failed, zero, four] = dots.toSorted((a, b) => a.run.seed - b.run.seed);
  expect(late).toMatchObject({ shape: 'arrow', y: axes.value.y(100) });
  expect(failed?.shape).toBe('cross');
  expect(zero?.y).toBeGreaterThan(axes.value.y(axes.value.ends[0]));
  expect(axes.value.valueAt(four?.y ?? 0)).toBeCloseTo(4);
  expect(axes.strips.map(({ kind }) => kind)).toEqual(['empty', 'failed']);
});

test('the runs of a share lie above and below its axis', () => {
  const { dots, axes } = chartOf({ measure: SHARE, seeds: 10, vary: { $n: [1] } }, (seed) =>
    Number(seed > 3),
  );
  expect(axes.value.ends).toEqual([0, 1]);
  expect(dots.filter(({ y }) => y < axes.top)).toHaveLength(7);
  expect(dots.filter(({ y }) => y > axes.bottom)).toHaveLength(3);
});

test('the axis keeps the range used for the guess, unless a run falls outside it', () => {
  expect(chartOf({}, () => 3, { ends: [0, 70] }).axes.value.ends).toEqual([0, 70]);
  expect(chartOf({}, () => 93, { ends: [0, 70] }).axes.value.ends).toEqual([0, 100]);
  expect(paddedEnds(experimentWith({}).measures[0], [-3, 150, 214])).toEqual([-5, 500]);
  expect(paddedEnds(experimentWith({ measure: LOG }).measures[0], [0, 160, 1100])).toEqual([
    50, 5000,
  ]);
});

test('series that coincide are striped, and their markers stand side by side', () => {
  const fields = { vary: { $n: [1, 2], $m: ['a', 'b'] } };
  const { marks, points } = chartOf(fields, () => 5);
  expect(new Set(points.map(({ marker }) => marker?.x)).size).toBe(4);
  expect(marks.filter((mark) => 'dash' in mark)).toMatchObject([{ stroke: 'commit' }]);
  expect(chartOf(fields, () => 5, { series: 1 }).dots.map(({ series }) => series)).toEqual([
    1, 1, 1, 1,
  ]);
});

test.each([
  [[3, 1, 2], 'linear'],
  [[1, 10, 10_000], 'log'],
  [[0, 1, 10_000], 'even'],
  [[1, 'off'], 'named'],
])('the columns %j get the spacing “%s”', (values, spacing) => {
  expect(spacingOf(experimentWith({ vary: { $n: values } }).x)).toBe(spacing);
});

test('too many runs are thinned, which keeps the extremes and a rare failure', () => {
  const experiment = experimentWith({ vary: { $n: [1] }, seeds: 3000 });
  const plotted = plotDataOf(
    experiment,
    runsOf(experiment, (seed) => (seed === 77 ? 'failed' : seed)),
    DEFAULT_CHART_VIEW,
  );
  const seeds = experimentChart(plotted, DESKTOP).dots.map(({ run }) => run.seed);
  expect(seeds).toHaveLength(1201);
  expect(seeds).toEqual(expect.arrayContaining([1, 77, 3000]));
  expect(readingWords(plotted)).toContain('About 1,200 runs are drawn');
});

test('an SVG file escapes the author’s text, and does not depend on the order of the runs', () => {
  const experiment = experimentWith({
    vary: { $n: ['<b>', 'x & y'] },
    measure: { time: { value: 'now', label: '</text>' } },
  });
  const runs = runsOf(experiment, () => 1);
  const svg = experimentSvg(experiment, runs);
  expect(svg).toContain('<title>&#60;/text&#62;</title>');
  expect(svg).not.toMatch(/<b>|& |var\(/);
  expect(experimentSvg(experiment, runs.toReversed())).toBe(svg);
});

test('an SVG file uses the page’s colors', () => {
  const tokens = readFileSync(`${import.meta.dirname}/../../ui/tokens.css`, 'utf8');
  expect(
    Object.entries(PAINTS).filter(([name, color]) => !tokens.includes(`--${name}: ${color};`)),
  ).toEqual([]);
});

test('the marker of a share leads to one of its runs, although their dots are far away', () => {
  const chart = chartOf({ measure: SHARE, seeds: 8, vary: { $n: [1, 2] } }, (seed) => seed % 2);
  expect(chart.points.map(({ marker }) => dotNear(chart, marker!, 24)?.run.point)).toEqual([0, 1]);
});
