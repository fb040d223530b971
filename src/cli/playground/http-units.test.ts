// Tests how the playground's HTTP API formats sizes and durations.

import { expect, test } from 'vitest';
import { pdRegionSize, pdSize, tikvDuration, tikvSize } from './http-units.ts';
import { MIB } from './limits.ts';

test('sizes and durations are written as PD and TiKV write them', () => {
  expect([0, 1023, 1024, MIB / 3].map(pdSize)).toEqual(['0B', '1023B', '1KiB', '341.3KiB']);
  expect([0, 1, 3 * MIB - 1].map(pdRegionSize)).toEqual([0, 1, 2]);
  expect([0, 1025, 1.5 * MIB, MIB].map(tikvSize)).toEqual(['0KiB', '1025B', '1536KiB', '1MiB']);
  expect([0, 90_000, 3_723_004].map(tikvDuration)).toEqual(['0s', '1m30s', '1h2m3s4ms']);
});
