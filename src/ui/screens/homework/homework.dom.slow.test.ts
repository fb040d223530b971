// Tests a student's work on an assignment: signing in, doing tasks, handing in, and reporting from a SCORM package.
// @ci
import { expect, test, vi } from 'vitest';
import { assignmentBody, assignmentFragment } from '../../../grading/assignment-link.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, reload } from '../../../testing/dom/open-page.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import { CUSTOM_EXPERIMENT } from '../../../testing/fixtures/custom-experiment.ts';
import { OUTAGE, QUIZ, quizWork, savedBy } from '../../../testing/dom/teacher-fixtures.ts';
import { ownerOf } from '../../state/lesson/owners.ts';

async function signedIn(...assignment: Parameters<typeof assignmentWith>): Promise<DomPage> {
  const page = await openPage(
    `?storage=memory${assignmentFragment(assignmentWith(...assignment))}`,
  );
  expect(page.css('.tasks button')).toHaveProperty('disabled', true);
  await page.fill('Your name', 'Ann Lee');
  await page.press('{Enter}');
  return page;
}

const marks = (page: DomPage): string[] => page.texts('.tasks .mark');

async function handedIn(page: DomPage): Promise<unknown> {
  const { name, text } = await savedBy(page, 'Save a file to hand in');
  expect(name).toBe('Ann-Lee-week-1.loom.json');
  return JSON.parse(text);
}

test('a challenge’s best run counts, outlasts a reload, and stays with the name that played it', async () => {
  let page = await signedIn([
    { challenge: OUTAGE, block: 1, points: 3 },
    { lesson: QUIZ, block: 2 },
  ]);
  for (const [lines, exit, mark] of [
    [['kill s1'], 'Assignment', '1 of 2 goals'],
    [['kill s3'], 'Assignment', '1 of 2 goals'],
    [['kill s1', 'kill s2'], 'Finish block 1', 'Solved'],
  ] as const) {
    await page.click(/^Outage 3 points/);
    await page.run(...lines, 'wait 10ms');
    await page.click(exit);
    expect(marks(page)).toEqual([mark, 'Not answered yet']);
  }
  page = await reload(page);
  expect(page.text()).toContain('1 of 2 tasks done');
  expect(page.text()).toMatch(/Block 1 is done.* start block 2/);

  await page.click('Change the name');
  await page.fill('Your name', 'Ann Li');
  expect(page.text()).toMatch(/play “Outage” again.* under “Ann Lee”/);
  await page.click('Correct my name');
  expect(marks(page)[0]).toBe('Not started');

  await page.click('Change the name');
  await page.click('Start as another person');
  await page.click('Ann Lee');
  expect(marks(page)[0]).toBe('Solved');
});

test('a lesson’s first answer is handed in, also under a corrected name', async () => {
  const page = await signedIn([
    { lesson: { ...QUIZ, script: QUIZ.script.slice(0, 2) }, answers: 'shown' },
  ]);
  for (const answer of [/^Yes/, /^No\b/]) {
    await page.click(/^Quiz/);
    await page.press('{ArrowRight}');
    await page.click(answer);
    await page.click('Assignment');
  }
  expect(marks(page)).toEqual(['0 of 1 right']);
  expect(await handedIn(page)).toMatchObject({ by: 'Ann Lee', tasks: quizWork({ kill: 'yes' }) });

  await page.click('Change the name');
  await page.fill('Your name', 'Ann Lee Li');
  await page.press('{Enter}');
  expect(marks(page)).toEqual(['0 of 1 right']);
  await page.click('Copy the link to hand in');
  expect(await page.clipboard()).toContain('?by=Ann%20Lee%20Li#w=');

  await page.click('Course');
  await page.click('Week 1');
  expect(marks(page)).toEqual(['0 of 1 right']);
});

test('an experiment keeps its guess and answer, gives nothing away, and leads to the next task', async () => {
  const page = await signedIn([{ experiment: CUSTOM_EXPERIMENT }, { rule: 'vote' }]);
  await page.click(/^Who votes/);
  for (const slider of page.all(/./, { role: 'slider' })) {
    slider.focus();
    await page.press('{ArrowUp}');
  }
  await page.click('Run the experiment');
  await page.click('=1+1');
  expect(page.text()).not.toContain('SECRET');

  await page.click(/^Next task/);
  expect(page.document.title).toContain('Who gets a vote?');
  await page.click('Assignment');
  expect(marks(page)).toEqual(['Answered', 'Not started']);
  expect(await handedIn(page)).toMatchObject({
    tasks: { 'experiment:voters': { answer: 'two', guess: { length: 2 } } },
  });
});

test('a package hands in the right rule or else the last tested one, and reports until Finish', async () => {
  const values = new Map([['cmi.core.student_name', 'Ann Lee']]);
  const API = {
    LMSInitialize: () => 'true',
    LMSCommit: () => 'true',
    LMSFinish: vi.fn(),
    LMSGetValue: (name: string) => values.get(name) ?? '',
    LMSSetValue: (name: string, value: string) => String(values.set(name, value).has(name)),
  };
  const reported = () =>
    ['score.raw', 'score.max', 'lesson_status', 'exit'].map((name) =>
      values.get(`cmi.core.${name}`),
    );
  const week = assignmentWith([{ rule: 'accept', points: 3 }, { rule: 'vote' }], { pass: 80 });
  const work = { text: 'false', tries: 2, tested: { text: 'true', verdict: 'unsafe' } };
  const solved = 'senderTerm >= myTerm';
  const owner = ownerOf(week.id, 'ann lee');
  const page = await openPage('?storage=memory', {
    localStorage: {
      [`loom.rule.accept@${owner}`]: JSON.stringify({ ...work, solved }),
      [`loom.rule.vote@${owner}`]: JSON.stringify(work),
    },
    prepare(window) {
      Object.assign(window, { API });
      window.document.head.innerHTML = `<meta name="loom-assignment" content="${assignmentBody(week)}">`;
    },
  });
  for (const name of [/^Whose entries/, 'Assignment', /^Who gets/, 'Assignment'])
    await page.click(name);
  expect(marks(page)).toEqual(['Solved', 'Not solved yet']);
  expect(reported()).toEqual(['75', '100', 'incomplete', 'suspend']);
  expect(page.text()).toContain('Your score is 75%');
  expect(page.has(/^(Course|Change the name|Copy the link)/)).toBe(false);
  expect(await handedIn(page)).toMatchObject({
    tasks: { 'rule:accept': { text: solved }, 'rule:vote': { text: 'true', tries: 2 } },
  });

  await page.click('Finish');
  expect(reported()).toEqual(['75', '100', 'failed', '']);
  expect(API.LMSFinish).toHaveBeenCalledOnce();
  expect(page.css('.tasks button')).toHaveProperty('disabled', true);
});
