import { expect, test } from 'vitest';
import { bytesOf } from '../../../base/bytes.ts';
import { leaderOf } from '../../../projections/cluster/questions.ts';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { cardsModel } from '../cards/card-model.ts';
import { logModel } from '../logs/log-model.ts';
import { ringModel } from '../ring/ring-model.ts';
import { bankRegions } from './bank-cells.ts';

test('a paused store is "paused" in the bank, as in every other view', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 4s', 'pause s1', 'pause s2', 'pause s3']);
  const { world } = lab;
  const cells = bankRegions(world, [bytesOf('ann')]).regions[0]?.cells ?? [];
  const paused = ['paused', 'paused', 'paused'];
  expect(cells.map(({ word }) => word)).toEqual(paused);
  // A card has room to say that a paused leader still thinks that it leads.
  const onCards = ['follower, paused', 'follower, paused', 'leader, paused'];
  expect(ringModel(world, 1).stores.map(({ word }) => word)).toEqual(onCards);
  expect(cardsModel(world, world.at, 1).cards.map(({ word }) => word)).toEqual(
    paused.with(2, 'leader, paused'),
  );
  expect(logModel(world, 1, 1, 1).rows.map(({ word }) => word)).toEqual(paused);
  const leader = cells.find(({ store }) => store === leaderOf(world, 1)?.store);
  expect(leader?.ariaLabel).toContain('paused leader of Region 1');
});
