// Tests that the rule groups cover every rule.

import { expect, test } from 'vitest';
import { RULE_NAMES } from '../../../sim/broken-rules.ts';
import { ruleGroups } from './rule-groups.ts';

test('every named rule is in a group, and has a description that does not repeat its id', () => {
  const rules = ruleGroups().flatMap((group) => group.rules);
  const named = RULE_NAMES.filter((id) => !id.startsWith('mut:'));
  expect(rules.map(({ id }) => id).toSorted()).toEqual(named.toSorted());
  expect(rules.filter(({ id, words }) => words.includes(id))).toEqual([]);
});
