// Tests how the safe points that services register hold back garbage collection.

import { expect, test } from 'vitest';
import { GC_WORKER, ServiceSafePoints } from './service-safe-points.ts';

test('the oldest service holds collection back until it expires or is removed', () => {
  const points = new ServiceSafePoints();
  points.set({ id: 'backup', safePoint: 30n, until: 10 }, 0);
  points.set({ id: 'feed', safePoint: 50n, until: 99 }, 0);
  expect([points.allow(20, 9), points.oldest(0n, 9).id]).toEqual([20, GC_WORKER]);
  expect([points.allow(80, 9), points.oldest(0n, 9).id]).toEqual([30, 'backup']);
  expect([points.allow(80, 10), points.oldest(0n, 10).id]).toEqual([50, 'feed']);

  points.set({ id: 'feed', safePoint: 0n, until: 11 }, 11);
  expect(points.allow(80, 11)).toBe(80);
});

test('a service safe point is ignored only if it is below what was already collected', () => {
  const points = new ServiceSafePoints();
  points.allow(50, 0);
  for (const safePoint of [49n, 50n]) points.set({ id: `${safePoint}`, safePoint, until: 9 }, 0);
  expect(points.allow(80, 0)).toBe(50);
});
