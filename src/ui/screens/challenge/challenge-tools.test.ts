// Tests that a challenge's two Pause buttons can be told apart in Chinese.

import { expect, test } from 'vitest';
import { CHINESE } from '../../../testing/fixtures/chinese.ts';

test('in Chinese, the button that pauses a node reads differently from the one that pauses time', () => {
  const { messages } = CHINESE;
  const labels = [messages['Pause'], messages['Pause node']];
  expect(labels).not.toContain(undefined);
  expect(labels[0]).not.toBe(labels[1]);
});
