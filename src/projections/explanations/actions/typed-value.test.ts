// Tests what the text in a value prompt means.

import { expect, test } from 'vitest';
import { bytesOf } from '../../../base/bytes.ts';
import { readTypedValue, typedFormOf } from './typed-value.ts';

const WRITE = { keys: ['ann', 'bob'], canChange: true };
const INSERT = { ...WRITE, canChange: false };

test.each([
  ['+10', 10],
  ['- 30', -30],
  ['＋１０', 10],
  ['−5', -5],
  ['+1 000', 1000],
])('%s is a change', (typed, by) => {
  expect(readTypedValue(typed, WRITE)).toEqual({ type: 'change', by });
});

test.each(['-2.50', '+.5', '*2', '+1e3', '+1,000', '+1O', '--5', '+1234567890123', 'ann + bob'])(
  '%s is arithmetic, and never text',
  (typed) => expect(readTypedValue(typed, WRITE).type).toBe('formula'),
);

test.each([
  ['１２。５', '12.5'],
  ['=-2.50', '-2.50'],
  ['＝－５', '-5'],
  ['=5', '5'],
  ['=ann+1', 'ann+1'],
  ...['hello', 'ann', '=hello', '=', '+', '--mode', '2024-01-05', '1 2', '你好，世界', '007'].map(
    (text) => [text, text],
  ),
])('%s writes %s', (typed, value) => {
  expect(readTypedValue(typed, WRITE)).toEqual({ type: 'value', value: bytesOf(value) });
});

test('an insert has nothing to change, so a signed number is its value', () => {
  expect(['-2.50', '+10'].map((typed) => readTypedValue(typed, INSERT))).toMatchObject([
    { value: '-2.50' },
    { value: '10' },
  ]);
});

test.each(['-5', '+5', '=5', '==-5', '*2', 'ann-bob', '１２', 'hello'])(
  'the proposed text for %s writes that value',
  (text) => {
    const value = bytesOf(text);
    expect(readTypedValue(typedFormOf(value, WRITE), WRITE)).toEqual({ type: 'value', value });
  },
);
