// Tests that a lesson or homework task that was left midway continues where it was left.

import { expect, test } from 'vitest';
import { assignmentFragment } from '../../../grading/assignment-link.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { queryOf, storedProgress } from '../../../testing/dom/learner-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import { QUIZ, savedBy } from '../../../testing/dom/teacher-fixtures.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';

const words = (page: DomPage): string => page.text(page.css('.lesson-words'));

async function stepEnd(page: DomPage): Promise<void> {
  do await page.wait(400, 100);
  while (page.css('.lesson').dataset['phase'] !== 'standing');
}

async function answer(page: DomPage, option: RegExp): Promise<void> {
  await page.run('speed max');
  await page.click(option, { within: page.css('.answers') });
  await stepEnd(page);
}

async function act(page: DomPage): Promise<void> {
  await page.run('speed max');
  await page.click(page.css('.lesson-turns .step-action'));
  await stepEnd(page);
}

/** Opens a URL in a new tab of the same browser. */
async function inNewTab(page: DomPage, query: string): Promise<DomPage> {
  const localStorage = Object.fromEntries(Object.entries(page.window.localStorage));
  await page.close();
  return openPage(`${query}&storage=memory`, { localStorage });
}

/** Opens the quiz, and gets its first question wrong. */
async function quizLeftMidway(): Promise<DomPage> {
  const localStorage = { 'loom.scene.1': JSON.stringify(QUIZ) };
  const page = await openPage('?scene=quiz&storage=memory', { localStorage });
  await answer(page, /^Yes/);
  return page;
}

test('the road’s main button and the lesson’s own continue it, and one click starts it over', async () => {
  let page = await openPage('?scene=write-done&step=2&storage=memory');
  await page.click('Course');
  await page.click(/^Continue with stop 3/);
  expect(page.css('.lesson').dataset['step']).toBe('2');

  page = await inNewTab(page, '?course');
  await page.click(page.css('.road-stop[aria-current]'));
  expect(page.css('.lesson').dataset['step']).toBe('2');

  await page.click('Start over');
  expect([page.css('.lesson').dataset['step'], page.has('Start over')]).toEqual(['1', false]);
  await page.click('Course');
  expect(page.has(/^Continue with stop 3/)).toBe(false);
});

test('a wrong answer survives a reload and a new tab, and a finished lesson starts from its beginning', async () => {
  let page = await reload(await quizLeftMidway());
  expect(words(page)).toContain('You said: Yes');

  page = await inNewTab(page, '?scene=quiz');
  expect(words(page)).toContain('You said: Yes');
  expect(storedProgress(page)).not.toHaveProperty('lessons.quiz.done', true);

  await page.click('Next question');
  await answer(page, /^Yes/);
  expect(storedProgress(page)).toMatchObject({
    lessons: { quiz: { answered: ['kill', 'restart'], done: true } },
    missed: { quiz: 1 },
  });

  await page.click('Return to step 2');
  page = await inNewTab(page, '?scene=quiz');
  expect(words(page)).toContain('Will S3 stay?');
});

test('an action stays the student’s in a new tab and after going back', async () => {
  let page = await openPage('?scene=txn-client-dies&step=2&storage=memory');
  await act(page);
  page = await inNewTab(page, '?scene=txn-client-dies');
  expect(page.text(page.css('.stage'))).toContain('You killed c1');

  await answer(page, /^It is undone/);
  await act(page);
  await page.click(page.css('.lesson-back'));
  await stepEnd(page);
  expect(page.text(page.css('.stage'))).toContain('You killed c1');
});

test('an action stays the student’s when a finished lesson is reloaded', async () => {
  const script = [
    QUIZ.script[0],
    { id: 'kill', action: { label: 'Kill' }, do: 'kill s3', until: '1ms', say: 'Down.' },
  ];
  const localStorage = { 'loom.scene.1': JSON.stringify({ ...QUIZ, script }) };
  let page = await openPage('?scene=quiz&storage=memory', { localStorage });
  await act(page);
  page = await reload(page);
  await page.click('Events');
  expect(page.text(page.css('.story'))).toContain('You killed S3');
});

test('a choice that was not revealed yet is still made', async () => {
  let page = await openPage('?scene=txn-client-dies&step=3&storage=memory');
  await answer(page, /^It is finished/);
  page = await inNewTab(await reload(page), '?scene=txn-client-dies');
  await act(page);
  expect(words(page)).toContain('You said: It is finished');
});

test('a question that is asked again says which answer counts', async () => {
  let page = await quizLeftMidway();
  expect(words(page)).not.toContain('first answer');

  await page.click(page.css('.lesson-back'));
  await stepEnd(page);
  page = await reload(page);
  expect(words(page)).toContain('Only your first answer counts: Yes.');

  await answer(page, /^No/);
  expect(words(page)).toContain('Only your first answer counts: Yes.');

  page = await inNewTab(page, '?scene=quiz');
  await page.click('Start over');
  expect(words(page)).not.toContain('first answer');

  await page.run('speed max');
  await page.click('Show me the answer');
  await stepEnd(page);
  await page.click(page.css('.lesson-back'));
  await stepEnd(page);
  expect(words(page)).toContain('You skipped this question, so a later answer does not count.');
});

test('a choice counts even if the reader jumps back before it is revealed', async () => {
  const page = await openPage('?scene=txn-client-dies&step=3&storage=memory');
  await answer(page, /^It is finished/);
  expect(words(page)).not.toContain('first answer');

  await page.click('Return to step 2');
  await stepEnd(page);
  await act(page);
  expect(words(page)).toContain('Only your first answer counts: It is finished');
});

test('a step in the URL wins, a presentation does not resume, and neither loses the place', async () => {
  let page = await quizLeftMidway();
  page = await inNewTab(page, '?scene=quiz&step=1');
  expect(page.css('.lesson').dataset['step']).toBe('1');

  page = await inNewTab(page, '?scene=quiz&present');
  expect(queryOf(page)).toContain('step=1');

  page = await inNewTab(page, '?scene=quiz');
  expect(page.css('.lesson').dataset['step']).toBe('2');
});

test('an unreadable bookmark is kept', async () => {
  const localStorage = { 'loom.bookmark.write-done': '{"steps":7}' };
  const page = await openPage('?scene=write-done&step=2&storage=memory', { localStorage });
  expect(Object.values(page.window.localStorage)).toContain('{"steps":7}');
});

test('a homework task resumes, and its first answers are the ones handed in', async () => {
  const page = await openPage(
    `?storage=memory${assignmentFragment(assignmentWith([{ lesson: QUIZ }]))}`,
  );
  await page.fill('Your name', 'Ann Lee');
  await page.press('{Enter}');
  await page.click(/^Quiz/);
  await answer(page, /^Yes/);
  await page.click('Assignment');
  await page.click(/^Quiz/);
  expect(words(page)).toContain('Will S3 return?');

  await page.click('Start over');
  expect(words(page)).toContain('Only your first answer counts: Yes.');
  await answer(page, /^No/);
  await page.click('Assignment');
  await page.click(/^Quiz/);
  await answer(page, /^Yes/);
  await page.click('Assignment');
  const { text } = await savedBy(page, 'Save a file to hand in');
  expect(JSON.stringify(JSON.parse(text))).toContain('"answers":{"kill":"yes","restart":"yes"}');
});
