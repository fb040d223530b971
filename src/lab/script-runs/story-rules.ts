// Checks a script's story lines before it runs, and runs them where there is no picture, as in `loom run`.

import { isTrue } from '../../base/expression-interpreter.ts';
import { paragraph, t } from '../../language/translate.ts';
import type { LabCore } from '../core/lab-core.ts';
import type { StoryLine, StoryWord } from '../syntax/story-line.ts';
import { lineFailure, withValues } from './in-line.ts';

// Untranslated: these are lines of a script.
const EXAMPLES: Partial<Readonly<Record<StoryWord, string>>> = {
  say: 'say The leader is gone.',
  title: 'title A write outlives its leader',
  expect: "expect key('ann').value == 43",
  view: 'view logs',
};

/** Returns what is wrong with the line, or null. `isHidden` says whether it follows a `hide` that has not ended. */
export function storyLineProblem({ word, rest }: StoryLine, isHidden: boolean): string | null {
  const example = EXAMPLES[word];
  if (example !== undefined && rest === '')
    return t('{word} needs more on its line, such as: {example}', { word, example });
  if ((word === 'hide' || word === 'show') && rest !== '')
    return t(
      'Write {word} alone on its line. The lines between hide and show run unseen, and view chooses the picture.',
      { word },
    );
  if (word === 'show' && !isHidden)
    return t('Nothing is hidden here. Put hide before the lines that nobody should see.');
  if (isHidden && ['say', 'title', 'hide'].includes(word))
    return t('An earlier hide has not ended. Put show before this line.');
  return null;
}

/** Returns why the line fails now, or null. Only `expect` can fail. */
export function storyLineFailure(
  { word, rest }: StoryLine,
  lab: Pick<LabCore, 'evaluate' | 'typosIn'>,
): string | null {
  if (word !== 'expect') return null;
  // A misspelled field is null, which could make the line pass in every run.
  const typos = lab.typosIn(rest);
  if (typos.length > 0) return lineFailure(`${word} ${rest}`, paragraph(typos));
  const found = lab.evaluate(rest);
  if (found.ok && isTrue(found.value)) return null;
  const reason = found.ok ? t('This is false.') : found.reason;
  return withValues(lineFailure(`${word} ${rest}`, reason), found.ok ? found.parts : []);
}
