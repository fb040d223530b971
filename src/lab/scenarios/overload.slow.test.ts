// Tests that throughput recovers within ten seconds after an overload ends. `LOOM_MATRIX=all` tries 60 overloads.
import { expect, test } from 'vitest';
import {
  overloadOf,
  successesAfter,
  type Overload,
} from '../../testing/harness/drivers/overloads.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

/** Throughput 10 to 15 seconds after the overload, as a fraction of the throughput in a run without it. */
async function recoveryRatio(overload: Overload, edition?: number): Promise<number> {
  const later = async (seconds: number): Promise<number> =>
    (await successesAfter(overload, seconds, edition)).slice(10, 15).reduce((a, b) => a + b);
  return (await later(20)) / (await later(0));
}

/**
 * One seed for each way that an overload can end: a lower load, another client's load, a lower cost, normal disks and
 * normal links.
 */
const STUCK_IN_EDITION_5 = [20, 11, 17, 53, 34];

test.each(STUCK_IN_EDITION_5)(
  'throughput stays low after overload %i only in edition 5',
  async (seed) => {
    expect(await recoveryRatio(overloadOf(seed), 5)).toBeLessThan(0.85);
    expect(await recoveryRatio(overloadOf(seed))).toBeGreaterThanOrEqual(0.85);
  },
);

test('writes that piled up behind a key’s latch do not delay the recovery', async () => {
  const start = ['load traffic 11/s --keys one', 'disk s2 slow 900ms', 'disk s3 slow 900ms'];
  const overload = {
    seed: 1,
    settings: { 'client.rpc-timeout': 1000 },
    start,
    end: ['disk s2 ok', 'disk s3 ok'],
  };
  expect(await recoveryRatio(overload, 5)).toBeLessThan(0.85);
  expect(await recoveryRatio(overload)).toBeGreaterThanOrEqual(0.85);
});

test.each(Array.from({ length: sampled(1, 60) }, (_, i) => 101 + i))(
  'throughput recovers after overload %i',
  async (seed) => {
    expect(await recoveryRatio(overloadOf(seed))).toBeGreaterThanOrEqual(0.85);
  },
);
