// Tests that no UI control creates both a raw and a transactional key with the same name, in a cluster whose
// sample keys convert.

// @ci
import { expect, test } from 'vitest';
import { orderedMap, intervalNotation } from '../../projections/topics/pd/ordered-map.ts';
import { cardsOf } from '../../projections/pictures/cluster/cards.ts';
import { clientCard } from '../../projections/pictures/cluster/client-card.ts';
import { endsOf, replicaTableOf } from '../../projections/pictures/cluster/ranges.ts';
import { storyOf } from '../../projections/explanations/story/story.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { newWorld, type World } from '../../projections/state/world.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { InMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';

async function labAfter(lines: string, onRecords?: InMemory['onRecords']): Promise<ClusterLab> {
  const lab = await labOf(7, {}, onRecords);
  await runAll(lab, ['wait 3s', 'try put ann 100', 'try put bob 70', 'wait 3s']);
  for (const line of lines.split('; ')) await runAll(lab, [line, 'wait 2s']);
  return lab;
}

const keysOf = (world: World): string[] =>
  orderedMap(world).regions.flatMap(({ entries }) =>
    entries.map(({ space, key, value }) => `${space} ${key}=${value}`),
  );

test('nothing changes in the picture during a conversion, or while a store catches up with it', async () => {
  const world = newWorld();
  const seen = new Set<string>();
  const options = {
    capacityOf: () => ({ tiles: 9, cells: 0 }),
    chosen: [],
    inUse: [],
    detail: 'plain',
  } as const;
  const lab = await labAfter("wait 1s; kill {leader('r1')}", (records) => {
    for (const record of records) {
      foldRecord(world, record);
      if (world.at < 8_000_000 || world.samples.converted.length === 1) continue;
      for (const { parts } of cardsOf(world, world.at, options).cards)
        seen.add(
          parts
            .flatMap(({ tiles }) => tiles.map((it) => `${it.key}=${it.value} ${it.state}`))
            .join(),
        );
      seen.add(`${replicaTableOf(world).ranges.length} row, ${keysOf(world).length} keys`);
      seen.add(clientCard(world, 'c1', world.at).doing);
    }
  });
  await runAll(lab, [
    'try prepare',
    'wait 1s',
    'restart {stores().find(s => !s.up).id}',
    'wait 3s',
  ]);
  expect(keysOf(world)).toEqual(['txn ann=100', 'txn bob=70']);
  expect([...seen]).toEqual([
    'ann=100 applied,bob=70 applied',
    '1 row, 2 keys',
    expect.stringMatching(/^write: /),
  ]);
});

test.each([
  ['try put ann 1; try delete bob; try cas eve --absent 2', 'raw ann=1,raw eve=2'],
  ['try cas eve --absent 2; try delete bob; try move 30 ann eve', 'txn ann=70,txn eve=32'],
  ['try split; try put ann 1; try delete bob; try cas eve --absent 2', 'txn ann=1,txn eve=2'],
  ['try begin; try put ann 1; commit', 'txn ann=1,txn bob=70'],
  ['try prepare; put zoe 1; try put zoe 2', 'raw zoe=2,txn ann=100,txn bob=70'],
  ['try prepare; put ann 1', 'raw ann=1,txn ann=100,txn bob=70'],
])('%s leaves %s', async (lines, keys) => {
  expect(keysOf((await labAfter(lines)).world).join()).toBe(keys);
});

test.each(['try get ann', 'try get ann --path lease', 'try scan a b'])(
  '%s finds a transactional key, and its result is what the story and the client card show',
  async (line) => {
    const { world } = await labAfter(`try prepare; ${line}`);
    expect(storyOf(world)[0]?.text).toContain('ann = 100');
    expect(clientCard(world, 'c1', world.at).steps[0]?.words).toContain('100');
  },
);

test.each([
  ['begin', 'try put ann 1', 'ann is a raw key'],
  ['try prepare', 'try cas ann 100 1', 'Only raw keys'],
])('after %s, %s says why it cannot work', async (before, line, reason) => {
  const lab = await labAfter(before);
  expect(await lab.run(line)).toMatchObject({ reason: expect.stringContaining(reason) });
});

test('loading many keys overwrites nothing, even when repeated and mixed with other actions', async () => {
  const { world } = await labAfter(
    'try load; try write; try move 30 ann bob; wait 6s; try load; wait 9s',
  );
  const keys = keysOf(world);
  expect(keys.length).toBeGreaterThan(150);
  expect(keys).toEqual(expect.arrayContaining(['txn ann=70', 'txn bob=100', 'txn zoe=100']));
  expect(orderedMap(world).spaces).toEqual(['txn']);
  expect(orderedMap(world).regions.length).toBeGreaterThan(4);
});

test('a raw Region boundary among transactional keys is labeled as raw', async () => {
  const { world } = await labAfter('try prepare; split r; get ann');
  expect(orderedMap(world).regions.map(intervalNotation)).toEqual(['[−∞, raw r)', '[raw r, +∞)']);
  expect(endsOf(world, world.regions[1]!.region).from).toBe('raw r');
  expect(narrate(world, world.at).then).toContain('To see it, type: read ann');
});
