// Every language translates every message, and nothing else.

import { expect, test } from 'vitest';
import { pageMessages } from './scripts/message-scan.mjs';
import { messageProblem, tableProblems } from './scripts/translation-check.mjs';
import { languageCodes, readTranslations } from './scripts/translation-files.mjs';

const problemsOf = (sources: string[], table: Record<string, string>, locale: string): string[] =>
  tableProblems(sources, table, (english, words) => messageProblem(english, words, locale));

test.each(languageCodes())('%s.json has every message', (code) => {
  const { messages, locale } = readTranslations(code);
  const advice = `Run “npm run translations -- ${code}”, and fill in the empty entries`;
  expect(problemsOf(pageMessages(), messages, locale), advice).toEqual([]);
});

test.each([
  ['{store} leads', '', 'is missing'],
  ['{store} leads', '{store 是 Leader', 'not valid ICU'],
  ['{store} leads', '它是 Leader', 'lacks {store}'],
  ['It leads', '{store} 是 Leader', 'has {store}'],
  ['<strong>It</strong> leads', '它是 Leader', 'lacks <strong>'],
  ['Press {key}', '按 <key>K</key>', 'lacks {key}'],
  ['{n, plural, one {# key} other {# keys}}', 'key', 'lacks {n}'],
  ['{n, plural, other {# keys}}', '{n, plural, one {一个} other {# 个}}', 'form “one”'],
])('the check refuses %s as “%s”', (english, translation, problem) => {
  expect(problemsOf([english], { [english]: translation }, 'zh-Hans')).toEqual([
    expect.stringContaining(problem),
  ]);
});

test('the check refuses an outdated entry, and allows a language its own plural forms', () => {
  expect(problemsOf([], { Old: '旧' }, 'zh-Hans')).toEqual(['No source has “Old”.']);
  expect(messageProblem('{n, plural, one {key} other {keys}}', 'key', 'zh-Hans')).toBeNull();
  const russian = '{n, plural, one {# ключ} few {# ключа} other {# ключей}}';
  expect(messageProblem('{n, plural, other {# keys}}', russian, 'ru')).toBeNull();
});
