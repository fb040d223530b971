// Tests text widths and line breaking, in writing systems with and without spaces.

import { expect, test } from 'vitest';
import { unbreakablePieces } from './line-breaks.ts';
import {
  clippedTo,
  clippedToLetters,
  codeWidth,
  lengthInLetters,
  measureWith,
  textWidth,
  wrapped,
} from './text-width.ts';

test('a wide character is one em in both fonts', () => {
  for (const char of '选あカ한，。Ａ\u3000𠮷') {
    expect(textWidth(char, 10)).toBe(10);
    expect(codeWidth(char, 10)).toBeCloseTo(10);
  }
  expect(codeWidth('put 名字', 10)).toBeCloseTo(44);
});

test('English text has the expected widths and line breaks', () => {
  expect(textWidth('S1 → “a”…', 100)).toBeCloseTo(489);
  expect(codeWidth('a → b…', 13)).toBe(6 * 13 * 0.6);
  expect(wrapped('A well-known leader, re-elected.', 10, 10)).toEqual([
    'A',
    'well-known',
    'leader,',
    're-elected.',
  ]);
});

test('lines break between Chinese characters, but not inside a word or number, or next to a bracket', () => {
  expect(unbreakablePieces('选举Leader用了1,500.5毫秒（“很慢”）。好').join('|')).toBe(
    '选|举|Leader|用|了|1,500.5|毫|秒|（“很|慢”）。|好',
  );
  expect(wrapped('多数派确认，写入完成。', 10, 50)).toEqual(['多数派确', '认，写入完', '成。']);
});

test('wrapping preserves the text and fits every width', () => {
  const text = 'S2 赢得了任期 12 的选举（3 票），成为 Leader。它的心跳让“其他副本”不再发起选举。';
  for (let room = 50; room < 400; room += 7) {
    const lines = wrapped(text, 10, room);
    expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
    for (const line of lines) {
      expect(text).toContain(line);
      expect(textWidth(line, 10)).toBeLessThanOrEqual(room);
      expect(line).not.toMatch(/^[，。）” ]|[（“ ]$/);
    }
  }
});

test('clipped text fits the available width', () => {
  expect(clippedTo('正在等待多数派', 10, 40)).toBe('正在等…');
  expect(lengthInLetters('S1 宕机')).toBe(7);
  expect(clippedToLetters('正在等待多数派', 8)).toBe('正在等…');
  expect(clippedToLetters('正在等待', 8)).toBe('正在等待');
  expect(clippedToLetters('waiting for', 8)).toBe('waiting…');
});

test('the measurer is called once for each character missing from the table', () => {
  const measured: string[] = [];
  measureWith((char, face) => {
    measured.push(`${char} ${face}`);
    return 90;
  });
  expect(textWidth('a““选', 100)).toBeCloseTo(57 + 3 * 90);
  expect(codeWidth('a→', 100)).toBeCloseTo(60 + 90);
  expect(measured).toEqual(['“ text', '选 text', '→ code']);
  measureWith(() => null);
  expect(textWidth('选', 100)).toBe(100);
});
