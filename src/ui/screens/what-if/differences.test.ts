// Tests what the labels in the “What if” view say about the alternative history.

import { expect, test } from 'vitest';
import { cardsOf } from '../../../projections/pictures/cluster/cards.ts';
import type { World } from '../../../projections/state/world.ts';
import { QUIET_PD } from '../../../storm/run/quiet-pd.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { historyDiffOf, differencesOf } from './differences.ts';

async function after(lines: string): Promise<World> {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD, broken: [] }, () => undefined);
  await runAll(lab, `wait 3s; ${lines}; wait 3s`.split('; '));
  return lab.world;
}

function differenceTags(world: World, beside: World): Map<string, string | null> {
  const { cards } = cardsOf(world, world.at, {
    capacityOf: () => ({ tiles: 4, cells: 3 }),
    chosen: [],
    inUse: [],
    detail: 'plain',
  });
  return differencesOf(historyDiffOf(world, beside), cards);
}

test('a kill tags the dead store and the new leader, and equal histories have no tags', async () => {
  const calm = await after('put ann 1');
  const killed = await after("kill {leader('r1')}; put ann 1");
  expect(new Set(differenceTags(calm, killed).values())).toEqual(new Set(['down', 'leader']));
  expect(differenceTags(calm, await after('put ann 1')).size).toBe(0);
});

test('a key that only one history has is named in both, and its range opens first', async () => {
  const without = await after('split m; wait 2s');
  const written = await after('split m; wait 2s; put zoe 5');
  expect([...differenceTags(without, written).values()].filter(Boolean)).toEqual([
    'zoe = 5',
    'zoe = 5',
    'zoe = 5',
  ]);
  expect([...differenceTags(written, without).values()]).toContain('no zoe');
  expect(historyDiffOf(without, written)).toMatchObject({ changed: 1, regions: [1] });
});

test('a lock is a difference, although readers get the same value', async () => {
  const move =
    'begin; put ann 9; put zoe 9; commit; wait 2s; split m --txn; wait 2s; move 3 ann zoe as A';
  const whole = await after(move);
  const torn = await after(`${move}; wait until {txn('A').phase == 'committing'}; kill c1`);
  expect(new Set(differenceTags(whole, torn).values())).toEqual(
    new Set(['down', 'zoe locked', null]),
  );
  expect(historyDiffOf(whole, torn).changed).toBe(0);
});
