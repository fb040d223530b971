// Tests that a lesson records the edition (engine version) that it was written for.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { editionOf } from '../../scenes/scene-format.ts';
import { readSceneLink } from '../../scenes/scene-link.ts';
import { customLessonLink } from '../fixtures/custom-lesson.ts';
import { accepted } from './testdata.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { BUILT_IN } from '../../lessons/catalogue.ts';

test('every built-in scene runs in the newest edition', () => {
  const older = BUILT_IN.filter(({ edition }) => edition !== NEWEST_EDITION);
  expect(older.map(({ id }) => id)).toEqual([]);
});

test.each(['writing-lessons.md', 'lesson-fields.md'])(
  'the example lessons in %s, which authors copy, specify the newest edition',
  (page) => {
    const guide = readFileSync(new URL(`../../manual/${page}`, import.meta.url), 'utf8');
    const examples = guide.match(/^format: loom\/2$/gm)!;
    expect(guide.match(/^edition: .*/gm)).toEqual(examples.map(() => `edition: ${NEWEST_EDITION}`));
  },
);

test('a link preserves its lesson’s edition, and does not add one if the lesson has none', () => {
  expect(accepted(readSceneLink(customLessonLink({ edition: 3 }))).scene.edition).toBe(3);
  const { scene } = accepted(readSceneLink(customLessonLink()));
  expect(scene).not.toHaveProperty('edition');
  expect(editionOf(scene)).toBe(5);
});

test.each([
  [99, /edition: is newer than this version of Loom/],
  ['latest', /edition: must be a whole number from 1 to/],
  [0, /edition: must be a whole number from 1 to/],
])('edition %j is rejected with a helpful message', (edition, reason) => {
  expect(() => customLessonLink({ edition })).toThrow(reason);
});
