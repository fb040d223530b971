import { describe, expect, test } from 'vitest';
import { destroyReplica } from '../../../projections/fold/fold-region.ts';
import { ownReplica } from '../../../projections/state/copy-on-write.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { mapped } from '../../../projections/cluster/region-map.ts';
import { storesOf } from '../../../projections/cluster/questions.ts';
import { newWorld, type World } from '../../../projections/state/world.ts';
import { partitionFixture, weaveFixture } from '../../../testing/fixtures/weave-fixtures.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { cellModel, sightOf } from './cell-model.ts';
import { signColumn, storeSight } from './cell-sign.ts';
import { LAG_THAT_EMPTIES } from './detail-levels.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

/** What a cell without words is painted from. */
function looks(world: World, id: RegionId): string[] {
  const state = world.regions[id];
  if (state === undefined) return [];
  const sight = sightOf(world, mapped(state.region));
  return storesOf(world).map((store) => {
    const cell = cellModel(world, sight, store, 2);
    const runs = storeSight(world, store).alive;
    if (cell === null) return `${runs}`;
    const lag = cell.look === 'leader' ? 0 : Math.min(LAG_THAT_EMPTIES, cell.lag);
    return `${runs} ${cell.look} ${lag}`;
  });
}

function signs(world: World, ids: readonly RegionId[]): number[] {
  const all: number[] = [];
  const stores = storesOf(world).map((store) => storeSight(world, store));
  signColumn(ids, stores, (row, value) => (all[row] = value));
  return all;
}

describe.each([
  ['elections and a dead store', weaveFixture],
  ['a torn network', partitionFixture],
])('%s', (_, fixture) => {
  test('a cell that is to be painted otherwise has another number', async () => {
    const world = newWorld();
    const known = new Map<RegionId, { looks: string[]; signs: number[] }>();
    let changes = 0;
    const { records, at } = await fixture();
    for (const record of records) {
      foldRecord(world, record);
      // Until then PD spreads the Regions, one much like the other.
      if (record.at < at - 1_500_000) continue;
      for (const { region } of Object.values(world.regions)) {
        const now = { looks: looks(world, region.id), signs: signs(world, [region.id]) };
        const before = known.get(region.id);
        known.set(region.id, now);
        if (before === undefined) continue;
        now.looks.forEach((look, row) => {
          if (look === before.looks[row]) return;
          changes += 1;
          expect(now.signs[row], `${before.looks[row]} → ${look}`).not.toBe(before.signs[row]);
        });
      }
    }
    expect(changes).toBeGreaterThan(3);
  });
});

test('neighbours that share a stripe have another number when a leader or a replica is lost', async () => {
  const world = worldOf(await weaveFixture());
  const before = signs(world, [1005, 1009]);
  const replica = ownReplica(world, 's2', 1005);
  if (replica === undefined) throw new Error('s2 holds Region 1005');
  replica.role = 'follower';
  const led = signs(world, [1005, 1009]);
  expect(led).not.toEqual(before);
  destroyReplica(world, 's2', 1005);
  expect(signs(world, [1005, 1009])).not.toEqual(led);
});
