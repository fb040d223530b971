// Tests which writes the timeline counts as slow, and which of them “Why so slow?” asks about.

import { expect, test } from 'vitest';
import type { JournalRecord } from '../../../sim/record.ts';
import { txnLabOf, labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import type { WriteMark } from '../../../projections/state/timeline.ts';
import { hasCommandSince, slowWrites, storyStart, latestProblemWrite } from './slow-writes.ts';

const write = (op: number, fromMs: number, ms: number, outcome = 'ok'): WriteMark => ({
  op,
  client: 'c1',
  startedAt: fromMs * 1000,
  endedAt: (fromMs + ms) * 1000,
  outcome: outcome as WriteMark['outcome'],
});

test('a write is slow above half a second and three times the recent median', () => {
  const slow = (...writes: WriteMark[]) => [...slowWrites(writes)];
  expect(slow(write(1, 0, 501))).toEqual([1]);
  expect(slow(write(1, 0, 10), write(2, 1000, 500))).toEqual([]);
  expect(slow(write(1, 0, 400), write(2, 1000, 1200), write(3, 5000, 1201))).toEqual([3]);
});

test('all writes that wait for the same outage are slow', () => {
  const waiting = Array.from({ length: 50 }, (_, i) => write(i + 2, 1000 + i, 2000 - i));
  expect(slowWrites([write(1, 0, 100), ...waiting]).size).toBe(50);
});

test('the question is about the last write that was slow or went wrong', () => {
  const writes = [write(1, 0, 9000, 'failed'), write(2, 100, 900), write(3, 9500, 50)];
  expect(latestProblemWrite(writes, slowWrites(writes))?.op).toBe(1);
  expect(latestProblemWrite(writes.slice(2), new Set())).toBeNull();
});

test('a write during an election lasts from its start in the journal to its answer there', async () => {
  const records: JournalRecord[] = [];
  const lab = await labOf(7, {}, (more) => void records.push(...more));
  await runAll(lab, ['wait 3s', 'put b 1', 'wait 1s', 'kill leader', 'wait 200ms', 'put a 1']);
  await runAll(lab, ['wait 4s']);
  const { writes, faults } = lab.world.timeline;
  const slowWrite = latestProblemWrite(writes, slowWrites(writes));
  if (slowWrite === null) throw new Error('no write was slow');
  const at = (type: string) => records.findLast(({ event }) => event.type === type)?.at;
  expect(slowWrite).toMatchObject({
    op: 2,
    startedAt: at('client/op-started'),
    endedAt: at('client/op-ended'),
  });
  expect(storyStart(lab.world, slowWrite)).toBe(faults.at(-1)?.at);
  expect(hasCommandSince(lab.world, slowWrite)).toBe(false);
  await runAll(lab, ['get a']);
  expect(hasCommandSince(lab.world, slowWrite)).toBe(true);
});

test('the timestamp of a write on a transactional key does not hide that a later one is slow', async () => {
  const lab = await txnLabOf(7);
  await runAll(lab, ['wait 3s', 'put a 1', 'wait 1s', 'put a 2', 'wait 1s']);
  await runAll(lab, ['put a 3', 'pause pd', 'wait 480ms', 'resume pd', 'wait 1s']);
  expect([...slowWrites(lab.world.timeline.writes)]).toEqual([3]);
});

test.each([1, 2, 3, 4])(
  'a healthy transfer is not slow, but one in an election is: seed %i',
  async (seed) => {
    const lab = await labOf(seed, {});
    const slow = () => [...slowWrites(lab.world.timeline.writes)];
    await runAll(lab, ['wait 3s', 'begin', 'put ann 100', 'put zoe 100', 'commit', 'wait 2s']);
    await runAll(lab, ['put a 1', 'wait 1s', 'put a 2', 'wait 1s', 'split kim --txn', 'wait 3s']);
    await runAll(lab, ['move 30 ann zoe', 'wait 3s']);
    expect(slow()).toEqual([]);
    await runAll(lab, ['kill leader', 'move 30 ann zoe', 'wait 8s']);
    expect(slow()).toEqual([lab.world.timeline.writes.at(-1)?.op]);
  },
);
