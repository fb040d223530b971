// Tests which savepoints are kept, and how far apart they are taken.

import { expect, test } from 'vitest';
import type { Conductor } from '../../sim/conductor.ts';
import { CheckpointSchedule, withSize } from '../storage/checkpoints.ts';
import { SAVEPOINT_BYTES_MAX, Savepoints } from './savepoints.ts';

const MIB = 2 ** 20;

/** Adds 200 savepoints of this size, and returns the numbers of those that remain. */
function keptOf(bytes: number): number[] {
  let savepoints = new Savepoints();
  const contents = withSize({ conductor: 'x'.repeat(bytes), disks: [], followers: null });
  for (let n = 0; n < 200; n++) savepoints.add(n, { ...contents, records: 1000 * n, commands: 0 });
  const kept: number[] = [];
  for (let point = savepoints.newest; point !== null; point = savepoints.newest) {
    kept.unshift(point.at);
    savepoints = savepoints.before(point.at);
  }
  return kept;
}

test('the larger the savepoints, the fewer are kept', () => {
  expect(keptOf(1000).length).toBeGreaterThan(40);
  expect(keptOf(5 * MIB)).toHaveLength(Math.floor(SAVEPOINT_BYTES_MAX / (5 * MIB)));
});

test('the first savepoint and the two newest stay, however large they are', () => {
  expect(keptOf(SAVEPOINT_BYTES_MAX)).toEqual([0, expect.any(Number), 198, 199]);
});

test('a savepoint shares its unchanged parts with the one before, and nothing with the cluster', () => {
  const savepoints = new Savepoints();
  const conductor = { same: [{ a: 1 }], changed: { a: 1 }, reordered: { a: 1, b: 2 } };
  const add = (records: number) => {
    const contents = withSize({ conductor, disks: [], followers: null });
    savepoints.add(records, { ...contents, records, commands: 0 });
    return savepoints.newest!.conductor as typeof conductor;
  };
  const first = add(1);
  conductor.changed.a = 2;
  conductor.reordered = { b: 2, a: 1 };
  const second = add(2);
  expect(JSON.stringify(second)).toBe(JSON.stringify(conductor));
  expect(first.changed.a).toBe(1);
  expect(second.same).toBe(first.same);
  expect(second.same).not.toBe(conductor.same);
});

test('a large cluster takes fewer checkpoints', async () => {
  const countOf = async (bytes: number): Promise<number> => {
    let ms = 0;
    const schedule = new CheckpointSchedule({ last: 1, every: 50_000, wallMs: () => ms++ });
    let count = 0;
    for (let records = 1; records <= 1_000_001; records += 10_000)
      await schedule.note({ records } as unknown as Conductor, async () => {
        count++;
        return bytes;
      });
    return count;
  };
  expect([await countOf(MIB), await countOf(20 * MIB)]).toEqual([20, 4]);
});
