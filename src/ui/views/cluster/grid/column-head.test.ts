// Tests a column's head: the size in which its number is measured, and what it says about a split.

import { expect, test } from 'vitest';
import type { CardSpace } from './card-space.ts';
import { fillWordings, numberIn } from './column-head.tsx';
import { regionFill } from '../../../../projections/topics/cluster/region-fill.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { textWidth } from '../../../../language/text-width.ts';

test('a wide column drops the word before its number if both fit only in small type', () => {
  const width = textWidth('Region 1234', 12);
  expect(numberIn({ region: 1234 }, { size: 'marks', width } as CardSpace)).toBe('Region 1234');
  expect(numberIn({ region: 1234 }, { size: 'line', width } as CardSpace)).toBe('1234');
});

test('a full Region is due to split only if its leader can find a key to split at', async () => {
  const settings = { 'coprocessor.region-split-keys': 1, 'coprocessor.region-max-keys': 1 };
  const lab = await labOf(7, { settings });
  const wordings = (): string[] => fillWordings(regionFill(lab.world, 1)!);
  await runAll(lab, ['wait 3s', 'put ann 100', 'wait 5s']);
  expect(Object.keys(lab.world.regions)).toEqual(['1']);
  expect(new Set(wordings())).toEqual(new Set(['1 key']));
  await runAll(lab, ['put bob 100', 'wait until {ops().every(o => o.ended)}']);
  expect(wordings()[0]).toBe('2 of 1 keys: due to split');
});
