// Tests that past worlds are rebuilt exactly from keyframes, and that later folds never change a kept world.

// @ci
import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { clonePlain, deepFreeze, equalPlain } from '../../base/plain.ts';
import { between, newRng } from '../../base/rng.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { replay } from '../../sim/replay.ts';
import { runStorm } from '../../storm/profiles/kinds.ts';
import { foldRecord } from './fold.ts';
import { WorldHistory, recordsUntil } from './world-history.ts';
import { keepWorld } from '../state/copy-on-write.ts';
import { newWorld, type World } from '../state/world.ts';
import { everyNth } from '../../testing/harness/whole-matrix.ts';

/** The journal of a minute of writes, during which S1 is killed and restarted three times. */
async function busyJournal(): Promise<JournalRecord[]> {
  const records: JournalRecord[] = [];
  const conductor = await Conductor.start({
    seed: 7,
    cluster: { stores: 3, clients: 1, settings: {} },
    hosts: memoryHosts(),
    onRecords: (batch) => records.push(...batch),
  });
  await conductor.advance(5_000_000);
  for (let second = 5; second < 60; second++) {
    const value = String(second);
    const request = { type: 'put', key: `k${second % 9}`, value } as const;
    await conductor.give({ type: 'request', client: 'c1', request });
    if (second % 20 === 10) await conductor.give({ type: 'kill', node: 's1' });
    if (second % 20 === 15) await conductor.give({ type: 'restart', node: 's1' });
    await conductor.advance(second * 1_000_000);
  }
  return records;
}

test.each(everyNth(3, ['regions', 'messages', 'power'] as const))(
  'no fold changes a world that was kept: %s',
  async (profile) => {
    const plan = { seed: 5, stores: 5, clients: 2, profile, seconds: 12 };
    const { recording } = await runStorm(plan);
    const world = newWorld();
    const onRecords = (batch: readonly JournalRecord[]) => {
      for (const record of batch) {
        foldRecord(world, record);
        if (world.records % 50 === 0) deepFreeze(keepWorld(world));
      }
    };
    await replay(recording, { hosts: memoryHosts(), onRecords });
    expect(world.records).toBeGreaterThan(2000);
  },
);

describe('past worlds', async () => {
  const records = await busyJournal();
  const rng = newRng(3, 'moments');
  const moments = Array.from({ length: 12 }, () => between(rng, 0, records.length));
  const past = new WorldHistory();
  const world = newWorld();
  const expectedWorlds = new Map<number, World>();
  for (const record of records) {
    if (moments.includes(world.records)) expectedWorlds.set(world.records, clonePlain(world));
    foldRecord(world, record);
    past.note(world);
  }
  expectedWorlds.set(records.length, clonePlain(world));

  test('a rebuilt world equals the original', () => {
    for (const [count, expected] of expectedWorlds)
      expect(equalPlain(past.worldAfter(records, count), expected), `after ${count}`).toBe(true);
  });

  test('rebuilding from another world works both forward and backward', () => {
    const ordered = [...expectedWorlds.keys()].toSorted((a, b) => a - b);
    let from: World | null = null;
    for (const count of [...ordered, ...ordered.toReversed()]) {
      from = past.worldAfter(records, count, from);
      expect(equalPlain(from, must(expectedWorlds.get(count), 'a world'))).toBe(true);
    }
  });

  test('rebuilding does not change the newest world or the keyframes', () => {
    const before = JSON.stringify(world);
    foldRecord(past.worldAfter(records, 2), must(records[2], 'a record'));
    past.worldAfter(records, records.length - 1);
    expect(JSON.stringify(world)).toBe(before);
  });

  test('once old records are dropped, the past begins at a keyframe and is exact from there', () => {
    const kept = records.slice(2500);
    const begins = must(past.begins(kept), 'a beginning');
    expect(begins.records).toBeGreaterThanOrEqual(2500);
    expect(begins.records).toBeLessThan(2500 + 2500);
    const count = begins.records + 700;
    const expected = newWorld();
    for (const record of records.slice(0, count)) foldRecord(expected, record);
    expect(equalPlain(past.worldAfter(kept, count), expected)).toBe(true);
    expect(() => past.worldAfter(kept, 100)).toThrow(/2500 is the first/);
  });

  test('recordsUntil counts the records up to a given time', () => {
    const last = must(records.at(-1), 'a record');
    expect(recordsUntil(records, last.at)).toBe(records.length);
    expect(recordsUntil(records, -1)).toBe(0);
    const at = must(records[1200], 'a record').at;
    const count = recordsUntil(records, at);
    expect(must(records[count - 1], 'a record').at).toBe(at);
    expect(must(records[count], 'a record').at).toBeGreaterThan(at);
    expect(recordsUntil(records.slice(1000), at)).toBe(count);
  });
});
