// Tests which Region a headline leads to.

import { expect, test } from 'vitest';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { listener } from '../../../testing/harness/drivers/listener.ts';
import { onlyRegionOf } from './headline-links.ts';

test.each([
  ['put ann 1', [1001]],
  ['put joe 1', [1]],
  ['move 10 ann bob', [1001]],
  ['move 10 ann joe', [null]],
])('while “%s” is narrated, the headline leads to %j', async (line, expected) => {
  const { lab, hear } = await listener(1);
  await runAll(lab, ['split eve', 'wait 9s', 'read ann joe', 'wait 1s']);
  const regions = new Set<number | null>();
  await hear([line], ({ kind, claims, pace }) => {
    // A request has no Region until its client has sent it to one.
    if (kind !== 'timestamp' && kind !== 'reading') regions.add(onlyRegionOf(lab.world, claims));
    return pace === 'rest';
  });
  expect([...regions]).toEqual(expected);
});
