import { expect, test } from 'vitest';
import { mutations } from '../../../projections/topics/rules/mutation-words.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { faultsToCount, type Seen } from './fault-list.ts';

test('faults are counted from two on, or if the view does not show the only one', async () => {
  const lab = await labOf(7);
  const counted = (seen: Partial<Seen> = {}) =>
    faultsToCount(lab.world, { view: 'ring', region: 1, isRuleSecret: false, ...seen }).map(
      ({ words }) => words,
    );
  await runAll(lab, ['wait 3s', 'kill s1']);
  expect(counted()).toEqual([]);
  expect(counted({ view: 'chronicle' })).toEqual(['S1 is down']);
  await runAll(lab, ['isolate s2']);
  expect(counted()).toEqual(['S1 is down', 'S2 is cut off']);
  await runAll(lab, ['restart s1', 'heal']);
  await lab.conductor.give({ type: 'mutate', rule: mutations()[0]?.[0] ?? '', on: true });
  expect(counted()).toEqual([expect.stringMatching(/^The rule \S+ is switched off$/)]);
  expect(counted({ isRuleSecret: true })).toEqual(['A rule is switched off']);
});
