import { expect, test } from 'vitest';
import { allJudges } from '../../sim/judges/invariant-monitor.ts';
import { brokenWords } from './broken-words.ts';
import { KNOWN_RULES, reasonedRule, ruleWords } from './rule-words.ts';
import { TERMS, termsIn, termsOf } from './terms.ts';

test('a term is explained in two short lines, and not with itself', () => {
  for (const [term, { is, why }] of Object.entries(TERMS)) {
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

test('each rule says what would go wrong without it', () => {
  const bare = KNOWN_RULES.filter(
    (rule) =>
      reasonedRule(rule) === ruleWords(rule) && !/because|so that|: it may/.test(ruleWords(rule)),
  );
  expect(bare).toEqual([]);
});

test('each broken promise has words for people who do not know its name', () => {
  expect(allJudges().filter(({ name }) => brokenWords(name) === name)).toEqual([]);
});
