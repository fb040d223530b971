// Tests how a rule's verdict changes when the rule is switched off, mutated, or replaced by a learner's version.

import { expect, test } from 'vitest';
import { decide, isOn } from './decide.ts';
import type { Rule } from './rule.ts';
import { collectAnswers, writtenEntry, type RuleAnswer } from './written-rules.ts';

const positive = (layer: string): Rule<{ n: number }> => ({
  id: `${layer}/positive`,
  source: null,
  holds: ({ n }) => n > 0,
  off: () => true,
  mutation: 'mut:X1',
  variants: { 'mut:X2': ({ n }) => n >= 0 },
  writable: { n: 'number' },
});

test('the latest switch of a rule decides, and other switches do not matter', () => {
  const answers = (...broken: string[]) =>
    [-1, 0, 1].map((n) => decide(positive('raft'), { n }, broken).holds);
  expect(answers()).toEqual([false, false, true]);
  expect(answers('raft/other')).toEqual([false, false, true]);
  expect(answers('raft/positive')).toEqual([true, true, true]);
  expect(answers('mut:X2', 'mut:X1')).toEqual([true, true, true]);
  expect(answers('mut:X1', 'mut:X2')).toEqual([false, true, true]);
});

test('a procedure can always be switched off, but a predicate only if something replaces it', () => {
  const named = { id: 'pd/step', source: null };
  expect([isOn(named, []), isOn(named, ['pd/step'])]).toEqual([true, false]);
  expect(decide({ ...named, holds: () => false }, {}, ['pd/step']).holds).toBe(false);
});

test.each([
  ['raft', [true, undefined]],
  ['pd', [true, undefined]],
  ['txn', ['mut:X1', 'mut:X1']],
])('%s marks a verdict under a switch as stored journals do', (layer, marks) => {
  const mark = (n: number) => decide(positive(layer), { n }, ['mut:X1']).facts['broken'];
  expect([mark(-1), mark(1)]).toEqual(marks);
});

test.each([
  ['raft', false, [true]],
  ['pd', true, [false]],
  ['txn', true, []],
])('%s combines a switch and a written rule as stored journals do', (layer, holds, tikvSaid) => {
  const rule = positive(layer);
  const answers: RuleAnswer[] = [];
  const broken = [rule.id, writtenEntry(rule.id, '[5, 6].includes(n)')];
  expect(collectAnswers(answers, () => decide(rule, { n: 0 }, broken)).holds).toBe(holds);
  expect(answers.map(({ tikvSays }) => tikvSays)).toEqual(tikvSaid);
});
