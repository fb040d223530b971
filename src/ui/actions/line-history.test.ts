// Tests the console's history of typed lines, which the arrow keys recall.

import { afterEach, expect, test, vi } from 'vitest';
import { addLine, lineHistoryOf, stepThrough } from './line-history.ts';

afterEach(() => void vi.unstubAllGlobals());

test('each cluster recalls its newest 100 lines, and a repeated line only once', () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
  });
  const many = Array.from({ length: 101 }, (_, i) => `put ann ${i}`);

  for (const line of ['kill s1', 'heal', 'kill s1']) addLine('one', line);
  for (const line of many) addLine('other', line);
  expect(lineHistoryOf('one')).toEqual(['heal', 'kill s1']);
  expect(lineHistoryOf('other')).toEqual(many.slice(1));
});

test('recall stops at the oldest line, and returns to what had been typed', () => {
  const draft = { text: 'ki', recalled: null };
  const oldest = stepThrough(['heal'], draft, 1)!;

  expect(oldest.text).toBe('heal');
  expect(stepThrough(['heal'], oldest, 1)).toBeNull();
  expect(stepThrough(['heal'], oldest, -1)).toEqual(draft);
  expect(stepThrough(['heal'], draft, -1)).toBeNull();
});
