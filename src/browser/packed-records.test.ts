import { expect, test } from 'vitest';
import { recorded } from '../testing/lab-of.ts';
import { packRecords, unpackRecords } from './packed-records.ts';

test('records arrive as they left, from any place in the journal', async () => {
  const records = await recorded(7, {}, [3, 'put größe 🧵', 'begin', 'put a 1', 'commit', 4]);
  for (const batch of [records, records.slice(101, 140), []])
    expect(unpackRecords(packRecords(batch))).toStrictEqual(batch);
});
