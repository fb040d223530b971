import { expect, test } from 'vitest';
import { onwardWay } from './onward-way.ts';

test.each([
  ['stop-writes', 'Next challenge: Two leaders at once'],
  ['keep-up', 'Next case'],
  ['no-winner', 'Back to the course'],
  ['scale-in', 'Next drill: Replace a dead store'],
  ['lost-majority', 'Choose what to do next'],
])('%s leads on with “%s”', (id, words) => {
  expect(onwardWay(id, 'scene').words).toBe(words);
});
