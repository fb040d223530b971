// Tests message formatting: numbers, plurals, emphasis, paragraphs and switching languages.
import { expect, test } from 'vitest';
import { inScrambled } from '../testing/scrambled-language.ts';
import { inEnglish, paragraph, rich, t } from './translate.ts';

test('a count gets thousands separators, but an index does not', () => {
  const sentence = (count: number) =>
    t('{count, plural, one {# entry} other {# entries}} from {index}', { count, index: 1200 });
  expect([sentence(1), sentence(1200)]).toEqual(['1 entry from 1200', '1,200 entries from 1200']);
});

test('a value is never parsed as markup', () => {
  const key = "<strong>{a}'#";
  expect(t('wrote {key}', { key })).toBe(`wrote ${key}`);
  expect(rich('<muted>{key}</muted>', { key })).toEqual([{ text: key, tone: 'muted' }]);
});

test('a nested message inherits emphasis, except where it has its own', () => {
  const reason = rich('term {term} <muted>(pre-vote)</muted>', { term: 7 });
  expect(rich('<strong>S1 lost {reason}</strong>.', { reason })).toEqual([
    { text: 'S1 lost ', tone: 'strong' },
    { text: 'term 7 ', tone: 'strong' },
    { text: '(pre-vote)', tone: 'muted' },
    { text: '.', tone: 'plain' },
  ]);
});

test('a paragraph skips its missing sentences', () => {
  expect(paragraph([null, 'One.', '', 'Two.'])).toBe('One. Two.');
  expect(paragraph([null])).toBe('');
});

test('a language translates the words but not the values, and inEnglish bypasses it', async () => {
  const sentence = () => t('{store} is the leader.', { store: 'S2' });
  await inScrambled(() => {
    expect(sentence()).toMatch(/^S2\p{Script=Han}+$/u);
    expect(inEnglish(sentence)).toBe('S2 is the leader.');
    expect(sentence()).not.toContain('leader');
  });
  expect(sentence()).toBe('S2 is the leader.');
});
