// Tests the review slides, in which a teacher presents the class's hand-ins.
// @ci
import { expect, test } from 'vitest';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import {
  addFiles,
  teacherOptions,
  handIns,
  quizWork,
  WEEK,
} from '../../../testing/dom/teacher-fixtures.ts';
import { handInFile } from '../../../testing/fixtures/workshop-class.ts';

test('a review counts the hand-ins, asks before it reveals, and outlasts a reload without names', async () => {
  let page = await openPage('?teachers=gradebook&storage=memory', teacherOptions([WEEK]));
  await page.click('Present the review');
  await addFiles(page, {
    ...(await handIns()),
    'c.json': handInFile(WEEK, 'Cy Diaz', quizWork({ kill: null })),
    'd.json': handInFile({ ...WEEK, id: 'week-9' }, 'Di Wu', {}),
    'e.txt': 'Hello',
    'f.txt': 'Goodbye',
  });
  expect(page.text()).toMatch(
    /3 people have handed in 1 hand-in is for another assignment. 2 files/,
  );

  await page.press('{PageDown}');
  expect(page.texts('.tally tr')).toEqual(['Yes 1', 'No 1', 'Show me the answer 1']);
  expect(page.css('.share-bar i').style.width).toMatch(/^33\.3/);
  expect(page.text()).not.toMatch(/missed|S3 is down|Stores can fail/);

  await page.press('{PageDown}');
  page = await reload(page);
  expect(page.text()).toContain('2 of 3 people missed this Quiz S3 is down. Stores can fail.');
  expect(page.texts('[data-right]')).toEqual(['No (right) 1']);
  expect(JSON.stringify(Object.entries(page.window.sessionStorage))).not.toMatch(/Lee|Kim|Diaz/);

  await page.press('{Escape}');
  await page.click('Gradebook');
  expect(page.parameter('teachers')).toBe('gradebook');
});

test('a replay shows the author’s solution until a student’s is dropped, and plays from any action', async () => {
  const page = await openPage('?review=week-1&present&storage=memory', teacherOptions([WEEK]));
  await page.press('{PageDown}');
  expect(page.texts('h1, .review-point')).toEqual([
    'The author’s solution',
    'Nothing restarts them.',
  ]);

  await page.dropFiles({ 'a.json': (await handIns())['a.json'] }, page.css('.slide'));
  expect(page.texts('h1')).toEqual(['1 person solved it this way']);
  expect(page.text('Actions')).toMatch(/^1 They killed S2.* 2 They killed S1/);

  await page.click('Play again');
  expect(page.texts('[aria-current=step], .review-point')).toEqual([]);
  await page.click(/^1 They/);
  await page.click('Pause');
  expect(page.has('Play')).toBe(true);
  expect(page.texts('[aria-current=step] b')).toEqual(['1']);
  expect(page.texts('li', 'Goals').map((goal) => goal.includes('not yet'))).toEqual([true, false]);

  await page.press('{PageUp}');
  expect(page.texts('h1')).toEqual(['Nobody missed a question']);
});
