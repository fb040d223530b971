// Tests the wording of client requests.

import { expect, test } from 'vitest';
import { requestWords } from './request-words.ts';

test('a pessimistic transaction reads naturally with or without a name', () => {
  const begin = (name: string | null) => requestWords({ type: 'begin', name, pessimistic: true });
  expect(begin('A')).toBe('begin pessimistic transaction A');
  expect(begin(null)).toBe('begin its pessimistic transaction');
});
