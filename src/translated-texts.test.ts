// Checks that each language translates all current texts of the built-in lessons and experiments, and no others.

import { expect, test } from 'vitest';
import { builtInTexts } from './lessons/built-in-texts.ts';
import { textSpansOf } from './scenes/scene-words.ts';
import { tableProblems } from './scripts/translation-check.mjs';
import { languageCodes, readTranslations } from './scripts/translation-files.mjs';

const english = builtInTexts();

/** Lists a text's placeholders and highlight references, which a translation may reorder or repeat but not change. */
function slotsOf(text: string): string {
  const placeholders = text.match(/\{\{.*?\}\}/g) ?? [];
  const marks = textSpansOf(text).flatMap(({ ref }) => ref ?? []);
  return [...new Set([...placeholders, ...marks])].toSorted().join(' ');
}

const slotProblem = (text: string, translation: string): string | null =>
  slotsOf(translation) === slotsOf(text) ? null : 'has other placeholders or marks';

test('the list has the texts in reading order, and no expressions or links', () => {
  expect(english['experiment:commit-paths']?.slice(0, 2)).toEqual([
    'What does a faster commit save?',
    'Every link gets slower. How long does a commit take?',
  ]);
  expect(english['experiment:commit-paths']).toContain('A disk write');
  expect(Object.values(english).flat().join('\n')).not.toMatch(/leader\('r1'\)|https:/);
});

test.each(languageCodes())('%s.json has every text', (code) => {
  const { texts = {} } = readTranslations(code);
  const problems = Object.keys({ ...english, ...texts }).flatMap((owner) =>
    tableProblems(english[owner] ?? [], texts[owner] ?? {}, slotProblem).map(
      (problem) => `${owner}: ${problem}`,
    ),
  );
  const advice = `Run “npm run translations -- ${code}”, and fill in the empty entries`;
  expect(problems, advice).toEqual([]);
});

test.each([
  ['{{$who}} 是 [Leader](store:{{$who}})', 0],
  ['它是 [Leader](store:{{$who}})，任期 {{$term}}', 1],
  ['{{$who}} 是 [Leader]（store:{{$who}}）', 1],
  ['{{$who}} 是 [Leader](store:s1)', 1],
])('“%s” has %i problems', (translation, count) => {
  const text = '[{{$who}}](store:{{$who}}) leads';
  expect(tableProblems([text], { [text]: translation }, slotProblem)).toHaveLength(count);
});
