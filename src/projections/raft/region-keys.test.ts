import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/lab-of.ts';
import { regionKeys } from './region-keys.ts';

const WRITES = ['put ann 60', 'wait 10s', 'put ann 50', 'put eve 40', 'delete bob'];

test.each([
  ['still there', []],
  ['compacted', ['compact r1', 'wait 2s']],
  ['destroyed', ['destroy s2', 'destroy s3']],
])('a store shows none of the writes that it missed, with the other logs %s', async (_, ending) => {
  const lab = await labOf(1, { stores: 3 });
  await runAll(lab, ['put ann 100', 'put bob 70', 'wait 5s', 'compact r1', 'wait 2s']);
  await runAll(lab, ['isolate s1', 'wait 4s', ...WRITES, 'wait 15s', ...ending]);
  expect(lab.world.regions[1]?.data.flat()).toEqual(['ann', '50', 'eve', '40']);
  const { followed, others } = regionKeys(lab.world, 1);
  const shown = followed.flatMap(({ key, held }) => {
    const value = held['s1']?.value ?? null;
    return value === null ? [] : `${key} ${value}`;
  });
  expect(shown.toSorted()).toEqual(['ann 100', 'bob 70']);
  expect(others['s1']).toBe(0);
});
