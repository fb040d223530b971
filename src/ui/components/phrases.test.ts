// Tests splitting Chinese text into phrases, so that lines do not break inside a word.

import { expect, test } from 'vitest';
import { phrasesOf } from './phrases.ts';

test.each([
  ['不能，两个多数派总有交集。', '多数派'],
  ['它仍在工作，但没有富余的副本。', '副本。'],
  ['新 Store 怎样得到数据？', '怎样'],
  ['你的规则丢了一次已确认的写入。', '一次'],
  ['现在 S1 宕机。谁会是下一任 Leader？', '下一任'],
  ['S3 带来了最高的任期。它会成为下一任 Leader 吗？', '下一任'],
])('%s may break, but not inside %s', (text, word) => {
  const phrases = phrasesOf(text);
  expect(phrases.join('')).toBe(text);
  expect(phrases.length).toBeGreaterThan(2);
  expect(phrases).toContainEqual(expect.stringContaining(word));
  expect(phrases).not.toContainEqual(expect.stringMatching(/^[，。？]/));
});

test('English stays whole', () => {
  expect(phrasesOf('No, two majorities overlap.')).toEqual(['No, two majorities overlap.']);
});
