// Checks that every message follows the rules in architecture.md#messages, that the localized layers have no hard-coded
// prose, and that every language translates exactly the existing messages. These checks share a file so that the
// sources are parsed only once.

import { expect, test } from 'vitest';
import { checkMessages } from './scripts/message-check.mjs';
import { pageMessages, scanSources } from './scripts/message-scan.mjs';
import { messageProblem, tableProblems } from './scripts/translation-check.mjs';
import { languageCodes, readTranslations } from './scripts/translation-files.mjs';

test('every message is well formed and gets all its values', () => {
  const checked = scanSources();
  const problems = checked.flatMap(({ path, problems }) =>
    problems.map(({ line, problem }) => `${path}:${line} ${problem}`),
  );
  expect(problems).toEqual([]);
  expect(checked.flatMap(({ messages }) => messages)).toContain('{node} is paused');
});

test.each([
  ["() => t('{store} leads term {term}', { store })", '{term} is missing'],
  ["() => t('{n, plural, one {{store}} other {}}', { n })", '{store} is missing'],
  ["() => t('It leads.', { store })", 'does not use the value store'],
  ['() => t("wrote \'{key}\'", { key })', 'does not use the value key'],
  ["() => t('{n, plural, one {#}}', { n })", 'not valid ICU'],
  ["() => t('{n, number, ::.#}', { n })", 'Replace the skeleton'],
  ["() => rich('<bold>It leads.</bold>')", '{bold} is missing'],
  ["() => phrase('{n, number} leads', { n })", 'only simple placeholders'],
  ['() => t(sentence)', 'must be a string literal'],
  ["() => t('{store} leads', { ...values })", 'object literal'],
  ["() => `${store} ${t('leads')}`", 'glues a message'],
  ["() => t('It leads') + '.'", 'glues a message'],
  ["t('It leads.')", 'at load time'],
  ['() => `${count} entries`', 'not a message'],
])('the check rejects %s', (code, problem) => {
  const source = `import { rich, t } from './translate.ts'; import { phrase } from './phrase.ts';\nconst words = ${code};`;
  expect(checkMessages('a.ts', source, true).problems).toEqual([
    { line: 2, problem: expect.stringContaining(problem) },
  ]);
});

test('an exemption covers one statement', () => {
  const source = "// Untranslated: it is a console line.\nrun('kill s1');\nsay('It is down.');";
  expect(checkMessages('a.ts', source, true).problems).toMatchObject([{ line: 3 }]);
});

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
  ['{n, number}', '{n, number, ::.#}', 'Replace the skeleton'],
  ['{store} leads', '它是 Leader', 'lacks {store}'],
  ['It leads', '{store} 是 Leader', 'has {store}'],
  ['<strong>It</strong> leads', '它是 Leader', 'lacks <strong>'],
  ['Press {key}', '按 <key>K</key>', 'lacks {key}'],
  ['{n, plural, one {# key} other {# keys}}', 'key', 'lacks {n}'],
  ['{n, plural, other {# keys}}', '{n, plural, one {一个} other {# 个}}', 'form “one”'],
])('the check rejects %s translated as “%s”', (english, translation, problem) => {
  expect(problemsOf([english], { [english]: translation }, 'zh-Hans')).toEqual([
    expect.stringContaining(problem),
  ]);
});

test('the check rejects an obsolete entry, and allows language-specific plural forms', () => {
  expect(problemsOf([], { Old: '旧' }, 'zh-Hans')).toEqual(['No source has “Old”.']);
  expect(messageProblem('{n, plural, one {key} other {keys}}', 'key', 'zh-Hans')).toBeNull();
  const russian = '{n, plural, one {# ключ} few {# ключа} other {# ключей}}';
  expect(messageProblem('{n, plural, other {# keys}}', russian, 'ru')).toBeNull();
});
