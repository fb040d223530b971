// Tests when the simulated disk completes synced and unsynced writes, including when it is slow, stuck or lying.

import { expect, test } from 'vitest';
import { newRng } from '../base/rng.ts';
import type { DiskQueue, DiskWrite } from '../tikv/node/node.ts';
import {
  completeWrite,
  faultDisk,
  newDisk,
  nextCompletion,
  submit,
  UNSYNCED_AFTER,
  type DiskFault,
  type DiskState,
} from './disk.ts';

const disk = (fault: DiskFault = { type: 'none' }): DiskState =>
  newDisk({ fsync: 10_000, jitter: 2000, rng: newRng(1, 'disk') }, fault);

const write = (n: number, queue: DiskQueue, sync: boolean): DiskWrite => ({
  n,
  queue,
  sync,
  awaited: true,
  ops: [],
});

/** Returns the write numbers in order of completion, with their times. */
function drain(state: DiskState): [number, number][] {
  const order: [number, number][] = [];
  for (;;) {
    const next = nextCompletion(state);
    if (next === undefined) return order;
    completeWrite(state, next);
    order.push([next.write.n, next.dueAt]);
  }
}

test('an unsynced write is durable with the next synced one of its queue', () => {
  const state = disk();
  submit(state, write(1, 'kv', false), 0, null);
  const other = submit(state, write(2, 'raft', true), 1000, null).dueAt;
  const synced = submit(state, write(3, 'kv', true), 20_000, null).dueAt;
  expect(drain(state)).toEqual([
    [2, other],
    [1, synced],
    [3, synced],
  ]);
});

test('an unsynced write alone is durable after half a second', () => {
  const state = disk();
  submit(state, write(1, 'kv', false), 7, null);
  expect(drain(state)).toEqual([[1, 7 + UNSYNCED_AFTER]]);
});

test('a completed write does not complete again, and is soon dropped from the queue', () => {
  const state = disk({ type: 'slow', by: 900_000 });
  submit(state, write(1, 'kv', true), 0, null);
  const [[, done] = [0, 0]] = drain(state);
  faultDisk(state, done, { type: 'stuck' });
  faultDisk(state, done, { type: 'none' });
  expect(drain(state)).toEqual([]);
  for (let n = 2; n < 200; n++) {
    submit(state, write(n, 'kv', false), n * 1_000_000, null);
    expect(drain(state)).toEqual([[n, n * 1_000_000 + UNSYNCED_AFTER]]);
  }
  expect(state.pending.kv.writes.length).toBeLessThan(40);
});

test('writes of a queue complete in the order in which they were made', () => {
  const state = disk();
  for (let n = 1; n <= 40; n++) submit(state, write(n, 'raft', n % 3 !== 0), n * 900, null);
  const order = drain(state);
  expect(order.map(([n]) => n)).toEqual(Array.from({ length: 40 }, (_, i) => i + 1));
  expect(order.every(([, at], i) => i === 0 || at >= (order[i - 1]?.[1] ?? 0))).toBe(true);
});

test('an fsync takes the configured time, within its jitter', () => {
  const state = disk();
  const due = submit(state, write(1, 'raft', true), 0, null).dueAt;
  expect(due).toBeGreaterThanOrEqual(8000);
  expect(due).toBeLessThanOrEqual(12_000);
});

test('a stuck disk completes nothing until it is repaired, and a slow disk completes writes late', () => {
  const state = disk({ type: 'stuck' });
  submit(state, write(1, 'raft', true), 0, null);
  expect(nextCompletion(state)).toBeUndefined();
  faultDisk(state, 700_000, { type: 'slow', by: 300_000 });
  const late = submit(state, write(2, 'raft', true), 700_000, null).dueAt;
  expect(drain(state)).toEqual([
    [1, 710_000],
    [2, late],
  ]);
  expect(late).toBeGreaterThanOrEqual(1_008_000);
});

test('a lying disk reports a write as durable too early, but keeps the order of writes', () => {
  const state = disk({ type: 'lying' });
  const op = { type: 'put', store: 'meta', key: 'k', value: 1 } as const;
  submit(state, { ...write(1, 'raft', true), ops: [op] }, 0, null);
  const reported = nextCompletion(state);
  expect(reported?.flushed).toBe(false);
  expect(completeWrite(state, reported as NonNullable<typeof reported>)).toEqual([]);
  faultDisk(state, 20_000, { type: 'none' });
  submit(state, { ...write(2, 'raft', true), ops: [op] }, 20_000, null);
  const second = nextCompletion(state);
  expect(completeWrite(state, second as NonNullable<typeof second>)).toEqual([]);
  expect(drain(state).map(([n]) => n)).toEqual([1, 2]);
});

test('on a stuck disk, a synced write does not let the unsynced one before it through', () => {
  const stuck = newDisk({ fsync: 1000, jitter: 0, rng: newRng(1, 'disk') }, { type: 'stuck' });
  for (const n of [1, 2])
    submit(stuck, { n, queue: 'raft', sync: n === 2, awaited: true, ops: [] }, 0, null);
  expect(nextCompletion(stuck)).toBeUndefined();
  faultDisk(stuck, 5000, { type: 'none' });
  expect(nextCompletion(stuck)).toMatchObject({ write: { n: 1 }, dueAt: 6000 });
});
