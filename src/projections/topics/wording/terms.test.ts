// Tests the glossary terms and how they are found in sentences, and that every rule and invariant is explained.

import { expect, test } from 'vitest';
import { ENGLISH, setLanguage } from '../../../language/translate.ts';
import { allJudges } from '../../../sim/judges/invariant-monitor.ts';
import { violationHeading } from '../rules/violation-words.ts';
import { invariantWords } from '../rules/invariant-words.ts';
import { KNOWN_RULES, ruleWords } from '../rules/rule-words.ts';
import { reasonedRule } from '../rules/rule-reasons.ts';
import { TERMS, termsIn, termsOf } from './terms.ts';

test('a term is explained in two short lines, and not with itself', () => {
  for (const [term, entry] of Object.entries(TERMS)) {
    const { is, why } = entry();
    for (const line of [is, why]) expect(line.length, line).toBeLessThanOrEqual(130);
    expect(is.toLowerCase().split(/\W+/).slice(0, 3), is).not.toContain(term);
  }
});

test('a sentence marks each term once, the longest first, and no everyday word', () => {
  const marked = (text: string) =>
    termsIn(text).flatMap(({ text: word, term }) => (term === null ? [] : [`${word}: ${term}`]));
  expect(marked('The next leader raises the commit index. The leaders commit.')).toEqual([
    'leader: leader',
    'commit index: commit index',
    'commit: commit',
  ]);
  expect(termsIn('Two of three.')).toEqual([{ text: 'Two of three.', term: null }]);
  expect(termsOf('match 9, next 10')).toEqual(['match', 'next']);
});

test.each([
  ['It has version 2 in its epoch.', 'version', 'epoch'],
  ['The request names Region 1, version 1.', 'version', 'epoch'],
  ['It is meant for an older version of its Region.', 'version', 'epoch'],
  ['Region 1 has split. Each write added a version.', 'version', 'version'],
  ['The Region keeps every version of ann.', 'version', 'version'],
  ['PD answers a heartbeat with an order.', 'heartbeat', 'region heartbeat'],
  ['S1 sends heartbeats.', 'heartbeats', 'heartbeat'],
  ['One step makes S4 a voter.', 'voter', 'voter'],
  ['Snapshot isolation allows it.', 'Snapshot isolation', 'snapshot isolation'],
  ['The transaction reads from a snapshot.', 'snapshot', 'snapshot isolation'],
  ['It is not in B’s snapshot.', 'snapshot', 'snapshot isolation'],
  ['S4 installs S1’s snapshot.', 'snapshot', 'snapshot'],
  ['A raw key has one value.', 'raw key', 'raw key'],
  ['S1 sends a snapshot.', 'snapshot', 'snapshot'],
  ['The network splits in two.', 'splits', undefined],
  ['That is a split vote.', 'split', undefined],
  ['TiKV stores the value.', 'stores', undefined],
  ['Two stores have it.', 'stores', 'store'],
  ['It is cheaper in terms of time.', 'terms', undefined],
])('in “%s”, %s links to %s', (sentence, word, term) => {
  expect(termsIn(sentence).find(({ text }) => text === word)?.term).toBe(term);
});

test('a translation supplies its own word forms, which need no spaces around them', () => {
  const translate = (message: string) =>
    message === 'leader|leaders' ? '领导者|主副本' : undefined;
  setLanguage({ locale: 'zh-CN', translate });
  try {
    expect(termsOf('S1主副本，leader')).toEqual(['leader']);
    expect(termsIn('S1是领导者。')[1]).toEqual({ text: '领导者', term: 'leader' });
  } finally {
    setLanguage(ENGLISH);
  }
  expect(termsOf('主副本')).toEqual([]);
});

test('each rule says what would go wrong without it', () => {
  const bare = KNOWN_RULES.filter(
    (rule) =>
      reasonedRule(rule) === ruleWords(rule) && !/because|so that|: it may/.test(ruleWords(rule)),
  );
  expect(bare).toEqual([]);
});

test('each invariant has a sentence of its own', () => {
  const statements = allJudges().map(({ name }) => invariantWords(name));
  for (const statement of statements) expect(statement).toMatch(/^[A-Z].*[^.]\.$/);
  expect(new Set(statements).size).toBe(statements.length);
});

test('each invariant violation has a heading in plain words', () => {
  expect(allJudges().filter(({ name }) => violationHeading(name) === name)).toEqual([]);
});
