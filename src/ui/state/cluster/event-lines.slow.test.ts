import { expect, test } from 'vitest';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { newWorld } from '../../../projections/state/world.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { recorded } from '../../../testing/harness/drivers/lab-of.ts';
import { loadSoonParts } from '../../components/soon.ts';
import { EventLines } from './event-lines.ts';

function newList() {
  const world = newWorld();
  const list = new EventLines(world);
  const take = (records: readonly JournalRecord[]): void => {
    for (const record of records) {
      list.take(world, record);
      foldRecord(world, record);
    }
  };
  return { world, list, take };
}

test('records that came before the sentences get the same lines', async () => {
  const records = await recorded(3, {}, [10]);
  const late = newList();
  late.take(records.slice(0, 500));
  expect(late.list.lines).toEqual([]);

  await loadSoonParts();
  late.take(records.slice(500));
  const timely = newList();
  timely.take(records);
  expect(timely.list.lines.filter(({ n }) => n < 500).length).toBeGreaterThan(5);
  expect(late.list.lines).toEqual(timely.list.lines);
  expect(late.world).toEqual(timely.world);
});
