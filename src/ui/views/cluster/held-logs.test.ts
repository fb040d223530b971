// Tests when the logs of a busy cluster are held, and when they are renewed.

import { expect, test } from 'vitest';
import { cardsOf } from '../../../projections/pictures/cluster/cards.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { logHolder } from './held-logs.ts';

test('logs are held within a second, unless a replica changes its role', async () => {
  const lab = await labOf();
  const cardsAfter = async (...lines: string[]) => {
    await runAll(lab, lines);
    return cardsOf(lab.world, lab.world.at, {
      capacityOf: () => ({ tiles: 0, cells: 4 }),
      chosen: [],
      inUse: [],
      detail: 'usual',
    });
  };
  const first = await cardsAfter('wait 4s', 'put a 1', 'put a 2', 'put a 3', 'wait 1s');
  const later = await cardsAfter('put b 2', 'wait 500ms');
  const killed = await cardsAfter('kill s1');
  const logs = ({ cards }: typeof first) => cards.map(({ log, commit }) => ({ log, commit }));
  expect(logs(later)).not.toEqual(logs(first));

  const hold = logHolder();
  expect(hold(first, 5_000_000)).toBe(first);
  expect(logs(hold(later, 5_500_000))).toEqual(logs(first));
  expect(hold(later, 6_000_000)).toBe(later);
  expect(hold(killed, 6_100_000)).toBe(killed);
});
