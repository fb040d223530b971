// Tests the caption under a lesson's schedule before the learner has picked a crash.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';
import { customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';

test.each([
  ['w1[x] w1[y] c1', true],
  ['w1[x] w1[y] a1', false],
  ['w1[x] w1[y] w2[x] c2 c1', false],
])('before a crash of %s, the caption says that it commits: %s', async (text, commits) => {
  const schedule = { text, mode: 'optimistic', show: 'crash' };
  const link = customLessonLink({ script: [{ id: 'crash', schedule, say: 'Pick a crash.' }] });
  const page = await openPage(`?storage=memory${link}`);
  const caption = page.text(page.css('.schedule-caption p'));
  expect(caption).not.toBe('');
  expect(caption.includes('commits as usual')).toBe(commits);
});
