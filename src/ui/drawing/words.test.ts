// Tests how a picture's text is formatted: its non-breaking spaces and its running times.

import { expect, test } from 'vitest';
import { stopwatch, unbroken } from './words.ts';

test('a pair, a term and a time are never broken across lines', () => {
  const pieces = unbroken('So write a = 1 took 1.05 s in term 9 since then').split(' ');
  expect(pieces.map((piece) => piece.replaceAll('\u00a0', '_'))).toEqual(
    'So write a_=_1 took 1.05_s in term_9 since then'.split(' '),
  );
});

test('a stopwatch drops a decimal as soon as it shows ten seconds', () => {
  const times = [9_994_000, 9_996_000, 9_999_000, 10_000_000].map(stopwatch);
  expect(times.map(parseFloat)).toEqual([9.99, 10, 10, 10]);
  expect(new Set(times.slice(1))).toEqual(new Set(['10.0\u00a0s']));
});
