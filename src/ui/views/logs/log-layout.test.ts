import { expect, test } from 'vitest';
import { layoutLogs } from './log-layout.ts';

const drawer = { rows: 3, firstIndex: 6, lastIndex: 12, from: null, width: 625, height: 217 };
const indexes = (input: Parameters<typeof layoutLogs>[0]) =>
  layoutLogs(input).columns.map(({ index }) => index);

test('a young log starts at its compacted block', () => {
  expect(indexes(drawer)).toEqual([5, 6, 7, 8, 9, 10, 11, 12]);
  expect(layoutLogs(drawer)).toMatchObject({ density: 'roomy', hidden: 0 });
});

test('a long log shows its end, and can be scrolled to its start but no further', () => {
  const long = { ...drawer, lastIndex: 40 };
  expect(indexes(long)).toEqual([34, 35, 36, 37, 38, 39, 40]);
  expect(layoutLogs(long)).toMatchObject({ hidden: 28, older: 28 });
  expect(indexes({ ...long, from: 20 })[0]).toBe(20);
  expect(indexes({ ...long, from: 1 })[0]).toBe(5);
  expect(indexes({ ...long, from: 99 }).at(-1)).toBe(40);
});

test('seven replicas fit in the drawer, also on a projector', () => {
  expect(layoutLogs({ ...drawer, rows: 7, width: 510, height: 159 }).height).toBeLessThan(160);
  expect(layoutLogs({ ...drawer, rows: 7 }).height).toBeLessThanOrEqual(drawer.height);
});

test('cells keep their width however long the log is, and none leaves the drawing', () => {
  for (const rows of [1, 3, 5, 7])
    for (const width of [240, 358, 460, 625, 1100]) {
      const lasts = [6, 12, 40, 4000].map((lastIndex) => {
        const last = layoutLogs({ ...drawer, rows, width, lastIndex }).columns.at(-1);
        expect(last?.index).toBe(lastIndex);
        expect((last?.x ?? 0) + (last?.width ?? 0)).toBeLessThanOrEqual(width);
        return last?.width;
      });
      expect(new Set(lasts).size).toBe(1);
    }
});
