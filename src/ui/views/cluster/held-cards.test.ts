// Tests when the cards of a busy cluster are held, and when they are renewed.

import { expect, test } from 'vitest';
import { cardsOf } from '../../../projections/pictures/cluster/cards.ts';
import { storesOverview } from '../../../projections/pictures/cluster/stores-overview.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { cardHolder } from './held-cards.ts';

test('cards are held within a second while their logs grow, unless a role or their room changes', async () => {
  const lab = await labOf();
  const hold = cardHolder(1_000_000);
  const heldAfter = async (now: number, cells: number, ...lines: string[]) => {
    await runAll(lab, lines);
    const { world } = lab;
    const capacityOf = () => ({ tiles: 0, cells });
    return hold(now, storesOverview(world, world.at), cells, () =>
      cardsOf(world, world.at, { capacityOf, chosen: [], inUse: [], detail: 'usual' }),
    );
  };
  const first = await heldAfter(5_000_000, 8, 'wait 4s', 'put a 1', 'wait 1s');
  expect(await heldAfter(5_500_000, 8, 'put b 2', 'wait 500ms')).toBe(first);

  const later = await heldAfter(6_000_000, 8);
  expect(later.cards[0]!.log.length).toBeGreaterThan(first.cards[0]!.log.length);
  expect((await heldAfter(6_100_000, 1)).cards[0]!.log).toHaveLength(1);
  expect((await heldAfter(6_200_000, 1, 'kill s1')).cards[0]!.status).toBe('down');
});
