import { expect, test } from 'vitest';
import { destroyReplica } from '../../../projections/fold/fold-region.ts';
import { ownReplica } from '../../../projections/state/copy-on-write.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { newWorld, type World } from '../../../projections/state/world.ts';
import { splitFixture } from '../../../testing/fixtures/cluster-fixtures.ts';
import { splitCard } from './split-card.ts';
import { keysIn } from '../../../projections/pictures/cluster/replica-keys.ts';
import { tableOf } from '../../../projections/pictures/cluster/rows.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

const fixture = await splitFixture();
const world = worldOf(fixture);
const card = (of: World, region: number | null = null) => splitCard(of, fixture.at, region);

test('the Region before, its two parts, and how far each store is', () => {
  expect(card(world)).toEqual({
    title: 'Split of Region 1001',
    line: 'log entry 10 of term 7, applied on 2 of 3 stores',
    heads: ['R1001 before', 'R1013, new', 'R1001 now'],
    rows: [
      ['Keys', '−∞ to d', '−∞ to b', 'b to d'],
      ['Epoch', '4', '5', '5'],
      ['Holds', '', '8 keys', '8 keys'],
      ['Leader', 'S2', 'none yet', 'S2'],
    ],
    stores: [
      ['S1', 'applied, R1013 has no leader yet'],
      ['S2', 'applied, R1013 is asking for votes'],
      ['S3', 'has entry 10, but has not applied it yet'],
    ],
  });
});

test('of the chosen Region, else of any; and not of one that was not split', () => {
  expect(card(world, 1013)).toEqual(card(world, 1001));
  expect(card(world, 1005)).toBeNull();
});

test('a moment after the last store has applied it, it is no news any more', () => {
  const after = structuredClone(world);
  const late = ownReplica(after, 's3', 1001);
  if (late === undefined) throw new Error('no replica');
  late.applied = 11;
  expect(card(after)?.line).toBe('log entry 10 of term 7, applied on 3 of 3 stores');
  expect(splitCard(after, fixture.at + 5_000_000, null)).toBeNull();
  expect(splitCard(world, fixture.at + 5_000_000, null)).not.toBeNull();
});

test('a store that holds the Region no more keeps no split in the news', () => {
  const after = structuredClone(world);
  destroyReplica(after, 's3', 1001);
  expect(card(after)?.stores.at(-1)).toEqual(['S3', 'no longer has this Region']);
  expect(splitCard(after, fixture.at + 5_000_000, null)).toBeNull();
});

test('keys stand in the part that holds them, whoever has still to apply the split', () => {
  const put = (store: string, of: World) =>
    foldRecord(of, {
      n: of.records,
      at: of.at,
      id: { node: store, n: 0 },
      cause: null,
      event: {
        type: 'mvcc/write-written',
        region: 1001,
        key: 'ann',
        commitTs: 2,
        startTs: 1,
        writeType: 'Put',
        protected: false,
        overlappedRollback: false,
        gcFence: null,
        shortValue: '9',
      },
    });
  const split = fixture.records.find(
    ({ event }) => event.type === 'raftstore/region-split' && event.region === 1001,
  );
  if (split === undefined) throw new Error('no split');
  const before = newWorld();
  for (const record of fixture.records) {
    if (record === split) break;
    foldRecord(before, record);
  }
  for (const store of ['s2', 's3']) put(store, before);
  foldRecord(before, { ...split, n: before.records });
  const regionOn = (store: string) => before.transactions.versions[store]?.[0]?.region;
  expect([regionOn('s2'), regionOn('s3')]).toEqual([1013, 1001]);
  const keys = tableOf(before).rows.flatMap((row) =>
    keysIn(before, row).map(({ key, space }) => ({ region: row.region, key, space })),
  );
  expect(
    keys
      .filter(({ key }) => key !== 'ann')
      .slice(0, 16)
      .map(({ region }) => region),
  ).toEqual(Array.from({ length: 16 }, (_, i) => (i < 8 ? 1013 : 1001)));
  expect(keys.filter(({ key }) => key === 'ann')).toEqual([
    { region: 1013, key: 'ann', space: 'txn' },
  ]);
});
