// Tests the error messages for invalid conditions, and that the user's language does not affect a condition's value.

import { expect, test } from 'vitest';
import type { Vocabulary } from '../../base/expression.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { inScrambled } from '../../testing/scrambled-language.ts';
import { evaluateText } from './evaluation.ts';

const vocabulary: Vocabulary = {
  names: { now: () => 1500, ages: () => [43, 7] },
  functions: { person: { usage: 'person(name)', min: 1, max: 1, call: () => null } },
};

test.each([
  ['nwo > 3', 'There is no `nwo`. Did you mean `now`? (at character 1)'],
  ['s1', "Put names of nodes, Regions and keys in quotes: 's1'."],
  ['now()', '`now` is a value, not a function.'],
  ['person.name', '`person` is a function: person(name).'],
  ['person()', '`person` needs one argument: person(name).'],
  ['ages.slice()', '`slice` needs 1 to 2 arguments.'],
  ['now = 3', 'Compare with `==`. (at character 5)'],
  ['now > 1.5s', '`1.5s` is not a number. Write durations in milliseconds'],
  ["now > 'a", "The closing ' is missing."],
  [String.raw`'\q'`, String.raw`is not an escape. Use \n \t \\ \' \".`],
  ['ages.push(1)', 'A list has no method `push`. Use one of: every, some, '],
  ['ages.filter(1)', 'This needs a predicate, such as `e => e.term > 5`.'],
  ['now.map(e => 1)', '`map` works on a list, not on a number.'],
  ['ages > 1', 'does not work with a list and a number. For how many there are, add `.length`.'],
  ['(now', 'Missing `)` at the end of the parentheses.'],
  ["person('ann'", 'Missing `)` at the end of the parentheses.'],
  ['[1, 2', 'Missing `]` at the end of the list.'],
])('the mistake in %s is explained', (text, words) => {
  expect(evaluateText(text, vocabulary)).toMatchObject({ reason: expect.stringContaining(words) });
});

test('a condition sees the same reason for a failure in every language', async () => {
  const lab = await labOf(1, {});
  await runAll(lab, ['commit', 'wait 100ms']);
  const found = await inScrambled(() => lab.evaluate('op(1).reason'));
  expect(found).toMatchObject({ value: 'no transaction is open. Start one with: begin' });
});
