// Tests a puzzle as an assignment's task, for both the student and the teacher. A puzzle has two halves: breaking a
// schedule, and fixing it.

import { expect, test } from 'vitest';
import { assignmentFragment } from '../../../grading/assignment-link.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, PHONE, reload } from '../../../testing/dom/open-page.ts';
import { addFiles, teacherOptions, savedBy } from '../../../testing/dom/teacher-fixtures.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import {
  BREAKING_ORDER,
  LOCKING_FIX,
  CUSTOM_PUZZLE,
} from '../../../testing/fixtures/custom-puzzle.ts';
import { handInFile } from '../../../testing/fixtures/workshop-class.ts';

const WEEK = assignmentWith([{ puzzle: CUSTOM_PUZZLE }]);
const SOLVED = { kind: 'puzzle', order: BREAKING_ORDER, fix: LOCKING_FIX } as const;

const marks = (page: DomPage): string[] => page.texts('.tasks .mark');

test('both halves go on the student’s score sheet, and count only while they solve the teacher’s puzzle', async () => {
  let page = await openPage(`?storage=memory${assignmentFragment(WEEK)}`);
  await page.fill('Your name', 'Ann Lee');
  await page.press('{Enter}');
  await page.click(/^Two likes/);
  for (const who of BREAKING_ORDER) await page.click(who === '0' ? /^T1: / : /^T2: /);
  await page.click('Now fix it');
  await page.click('Assignment');
  page = await reload(page);
  expect(marks(page)).toEqual(['Half solved']);

  await page.click(/^Two likes/);
  for (const name of ['T1', 'T2']) await page.click(`${name}: lock as it reads likes`);
  await page.click('All tasks');
  expect(marks(page)).toEqual(['Solved']);
  const { text } = await savedBy(page, 'Save a file to hand in');
  expect(JSON.parse(text)).toHaveProperty('tasks', {
    'puzzle:likes': { ...SOLVED, revision: expect.stringMatching(/^[0-9a-f]{8}$/) },
  });

  for (const [avoid, mark] of [
    ['wait', 'Half solved'],
    ['failure', 'Solved'],
  ]) {
    const changed = assignmentWith([{ puzzle: { ...CUSTOM_PUZZLE, avoid } }]);
    const localStorage = Object.fromEntries(Object.entries(page.window.localStorage));
    page = await openPage(`?storage=memory${assignmentFragment(changed)}`, { localStorage });
    expect(marks(page)).toEqual([mark]);
  }
});

test('the next person at the same tab does not inherit an attempt', async () => {
  const page = await openPage(`?storage=memory${assignmentFragment(WEEK)}`);
  await page.fill('Your name', 'Ann Lee');
  await page.press('{Enter}');
  await page.click(/^Two likes/);
  for (const who of BREAKING_ORDER) await page.click(who === '0' ? /^T1: / : /^T2: /);
  await page.click('Assignment');
  await page.click('Change the name');
  await page.click('Start as another person');
  await page.fill('Your name', 'Bo Kim');
  await page.press('{Enter}');
  await page.click(/^Two likes/);
  expect(page.text()).toContain('Whose step comes first?');
});

test('a teacher sets a stored puzzle, and one from a file only if it can be fixed', async () => {
  const localStorage = { 'loom.puzzle.likes': JSON.stringify(CUSTOM_PUZZLE) };
  const page = await openPage('?teachers=assignments&storage=memory', { localStorage });
  await page.fill(page.css('[type=search]'), 'own tasks');
  await page.click(/^Two likes/);
  expect(page.text()).toContain('It can be broken and fixed.');
  expect(page.has('Save for my class')).toBe(true);

  const hard = { ...CUSTOM_PUZZLE, id: 'hard', title: 'Too hard', avoid: ['failure', 'wait'] };
  await addFiles(page, { 'hard.json': JSON.stringify(hard) }, 'Open a file');
  expect(page.text()).toContain('“Too hard” is not ready');
  expect(page.has('Save for my class')).toBe(false);
  await page.click(/^Too hard/);
  expect(page.texts('.picker code')).toEqual(['likes', 'hard']);
});

test('the review counts the halves, and the gradebook opens a student’s order', async () => {
  const page = await openPage('?review=week-1&present&storage=memory', teacherOptions([WEEK]));
  await page.press('{PageDown}');
  expect(page.text()).toMatch(/A fix with the fewest changes T1 locks likes/);

  const files = {
    'a.json': handInFile(WEEK, 'Ann Lee', { 'puzzle:likes': SOLVED }),
    'b.json': handInFile(WEEK, 'Bo Kim', { 'puzzle:likes': { ...SOLVED, fix: null } }),
  };
  await page.dropFiles(files, page.css('.slide'));
  expect(page.texts('.tally tr')).toEqual(['Broke it 2', 'Fixed it 1']);
  expect(page.text()).toMatch(/most common fix, from 1 person T1 locks.*Each read has to lock/);

  const book = await openPage('?teachers=gradebook&storage=memory', teacherOptions([WEEK]));
  await addFiles(book, files);
  await book.click(/only broke it/);
  expect(book.text()).toMatch(/r1\(likes\) r2\(likes\) w1.*The hand-in has no fix/);
  await book.click('Open this order');
  expect(book.texts('h1').join()).toContain('Lost update');
});

test('a phone shows the roles of a teacher’s puzzle', async () => {
  const week = assignmentWith([
    { puzzle: { ...CUSTOM_PUZZLE, roles: ['Ann likes', 'Bob likes'] } },
  ]);
  const page = await openPage(`?storage=memory${assignmentFragment(week)}`, { size: PHONE });
  await page.fill('Your name', 'Ann Lee');
  await page.press('{Enter}');
  await page.click(/^Two likes/);
  expect(page.text('Transactions')).toMatch(/T1 Ann likes T2 Bob likes/);
});
