// Tests the frame clock, which asks the engine to advance virtual time on each animation frame.
import { expect, test } from 'vitest';
import { FrameClock } from './frame-clock.ts';
import type { FrameStep } from '../protocol/pace.ts';

const settings = { speed: 250_000, autoPace: false };

/** Creates a frame clock with a fake engine that responds only when the test tells it to. */
function setUp() {
  const asked: (FrameStep | 'max')[] = [];
  let answer: () => void = () => undefined;
  const clock = new FrameClock((stretch) => {
    asked.push(stretch);
    return new Promise((resolve) => {
      answer = resolve;
    });
  });
  return { asked, clock, answer: () => (answer(), clock.settled()) };
}

test('sends one request at a time, and adds the time that a busy engine missed to the next', async () => {
  const { asked, clock, answer } = setUp();
  for (const wall of [0, 16, 32, 48]) clock.frame(wall, 0, settings);
  expect(asked).toEqual([{ by: 4000, idleBy: 4000 }]);
  await answer();
  clock.frame(64, 4000, settings);
  expect(asked[1]).toEqual({ by: 12_000, idleBy: 12_000 });
});

test('pausing discards the time that was due, and the next frame starts fresh', async () => {
  const { asked, clock, answer } = setUp();
  for (const wall of [0, 16, 32]) clock.frame(wall, 0, settings);
  clock.stop();
  await answer();
  clock.frame(60_000, 4000, settings);
  clock.frame(60_016, 4000, settings);
  expect(asked).toEqual([
    { by: 4000, idleBy: 4000 },
    { by: 4000, idleBy: 4000 },
  ]);
});

test('maximum speed requests no fixed amount of time, and never lags', async () => {
  const { asked, clock, answer } = setUp();
  clock.frame(0, 0, { ...settings, speed: 'max' });
  await answer();
  clock.frame(16, 9_000_000, { ...settings, speed: 'max' });
  expect(asked).toEqual(['max', 'max']);
  expect(clock.behind).toBe(1);
});

test('an engine that covers a quarter of the requested time is reported as four times behind', async () => {
  const { clock, answer } = setUp();
  for (let frame = 0; frame <= 120; frame++) {
    clock.frame(frame * 16, frame * 1000, settings);
    await answer();
  }
  expect(clock.behind).toBe(4);
});

test('very slow motion requests nothing until a microsecond is due', async () => {
  const { asked, clock, answer } = setUp();
  for (let frame = 0; frame <= 10; frame++) {
    clock.frame(frame * 16, 0, { speed: 10, autoPace: false });
    await answer();
  }
  expect(asked).toEqual([{ by: 1, idleBy: 1 }]);
});

test('idle sleeps of any length keep the speed, and do not count as lag', async () => {
  let reached = 0;
  const clock = new FrameClock(async (stretch) => {
    if (stretch !== 'max') reached += stretch.by;
  });
  let wall = 0;
  for (const nap of [0, 300, 80, 300, 80, 240]) {
    wall += nap;
    clock.frame(wall, reached, { speed: 36_000, autoPace: true }, nap);
    await clock.settled();
  }
  expect([reached, clock.behind]).toEqual([36_000, 1]);
});

test('an engine that catches up after late responses is not reported as behind', () => {
  const { clock } = setUp();
  for (let frame = 0; frame <= 40; frame++)
    clock.frame(frame * 160, (frame - (frame % 2)) * 40_000, settings, 320);
  expect(clock.behind).toBe(1);
});
