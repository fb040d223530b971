// Tests how load-based splitting chooses a split key from a sample of reads. `a-c` is a scan from a to c.

import { expect, test } from 'vitest';
import { splitKey } from './split-controller.ts';

test.each([
  ['a b c d', 'c'],
  ['a a a b c d', 'b'],
  ['a a a a', null],
  ['a m m m m m m z', null],
  ['a a a b b b b b', null],
  ['a-c a-c c-e c-e', 'c'],
  ['a-z b c', 'c'],
  ['a-z a-z b c', null],
  ['a-z a-z', null],
])('the reads %s are split at %s', (reads, key) => {
  const sample = reads.split(' ').map((read) => ({ startKey: read[0]!, endKey: read.at(-1)! }));
  expect(splitKey(sample)).toBe(key);
});
