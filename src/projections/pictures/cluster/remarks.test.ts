// Tests the short remarks on stores and Regions, and the text on PD's card.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { pdCard } from './pd-card.ts';
import { regionRemarks, storeRemark } from './remarks.ts';

test('a store’s header names its most serious problem', async () => {
  const lab = await labOf();
  await runAll(lab, ['join s4', 'wait 4s']);

  for (const [line, words, tone] of [
    ['skew s2 -250ms', 'clock −250\u00a0ms', 'lock'],
    ['scheduler add evict-leader s2', 'evicted', 'lock'],
    ['disk s2 almost-full', 'disk almost full', 'lock'],
    ['disk s2 full', 'disk full', 'fault'],
    ['disk s2 stuck', 'disk stuck', 'fault'],
    ['disk s2 lying', 'lying disk', 'fault'],
    ['store delete s2', 'retiring', 'lock'],
    ['isolate s2', 'cut off', 'fault'],
    ['pause s2', 'paused', 'lock'],
    ['kill s2', 'down', 'fault'],
    ['destroy s2', 'destroyed', 'fault'],
  ] as const) {
    await runAll(lab, [line, 'wait 100ms']);
    expect(storeRemark(lab.world, 's2'), line).toMatchObject({ words, tone });
  }
  expect(storeRemark(lab.world, 's1')).toBeNull();
});

test('a stuck disk does not hide that its store is retiring or cut off', async () => {
  const lab = await labOf();
  await runAll(lab, ['join s4', 'wait 4s', 'disk s2 stuck', 'store delete s2', 'wait 100ms']);
  expect(storeRemark(lab.world, 's2')?.words).toBe('retiring, disk stuck');
  await runAll(lab, ['isolate s2']);
  expect(storeRemark(lab.world, 's2')?.words).toBe('cut off, disk stuck');
});

test.for([
  ['operator add transfer-peer r1 s2 s4', 'moves Region 1 from S2 to S4', 'moving to S4'],
  ['operator add add-peer r1 s4', 'copies Region 1 to S4', 'copying to S4'],
  ['operator add remove-peer r1 s2', 'removes Region 1 from S2', 'leaving S2'],
  ['operator add transfer-leader r1 s2', 'wants S2 to lead Region 1', undefined],
  ['scheduler add evict-leader s2', 'keeps leaders off S2', undefined],
  ['isolate pd1', 'cannot reach any store', undefined],
  ['kill s2', 'last timestamp: 1', '2 of 3 are up'],
  ['isolate s2', 'last timestamp: 1', '2 of 3 working'],
] as const)('after “%s”, PD’s card says “%s”', async ([line, doing, remark]) => {
  const lab = await labOf();
  const { world } = lab;
  await runAll(lab, ['join s4', 'wait 4s', line, 'wait 20ms']);

  expect(pdCard(world, world.at).doing).toBe(doing);
  expect(regionRemarks(world, world.at).get(1)?.words).toBe(remark);
});
