// Generates the manual's reference on the engine's rules: the invariants, rules, mutations and editions, and the
// upstream revisions that the rules follow.

import { listed } from '../../projections/state/format.ts';
import { invariantWords } from '../../projections/topics/rules/invariant-words.ts';
import {
  brokenName,
  mutations,
  HARMLESS_ALONE,
} from '../../projections/topics/rules/mutation-words.ts';
import { ruleWords } from '../../projections/topics/rules/rule-words.ts';
import { UPSTREAM } from '../../projections/topics/rules/upstream.ts';
import { RULE_NAMES } from '../../sim/broken-rules.ts';
import { allJudges } from '../../sim/judges/invariant-monitor.ts';
import { FIRST_EDITION, NEWEST_EDITION } from '../../tikv/editions.ts';
import { lackedBy } from '../../tikv/node/all-rules.ts';
import { code, codes, table, type ManualParts, type MarkdownRow } from './markup.ts';
import { WRITABLE_RULES } from '../../tikv/node/writable-rules.ts';
import { range } from 'd3';

function ruleRow(rule: string): MarkdownRow {
  const harmless = HARMLESS_ALONE[rule]?.();
  const note = harmless === undefined ? '' : ` *Switching off only this rule is safe.* ${harmless}`;
  return [code(rule), ruleWords(rule) + note];
}

function editionRow(edition: number): MarkdownRow {
  const added = lackedBy(edition - 1).filter((rule) => !lackedBy(edition).includes(rule));
  return [`${edition}`, added.length === 0 ? 'None' : codes(added)];
}

export function invariantParts(): ManualParts {
  const rules = RULE_NAMES.filter((rule) => !rule.startsWith('mut:')).toSorted();
  const laterEditions = range(FIRST_EDITION + 1, NEWEST_EDITION + 1);
  const pinned = Object.values(UPSTREAM).flatMap(({ name, revision }) =>
    revision === undefined ? [] : [`${name} ${code(revision.slice(0, 8))}`],
  );
  return {
    invariants: table(
      ['Id', 'Name', 'What must hold'],
      allJudges().map(({ id, name }) => [code(id), name, invariantWords(name)]),
    ),
    rules: table(['Rule', 'What it says'], rules.map(ruleRow)),
    'writable-rules': table(
      ['Rule', 'Facts'],
      [...WRITABLE_RULES]
        .filter(([rule]) => rule.includes('/'))
        .map(([rule, facts]) => [code(rule), codes(Object.keys(facts))]),
    ),
    mutations: table(
      ['Mutation', 'What goes wrong'],
      mutations().map(([id, words]) => [code(brokenName(id)), words]),
    ),
    editions: table(['Edition', 'Rules that it added'], laterEditions.map(editionRow)),
    revisions: `The revisions that Loom follows, and that **Show the rule** links to, are ${listed(pinned, 'and')}.`,
  };
}
