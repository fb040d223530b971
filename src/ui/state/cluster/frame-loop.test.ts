// Tests how often the frame loop asks the engine to advance and updates the page, while idle and under load.

import { expect, onTestFinished, test, vi } from 'vitest';
import { OPENING_SPEED } from '../../../browser/protocol/pace.ts';
import type { RecordListener, Session } from '../../../browser/protocol/session-types.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { recorded } from '../../../testing/harness/drivers/lab-of.ts';
import { manualClock } from '../../clock/manual-clock.ts';
import { replaceClock, wallClock } from '../../clock/wall-clock.ts';
import { keepSmooth, startFrames } from './frame-loop.ts';
import { WorldSource } from './world-source.ts';

const FRAME_MS = 16;

/** Starts a frame loop over a session whose engine answers each request within a frame. */
async function loopUnder(load: string | null, speed = 1e6, later: string[] = []) {
  const records = await recorded(3, {}, [...(load === null ? [5] : [4, load, 1]), ...later]);
  const clock = manualClock(wallClock);
  const counts = { requests: 0, frames: 0, notifications: 0 };
  replaceClock({
    ...clock,
    after: (ms, run) => clock.after(Math.max(1, ms), run),
    nextFrame(draw) {
      counts.frames++;
      return clock.after(FRAME_MS, () => draw(clock.now()));
    },
  });
  vi.stubGlobal('document', Object.assign(new EventTarget(), { fonts: new EventTarget() }));
  vi.stubGlobal('addEventListener', () => undefined);
  const state = { speed, playground: null, hasTempo: false, phase: { name: 'running' } };
  const listeners = new Set<RecordListener>();
  let reached = 5e6;
  const frameTimes: number[] = [];
  const answer = (batch: JournalRecord[] = []): void => {
    reached++;
    for (const listener of listeners) listener.records(batch, reached);
  };
  const session = {
    state: () => state,
    kept: () => records,
    shownAt: () => reached,
    runsByItself: () => true,
    rushes: () => false,
    subscribe: () => () => undefined,
    onRecords(listener: RecordListener) {
      listeners.add(listener);
      listener.records(records, reached);
      return () => listeners.delete(listener);
    },
    frame(wallMs: number) {
      frameTimes.push(wallMs);
      counts.requests++;
      clock.after(5, () => answer());
    },
  } as unknown as Session;
  const source = new WorldSource(session);
  source.subscribe(() => counts.notifications++);
  onTestFinished(startFrames(session, source));
  const during = (ms: number): typeof counts => {
    Object.assign(counts, { requests: 0, frames: 0, notifications: 0 });
    clock.advance(ms);
    return { ...counts };
  };
  // The loop remembers the last movement, which may have been on an earlier test's clock.
  keepSmooth();
  during(1050);
  return { during, answer, state, records, frameTimes };
}

test('a heavy load is drawn a few times a second, and a command in the next frame', async () => {
  const { during, answer, state } = await loopUnder('load uniform 30/s');
  expect(during(1600)).toEqual({ requests: 8, frames: 8, notifications: 8 });
  answer();
  expect(during(FRAME_MS)).toMatchObject({ requests: 0, notifications: 1 });
  keepSmooth();
  expect(during(FRAME_MS).requests).toBe(0);
  state.hasTempo = true;
  expect(during(1600).requests).toBeGreaterThan(80);
});

test('a light load gets every frame', async () => {
  const { during } = await loopUnder('load uniform 5/s');
  expect(during(1600).requests).toBe(100);
});

test('Requests at their default speed get no frames', async () => {
  const { during } = await loopUnder('requests transfers 5/s', 250_000);
  expect(during(2400)).toMatchObject({ requests: 12, frames: 0 });
});

test('an election under Requests gets every frame', async () => {
  const steps = ['wait 2s', 'kill leader', 'wait 10ms'];
  const { during } = await loopUnder('requests transfers 5/s', 250_000, steps);
  expect(during(1600).requests).toBe(100);
});

test('an idle cluster gets no frames, and is drawn less often than it advances', async () => {
  const { during } = await loopUnder(null, OPENING_SPEED);
  expect(during(2400)).toEqual({ requests: 30, frames: 0, notifications: 10 });
});

test('at real speed, an idle cluster advances five times a second, without frames', async () => {
  const { during } = await loopUnder(null);
  expect(during(2400)).toMatchObject({ requests: 12, frames: 0 });
});

test('at real speed, an election gets every frame', async () => {
  const { during } = await loopUnder(null, 1e6, ['kill leader', 'wait 10ms']);
  expect(during(1600).requests).toBe(100);
});

test('a command that ends a sleep is not skipped over by the time slept', async () => {
  const { during, answer, records, frameTimes } = await loopUnder(null);
  const all = await recorded(3, {}, [5, 'kill leader']);
  while (during(1).requests === 0);
  during(150);
  const before = frameTimes.at(-1)!;
  answer(all.slice(records.length));
  expect(during(FRAME_MS).requests).toBe(1);
  expect(frameTimes.at(-1)! - before).toBeCloseTo(FRAME_MS, 0);
});
