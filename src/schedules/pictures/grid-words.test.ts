// Tests the text that summarizes the outcomes in a row of a schedule's grid.

import { expect, test } from 'vitest';
import { countOutcomes, countWords } from './grid-words.ts';

test('says “None wrong” only if every order was run, not just a sample', () => {
  const counts = countOutcomes(['right', 'failed', undefined]);
  expect(countWords(counts, false)).toEqual(['None wrong', '1 with a failure']);
  expect(countWords(counts, true)).toEqual(['0 wrong in the sample', '1 with a failure']);
});
