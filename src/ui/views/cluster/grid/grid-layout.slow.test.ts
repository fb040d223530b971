// Tests that the grid fits many clusters and screens, with nothing overlapping or out of line.

import { expect, test } from 'vitest';
import { foldRecord } from '../../../../projections/fold/fold.ts';
import { ANSWERS } from '../../../../projections/pictures/cluster/topics/answers.ts';
import { LOCKS } from '../../../../projections/pictures/cluster/topics/locks.ts';
import { SIZES } from '../../../../projections/pictures/cluster/topics/sizes.ts';
import { STORES } from '../../../../projections/pictures/cluster/topics/stores.ts';
import { newWorld, type World } from '../../../../projections/state/world.ts';
import { bigFixture } from '../../../../testing/fixtures/cluster-fixtures.ts';
import { labOf, runAll, txnLabOf } from '../../../../testing/harness/drivers/lab-of.ts';
import { laidOut, LAPTOP, SCREENS } from '../../../../testing/harness/drivers/lay-out-cluster.ts';
import { layoutProblems } from '../../../../testing/harness/oracles/layout-problems.ts';
import { sampled } from '../../../../testing/harness/whole-matrix.ts';
import { around, boundingBox, overlaps, type Point } from '../../../drawing/geometry.ts';
import { idOf } from '../layout/layout.ts';
import { gridLines } from './grid-lines.ts';

/** Checks every screen, with equal columns and with one open, and with the room given to the logs and to the keys. */
function checkEveryScreen(world: World, name: string): void {
  const { ranges } = laidOut(world).overview;
  for (const size of SCREENS)
    for (const opened of [null, ranges.at(-1)!.startKey])
      for (const favorsKeys of [false, true]) {
        const drawn = laidOut(world, size, { wanted: { opened, relevant: [] }, favorsKeys });
        const what = `${name}, ${size.width} wide, ${opened === null ? 'equal' : 'open'}`;
        expect.soft(layoutProblems(drawn).slice(0, 3), what).toEqual([]);
        if (opened !== null) expect.soft(drawn.layout.cards, what).not.toEqual([]);
      }
}

test.each(sampled([1, 4, 9], [1, 2, 3, 4, 5, 6, 7, 8, 9]))(
  '%i stores have room for everything',
  { timeout: 180_000 },
  async (stores) => {
    const isCrowded = stores % 2 === 1;
    const settings = { 'pd.members': isCrowded ? 3 : 1, 'raftstore.hibernate-regions': true };
    const clients = isCrowded ? 4 : 1;
    const lab = await labOf(7, { stores: Math.min(stores, 7), clients, settings });
    const names = Array.from({ length: stores }, (_, i) => `s${i + 1}`);
    const keys = Array.from({ length: 39 }, (_, i) => `--keys k${i + 10}`);
    const split = (from: number, to: number): string =>
      `operator add split-region r1 ${keys.slice(from, to).join(' ')}`;
    await runAll(lab, ['wait 6s', ...names.slice(7).map((store) => `join ${store}`)]);
    for (const [regions, ...lines] of [
      [1, 'batch-put a 1 b 1 c 1 x 1 y 1 z 1'],
      [2, split(0, 1)],
      [3, split(1, 2)],
      [6, split(2, 5)],
      [6, ...names.map((store, i) => `store label ${store} zone=z${i % 3}`)],
      [15, split(5, 14)],
      [40, split(14, 39)],
      [40, 'begin', 'put ann 1', 'commit'],
      [40, 'isolate s1', `cut c1 s${stores}`],
    ] as const) {
      await runAll(lab, [...lines, 'wait 1500ms']);
      expect(Object.keys(lab.world.regions)).toHaveLength(regions);
      checkEveryScreen(lab.world, lines[0] ?? '');
    }
  },
);

test.each([
  [2, 1],
  [3, 1],
  [6, 3],
])('zones have room, with %i stores and %i PD members', async (stores, pds) => {
  const settings = { 'network.zones': 3, 'pd.members': pds };
  const lab = await labOf(7, { stores, clients: 3, settings });
  await runAll(lab, ['wait 6s']);
  for (const line of [
    'batch-put a 1 b 1 c 1 x 1',
    'partition west|central,east',
    'heal',
    'join c4',
    'join s7',
  ]) {
    await runAll(lab, [line, 'wait 2s']);
    checkEveryScreen(lab.world, line);
    const { overview } = laidOut(lab.world);
    expect(overview).toMatchObject({ groupedBy: 'zone', faults: [] });
    expect(overview.zoneLinks?.slice(0, 3)).toMatchObject([
      { delay: 20_000, isCut: line.startsWith('partition') },
      { delay: 80_000, isCut: line.startsWith('partition') },
      { delay: 60_000, isCut: false },
    ]);
  }
});

test('faults have room: a partition, a replica that misses a split, a cut link and a move', async () => {
  const lab = await labOf(7, { stores: 5 });
  await runAll(lab, ['wait 6s', 'batch-put ann 1 bob 2 joe 3 zoe 4', 'wait 1s']);
  const follower = laidOut(lab.world).layout.cards.find(({ status }) => status === 'follower')!;
  for (const line of [
    `isolate ${follower.store}`,
    'split joe',
    'partition s1|s2,s3|s4,s5',
    'heal',
    'cut s1 s5',
    'latency s2 s3 300ms',
  ]) {
    await runAll(lab, [line, 'wait 1500ms']);
    checkEveryScreen(lab.world, line);
  }
  await runAll(lab, ['config set region-schedule-limit 0', 'join s6', 'wait 1s']);
  await runAll(lab, ['operator add transfer-peer r1 s2 s6', 'wait 100ms']);
  expect(laidOut(lab.world).overview.moves).toMatchObject([{ from: 's2', to: 's6' }]);
  checkEveryScreen(lab.world, 'a move');
});

test('a store that is behind has room for its notes', async () => {
  const lab = await labOf(7, { stores: 3 });
  await runAll(lab, [
    'wait 6s',
    'batch-put ann 1 joe 2 zoe 3',
    'split joe',
    'wait 2s',
    'kill s2',
    'wait 6s',
  ]);
  await runAll(lab, ['put ann 4', 'wait 1s', 'put zoe 5', 'wait 1s']);
  expect(laidOut(lab.world).layout.cards.flatMap(({ notes }) => notes)).toHaveLength(2);
  checkEveryScreen(lab.world, 'behind');
});

test.each([6, 12])(
  'a move among %i Regions has a bold arrow that crosses no other column’s replicas',
  async (regions) => {
    const lab = await labOf(7, { stores: 4, settings: { 'replication.max-replicas': 4 } });
    const keys = Array.from({ length: regions - 1 }, (_, i) => `--keys k${i + 10}`);
    await runAll(lab, ['wait 6s', `operator add split-region r1 ${keys.join(' ')}`, 'wait 3s']);
    await runAll(lab, ['config set region-schedule-limit 0', 'join s5', 'wait 1s']);
    await runAll(lab, ['operator add transfer-peer r1001 s2 s5', 'wait 100ms']);
    for (const size of SCREENS) {
      const drawn = laidOut(lab.world, size);
      const { plan, boxes, cards } = drawn.layout;
      const arrows = gridLines(drawn).filter(({ isBold }) => isBold);
      expect(arrows, `${size.width} wide`).toHaveLength(1);
      const { lane } = arrows[0]!;
      const rowAt = ({ y }: Point) => plan.stores.findLast((store) => boxes.get(store)!.y <= y);
      expect([lane[0]!, lane.at(-1)!].map(rowAt)).toEqual(['s2', 's5']);
      const others = cards
        .filter(({ region }) => region !== 1001)
        .map((card) => boxes.get(idOf.card(card))!);
      expect(
        others.filter((box) => overlaps(box, boundingBox(lane.map((it) => around(it, 1))))),
      ).toEqual([]);
    }
  },
);

test('a transfer that waits for a lock has room, with every topic and level of detail', async () => {
  const lab = await txnLabOf();
  await runAll(lab, ['wait 4s', 'put ann 100', 'put bob 50', 'put zoe 9', 'wait 1s', 'split joe']);
  await runAll(lab, ['wait 1s', 'move 30 ann zoe', 'wait until {locks().length == 2}', 'pause c1']);
  await runAll(lab, ['c2: move 5 zoe bob', 'wait 1s']);
  checkEveryScreen(lab.world, 'two transfers');
  for (const size of SCREENS)
    for (const topic of [undefined, LOCKS, SIZES, STORES, ANSWERS])
      for (const detail of ['plain', 'usual', 'numbers'] as const) {
        const drawn = laidOut(lab.world, { ...size, detail }, { topic });
        expect
          .soft(layoutProblems(drawn), `${topic?.name}, ${detail}, ${size.width} wide`)
          .toEqual([]);
      }
});

test('300 Regions have room', () => {
  const world = newWorld();
  for (const record of bigFixture().records) foldRecord(world, record);
  expect(laidOut(world).layout.plan.ranges.length).toBeGreaterThanOrEqual(300);
  checkEveryScreen(world, '300 Regions');
});

test.each([1, 3])('nine stores need no scrolling on a laptop, with %i PD members', async (pds) => {
  const lab = await labOf(7, { stores: 7, clients: 4, settings: { 'pd.members': pds } });
  await runAll(lab, ['wait 6s', 'join s8', 'join s9']);
  for (const line of ['put ann 1', 'split joe', 'kill s2', 'cut s1 s9']) {
    await runAll(lab, [line, 'wait 1s']);
    const { stores, width, height } = laidOut(lab.world, LAPTOP).layout.plan;
    expect([stores.length, width, height], line).toEqual([9, LAPTOP.width, LAPTOP.height]);
  }
});
