import { expect, test } from 'vitest';
import type { Delay } from './delays.ts';
import { roundedShares, slicesOf, stretchesOf, withRetriesMerged } from './time-bar.ts';
import type { DelayKind } from './time-parts.ts';

const wait = (kind: DelayKind, from: number, to: number): Delay => ({ kind, from, to, causes: [] });

const told = (delays: Delay[], isOk: boolean): string =>
  stretchesOf(withRetriesMerged(slicesOf({ from: 0, to: 100 }, delays), 5, isOk))
    .map(({ kind, from, to }) => `${kind} ${from}-${to}`)
    .join(', ');

test('parts that would each round up still add up to the rounded total', () => {
  expect(roundedShares([15_000, 15_000, 16_000])).toEqual([20_000, 10_000, 20_000]);
  expect(roundedShares([4000, 4000, 4000])).toEqual([10_000, 0, 0]);
});

test('the last retries count as work only if the operation got through', () => {
  const delays = [wait('retry', 0, 90), wait('leader', -50, 70)];
  expect(told(delays, true)).toBe('leader 0-70, work 70-100');
  expect(told(delays, false)).toBe('leader 0-90, work 90-100');
});

test('a short try between two waits for one lock is part of the wait, but real work is not', () => {
  expect(told([wait('lock', 10, 40), wait('lock', 44, 80)], true)).toBe(
    'work 0-10, lock 10-80, work 80-100',
  );
  expect(told([wait('link', 0, 48), wait('link', 52, 100)], true)).toBe(
    'link 0-48, work 48-52, link 52-100',
  );
});
