// Tests extracting each rule's comments, facts and predicates from the engine's source.

import { expect, test } from 'vitest';
import { ALL_RULES } from '../tikv/node/all-rules.ts';
import { readRuleCode, rulesIn } from './rule-code.mjs';

test('a declaration gives its comments, its facts and each predicate on one line', () => {
  const source = `
interface Read {
  /** The reader’s timestamp. */
  ts: Ts;
}
/**
 * A read waits (§2.2)
 * for a lock.
 *
 * It may commit.
 */
export const waits: Rule<Read & { /** The reader's keys. */ keys: string[]; from: PeerId }> = {
  id: 'mvcc/waits',
  holds: ({ ts, keys }) =>
    (ts !== TS_MAX || keys.length > 1) &&
    // This comment is not part of the expression.
    !(
      keys[0] === 'a'
    ),
  off: () => false,
  variants: { 'mut:M99': ({ ts }) => Math.max(physicalOf(ts), 1) > 1 },
};
export const retries: Procedure = { id: 'client/retries' };`;
  expect(rulesIn('rules.ts', source)).toMatchObject({
    'mvcc/waits': {
      file: 'rules.ts',
      name: 'waits',
      facts: [
        { name: 'ts', comment: 'The reader’s timestamp.', isTimestamp: true },
        { name: 'keys', comment: 'The reader’s keys.', isTimestamp: false, isPeer: false },
        { name: 'from', comment: '', isPeer: true },
      ],
      holds: { text: "(ts !== TS_MAX || keys.length > 1) && !(keys[0] === 'a')" },
      off: { text: 'false', facts: [] },
      variants: { 'mut:M99': { text: 'Math.max(physicalOf(ts), 1) > 1', facts: ['ts'] } },
    },
    'client/retries': { holds: null, off: null },
  });
});

test.each([
  ['holds: isNewer', 'must be an inline arrow function'],
  ['holds: (facts) => facts.a', 'must be an inline arrow function'],
  ['holds: ({ a: b }) => b', 'must be an inline arrow function'],
  ['holds: ({ a = 1 }) => a > 0', 'must be an inline arrow function'],
  ['off: ({ a }) => { return a; }', 'must be an inline arrow function'],
  ['holds: ({ a }) => a > LIMIT', 'cannot use `LIMIT`'],
  ['holds: ({ a }) => a.some((b) => b)', 'cannot use `(b) => b`'],
  ["variants: { 'mut:M99': ({ a }) => a[i] }", 'cannot use `i`'],
  ['holds: ({ a }) => a', 'uses `a`, which has no comment'],
  ["variants: { 'mut:M99': ({ b }) => b }", 'uses `b`, which has no comment'],
])('%s is rejected with its location', (field, problem) => {
  const source = `export const rule = {\nid: 'a/b', ${field} };`;
  expect(() => rulesIn('rules.ts', source)).toThrow(`rules.ts:2: A predicate ${problem}`);
});

test.each([
  ['/** Both terms. */ a: number; b: number', '`b`, which has no comment'],
  ['/** One of {1, 2}. */ a: number', 'cannot contain braces'],
])('the facts %s are refused', (facts, problem) => {
  const source = `export const rule: Rule<{ ${facts} }> = { id: 'a/b', holds: ({ a, b }) => a > b };`;
  expect(() => rulesIn('rules.ts', source)).toThrow(problem);
});

test('every rule of the engine has its code', () => {
  const code = readRuleCode();
  expect(Object.keys(code).toSorted()).toEqual(ALL_RULES.map(({ id }) => id).toSorted());
  for (const { id, holds } of ALL_RULES) expect(code[id]?.holds === null, id).toBe(!holds);
});
