// Tests the labels of NotLeader responses in the cluster picture.

import { expect, test } from 'vitest';
import { labAfter, type ScriptStep } from '../../../testing/harness/drivers/lab-after.ts';
import { messageStyle } from './message-style.ts';

test.each<[string, ScriptStep[]]>([
  ['Not leader', ['transfer-leader r1 s2', 1]],
  ['Can’t write now', ['hold MsgTimeoutNow', 'transfer-leader r1 s2', 0.1]],
  ['I know no leader', ['kill s2', 'kill s3', 4]],
])('a NotLeader says “%s” after %j', async (words, steps) => {
  const { world } = await labAfter(
    ['put a 1', 1, ...steps, 'hold all from s1 to c1', 'put a 2', 0.2],
    [],
  );
  const answer = world.flights.find(({ to }) => to === 'c1');
  expect(answer && messageStyle(world, answer).words).toBe(words);
});
