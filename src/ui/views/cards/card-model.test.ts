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
    'ann 1 (missed a newer write), no bob',
  ]);
});

test('a card has the four newest keys in key order, and counts the others that it holds', async () => {
  const keys = ['zoe', 'bob', 'joe', 'eve', 'amy'];
  const [first, , down] = await heldAfter(
    'kill s3',
    ...keys.flatMap((key) => [`put ${key} 2`, 'wait 300ms']),
  );
  expect(first).toBe('amy 2, bob 2, eve 2, joe 2, 2 more keys');
  expect(down).toBe('no amy, no bob, no eve, no joe, 1 more key');
});

test('a deleted key leaves each store that has the delete', async () => {
  expect(await heldAfter('put bob 2', 'wait 500ms', 'delete ann')).toEqual(Array(3).fill('bob 2'));
  expect(await heldAfter('kill s3', 'delete ann')).toEqual([
    'no ann',
    'no ann',
    'ann 1 (missed a newer write)',
  ]);
});

test('a swap changes a key only if the comparison holds', async () => {
  const [first] = await heldAfter('cas ann 1 2', 'wait 500ms', 'cas ann 1 3');
  expect(first).toBe('ann 2');
});

test('keys that a transaction wrote are on the cards too', async () => {
  const [first] = await heldAfter('begin', 'put ann 5', 'put bob 6', 'commit', 'wait 1s');
  expect(first).toBe('ann 1, txn ann 5, bob 6');
});

test('after a split, a card has only the keys of its Region', async () => {
  const [first] = await heldAfter('put zoe 2', 'wait 500ms', 'split joe', 'wait 2s');
  expect(first).toBe('zoe 2');
});

test('a paused leader is still called the leader, also on a narrow card', async () => {
  const lab = await labOf(3);
  await runAll(lab, ['put ann 1', 'wait until {op(1).ended}', 'wait 1s']);
  await lab.run('transfer-leader r1 s1');
  await runAll(lab, ['wait 1s', 'pause s1', 'pause s2']);
  const [leader, follower] = cardsModel(lab.world, lab.world.at, 1).cards;
  expect(leader).toMatchObject({ word: 'leader, paused', shortWord: 'leader' });
  expect(follower).toMatchObject({ word: 'paused' });
});
