// Tests which number key chooses each answer to a question on a slide.

import { expect, test } from 'vitest';
import { optionKeys, optionLines } from './slide-text.ts';

const askOf = (ids: string) => ({
  options: ids.split(' ').map((id) => ({ id, text: id, note: null, why: null, world: null })),
});

test.each([
  ['yes no', '1 2'],
  ['s3 s2 neither', '3 2 0'],
  ['all nobody s3', '1 2 3'],
  ['s2 a b c d', '1 2 3 4 5'],
])('the options %s have the keys %s', (ids, keys) => {
  expect(optionKeys(askOf(ids)).join(' ')).toBe(keys);
});

test('each answer has a line of its own, with its key', () => {
  expect(optionLines(askOf('s2 s3 nobody'))).toEqual(['[2] s2', '[3] s3', '[0] nobody']);
  expect(optionLines(askOf('s2 all none'))).toEqual(['[1] s2', '[2] all', '[3] none']);
});
