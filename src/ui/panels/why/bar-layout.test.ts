import { expect, test } from 'vitest';
import type { TimeBar } from '../../../projections/why/time-parts.ts';
import { barLayout } from './bar-layout.ts';

const WIDTH = 343;

/** A write of 1.05 s that waited until `led` for a leader, which was lost at `lost`. */
const barOf = (lost: number, led: number): TimeBar => ({
  from: 0,
  to: 1_050_000,
  op: 4,
  operation: 'write',
  isAsked: true,
  parts: [
    { kind: 'leader', label: 'waiting for a leader', time: led },
    { kind: 'work', label: 'writing', time: 1_050_000 - led },
  ],
  stretches: [
    { kind: 'leader', from: 0, to: led },
    { kind: 'work', from: led, to: 1_050_000 },
  ],
  cause: { from: lost, to: led, label: 'no leader for 1.5 s', after: 'S3', isFault: true },
});

test('the cause and the write share one scale, and the largest part is solid', () => {
  const { cause, after, stretches, isLabeled } = barLayout(
    barOf(-780_000, 760_000),
    'Your write',
    WIDTH,
  );
  expect(cause).toMatchObject({ isCut: false, fits: true });
  expect(cause?.left).toBeCloseTo(0);
  expect((cause?.width ?? 0) / (stretches[0]?.width ?? 1)).toBeCloseTo(1540 / 760);
  expect(after?.left).toBe(stretches[1]?.left);
  expect(stretches.map(({ tone }) => tone)).toEqual([0, 1]);
  expect(isLabeled).toBe(true);
});

test('a long cause is cut, and parts that have no room for their labels are listed', () => {
  const { cause, start, isLabeled } = barLayout(barOf(-60_000_000, 50_000), 'Your write', WIDTH);
  expect(cause).toMatchObject({ left: 0, isCut: true });
  expect(start).toBeLessThan(WIDTH / 2);
  expect(isLabeled).toBe(false);
});
