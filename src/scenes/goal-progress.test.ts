// Tests when a goal with `then` counts, and when it was true too early.

import { expect, test } from 'vitest';
import { SCENE_FILE } from './scene-reader.ts';
import { readData } from './file-format.ts';
import { CART_IS_2, ZONE_CHALLENGE, zoneChallenge } from '../testing/fixtures/zone-challenge.ts';
import { nextGoalStates, type GoalState } from './goal-progress.ts';
import { playScene } from './play-scene.ts';
import type { GoalSource } from './scene-format.ts';

/** Each record has a digit for each goal's condition. The result has `x` for met, `!` for early and `-` for neither. */
test.each([
  ['plain, then', '00 10 11', 'xx'],
  ['plain, then', '00 11', 'xx'],
  ['plain, then', '00 01', '-!'],
  ['plain, then', '00 01 11', 'x!'],
  ['plain, then', '00 01 11 10 11', 'xx'],
  ['plain, then', '00 10 00 01', 'xx'],
  ['plain, then', '01 01', '--'],
  ['plain, then', '11', 'x!'],
  ['plain, then', '01 10 11', 'xx'],
  ['end, then', '00 10 00 01 11', 'x!'],
  ['end, then', '00 10 11 01', '-x'],
  ['plain, then end', '00 10 11 10', 'x-'],
  ['end, then end', '00 11 00 01 11', 'x!'],
  ['plain, then, then', '000 111', 'xxx'],
  ['plain, then, then', '000 010 110 111', 'x!!'],
  ['plain, plain, then', '000 010 011', '-xx'],
])('the goals %s after the records %s are %s', (kinds, records, expected) => {
  const goals = kinds.split(', ').map((kind): GoalSource => ({
    ...CART_IS_2,
    ...(kind.includes('end') && { end: true }),
    ...(kind.includes('then') && { then: true }),
  }));
  let states: GoalState[] = [];
  for (const [at, holds] of records.split(' ').entries())
    states = nextGoalStates(goals, states, (i) => holds[i] === '1', {
      at,
      lastRequest: 0,
      lastOther: 0,
    });
  const signs = states.map(({ metAt, isEarly }) => (metAt === null ? (isEarly ? '!' : '-') : 'x'));
  expect(signs.join('')).toBe(expected);
});

test('the first goal cannot have `then`', () => {
  const challenge = { ...ZONE_CHALLENGE.challenge, goals: [{ ...CART_IS_2, then: true }] };
  expect(readData(SCENE_FILE, { ...ZONE_CHALLENGE, challenge })).toMatchObject({
    problem: { path: ['challenge', 'goals', 0, 'then'] },
  });
});

test.each([
  [5000, 6000, 6000],
  [6000, 5000, null],
  [5000, 0, null],
])('waiting for %d ms and then for %d ms wins at %s', async (first, second, due) => {
  const goals: GoalSource[] = [
    { text: 'First', when: `now >= ${first}` },
    { text: 'Second', when: `now >= ${second}`, then: true },
  ];
  const { referee } = await playScene(zoneChallenge({ goals }));
  expect(referee?.dueAt()).toBe(due);
});
