// Tests that a student who shares a browser starts from their own work only, and keeps what an earlier release stored.
// @ci
import { expect, test } from 'vitest';
import { digestOf } from '../../../base/hash.ts';
import { assignmentBody, assignmentFragment } from '../../../grading/assignment-link.ts';
import type { Assignment } from '../../../grading/assignment.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { headlineOf, storedBy } from '../../../testing/dom/learner-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import { OUTAGE, QUIZ, savedBy } from '../../../testing/dom/teacher-fixtures.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';

const HINTED = { ...OUTAGE, challenge: { ...OUTAGE.challenge, hints: ['Try S1 first.'] } };
const WEEK = assignmentWith([{ rule: 'accept' }, { challenge: HINTED }, { lesson: QUIZ }]);
const RIGHT = 'senderTerm >= myTerm';

const marks = (page: DomPage): string[] => page.texts('.tasks .mark');

const openWeek = (localStorage: Record<string, string> = {}): Promise<DomPage> =>
  openPage(`?storage=memory${assignmentFragment(WEEK)}`, { localStorage });

async function signIn(page: DomPage, name: string): Promise<void> {
  if (page.has('Change the name')) {
    await page.click('Change the name');
    await page.click('Start as another person');
  }
  await page.fill('Your name', name);
  await page.press('{Enter}');
}

/** Opens the rule task, and returns to the list with what its editor held. */
async function draftIn(page: DomPage): Promise<string> {
  await page.click(/^Whose entries/);
  const isEmpty = page.document.querySelector('.cm-placeholder') !== null;
  const draft = isEmpty ? '' : page.text(page.css('.cm-content'));
  await page.click('Assignment');
  return draft;
}

async function testRule(page: DomPage, rule: string): Promise<void> {
  await page.click(/^Whose entries/);
  page.css('.cm-content').focus();
  await page.user.paste(rule);
  await page.press('{Control>}{Enter}{/Control}');
  await page.click('Assignment');
}

/** What release 1.1.0 stored after `by` had signed in. */
const earlierRelease = (by: string, draft: object): Record<string, string> => ({
  'loom.homework.week-1': JSON.stringify({ title: 'Week 1', body: assignmentBody(WEEK), by }),
  'loom.rule.accept': JSON.stringify(draft),
});

test('the next student gets an empty editor, and a corrected name keeps its draft', async () => {
  const page = await openWeek();
  await signIn(page, 'Ann Lee');
  await testRule(page, 'true');
  await signIn(page, 'Bo Kim');
  expect([await draftIn(page), marks(page)[0]]).toEqual(['', 'Not started']);

  await signIn(page, 'Ann Lee');
  await page.click('Change the name');
  await page.fill('Your name', 'Ann Li');
  await page.click('Correct my name');
  expect([await draftIn(page), marks(page)[0]]).toEqual(['true', 'Not solved yet']);
  await signIn(page, 'Ann Lee');
  expect([await draftIn(page), marks(page)[0]]).toEqual(['', 'Not started']);
});

test('Enter after a classmate’s name moves no work', async () => {
  const page = await openWeek();
  await signIn(page, 'Ann Lee');
  await testRule(page, RIGHT);
  await page.click('Change the name');
  await page.fill('Your name', 'Dan Lee');
  await page.press('{Enter}');
  expect(page.text()).toContain('Are you “Ann Lee”?');
  await page.press('{Enter}');
  expect([page.text().includes('Dan Lee'), marks(page)[0]]).toEqual([true, 'Not started']);
  await signIn(page, 'Ann Lee');
  expect(marks(page)[0]).toBe('Solved');
});

test('the next student has opened no hint and played no run', async () => {
  const page = await openWeek();
  await signIn(page, 'Ann Lee');
  await page.click(/^Outage/);
  await page.click('Show a hint');
  await page.run('kill s1', 'kill s2', 'wait 10ms');
  await page.click('Assignment');
  await signIn(page, 'Bo Kim');
  await page.click(/^Outage/);
  expect(page.text()).not.toContain('Try S1 first');
  await page.run('kill s1', 'wait 10ms');
  await page.click('Assignment');
  expect(marks(page)[1]).toBe('1 of 2 goals');
  const { text } = await savedBy(page, 'Save a file to hand in');
  expect(JSON.parse(text)).toMatchObject({ tasks: { 'challenge:outage': { hints: 0 } } });

  await signIn(page, 'Ann Lee');
  await page.click(/^Outage/);
  expect(page.text()).toContain('Try S1 first');
});

test('the next student gets no answer and no order from a lesson that the first one left open', async () => {
  const schedule = { text: 'lost-update', mode: 'none', show: 'turns' };
  const script = [{ id: 'order', schedule, say: 'Lose a withdrawal.' }, ...QUIZ.script];
  const week = assignmentWith([{ lesson: { ...QUIZ, edition: 6, script } }]);
  const page = await openPage(`?storage=memory${assignmentFragment(week)}`);
  const asksForOrder = (): boolean => !page.css('.scene-next').className.includes('primary');
  await signIn(page, 'Ann Lee');
  await page.click(/^Quiz/);
  while (page.has(/^T[12]: /)) {
    if (page.has(/^T1: /)) await page.click(/^T1: /);
    if (page.has(/^T2: /)) await page.click(/^T2: /);
  }
  expect(asksForOrder()).toBe(false);
  await page.click('Next');
  await page.click('Speed up');
  await page.click(/^No\b/);
  await page.click('Assignment');

  await signIn(page, 'Bo Kim');
  await page.click(/^Quiz/);
  expect(asksForOrder()).toBe(true);
  await page.click('Assignment');
  expect(marks(page)).toEqual(['Not answered yet']);
});

test('a reload keeps the tab’s student after another has signed in elsewhere', async () => {
  let page = await openWeek();
  await signIn(page, 'Ann Lee');
  const key = 'loom.homework.week-1';
  const joined = JSON.parse(storedBy(page)[key]!) as object;
  page.window.localStorage.setItem(key, JSON.stringify({ ...joined, by: 'Bo Kim' }));
  page = await reload(page);
  expect(page.text(page.css('.desk-over bdi'))).toBe('Ann Lee');
});

test('an earlier release’s solved rule goes only to the student who handed it in', async () => {
  const draft = { text: `${RIGHT} && true`, tries: 1, solved: RIGHT };
  const page = await openWeek({
    ...earlierRelease('Bo Kim', draft),
    'loom.sheet.week-1.ann lee': JSON.stringify({
      format: 'loom-work/1',
      assignment: WEEK.id,
      by: 'Ann Lee',
      tasks: { 'rule:accept': { kind: 'rule', text: RIGHT, tries: 1 } },
      standings: { 'rule:accept': [1, 1] },
    }),
  });
  expect([await draftIn(page), marks(page)[0]]).toEqual(['', 'Not started']);
  await signIn(page, 'Ann Lee');
  expect([await draftIn(page), marks(page)[0]]).toEqual([draft.text, 'Solved']);
});

test('an earlier release’s untested draft and bookmark stay with the student who was signed in', async () => {
  const bookmark = { steps: ['start'], asking: true, answers: {}, first: {} };
  const name = `loom.bookmark.task-${digestOf([WEEK.id, 'Ann Lee', 'lesson:quiz'])}`;
  let page = await openWeek({
    ...earlierRelease('Ann Lee', { text: 'myTerm <' }),
    [name]: JSON.stringify({ ...bookmark, steps: ['start', 'kill'], first: { kill: 'no' } }),
    'loom.sheet.week-1.ann lee': JSON.stringify({
      format: 'loom-work/1',
      assignment: WEEK.id,
      by: 'Ann Lee',
      tasks: { 'lesson:quiz': { kind: 'lesson', answers: { kill: 'no' } } },
      standings: { 'lesson:quiz': [1, 2] },
    }),
  });
  expect(await draftIn(page)).toBe('myTerm <');
  await page.click(/^Quiz/);
  expect(headlineOf(page)).toBe('Will S3 return?');
  await page.click('Assignment');
  await signIn(page, 'Bo Kim');
  page = await reload(page);
  expect(await draftIn(page)).toBe('');
});

/** Opens a SCORM package for a learner named Ann Lee. `values` is what the platform holds for this learner. */
function launch(
  assignment: Assignment,
  values: Map<string, string>,
  localStorage: Record<string, string>,
): Promise<DomPage> {
  values.set('cmi.core.student_name', 'Ann Lee');
  const API = {
    LMSInitialize: () => 'true',
    LMSCommit: () => 'true',
    LMSFinish: () => 'true',
    LMSGetValue: (name: string) => values.get(name) ?? '',
    LMSSetValue: (name: string, value: string) => String(values.set(name, value).has(name)),
  };
  return openPage('?storage=memory', {
    localStorage,
    prepare(window) {
      Object.assign(window, { API });
      window.document.head.innerHTML = `<meta name="loom-assignment" content="${assignmentBody(assignment)}">`;
    },
  });
}

test('a platform’s learners with one name share nothing, and each finds their rule in another browser', async () => {
  const first = new Map([['cmi.core.student_id', '1']]);
  let page = await launch(WEEK, first, {});
  await testRule(page, 'true');
  const stored = storedBy(page);
  await page.close();
  page = await launch(WEEK, new Map([['cmi.core.student_id', '2']]), stored);
  expect([await draftIn(page), marks(page)[0]]).toEqual(['', 'Not started']);
  await page.close();
  expect(await draftIn(await launch(WEEK, first, {}))).toBe('true');
});
