// Tests how wall-clock time between frames becomes virtual time, and how the engine's lag is measured.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  addFrameSteps,
  behindOf,
  LONGEST_FRAME_MS,
  NO_LAG,
  noteLag,
  paceFrame,
  STOPPED_PACE,
  type Lag,
} from './pace.ts';

const SPEED = 250_000;
const steady = { speed: SPEED, autoPace: false };

/** The total virtual time requested by frames at these wall-clock times. */
function total(walls: readonly number[], settings = steady): number {
  let state = STOPPED_PACE;
  let sum = 0;
  for (const wall of walls) {
    const paced = paceFrame(state, wall, settings);
    state = paced.state;
    sum += paced.stretch.by;
  }
  return sum;
}

test('virtual time matches the speed, however the wall-clock time is divided into frames', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.double({ min: 0.5, max: LONGEST_FRAME_MS, noNaN: true }), {
        minLength: 1,
        maxLength: 80,
      }),
      fc.integer({ min: 1000, max: 4_000_000 }),
      (gaps, speed) => {
        const walls = [0];
        for (const gap of gaps) walls.push((walls.at(-1) as number) + gap);
        const due = ((walls.at(-1) as number) * speed) / 1000;
        const sum = total(walls, { speed, autoPace: false });
        expect(Math.abs(sum - due)).toBeLessThan(2);
      },
    ),
  );
});

test('a frame after a long gap counts as 100 ms', () => {
  expect(total([0, 60_000])).toBe(25_000);
});

test('the first frame after a pause advances nothing, however late it comes', () => {
  expect(paceFrame(STOPPED_PACE, 987_654, steady).stretch).toEqual({ by: 0, idleBy: 0 });
});

test('a wall clock that jumps backward does not rewind virtual time', () => {
  expect(total([1000, 400, 416])).toBe(4000);
});

test('very slow motion accumulates across short frames', () => {
  const walls = Array.from({ length: 601 }, (_, i) => (i * 1000) / 60);
  expect(total(walls, { speed: 2000, autoPace: false })).toBe(20_000);
});

test('auto pace runs at most ten times as fast while the cluster is idle', () => {
  const { state } = paceFrame(STOPPED_PACE, 0, steady);
  const { stretch } = paceFrame(state, 16, { speed: SPEED, autoPace: true });
  expect(stretch).toEqual({ by: 4000, idleBy: 40_000 });
});

test('catching up on missed frames is capped at 100 ms', () => {
  const frame = { by: 4000, idleBy: 40_000 };
  const paced = { speed: SPEED, autoPace: true };
  expect(addFrameSteps(frame, frame, paced)).toEqual({ by: 8000, idleBy: 80_000 });
  expect(addFrameSteps({ by: 24_000, idleBy: 240_000 }, frame, paced)).toEqual({
    by: 25_000,
    idleBy: 250_000,
  });
});

function lagAfter(frames: number, asked: number, reached: number, lag: Lag = NO_LAG): Lag {
  return frames === 0 ? lag : lagAfter(frames - 1, asked, reached, noteLag(lag, asked, reached));
}

test('an engine that covers a quarter of the requested time is reported as four times behind, and recovers', () => {
  const late = lagAfter(60, 4000, 1000);
  expect(behindOf(late)).toBe(4);
  expect(behindOf(lagAfter(600, 4000, 4000, late))).toBe(1);
});

test('neither a small shortfall nor a pause counts as lag', () => {
  expect(behindOf(lagAfter(60, 4000, 3600))).toBe(1);
  expect(behindOf(NO_LAG)).toBe(1);
});

test('running ahead of the requested time does not hide a later lag', () => {
  expect(behindOf(lagAfter(60, 4000, 2000, lagAfter(600, 4000, 40_000)))).toBeGreaterThan(1);
});
