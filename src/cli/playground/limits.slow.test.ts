// Tests the playground's default limits, in virtual time.

import { expect, test } from 'vitest';
import { startInMemory } from '../../lab/in-memory/in-memory.ts';
import { PLAYGROUND_SETTINGS } from './limits.ts';

test('as in TiKV, PD moves leaders only when one store leads over ten more than another', async () => {
  const lab = await startInMemory({ seed: 1, cluster: { settings: PLAYGROUND_SETTINGS } });
  const afterSplit = async (keys: string) => {
    for (const line of ['wait 3s', `split-at-leader r1 ${keys}`, 'wait 5s'])
      expect(await lab.run(line)).toMatchObject({ ok: true });
    const leaders = Object.values(lab.world.pd.regions).map(({ leader }) => leader.storeId);
    return { regions: leaders.length, leadingStores: new Set(leaders).size };
  };
  expect(await afterSplit('b c d e f g h i j')).toEqual({ regions: 10, leadingStores: 1 });
  expect(await afterSplit('k l m n')).toEqual({ regions: 14, leadingStores: 3 });
});
