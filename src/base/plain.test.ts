// Tests copying plain data while reusing an earlier copy.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { copyReusing, deepFreeze } from './plain.ts';

/** Few keys and values, so that two random values often have equal parts. */
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(null, 0, 1, 'a'),
    fc.array(tie('value'), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom('a', 'b', '0'), tie('value'), { maxKeys: 2 }),
  ),
}));

test('a copy equals its source, in the order of keys too, whatever the earlier copy is', async () => {
  await fc.assert(
    fc.property(value, value, (source, earlier) => {
      const copy = copyReusing(source, deepFreeze(earlier));
      expect(JSON.stringify(copy)).toBe(JSON.stringify(source));
      expect(copyReusing(source, copy)).toBe(copy);
    }),
    { numRuns: 1000 },
  );
});
