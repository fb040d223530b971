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

test('the engine is asked once at a time; what a busy one missed comes with the next', async () => {
  const { asked, clock, answer } = setUp();
  for (const wall of [0, 16, 32, 48]) clock.frame(wall, 0, settings);
  expect(asked).toEqual([{ by: 4000, idleBy: 4000 }]);
  await answer();
  clock.frame(64, 4000, settings);
  expect(asked[1]).toEqual({ by: 12_000, idleBy: 12_000 });
});

test('standing still lets go of what was due, and the next frame starts from there', async () => {
  const { asked, clock, answer } = setUp();
  for (const wall of [0, 16, 32]) clock.frame(wall, 0, settings);
  clock.stand();
  await answer();
  clock.frame(60_000, 4000, settings);
  clock.frame(60_016, 4000, settings);
  expect(asked).toEqual([
    { by: 4000, idleBy: 4000 },
    { by: 4000, idleBy: 4000 },
  ]);
});

test('as fast as it goes asks for no stretch and is never behind', async () => {
  const { asked, clock, answer } = setUp();
  clock.frame(0, 0, { ...settings, speed: 'max' });
  await answer();
  clock.frame(16, 9_000_000, { ...settings, speed: 'max' });
  expect(asked).toEqual(['max', 'max']);
  expect(clock.behind).toBe(1);
});

test('an engine that comes a fourth of the way is told to be four times behind', async () => {
  const { clock, answer } = setUp();
  for (let frame = 0; frame <= 120; frame++) {
    clock.frame(frame * 16, frame * 1000, settings);
    await answer();
  }
  expect(clock.behind).toBe(4);
});

test('very slow motion asks for nothing until a microsecond is due', async () => {
  const { asked, clock, answer } = setUp();
  for (let frame = 0; frame <= 10; frame++) {
    clock.frame(frame * 16, 0, { speed: 10, autoPace: false });
    await answer();
  }
  expect(asked).toEqual([{ by: 1, idleBy: 1 }]);
});

test('naps of any length keep the speed, and do not count as falling behind', async () => {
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

test('an engine that makes up for its late answers is not behind', () => {
  const { clock } = setUp();
  for (let frame = 0; frame <= 40; frame++)
    clock.frame(frame * 160, (frame - (frame % 2)) * 40_000, settings, 320);
  expect(clock.behind).toBe(1);
});
