// Tests console lines, conditions and rules typed with the full-width characters of a Chinese input method.

import { expect, test } from 'vitest';
import { bytesOf } from '../../base/bytes.ts';
import { readTokens } from '../../base/expression-tokens.ts';
import { compileRule, filledIn, evaluateRule } from '../../base/flat-rule.ts';
import { mistakeWords } from '../../projections/topics/wording/expression-mistake-words.ts';
import { readLine } from './console.ts';
import { verbIn } from './line-verb.ts';
import { lookAlikeNote } from './look-alikes.ts';

const names = { nodes: ['s1', 's2', 's3', 'pd1', 'c1', 'c2'], regions: [1] };

test.each([
  ['kill\u3000s1', 'kill s1'],
  ['ｋｉｌｌ ｓ１', 'kill s1'],
  ['kill s1 ＃ 杀掉，再看', 'kill s1'],
  ['partition s1，s2｜s3', 'partition s1,s2|s3'],
  ['partition s1、s2 ｜ s3 －－oneway', 'partition s1,s2|s3 --oneway'],
  ['wait １。５s', 'wait 1.5s'],
  ['put a 1 ＆', 'put a 1 &'],
  ['c2：put 名字 你好，世界', 'c2: put 名字 "你好，世界"'],
  ['c2：put （１） “你好， 世界”', 'c2: put "（１）" "你好， 世界"'],
])('%s is understood', (typed, meant) => {
  expect(readLine(meant, names).ok).toBe(true);
  expect(readLine(typed, names)).toEqual(readLine(meant, names));
});

test.each(['put 名字 你好，世界', 'ｐｕｔ\u3000名字\u3000你好，世界'])(
  '%s keeps the bytes of its value',
  (line) => {
    expect(JSON.stringify(readLine(line, names))).toContain(`"${bytesOf('你好，世界')}"`);
  },
);

test('the error for an invalid line mentions a full-width character, unless it is part of a key or value', () => {
  expect(readLine('kill s1。', names)).toMatchObject({
    reason: expect.stringContaining('Loom read the full-width `。` as `.`.'),
    from: 5,
    to: 8,
  });
  for (const line of ['put 你好，世界', 'put a "你好，世界＂'])
    expect(readLine(line, names)).toMatchObject({
      reason: expect.not.stringContaining('full-width'),
    });
});

test('a condition has the same tokens in both widths, and its texts stay as typed', () => {
  expect(readTokens('f（‘r1’，【１、2】）。x》＝１。５！＝y')).toEqual(
    readTokens("f('r1',[1,2]).x>=1.5!=y"),
  );
  expect(readTokens("'你好，（１）'")).toMatchObject({ tokens: [{ value: '你好，（１）' }, {}] });
});

test('a rule with full-width operators evaluates like its ASCII form, and keeps its text', () => {
  const text = '（x＞1）＆＆！（x＝＝３）｜｜x＜0';
  const compiled = compileRule(text, { x: 'number' });
  if (!compiled.ok) throw new Error(mistakeWords(compiled.problem.mistake));
  expect([-1, 0, 1, 2, 3, 4].filter((x) => evaluateRule(compiled.rule, { x }))).toEqual([-1, 2, 4]);
  expect(compiled.rule.text).toBe(text);
  expect(filledIn('（x＞1）', { x: 2 })).toBe('（2＞1）');
});

test.each([
  ['x＞1｜x＜0', 'Write `||` instead of `｜`.'],
  ['ｘ > 1', 'Write `x` instead of `ｘ`.'],
  ['x == 「a」', "Write `'` instead of `「`."],
])('the error for the rule %s suggests the ASCII character', (text, advice) => {
  const compiled = compileRule(text, { x: 'number' });
  expect(compiled.ok ? null : mistakeWords(compiled.problem.mistake)).toBe(advice);
});

test('the verb of a line is found in any width', () => {
  for (const line of ['c9：get a', 'ｃ９：ｇｅｔ\u3000a'])
    expect(verbIn(line)).toEqual(verbIn('c9: get a'));
});

test('a key or value that only looks like ASCII gets a warning, and Chinese text does not', () => {
  expect(lookAlikeNote('ｐｕｔ\u3000ｂ\u3000１', names)).toBe(
    'The full-width characters of ｂ are part of the key or value. If they are not meant to be, write b.',
  );
  for (const line of [
    'c2：get ａ',
    'get ａ ＃ 读',
    'c1: put a １００',
    'lock ann ｂob',
    'split ｍ',
  ])
    expect(lookAlikeNote(line, names), line).toContain('full-width');
  for (const line of [
    'ｐｕｔ b 1',
    'put a 你好，世界',
    'put a "ｂ"',
    'ｋｉｌｌ ｓ１',
    'wait １s',
    'get a # ｂ',
    'scan a z limit ５',
  ])
    expect(lookAlikeNote(line, names), line).toBeNull();
});
