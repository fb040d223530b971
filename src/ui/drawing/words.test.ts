// Tests where non-breaking spaces are inserted into a picture's text.

import { expect, test } from 'vitest';
import { unbroken } from './words.ts';

test('a pair, a term and a time are never broken across lines', () => {
  const pieces = unbroken('So write a = 1 took 1.05 s in term 9 since then').split(' ');
  expect(pieces.map((piece) => piece.replaceAll('\u00a0', '_'))).toEqual(
    'So write a_=_1 took 1.05_s in term_9 since then'.split(' '),
  );
});
