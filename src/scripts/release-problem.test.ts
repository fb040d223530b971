// Tests which version numbers may be prepared as a release.

import { expect, test } from 'vitest';
import { releaseProblem } from './release-problem.mjs';

const CHECKOUT = {
  current: '1.9.0',
  notes: '# Releases\n\n## 2.0.0\n\n## 1.10.0\n\nNewer.\n\n## 1.9.0\r\n\r\nNew.\n',
};

test.each(['1.9.0', '1.10.0'])('%s may be prepared', (version) => {
  expect(releaseProblem(version, CHECKOUT)).toBeNull();
});

test.each([
  ['1.8.11', 'is lower'],
  ['2.0.0', 'has no notes'],
  ['2.1.0', 'has no notes'],
])('“%s” is refused: %s', (version, reason) => {
  expect(releaseProblem(version, CHECKOUT)).toContain(reason);
});
