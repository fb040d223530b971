// Checks that every built-in lesson step has a headline, highlights something in the picture, and refers to it in its
// text.

import { expect, test } from 'vitest';
import { textSpansOf } from '../scenes/scene-words.ts';
import { inLanguage } from '../language/authored.ts';
import { SCRIPTED } from './catalogue.ts';
import { OPENINGS } from './openings/all.ts';

/** Chapter openings and closings need no highlight, because they circle only the element that the student should click. */
const needsNoHighlight = (id: string): boolean => OPENINGS.some((scene) => scene.id === id);

test('every step has a headline, a highlight, and text that refers to the highlight', () => {
  const faults = SCRIPTED.flatMap(({ id, script }) =>
    script
      .flatMap((step) => [
        step,
        ...(step.ask?.options.flatMap(({ world }) => world?.script ?? []) ?? []),
      ])
      .flatMap(({ id: step, title, highlight = [], say }) => {
        const isReferenced = textSpansOf(inLanguage(say!)).some(({ ref }) =>
          highlight.includes(ref ?? ''),
        );
        return [
          ...(title === undefined ? [`${id}/${step} has no title`] : []),
          ...(isReferenced || needsNoHighlight(id)
            ? []
            : [`${id}/${step} marks no words with one of its highlights`]),
        ];
      }),
  );
  expect(faults).toEqual([]);
});

test('no lesson begins with a pronoun that has no antecedent', () => {
  const firsts = SCRIPTED.map(({ script }) => inLanguage(script[0]?.say ?? ''));
  expect(firsts.filter((say) => /^\[?(?:It|Its|They|Their)\b/.test(say))).toEqual([]);
});
