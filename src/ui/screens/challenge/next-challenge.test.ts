// Tests the label of the link that follows a solved challenge.

import { expect, test } from 'vitest';
import { nextLink } from './next-challenge.ts';

test.each([
  ['stop-writes', 'Next challenge: Two leaders at once'],
  ['keep-up', 'Next case'],
  ['no-winner', 'Back to the course'],
  ['scale-in', 'Next drill: Replace a dead store'],
  ['lost-majority', 'Choose what to do next'],
])('after %s, the link says “%s”', (id, words) => {
  expect(nextLink(id, 'scene').words).toBe(words);
});
