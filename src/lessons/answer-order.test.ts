// The place of an option must not give the answer away.

import { expect, test } from 'vitest';
import { answerKeysOf } from './answer-keys.ts';
import { LIBRARY } from './library.ts';

/** For each question of the lesson, whether the option at this place is right. The last place is -1. */
function hitsAt(place: number, lesson: string): boolean[] {
  const key = answerKeysOf(lesson).flat();
  return (LIBRARY.revisions(lesson).at(-1)?.script ?? [])
    .filter(({ ask }) => ask !== null)
    .map(({ id, ask }) =>
      key.some((question) => question.id === id && question.right === ask?.options.at(place)?.id),
    );
}

test.each([0, 1, 2, -1])('always picking the option at %i does not pay', (place) => {
  // A lesson with one question has its answer somewhere, so only the first place is ruled out there.
  const fewest = place === 0 ? 1 : 2;
  const withFullMarks = LIBRARY.sceneIds.filter((lesson) => {
    const hits = hitsAt(place, lesson);
    return hits.length >= fewest && hits.every(Boolean);
  });
  expect(withFullMarks).toEqual([]);
});
