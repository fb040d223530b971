// What All Regions keeps between changes is what it would make again.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { equalPlain } from '../../../base/plain.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import { storesOf } from '../../../projections/cluster/questions.ts';
import { mapRegions } from '../../../projections/cluster/region-map.ts';
import { untilChange } from '../../../projections/state/until-change.ts';
import { newWorld, type StableWorld, type World } from '../../../projections/state/world.ts';
import { bigFixture, weaveFixture } from '../../../testing/fixtures/weave-fixtures.ts';
import { twinModel } from './accessible-grid-model.ts';
import { Cloth } from './cell-canvas.ts';
import { Heat } from './paint-heat.ts';
import type { Pen } from './pen.ts';
import { layoutWeave } from './weave-layout.ts';
import { weaveShape } from './weave-shape.ts';

const idsOf = (world: StableWorld) => mapRegions(world).map(({ id }) => id);
const twinOf = untilChange((world) => twinModel(world, storesOf(world), idsOf(world), 0));
const modelsOf = (world: World) => [weaveShape(world, world.at), twinOf(world)];

test('shape and grid follow splits, moves, a kill and an election', async () => {
  const world = newWorld();
  for (const record of (await weaveFixture()).records) {
    foldRecord(world, record);
    if (record.n % 47 !== 0) continue;
    expect(equalPlain(modelsOf(world), modelsOf(keepWorld(world))), `${record.n}`).toBe(true);
  }
});

test('stripes and heat are painted again after a change, and for another world', () => {
  const fixture = bigFixture();
  const world = newWorld();
  let calls = 0;
  const ctx = new Proxy({}, { get: () => () => void calls++ });
  const pen = { ctx, ink: {}, hatch: '' } as Pen;
  const catchUp = () => {
    for (const record of fixture.records.slice(world.records)) foldRecord(world, record);
    return world;
  };
  const past = keepWorld(catchUp());
  const columns = idsOf(world).map((id) => ({ id, look: 'quiet' as const }));
  const groups = [storesOf(world)];
  const layout = layoutWeave({ width: 1000, height: 600, groups, columns, threads: 0 });
  const painters = [new Cloth(), new Heat()];
  const paints = (shown: World) =>
    painters.map((painter) => {
      calls = 0;
      painter.paint(pen, shown, layout);
      return calls > 0;
    });
  expect(paints(world)).toEqual([true, true]);
  fixture.deliver(fixture.send('s1', 's2', {}, 1), 's2');
  expect(paints(catchUp())).toEqual([false, false]);
  fixture.raft('s1', { region: 1, type: 'raft/became-follower', term: 9, leader: 0 });
  expect(paints(catchUp())).toEqual([true, false]);
  const flow = { ...must(world.pd.flow[1], 'a flow'), writtenBytesRate: 5000 };
  fixture.tell('pd1', { type: 'pd/region-measured', regionId: 1, flow });
  expect(paints(catchUp())).toEqual([false, true]);
  expect(paints(past)).toEqual([true, true]);
});
