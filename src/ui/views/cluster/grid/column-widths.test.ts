// Tests which of the grid's columns open, and that the columns always share the whole width.

import { sum } from 'd3';
import { expect, test } from 'vitest';
import { LEAST_WIDTH } from './card-space.ts';
import { columnWidths, type WantedColumns } from './column-widths.ts';

/** The width of all columns on a laptop. */
const WIDTH = 886;

/** The ranges start at `k0`, `k1` and so on. */
function widthsOf(count: number, wanted: Partial<WantedColumns>, width = WIDTH) {
  const ranges = Array.from({ length: count }, (_, i) => ({
    region: i + 1,
    startKey: `k${i}`,
    endKey: `k${i + 1}`,
    space: null,
  }));
  return columnWidths(ranges, width, { opened: null, relevant: [], ...wanted });
}

test('columns are equal until one is wanted', () => {
  expect(widthsOf(6, {})).toEqual({ widths: Array(6).fill(WIDTH / 6), open: [] });
  expect(widthsOf(6, { opened: 'gone', relevant: ['gone'], requested: ['gone'] }).open).toEqual([]);
});

test('the user’s choice opens any column, while a lesson or a request opens only a narrow one', () => {
  expect(widthsOf(2, { opened: 'k1' }).open).toEqual(['k1']);
  expect(widthsOf(2, { relevant: ['k1'], requested: ['k0'] }).open).toEqual([]);
  expect(widthsOf(6, { relevant: ['k1'] }).open).toEqual(['k1']);
  expect(widthsOf(6, { requested: ['k1'] }).open).toEqual(['k1']);
});

test('a request opens all of its columns or none, and never costs the others their logs', () => {
  expect(widthsOf(6, { requested: ['k0', 'k5'] }).open).toEqual(['k0', 'k5']);
  expect(widthsOf(6, { requested: ['k0', 'k3', 'k5'] }).open).toEqual([]);
  expect(widthsOf(10, { requested: ['k0'] }).open).toEqual([]);
});

test('if not all wanted columns fit, the most important ones open', () => {
  const relevant = ['k7', 'k3', 'k5', 'k1'];
  expect(widthsOf(40, { opened: 'k9', relevant }).open).toEqual(['k9', 'k7']);
});

test.each([300, 476, WIDTH, 1436])(
  'columns share a width of %i, and open ones are wider',
  (all) => {
    for (const count of [1, 2, 3, 4, 6, 9, 15, 40, 300])
      for (const wanted of [
        { opened: 'k0' },
        { relevant: ['k0', 'k1', 'k2'] },
        { opened: 'k1', relevant: ['k0'], requested: ['k2'] },
      ]) {
        const { widths, open } = widthsOf(count, wanted, all);
        const what = `${count} columns, ${JSON.stringify(wanted)}`;
        const closed = widths.filter((_, i) => !open.includes(`k${i}`));
        expect(sum(widths), what).toBeCloseTo(all);
        expect(new Set(closed).size, what).toBe(1);
        expect(closed[0], what).toBeGreaterThan(0);
        expect(Object.values(wanted).flat(), what).toEqual(expect.arrayContaining([...open]));
        for (const key of open) {
          const least = Math.max(all / count + 1, LEAST_WIDTH.marks);
          expect(widths[Number(key.slice(1))], what).toBeGreaterThanOrEqual(least);
        }
      }
  },
);
