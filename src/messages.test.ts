// Every message follows the rules of messages.md, and the converted floors have no prose outside a message.

import { expect, test } from 'vitest';
import { checkMessages } from './scripts/message-check.mjs';
import { scanSources } from './scripts/message-scan.mjs';

test('every message is whole and has its values', () => {
  const checked = scanSources();
  const problems = checked.flatMap(({ path, problems }) =>
    problems.map(({ line, problem }) => `${path}:${line} ${problem}`),
  );
  expect(problems).toEqual([]);
  expect(checked.flatMap(({ messages }) => messages)).toContain('{store} is paused');
});

test.each([
  ["() => t('{store} leads term {term}', { store })", '{term} is missing'],
  ["() => t('{n, plural, one {{store}} other {}}', { n })", '{store} is missing'],
  ["() => t('It leads.', { store })", 'does not use the value store'],
  ['() => t("wrote \'{key}\'", { key })', 'does not use the value key'],
  ["() => t('{n, plural, one {#}}', { n })", 'not valid ICU'],
  ["() => rich('<bold>It leads.</bold>')", '{bold} is missing'],
  ["() => phrase('{n, number} leads', { n })", 'only simple placeholders'],
  ['() => t(sentence)', 'must be a string literal'],
  ["() => t('{store} leads', { ...values })", 'object literal'],
  ["() => `${store} ${t('leads')}`", 'glues a message'],
  ["() => t('It leads') + '.'", 'glues a message'],
  ["t('It leads.')", 'at load time'],
  ['() => `${count} entries`', 'not a message'],
])('the check refuses %s', (code, problem) => {
  const source = `import { rich, t } from './translate.ts'; import { phrase } from './phrase.ts';\nconst words = ${code};`;
  expect(checkMessages('a.ts', source, true).problems).toEqual([
    { line: 2, problem: expect.stringContaining(problem) },
  ]);
});

test('an exemption covers one statement', () => {
  const source = "// Untranslated: it is a console line.\nrun('kill s1');\nsay('It is down.');";
  expect(checkMessages('a.ts', source, true).problems).toMatchObject([{ line: 3 }]);
});
