// Tests the page's timers on a manual clock: repeating, postponed, polled and throttled work.

import { beforeEach, expect, test, vi } from 'vitest';
import { pendingWork } from '../../browser/protocol/pending-work.ts';
import { manualClock, type ManualClock } from './manual-clock.ts';
import {
  every,
  expeditePostponed,
  inNextTask,
  poll,
  pollNow,
  postpone,
  throttled,
} from './timers.ts';
import { replaceClock, wallClock } from './wall-clock.ts';

let clock: ManualClock;
const nextTask = () => new Promise<void>(inNextTask);
const pendingTasks = () => pendingWork().filter((name) => name === 'task').length;

beforeEach(() => replaceClock((clock = manualClock(wallClock))));

test('a manual clock runs each timer at its own time, and none that was canceled', () => {
  const began = wallClock.now();
  const ran: string[] = [];
  const note = (name: string) => () => ran.push(`${name} ${wallClock.now() - began}`);
  wallClock.after(150, note('once'));
  wallClock.after(120, note('canceled'))();
  const stop = every(100, note('every'));
  clock.advance(250);
  stop();
  clock.advance(250);
  expect(ran).toEqual(['every 100', 'once 150', 'every 200']);
  expect(wallClock.now() - began).toBe(500);
});

test('postponed work that is expedited counts as pending, and runs once', async () => {
  const run = vi.fn();
  const canceled = vi.fn();
  // Count from a baseline, because other test files share this process and may have left tasks pending.
  expeditePostponed();
  const others = pendingTasks();
  postpone(500, run);
  const cancel = postpone(500, canceled);
  expect(pendingTasks()).toBe(others);
  expeditePostponed();
  expect(pendingTasks()).toBe(others + 2);
  cancel();
  expect(pendingTasks()).toBe(others + 1);
  await nextTask();
  expect(run).toHaveBeenCalledOnce();
  clock.advance(500);
  expeditePostponed();
  await nextTask();
  expect(run).toHaveBeenCalledOnce();
  expect(canceled).not.toHaveBeenCalled();
});

test('a poll runs on schedule and on demand, until it is canceled', () => {
  const check = vi.fn();
  const cancel = poll(100, check);
  pollNow();
  expect(check).toHaveBeenCalledOnce();
  clock.advance(100);
  cancel();
  pollNow();
  clock.advance(100);
  expect(check).toHaveBeenCalledTimes(2);
});

test('a throttle serves later requests at the time of the first', () => {
  const run = vi.fn();
  const { request, cancel } = throttled(run);
  request(100);
  clock.advance(60);
  request(100);
  clock.advance(40);
  expect(run).toHaveBeenCalledOnce();
  request(100);
  cancel();
  clock.advance(1000);
  expect(run).toHaveBeenCalledOnce();
  request(100);
  clock.advance(100);
  expect(run).toHaveBeenCalledTimes(2);
});
