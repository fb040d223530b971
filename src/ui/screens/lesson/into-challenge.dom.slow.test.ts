// Tests that a lesson shows its last step's text, although a challenge follows it.

import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { headlineOf, lastCommands } from '../../../testing/dom/learner-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { FIRST_STEP, customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';

const challenge = {
  task: 'Stop S1.',
  solved: 'S1 is down.',
  goals: [{ text: 'S1 is down', when: "!store('s1').up" }],
  allow: ['kill'],
  solution: [['kill s1']],
};

const openLesson = (place: string, fields: object = {}): Promise<DomPage> =>
  openPage(`?storage=memory${place}${customLessonLink({ challenge, ...fields })}`);

test('the editor’s first lesson explains its question before its challenge starts', async () => {
  const page = await openPage('?teachers=write&storage=memory');
  await page.click(page.css('.answer'));
  await page.click('Cut off S3', { within: /^Lesson:/ });
  await page.click('Speed up');
  expect(headlineOf(page)).toBe('Right. Still S1.');
  await page.click('Start the challenge');
  expect(headlineOf(page)).toBe('Make another store the leader, and kill nobody.');
});

test('a question whose answer is hidden also holds back the challenge, but only once', async () => {
  const page = await openLesson('&question=2');
  await page.click('No');
  await page.click('Restart S3', { within: /^Lesson:/ });
  expect(page.text()).toContain('Your teacher has the answer.');
  expect(page.text()).not.toContain('End of the lesson');

  await page.click('Start the challenge');
  expect(headlineOf(page)).toBe('Stop S1.');
  expect(page.text()).not.toContain('Your teacher has the answer.');
  await page.run('kill s2');
  await page.click('Start again');
  expect(headlineOf(page)).toBe('Stop S1.');
  expect(await lastCommands(page)).toEqual(['restart s3']);
  await page.run('kill s1', 'wait 1s');
  expect(headlineOf(page)).toBe('S1 is down.');
});

test('a last step without a question is shown under the challenge’s task', async () => {
  const last = { id: 'killed', do: 'kill s3', title: 'S3 is down.', say: 'Two are left.' };
  const page = await openLesson('', { script: [FIRST_STEP, last] });
  await page.click('Next');
  expect(page.text()).toContain('Stop S1. S3 is down. Two are left.');
});

test('an address that names the last step opens the challenge at once', async () => {
  const page = await openLesson('&step=99');
  expect(headlineOf(page)).toBe('Stop S1.');
});
