// Tests how bound values and mark links are rendered in a lesson's text.

import { expect, test } from 'vitest';
import type { Value } from '../base/expression.ts';
import { markedText, renderSceneText } from './scene-words.ts';

test.each<[Value, string]>([
  [null, 'nothing'],
  [false, 'no'],
  [9999, '9999'],
  [10_000, '10,000'],
  [2 / 3, '0.667'],
  [['s2', 'ann'], 'S2 and ann'],
])('the bound value %j is rendered as %s', (value, words) => {
  expect(renderSceneText('{{ $it }}', { $it: value })).toBe(words);
});

test('a mark takes a bound value as it is, and other brackets stay text', () => {
  expect(markedText('[{{$it}}](store:{{$it}}) [a](b)', { $it: 's2' })).toEqual([
    { text: 'S2', ref: 'store:s2' },
    { text: ' [a](b)', ref: null },
  ]);
});
