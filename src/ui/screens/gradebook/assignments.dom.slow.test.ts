// Tests the page on which a teacher builds an assignment and saves it for the class.
// @ci
import { expect, test } from 'vitest';
import { assignmentFragment } from '../../../grading/assignment-link.ts';
import { writeAssignmentText } from '../../../grading/assignment-text.ts';
import { assignmentData } from '../../../grading/assignment.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import { CUSTOM_EXPERIMENT } from '../../../testing/fixtures/custom-experiment.ts';
import { handInFile } from '../../../testing/fixtures/workshop-class.ts';
import {
  addFiles,
  teacherOptions,
  OUTAGE,
  packedBy,
  QUIZ,
  quizWork,
  savedBy,
} from '../../../testing/dom/teacher-fixtures.ts';

const ADDRESS = '?teachers=assignments&storage=memory';
const ONLY_QUIZ = assignmentWith([{ lesson: QUIZ }]);

/** Opens the page with the task list filtered, because computing accessible names for the whole list is slow. */
async function openFiltered(
  options: ReturnType<typeof teacherOptions>,
  filter: string,
): Promise<DomPage> {
  const page = await openPage(ADDRESS, options);
  await page.fill(page.css('[type=search]'), filter);
  return page;
}

test('every choice goes into the teacher’s file, the class file and the link', async () => {
  const page = await openFiltered(teacherOptions([ONLY_QUIZ]), 'own tasks');
  await page.fill('Title', ' Big test ');
  await page.fill('Your words to the class', 'By Friday.');
  await page.fill(/^A prediction/, 'made');
  await page.click('Show and explain the answers');
  await page.click(/^Outage/);
  await page.click('A fixed seed for everybody');
  for (const points of ['2.5', '0']) await page.fill('Points for “Outage”', points);
  await addFiles(page, { 'votes.json': JSON.stringify(CUSTOM_EXPERIMENT) }, 'Open a file');

  expect(page.texts('[data-wrong]')).toEqual([]);
  const expected = assignmentWith(
    [
      { lesson: QUIZ, answers: 'shown' },
      { challenge: OUTAGE, seed: 'fixed', points: 2.5 },
      { experiment: CUSTOM_EXPERIMENT },
    ],
    { title: 'Big test', about: 'By Friday.', predictions: 'made' },
  );
  expect(await savedBy(page, 'Save your file')).toEqual({
    name: 'big-test.yaml',
    text: writeAssignmentText(expected),
  });
  await page.click('Copy the link for the class');
  expect(new URL(await page.clipboard()).hash).toBe(assignmentFragment(expected));
  expect((await packedBy(page, 'Save for my class')).text).toContain(assignmentFragment(expected));
  expect((await packedBy(page, 'Save a SCORM package')).name).toBe('big-test.zip');
  expect(page.text()).not.toContain('Students can look up');

  await page.click('Open the gradebook');
  expect(page.text('Students by tasks')).toContain('Outage 2.5 points');
});

test('tasks move within and between blocks, and an unchecked task returns to its block', async () => {
  const tasks = [
    { lesson: 'elect', block: 1 },
    { lesson: 'two-stores' },
    { lesson: QUIZ },
    { rule: 'vote', block: 2 },
  ];
  const page = await openPage(ADDRESS, teacherOptions([assignmentWith(tasks)]));
  const order = () =>
    page
      .texts('.task-order h2, .task-order li > span')
      .map((text) => text.split(' ')[0])
      .join(' ');
  await page.click(page.css('.picker-bar [type=checkbox]'));
  expect(page.texts('.picker code')).toEqual(['quiz', 'elect', 'vote', 'two-stores']);

  await page.click('Move “Quiz” up');
  expect(order()).toBe('Block How Quiz Why Block Who');
  await page.click(/^Move “Why.* down/);
  expect(order()).toBe('Block How Quiz Block Why Who');
  await page.fill('Block of “Quiz”', 'New block');
  expect(order()).toBe('Block How Block Why Who Block Quiz');

  await page.fill('Filter the tasks', 'two-stores');
  await page.click('Only checked tasks');
  await page.click(/^Why are two/);
  expect(order()).toBe('Block How Block Who Block Quiz');
  await page.click(/^Why are two/);
  expect(order()).toBe('Block How Block Who Why Block Quiz');
});

test('an opened file replaces the assignment with the same id and is checked, and removing it can be undone', async () => {
  const page = await openFiltered(teacherOptions([ONLY_QUIZ]), 'own tasks');
  const titles = () => page.texts('select[aria-label=Assignment] > option').slice(0, -1);
  await addFiles(
    page,
    {
      'outage.json': JSON.stringify({
        ...OUTAGE,
        challenge: { ...OUTAGE.challenge, solution: [['kill s3', 'kill s2']] },
      }),
      'week.yaml':
        '{ format: loom-assignment/1, id: week-1, title: Harder, tasks: [{ challenge: own/outage.json, seed: fixed }] }',
    },
    'Open a file',
  );
  expect(page.text()).toContain('replaced your stored “Week 1”');
  expect(page.text()).toContain('“Outage” is not ready');
  expect(page.has('Save for my class')).toBe(false);

  await page.click('Remove');
  expect(titles()).toEqual([]);
  await page.click('Undo');
  expect(titles()).toEqual(['Harder']);
});

/** A teacher who assigned the quiz, and has since changed these of its fields. */
function afterEditing(fields: object): ReturnType<typeof teacherOptions> {
  const { localStorage } = teacherOptions([ONLY_QUIZ]);
  return {
    localStorage: { ...localStorage, 'loom.scene.2': JSON.stringify({ ...QUIZ, ...fields }) },
  };
}

test('a lesson that was edited after it was assigned goes out as a new revision, and the old one still grades', async () => {
  const script = QUIZ.script.slice(0, 2);
  const page = await openFiltered(afterEditing({ script }), 'own tasks');
  expect(page.text()).toContain('copy of “Quiz” differs');
  expect(page.has('Save for my class')).toBe(false);

  await page.click('Update the copy');
  await page.click('Copy the link for the class');
  expect(new URL(await page.clipboard()).hash).toBe(
    assignmentFragment(assignmentWith([{ lesson: { ...QUIZ, script } }], { revision: 2 })),
  );

  expect((await savedBy(page, 'Save your file')).name).toBe('week-1-revision-2.yaml');
  expect((await packedBy(page, 'Save for my class')).name).toBe('week-1-revision-2.html');

  await page.click('Open the gradebook');
  const work = quizWork({ kill: 'no', restart: 'yes' });
  await addFiles(page, { 'a.json': handInFile(ONLY_QUIZ, 'Ann Lee', work) });
  expect(page.text('Students by tasks')).toMatch(/Ann Lee.*2 of 2/);
});

test.each([
  ['Update the copy', 'Test'],
  ['Keep the copy', 'Quiz'],
])('after a rewording, “%s” hands out the same revision', async (choice, title) => {
  const page = await openFiltered(afterEditing({ title: 'Test' }), 'own tasks');
  await page.click(choice);
  await page.click('Copy the link for the class');
  expect(new URL(await page.clipboard()).hash).toBe(
    assignmentFragment(assignmentWith([{ lesson: { ...QUIZ, title } }])),
  );
});

test.each([
  [{ question: 'Will S3 remain?' }, 1, /^$/],
  [{ answer: 'yes' }, 1, /^Earlier hand-ins will be graded by the new answer/],
  [{ question: 'Will S3 go down?', answer: 'yes' }, 2, /^Updating makes revision 2/],
])('a question with the change %j goes out as revision %i', async (change, revision, note) => {
  const script = QUIZ.script.map((step) =>
    'ask' in step && step.id === 'kill' ? { ...step, ask: { ...step.ask, ...change } } : step,
  );
  const page = await openFiltered(afterEditing({ script }), 'own tasks');
  expect(page.texts('.changed-tasks .desk-note').join()).toMatch(note);
  await page.click('Update the copy');
  await page.click('Copy the link for the class');
  expect(new URL(await page.clipboard()).hash).toBe(
    assignmentFragment(assignmentWith([{ lesson: { ...QUIZ, script } }], { revision })),
  );
});

test('an edit builds on what another tab has stored', async () => {
  const page = await openFiltered(teacherOptions([ONLY_QUIZ]), 'own tasks');
  const key = 'loom.assignment.week-1';
  const newValue = JSON.stringify(assignmentData({ ...ONLY_QUIZ, about: 'By Friday.' }));
  page.window.localStorage.setItem(key, newValue);
  page.window.dispatchEvent(Object.assign(new page.window.Event('storage'), { key, newValue }));
  await page.settle();
  await page.fill('Title', 'Test');
  expect((await savedBy(page, 'Save your file')).text).toMatch(/title: Test\nabout: By Friday/);
});
