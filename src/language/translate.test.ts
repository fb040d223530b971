import { expect, test } from 'vitest';
import { inScrambled } from '../testing/scrambled-language.ts';
import { inEnglish, paragraph, rich, t } from './translate.ts';

test('a count is grouped, and an index is not', () => {
  const sentence = (count: number) =>
    t('{count, plural, one {# entry} other {# entries}} from {index}', { count, index: 1200 });
  expect([sentence(1), sentence(1200)]).toEqual(['1 entry from 1200', '1,200 entries from 1200']);
});

test('a value is text, whatever it looks like', () => {
  const key = "<strong>{a}'#";
  expect(t('wrote {key}', { key })).toBe(`wrote ${key}`);
  expect(rich('<muted>{key}</muted>', { key })).toEqual([{ text: key, tone: 'muted' }]);
});

test('emphasis reaches into a nested message, which keeps its own', () => {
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

test('a language replaces the words and keeps the values, except inside inEnglish', async () => {
  const sentence = () => t('{store} is the leader.', { store: 'S2' });
  await inScrambled(() => {
    expect(sentence()).toMatch(/^S2\p{Script=Han}+$/u);
    expect(inEnglish(sentence)).toBe('S2 is the leader.');
    expect(sentence()).not.toContain('leader');
  });
  expect(sentence()).toBe('S2 is the leader.');
});
