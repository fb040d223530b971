// A card shows what its own store holds: nothing leaves it because of a write elsewhere.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { cardsModel } from './card-model.ts';

/** What each card lists after ann = 1 and these lines. S1 leads. */
async function heldAfter(...lines: string[]) {
  const lab = await labOf(3);
  await runAll(lab, ['put ann 1', 'wait until {op(1).ended}', 'wait 1s']);
  await lab.run('transfer-leader r1 s1');
  await runAll(lab, ['wait 1s', 'get ann', 'wait 1s', ...lines, 'wait 800ms']);
  return cardsModel(lab.world, lab.world.at, 1).cards.map(
    ({ ariaLabel }) => ariaLabel.split(': ')[1],
  );
}

test('a write without a majority is not committed, and the others keep their value', async () => {
  expect(await heldAfter('partition s1,c1|s2,s3', 'put ann 2')).toEqual([
    'ann 2 (not committed)',
    'ann 1',
    'ann 1',
  ]);
});

test('a store that is down keeps its value', async () => {
  expect(await heldAfter('kill s3', 'put ann 7', 'put bob 2')).toEqual([
    'ann 7, bob 2',
    'ann 7, bob 2',
    'ann 1, no bob',
  ]);
});

test('keys that have no box are counted', async () => {
  const [first] = await heldAfter('put bob 2', 'wait 1s', 'put joe 3', 'wait 1s', 'put eve 4');
  expect(first).toBe('more +2, joe 3, eve 4');
});
