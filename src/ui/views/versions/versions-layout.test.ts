import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { nearest, numbersOf, zoomed } from '../keys/time-scale.ts';
import { moved, namesWithRoom, newAxis, readingOf, scaled, showing } from './versions-layout.ts';

const axisOf = (more: Partial<Parameters<typeof newAxis>[0]> = {}) =>
  newAxis({
    width: 1052,
    height: 628,
    phone: false,
    keys: 12,
    all: { from: 7, to: 33 },
    range: null,
    read: 0,
    ...more,
  });

describe('the axis', () => {
  test('a short run has room as a whole, of a long one the newest part is shown', () => {
    const short = axisOf();
    expect(short.range).toEqual({ from: 7, to: 33 });
    expect(short.x(33)).toBeLessThan(short.right - 60);
    const long = axisOf({ all: { from: 7, to: 5000 } });
    expect(long.range.to).toBe(5000);
    expect(long.range.to - long.range.from).toBeGreaterThan(20);
    expect(long.pitch).toBeGreaterThanOrEqual(26);
  });

  test('a timestamp is found where it is drawn, however much is in sight', () => {
    fc.assert(
      fc.property(
        fc.nat(4000),
        fc.integer({ min: 3, max: 900 }),
        fc.nat(900),
        (from, length, n) => {
          const range = { from, to: from + length };
          const axis = axisOf({ all: { from: 0, to: 5000 }, range });
          const at = from + Math.min(n, length);
          expect(nearest(axis, axis.x(at))).toBe(at);
        },
      ),
    );
  });

  test('numbers never touch each other', () => {
    for (const to of [40, 200, 3000]) {
      const axis = axisOf({ all: { from: 0, to }, range: { from: 0, to } });
      const numbers = numbersOf(axis);
      expect(numbers.length).toBeGreaterThan(3);
      const step = ((numbers[1] ?? 0) - (numbers[0] ?? 0)) * axis.pitch;
      expect(step).toBeGreaterThan(`${to}`.length * 7);
    }
    expect(numbersOf(axisOf())).toHaveLength(27);
  });

  test('of names that would touch, the newest stays', () => {
    const names = [10, 14, 40].map((x) => ({ x, width: 10 }));
    expect(namesWithRoom(names)).toEqual([false, true, true]);
  });

  test('all rows are seen at once where they fit', () => {
    const rows = (height: number, keys: number) => axisOf({ height, keys }).row;
    expect([rows(624, 12), rows(564, 12), rows(624, 300), rows(410, 12)]).toEqual([41, 36, 40, 32]);
  });

  test('two keys with three timestamps spread over the picture', () => {
    const axis = axisOf({ keys: 2, all: { from: 7, to: 10 } });
    expect(axis.x(10)).toBeGreaterThan(700);
    expect([axis.row, axis.type]).toEqual([120, 20]);
    expect(axis.top).toBeGreaterThan(100);
  });

  test('on a phone the read is in the middle', () => {
    const axis = axisOf({ width: 412, phone: true, read: 20 });
    expect(axis.x(20)).toBe((axis.left + axis.right) / 2);
  });
});

describe('what is in sight', () => {
  const all = { from: 7, to: 100 };

  test('pulling across the axis shows what was pulled over, either way', () => {
    const axis = axisOf();
    expect(zoomed(axis, axis.x(20), axis.x(12))).toEqual({ from: 12, to: 20 });
    expect(zoomed(axis, axis.x(12), axis.x(13))).toEqual({ from: 12, to: 15 });
  });

  test('it never leaves what there is', () => {
    expect(moved({ from: 10, to: 20 }, all, -50)).toEqual({ from: 7, to: 17 });
    expect(moved({ from: 10, to: 20 }, all, 500)).toEqual({ from: 90, to: 100 });
    expect(scaled({ from: 10, to: 20 }, all, 0.5)).toEqual({ from: 13, to: 18 });
    expect(scaled({ from: 10, to: 20 }, all, 100)).toEqual(all);
  });

  test('it follows the read line', () => {
    const range = { from: 10, to: 20 };
    expect(showing(range, all, 15)).toBe(range);
    expect(showing(range, all, 22)).toEqual({ from: 12, to: 22 });
    expect(showing(range, all, 8)).toEqual({ from: 8, to: 18 });
  });
});

test('the line stays between the safe point and the newest timestamp', () => {
  const shape = { keys: [], all: { from: 7, to: 33 }, safePoint: 11.5 };
  expect(readingOf(shape, null)).toEqual({ read: 33, first: 12, last: 33 });
  expect(readingOf(shape, 3).read).toBe(12);
  expect(readingOf({ ...shape, safePoint: null }, 3).read).toBe(7);
});
