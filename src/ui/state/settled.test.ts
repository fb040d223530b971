// Tests that `settled()` and React resolve the same copy of the `scheduler` package.

import { createRequire } from 'node:module';
import { expect, test } from 'vitest';

// A second copy of `scheduler` would have its own queue, and would always look idle. e2e/settled.spec.ts tests the rest.
test('settled() asks the same scheduler that React uses', () => {
  const here = createRequire(import.meta.url);
  const inReact = createRequire(here.resolve('react-dom'));
  expect(here.resolve('scheduler')).toBe(inReact.resolve('scheduler'));
});
