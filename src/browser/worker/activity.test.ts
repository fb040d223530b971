// Tests which messages and disk writes count as activity, during which playback does not skip ahead.
import { expect, test } from 'vitest';
import type { JournalRecord, LoomEvent } from '../../sim/record.ts';
import { Activity } from './activity.ts';

const record = (event: LoomEvent, at = 1000): JournalRecord => ({
  n: 0,
  at,
  id: { node: 'world', n: 0 },
  cause: null,
  event,
});

const sent = (from: string, to: string, type: 'raft' | 'pd-request', ends: object): LoomEvent =>
  ({
    type: 'network/sent',
    from,
    to,
    message: { type },
    arrivesAt: null,
    lostAt: null,
    ...ends,
  }) as never;

test('a message is active until it arrives or is lost', () => {
  const activity = new Activity();
  activity.add(record(sent('s1', 's2', 'raft', { arrivesAt: 31_000 })));
  activity.add(record(sent('s1', 's3', 'raft', { lostAt: 36_000 })));
  expect([30_999, 31_000, 35_999, 36_000].map((now) => activity.isBusyAt(now))).toEqual([
    true,
    true,
    true,
    false,
  ]);
});

test('a held message is not active until it is released', () => {
  const activity = new Activity();
  activity.add(record(sent('s1', 's2', 'raft', {})));
  expect(activity.isBusyAt(2000)).toBe(false);
  const moved = { type: 'network/rescheduled', sent: { node: 's1', n: 4 }, to: 's2' } as const;
  activity.add(record({ ...moved, arrivesAt: 40_000, lostAt: null }));
  expect([activity.isBusyAt(39_999), activity.isBusyAt(40_000)]).toEqual([true, false]);
});

test('a write to a stalled disk is not active', () => {
  const activity = new Activity();
  activity.add(
    record({ type: 'disk/write-started', queue: 'raft', write: 1, ops: 2, durableAt: 2 ** 52 }),
  );
  expect(activity.isBusyAt(2000)).toBe(false);
});

test('a synced write is active until it is durable', () => {
  const activity = new Activity();
  activity.add(
    record({ type: 'disk/write-started', queue: 'raft', write: 1, ops: 2, durableAt: 11_000 }),
  );
  expect([activity.isBusyAt(10_999), activity.isBusyAt(11_000)]).toEqual([true, false]);
});

test('messages between stores and PD are ignored, but a client’s request to PD counts', () => {
  const activity = new Activity();
  activity.add(record(sent('s1', 'pd1', 'pd-request', { arrivesAt: 31_000 })));
  expect(activity.isBusyAt(2000)).toBe(false);
  activity.add(record(sent('c1', 'pd1', 'pd-request', { arrivesAt: 31_000 })));
  expect(activity.isBusyAt(2000)).toBe(true);
});
