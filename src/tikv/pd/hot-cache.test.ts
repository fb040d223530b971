// Tests when PD considers a Region hot, and when the Region cools down again.

import { expect, test } from 'vitest';
import { settingsFrom } from '../config.ts';
import { COLD, hotThresholds, isHot, nextHeat, TOP_N, type FlowLoad } from './hot-cache.ts';

const settings = settingsFrom({});
const IDLE: FlowLoad = { bytes: 0, keys: 0, queries: 0 };
const BUSY: FlowLoad = { bytes: 1000, keys: 100, queries: 100 };

/** Whether a Region is hot after each of these intervals of reads. */
function hotAfter(loads: readonly FlowLoad[], cached: readonly FlowLoad[] = []): boolean[] {
  let heat = COLD;
  return loads.map((load) => {
    heat = nextHeat(heat, load, hotThresholds('read', cached, settings));
    return isHot(heat, settings);
  });
}

test.each([{ bytes: 256 }, { keys: 4 }, { queries: 4 }])('%j alone makes a Region hot', (part) => {
  const load = { ...IDLE, ...part };
  expect(hotAfter([load, load])).toEqual([false, true]);
});

test('a small load is never hot', () => {
  expect(hotAfter(Array(5).fill({ bytes: 255, keys: 3, queries: 3 }))).not.toContain(true);
});

test('a Region stays hot through one cold interval, but not through two', () => {
  const loads = [BUSY, BUSY, BUSY, BUSY, IDLE, BUSY, IDLE, IDLE, BUSY];
  expect(hotAfter(loads)).toEqual([false, true, true, true, true, true, true, false, false]);
});

test('a full cache admits only Regions that are nearly as busy as those in it', () => {
  const half = { bytes: 500, keys: 50, queries: 50 };
  expect(hotAfter([half, half], Array(TOP_N - 1).fill(BUSY))).toContain(true);
  expect(hotAfter([half, half], Array(TOP_N).fill(BUSY))).not.toContain(true);
  expect(hotAfter([BUSY, BUSY], Array(TOP_N).fill(BUSY))).toContain(true);
});
