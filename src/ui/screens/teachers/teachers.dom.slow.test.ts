// Tests the teachers' pages: plans, run sheets, custom lessons and exercises, class links and handouts.
// @ci
import { expect, test } from 'vitest';
import { assignmentFragment } from '../../../grading/assignment-link.ts';
import { plannedRevisions } from '../../../lessons/schedule.ts';
import { readSceneLink } from '../../../scenes/scene-link.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import {
  addFiles,
  teacherOptions,
  packedBy,
  QUIZ,
  savedBy,
} from '../../../testing/dom/teacher-fixtures.ts';
import { EXERCISE } from '../../../testing/release/authored.ts';

const ADDRESS = '?teachers&storage=memory';

test('a plan’s card saves and edits the chosen week', async () => {
  const page = await openPage(ADDRESS);
  const within = page.find('Six weeks');
  await page.fill('Week', 'Week 2: The log');
  expect(page.text(within)).toContain('5 tasks, about 40 min');

  const { name, text } = await packedBy(page, page.find('Save the class file', { within }));
  expect(name).toBe('week-2-the-log.html');
  expect(text).toContain(assignmentFragment(plannedRevisions('six-weeks-2').at(-1)!));

  await page.fill('Week', 'Week 1: Leaders');
  await page.click('Edit the assignment', { within });
  expect(page.css('.desk-field input')).toHaveProperty('value', 'Week 1: Leaders');
});

test('a run sheet follows the teacher’s copy until the new plan is chosen, and starts the slides at a row', async () => {
  const page = await openPage(
    ADDRESS,
    teacherOptions([assignmentWith([{ lesson: QUIZ }], { id: 'tikv-90' })]),
  );
  await page.click('Run sheet', { within: 'TiKV in 90 minutes' });
  expect(page.text('Run sheet')).toContain('1. Quiz Lesson · 2 min Stores can fail.');
  expect(page.find('Save the class file')).toHaveProperty('disabled', true);

  await page.click('Use the new plan');
  expect(page.texts('tbody th').slice(0, 3)).toEqual([
    '0–5 Welcome',
    '5–10 Present',
    '10–20 Practice',
  ]);
  expect(page.text('Run sheet')).toMatch(/2\. Stop all writes .* majority of five\? Discuss/);

  await page.click('Break');
  expect(page.window.location.search).toContain('slides=tikv-90&slide=break');
  expect(page.texts('[role=timer]')).toEqual(['5:00']);
});

test('custom lessons are saved, removed and restored, and only checked ones go to the class', async () => {
  const page = await openPage(ADDRESS, teacherOptions());
  expect((await savedBy(page, 'Save Outage as a file')).text).toContain('solution:');

  await page.click('Remove Outage');
  expect(page.texts('.own-lessons .road-item')).toEqual(['Quiz']);
  await page.click('Undo');
  await page.click('Save for my class');
  await page.click('Quiz', { role: 'checkbox' });
  expect((await packedBy(page, 'Save the file')).name).toBe('loom-outage.html');

  await addFiles(page, { 'bad.yaml': 'format: loom/1' }, /^Open a lesson from a file/);
  expect(page.text()).toContain('could not open bad.yaml');
  await page.click('Edit Quiz');
  expect(page.texts('.cm-line')).toContain('id: quiz');
});

test('a class link has the lesson, the question and the teacher’s sentence', async () => {
  const page = await openPage(ADDRESS, teacherOptions());
  await page.click(/^Class links/);
  await page.fill('Lesson or challenge', 'two-stores');
  await page.fill('Begins', '1');
  await page.fill('Your sentence', ' Discuss ');
  await page.click('Copy the link');
  expect(await page.clipboard()).toBe(
    'https://loom.example/?scene=two-stores&question=1&say=Discuss',
  );

  await page.click('Copy embed code');
  expect(await page.clipboard()).toContain('?embed&amp;scene=two-stores&amp;question=1');

  await page.fill('Lesson or challenge', 'quiz');
  expect(page.find('Begins')).toHaveProperty('value', '0');
  expect(page.text()).not.toContain('Copied.');
  await page.fill('Begins', 'at question 2: Will S3 return?');
  await page.click('Try it');
  expect(page.text()).toContain('Will S3 return?');
  expect(page.text()).toContain('Discuss');
});

test('a handout has answers and page breaks only on request', async () => {
  const page = await openPage(ADDRESS, teacherOptions());
  await page.click(/^Handouts/);
  await page.fill('Lesson', 'quiz');
  expect(page.texts('option')).not.toContain('Outage');
  expect(page.texts('.paper h2')).toEqual(['1. Will S3 stay?', '2. Will S3 return?']);
  expect(page.texts('[data-right], [data-apart=true]')).toEqual([]);
  expect(page.find('Print')).toHaveProperty('disabled', false);

  await page.click('One question per page');
  expect(page.css('.paper').dataset['apart']).toBe('true');
  expect(page.text('Quiz')).not.toMatch(/Answers|, right|Stores can fail|S3 is back/);

  await page.click('With answers');
  expect(page.texts('[data-right]')).toEqual(['No, right', 'Yes, right']);
  expect(page.text('Quiz')).toMatch(/^Quiz Answers.*S3 is down. Stores can fail/);
});

test('the link to a custom challenge has no solution, and trying it keeps the author’s', async () => {
  const page = await openPage(ADDRESS, teacherOptions());
  await page.click('Copy a link to Outage');
  const link = await page.clipboard();
  expect(readSceneLink(new URL(link).hash)).toMatchObject({ scene: { id: 'outage' } });
  expect(JSON.stringify(readSceneLink(new URL(link).hash))).not.toContain('kill s1');

  const tried = await openPage(link, teacherOptions());
  expect(tried.text()).toContain('Stop S1 and S2.');
  expect(tried.window.localStorage.getItem('loom.scene.1')).toContain('kill s1');
});

test('a custom exercise is restored after its removal, and its link opens with facts that can occur', async () => {
  const page = await openPage(ADDRESS, { localStorage: { 'loom.exercise.own-term': EXERCISE } });
  await page.click(/^Remove Which entries/);
  expect(page.texts('.own-lessons .road-item')).toEqual([]);
  await page.click('Undo');
  await page.click(/^Copy a link to Which entries/);

  const student = await openPage(await page.clipboard());
  for (let i = 0; i < 3; i++) await student.click('Increase entryTerm');
  await student.click('Decrease term');
  expect(student.texts('.rule-picture .rule-tag')).toEqual(['entryTerm = 2', 'term = 2']);
});

test('unreadable data can be saved as it is, and removing it keeps what is readable', async () => {
  const progress = '{"challenges":{"good":2,"bad":"x"}}';
  const page = await openPage(ADDRESS, {
    localStorage: { 'loom.progress': progress, 'loom.rule.vote': '[' },
  });
  const { localStorage } = page.window;
  expect(await savedBy(page, 'Save Your rule for vote as a file')).toEqual({
    name: 'unreadable-rule.json',
    text: '[',
  });
  await page.click('Remove Your rule for vote');
  expect(localStorage.getItem('loom.rule.vote')).toBeNull();

  await page.click('Remove Progress');
  expect(localStorage.getItem('loom.progress')).toContain('"challenges":{"good":2}');
  await page.click('Undo');
  expect(localStorage.getItem('loom.progress')).toBe(progress);
});
