// Tests converting byte strings to printable text and back, and truncating the result.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytesOf } from './bytes.ts';
import { bytesOfPrintable, clipped, printable } from './printable.ts';

test('printable text is unchanged, and invisible characters are escaped', () => {
  expect(printable(`${bytesOf('é\\n\u202e')}\0\xff`)).toBe(String.raw`é\n\xe2\x80\xae\x00\xff`);
});

test('any bytes round-trip', async () => {
  const unit = fc.constantFrom('\\', 'x', '41', '\0', '\xc2', '\x9b', '\xf9\x80\x80\x80');
  await fc.assert(
    fc.property(fc.string({ unit }), (key) => bytesOfPrintable(printable(key)) === key),
    { seed: 1 },
  );
});

test('truncation never splits an escape or a character', () => {
  const cuts = [2, 5, 6, 7, 8, 9].map((most) => clipped('a\\x00😀bc', most));
  expect(cuts).toEqual(['a…', 'a…', 'a\\x00…', 'a\\x00…', 'a\\x00😀…', 'a\\x00😀bc']);
});
