// Tests where a lesson resumes, in particular if it has changed since it was left.

import { expect, test } from 'vitest';
import type { Scene } from '../../../scenes/scene-format.ts';
import { resumptionOf, type Bookmark } from './bookmark.ts';

/** Builds a script from step ids. A step whose id ends in `?` asks a question with the options `yes` and `no`. */
const lessonOf = (ids: string): Scene =>
  ({
    script: ids.split(' ').map((id) => ({
      id: id.replace('?', ''),
      ask: id.endsWith('?') ? { options: [{ id: 'yes' }, { id: 'no' }] } : null,
    })),
  }) as unknown as Scene;

const LEFT: Bookmark = {
  steps: ['a', 'b', 'c', 'd'],
  asking: false,
  answers: { c: 'yes' },
  first: { c: 'no' },
};

test.each([
  ['nothing changed', 'a b c? d e', 4],
  ['an earlier step was removed', 'a c? d e', 3],
  ['the step itself was removed', 'a b c? e f', 3],
  ['a question was inserted', 'a b x? c? d e', 2],
  ['an earlier step gained a question', 'a b? c? d e', 1],
  ['the step is now the last', 'a b c? d', 3],
])('%s', (_, ids, step) => {
  expect(resumptionOf(lessonOf(ids), LEFT)).toEqual({
    place: { step },
    answers: { c: 'yes' },
    first: { c: 'no' },
  });
});

test('an open question is opened again', () => {
  const place = resumptionOf(lessonOf('a b c? d e? f'), { ...LEFT, asking: true })?.place;
  expect(place).toEqual({ question: 2 });
});

test('a question is asked again if its answer is no longer offered, or does not count', () => {
  const lesson = lessonOf('a b c? d e');
  const again = { place: { step: 2 }, answers: {}, first: {} };
  expect(resumptionOf(lesson, { ...LEFT, answers: {}, first: { c: 'maybe' } })).toEqual(again);
  expect(resumptionOf(lesson, LEFT, () => false)).toEqual(again);
});

test('a rewritten lesson starts from its beginning', () => {
  expect(resumptionOf(lessonOf('x y z'), LEFT)).toBeNull();
});
