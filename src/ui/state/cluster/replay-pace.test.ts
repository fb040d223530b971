// Tests how a replay and its slider move through parts of a run that play at different speeds.

import { expect, test } from 'vitest';
import { advanceReplay, fractionAt, timeAtFraction } from './replay-pace.ts';

const PARTS = [
  { from: 1000, to: 5_001_000, wallMs: 500 },
  { from: 5_001_000, to: 5_001_000, wallMs: 500 },
  { from: 5_001_000, to: 5_001_250, wallMs: 2500 },
];

test.each([
  ['covers its share of a fast part', 1000, 100, 1_001_000],
  ['keeps that speed in the middle of the part', 3_000_000, 100, 4_000_000],
  ['has the first part’s speed before that part', 0, 100, 1_000_000],
  ['does not jump over the next part', 5_000_000, 100, 5_001_000],
  ['skips an empty part, and slows down for a slow one', 5_001_000, 100, 5_001_010],
  ['may move by less than a microsecond', 5_001_000, 5, 5_001_000.5],
  ['does not move if no time has passed', 2000, 0, 2000],
  ['stays at the end', 5_001_250, 100, 5_001_250],
])('a frame of a replay %s', (_, at, elapsedMs, next) => {
  expect(advanceReplay(PARTS, at, elapsedMs)).toBe(next);
});

test('neither a replay nor its slider shows the time between two parts', () => {
  const parts = [
    { from: 100, to: 200, wallMs: 1000 },
    { from: 900, to: 1200, wallMs: 3000 },
  ];
  expect([190, 500].map((at) => advanceReplay(parts, at, 100))).toEqual([900, 900]);
  expect([0, 150, 500, 1000, 1200].map((at) => fractionAt(parts, at))).toEqual([
    0, 0.125, 0.25, 0.5, 1,
  ]);
  expect([0, 0.2499, 0.25, 0.5, 1].map((each) => timeAtFraction(parts, each))).toEqual([
    100,
    199,
    900,
    1000,
    Infinity,
  ]);
});
