// Tests homework from the teacher's task picker to the gradebook: on a phone, in the iframe from hosting.md, and inside
// an LMS.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, strToU8, unzipSync } from 'fflate';
import type { FrameLocator } from 'playwright/test';
import { twoLeaders } from '../src/lessons/challenges/two-leaders.ts';
import { writeAssignmentLink, assignmentFragment } from '../src/grading/assignment-link.ts';
import { writeAssignmentText } from '../src/grading/assignment-text.ts';
import {
  assignmentWith,
  classZip,
  generateClass,
  linkOf,
  RULES,
} from '../src/testing/fixtures/class.ts';
import { CUSTOM_EXPERIMENT } from '../src/testing/fixtures/custom-experiment.ts';
import { examplesOf } from '../src/testing/manual.ts';
import { openAudiencePage } from './support/road.ts';
import { playUntil } from './support/lesson.ts';
import { expect, freshTest, test, type Page } from './support/test.ts';
import { drawFewerFrames } from './support/fewer-frames.ts';
import { checkAndShoot } from './support/screen-page.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const fast = '/?host=one&storage=memory';
const button = (within: Page | FrameLocator, name: string | RegExp) =>
  within.getByRole('button', { name });
const fileOf = (name: string, content: string | Uint8Array) => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: Buffer.from(content),
});

async function download(page: Page, name: string): Promise<Buffer> {
  const saving = page.waitForEvent('download');
  await button(page, name).click();
  return readFileSync(await (await saving).path());
}

async function solveTwoLeaders(within: Page | FrameLocator): Promise<void> {
  await button(within, /^Two leaders at once/).click();
  await expect(within.getByText('0 of 4 actions')).toBeVisible();
  await within.locator('body').evaluate(async () => {
    await window.lab.run('pause s1');
    await window.lab.run('campaign s2');
    await window.lab.play('max');
  });
  await button(within, 'All tasks').click();
}

async function answerCase(within: Page | FrameLocator, option: RegExp): Promise<void> {
  await button(within, /^The case of the missing write/).click();
  await playUntil(within, button(within, option));
  await button(within, option).click();
  await button(within, /^(Next task|All tasks)$/).waitFor();
  await button(within, /^Assignment$/).click();
}

async function guessAndRun(within: Page | FrameLocator): Promise<void> {
  await button(within, /^Who votes/).click();
  await expect(button(within, 'Run the experiment')).toBeDisabled();
  await expect(button(within, 'Skip the guess')).toHaveCount(0);
  for (const column of [0, 1]) await within.getByRole('slider').nth(column).press('ArrowUp');
  await button(within, 'Run the experiment').click();
  await expect(button(within, '<b>All</b>')).toBeVisible();
  await expect(within.getByText('SECRET')).toHaveCount(0);
  for (const key of ['ArrowRight', 'Enter']) await within.getByRole('application').press(key);
  await button(within, 'Back to the chart').click();
  await expect(button(within, '<b>All</b>')).toBeVisible();
}

test('an experiment is assigned, guessed and answered, and students with the same name get separate grades', async ({
  page,
}) => {
  test.slow();
  const input = page.locator('main input[type=file]');
  await page.goto(fast);
  await openAudiencePage(page, 'teachers');
  await button(page, /^Assignments/).click();
  await input.setInputFiles(
    fileOf('mine.json', JSON.stringify({ ...CUSTOM_EXPERIMENT, ask: null })),
  );
  await expect(page.getByText(/has no `ask`/)).toBeVisible();
  await input.setInputFiles(fileOf('mine.json', JSON.stringify(CUSTOM_EXPERIMENT)));
  await page.getByRole('checkbox', { name: 'Does every replica help?' }).check();
  await page.getByRole('spinbutton', { name: /Who votes/ }).fill('3');
  const link = await page.getByLabel('Link for the class').inputValue();
  await expect(page.getByText('loom serve 0.0.0.0')).toBeVisible();
  await checkAndShoot(page, 'experiment-set');

  await page.goto(link);
  await page.getByLabel('Your name').fill('Ann Lee');
  await button(page, /^Start$/).click();
  await guessAndRun(page);
  await page.reload();
  await button(page, '<b>All</b>').click();
  await expect(page.getByText('Thanks for your answer.')).toBeVisible();
  await checkAndShoot(page, 'experiment-answered');
  await expect(button(page, 'Next task')).toBeVisible();
  await button(page, /^Assignment$/).click();
  await expect(button(page, /^Who votes\? 3 points .* Answered$/)).toBeVisible();
  await checkAndShoot(page, 'experiment-tasks');
  const work = (await download(page, 'Save a file to hand in')).toString();
  await button(page, 'Change the name').click();
  await button(page, 'Start as another person').click();
  await page.getByLabel('Your name').fill('Bo Kim');
  await button(page, /^Start$/).click();
  await page.goBack();
  await expect(button(page, 'Run the experiment')).toBeDisabled();

  await page.goto(fast);
  await openAudiencePage(page, 'teachers');
  await button(page, /^Gradebook/).click();
  await button(page, 'Add the roster').click();
  await page
    .getByRole('dialog')
    .getByRole('textbox')
    .fill('Name,Email\nAnn Lee,al1@example.org\nAnn Lee,al2@example.org\nTotal,');
  await expect(page.getByRole('dialog')).toContainText('Is “Total” a student?');
  await button(page, 'Keep the roster').click();
  await input.setInputFiles([
    fileOf('a.json', work),
    fileOf('b.json', work.replace('"all"', '"two"')),
  ]);
  await expect(page.getByRole('heading', { name: 'Three things need a look.' })).toBeVisible();
  await checkAndShoot(page, 'namesakes');
  await button(page, /^This is .*al2@/)
    .first()
    .click();
  await button(page, /^This is .*al1@/).click();
  expect((await download(page, 'Save as a table (CSV)')).toString()).toMatch(
    /\nAnn Lee,0,0,.*'=1\+1,.*al1@.*\r\nAnn Lee \(2\),1,75,.*Stores = 3: .*<b>All<\/b>,.*al2@/,
  );
  await button(page, /wrong$/).click();
  await expect(page.getByRole('dialog')).toContainText(
    /The right answer: <b>All<\/b>.*Stores = 1: /,
  );
  await checkAndShoot(page, 'experiment-cell');
  await page.keyboard.press('Escape');
  await button(page, 'Who votes?').click();
  await expect(page.getByRole('row', { name: '<b>All</b> (right) 1' })).toBeVisible();
});

test('a teacher picks tasks, a student completes them, and the submitted link opens the gradebook', async ({
  page,
  browser,
}) => {
  test.slow();
  await page.goto(fast);
  await openAudiencePage(page, 'teachers');
  await button(page, /^Assignments/).click();
  await page.getByLabel('Title').fill('Week 2: elections');
  for (const task of ['Two leaders at once', 'Who gets a vote?', 'The case of the missing write'])
    await page.getByLabel(task).check();
  await expect(page.getByText('Solved with each of 20 seeds.')).toBeVisible();
  const link = await page.getByLabel('Link for the class').inputValue();
  await checkAndShoot(page, 'assignments');

  const student = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await student.addInitScript(drawFewerFrames);
  await student.addInitScript(() =>
    Object.defineProperty(navigator, 'clipboard', { value: undefined }),
  );
  await student.goto(link);
  await student.getByLabel('Your name').fill('O\'Brien, "Bo"');
  await button(student, /^Start$/).click();
  await solveTwoLeaders(student);
  await answerCase(student, /Never vote for an older log/);
  await answerCase(student, /Write to disk before you answer/);
  await expect(button(student, /0 of 1 right$/)).toBeVisible();
  await button(student, /^Who gets a vote/).click();
  await student
    .getByRole('textbox')
    .first()
    .fill(RULES['vote']?.[1] ?? '');
  await button(student, 'Test my rule').click();
  await expect(button(student, 'Fix the rule')).toBeVisible({ timeout: 120_000 });
  await button(student, 'Assignment').click();
  await expect(button(student, /Not solved yet$/)).toBeVisible();
  await checkAndShoot(student, 'homework');
  await button(student, 'Copy the link to hand in').click();
  await expect(student.getByText('Copy this by hand.')).toBeVisible();
  const handedIn = await student.getByLabel('The link', { exact: true }).inputValue();
  await student.close();

  await page.goto(handedIn);
  await expect(page.getByRole('heading', { name: 'Everything is checked.' })).toBeVisible({
    timeout: 120_000,
  });
  await button(page, /unsafe$/).click();
  await expect(page.getByRole('dialog')).toContainText('index >= myIndex');
  await page.keyboard.press('Escape');
  await expect(button(page, /unsafe$/)).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(button(page, /0 of 1 right$/)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toContainText(
    'The right answer: Write to disk before you answer',
  );
  await page.keyboard.press('Escape');
  await button(page, /2 actions$/).click();
  await expect(page.getByRole('heading', { name: 'Solved.' })).toBeVisible();
  await button(page, 'Gradebook').click();
  await expect(page.getByRole('rowheader', { name: 'O\'Brien, "Bo"' })).toBeVisible();
});

const OWN_RULE = `format: loom-rule/1
name: follow
title: Whom do I follow?
rule: accept
answer: myTerm <= senderTerm
mistakes:
  - { when: senderTerm < myTerm, cost: An old leader still writes., think: Who is newer?, unsafe: true }
`;

test('a custom rule exercise is assigned without its answer, solved and graded', async ({
  page,
}) => {
  test.slow();
  const LONG = { timeout: 150_000 };
  await page.goto(fast);
  await openAudiencePage(page, 'teachers');
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a lesson from a file').click();
  await (await chooser).setFiles(fileOf('follow.yaml', OWN_RULE));
  await expect(button(page, 'Test my rule')).toBeVisible();
  await page.getByRole('button', { name: 'For teachers' }).click();
  await button(page, /^Assignments/).click();
  await page.getByRole('checkbox', { name: 'Whom do I follow?' }).check();
  await expect(page.getByText('Your answer passes the referee.')).toBeVisible(LONG);
  await expect(page.getByText(/A determined student can work out/)).toBeVisible();
  await checkAndShoot(page, 'own-rule');
  const link = await page.getByLabel('Link for the class').inputValue();
  const kept = await download(page, 'Save your file');
  const packed = unzipSync(await download(page, 'Save a SCORM package'));
  expect(strFromU8(packed['index.html'] ?? new Uint8Array())).toContain(link.split('#a=')[1]);

  // Teachers test their link in their own browser, which must not erase their own answer to the exercise.
  await page.goto('about:blank');
  await page.goto(link);
  await page.getByLabel('Your name').fill('Zoë');
  await button(page, /^Start$/).click();
  await button(page, /^Whom do I follow/).click();
  await page.getByRole('textbox').first().fill('true');
  await button(page, 'Test my rule').click();
  await expect(page.getByText('An old leader still writes.')).toBeVisible(LONG);
  await page.reload();
  await expect(page.getByRole('textbox').first()).toHaveText('true');
  await page.goBack();
  await button(page, /^Whom do I follow.*Not solved yet$/).click();
  await page.getByRole('textbox').first().fill('senderTerm + 1 > myTerm');
  await button(page, 'Test my rule').click();
  await button(page, 'All tasks').click(LONG);
  await expect(button(page, /^Whom do I follow.*Solved$/)).toBeVisible();
  const work = await download(page, 'Save a file to hand in');
  expect(await page.evaluate(() => JSON.stringify(localStorage))).toContain('answer: myTerm <=');

  await openAudiencePage(page, 'teachers');
  await button(page, /^Gradebook/).click();
  await page.locator('main input[type=file]').setInputFiles(fileOf('zoe.json', work));
  await expect(button(page, /2 tries$/)).toBeVisible(LONG);

  const folder = mkdtempSync(join(tmpdir(), 'loom-homework-'));
  const files = [join(folder, 'week.yaml'), join(folder, 'zoe.json')];
  for (const [i, file] of files.entries()) writeFileSync(file, i === 0 ? kept : work);
  const loom = ['src/scripts/run-entry.mjs', 'src/cli/loom.ts'];
  const table = execFileSync(process.execPath, [...loom, 'grade', ...files], { stdio: 'pipe' });
  rmSync(folder, { recursive: true });
  expect(table.toString()).toMatch(/^Zoë,Solved,.*follow/m);
});

test.describe('with a touch screen', () => {
  test.use({ hasTouch: true });

  test('the gradebook flags the planted problems, and saves the same output as `loom grade`', async ({
    page,
  }) => {
    const week = assignmentWith([
      { challenge: 'two-leaders' },
      { challenge: 'no-winner' },
      { challenge: 'stop-writes' },
      ...['who-can-win', 'write-done', 'elect', 'case-lost-write'].map((lesson) => ({ lesson })),
    ]);
    const students = await generateClass(week, { size: 12, every: 1 });
    const benji = strToU8(linkOf({ assignment: week.id, by: 'liam n', tasks: {} }));
    const given = {
      'week.yaml': writeAssignmentText(week),
      'roster.txt': students.map(({ name }) => name).join('\n'),
      'class.zip': classZip(students, 'moodle'),
    };
    await page.goto(fast);
    await openAudiencePage(page, 'teachers');
    await button(page, /^Gradebook/).click();
    await page.locator('input[type=file]').setInputFiles(fileOf('week.yaml', given['week.yaml']));
    await button(page, 'Add the roster').click();
    await page.getByRole('dialog').getByRole('textbox').fill(given['roster.txt']);
    await button(page, 'Keep the roster').click();
    await page
      .locator('main input[type=file]')
      .setInputFiles(fileOf('class.zip', given['class.zip']));
    await expect(page.getByRole('heading', { name: 'Seven things need a look.' })).toBeVisible({
      timeout: 120_000,
    });
    await expect(page.getByText('Liam hasn’t handed in anything.')).toBeVisible();

    const folder = mkdtempSync(join(tmpdir(), 'loom-homework-'));
    const at = (name: string) => join(folder, name);
    for (const [name, content] of Object.entries(given)) writeFileSync(at(name), content);
    const args = [
      at('week.yaml'),
      at('class.zip'),
      '--roster',
      at('roster.txt'),
      '--out',
      at('out.csv'),
    ];
    execFileSync(
      process.execPath,
      ['src/scripts/run-entry.mjs', 'src/cli/loom.ts', 'grade', ...args],
      { stdio: 'pipe' },
    );
    expect((await download(page, 'Save as a table (CSV)')).toString()).toBe(
      readFileSync(at('out.csv'), 'utf8'),
    );
    rmSync(folder, { recursive: true });

    await page.locator('main input[type=file]').setInputFiles(fileOf('late.txt', benji));
    await expect(page.getByRole('heading', { name: '8 things need a look.' })).toBeVisible();
    await checkAndShoot(page, 'gradebook');
    await button(page, 'Who can be elected?').click();
    await expect(
      page
        .getByRole('dialog')
        .getByRole('row', { name: /\(right\)/ })
        .first(),
    ).toBeVisible();
    await checkAndShoot(page, 'class-answers');
    await page.keyboard.press('Escape');
    await page.setViewportSize({ width: 390, height: 844 });
    await button(page, /^This is Liam/).tap();
    await expect(page.getByRole('heading', { name: 'Seven things need a look.' })).toBeVisible();
    await page.getByText('Zoë 李', { exact: true }).tap();
    await button(page, /right$/)
      .first()
      .tap();
    await expect(page.getByRole('dialog')).toContainText('Answers are self-reported.');
  });
});

test('an unsolved attempt can be submitted, and an author who opens the class link keeps the solution', async ({
  page,
}) => {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'clipboard', { value: undefined }),
  );
  await page.route('**/mine.json', (route) =>
    route.fulfill({ body: JSON.stringify({ ...twoLeaders, id: 'mine' }) }),
  );
  await page.goto(`${fast}&scene=mine.json`);
  await expect(page).toHaveURL(/#s=1\./);
  await page.goto(`${fast}&again${new URL(page.url()).hash}`);
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  expect(await page.evaluate(() => JSON.stringify(localStorage))).toContain('isolate s1');
  await page.evaluate(() => window.lab.run('kill s2'));
  await button(page, 'Hand in this attempt').click();
  await page.getByLabel('Your name').fill('Mia Park');
  await checkAndShoot(page, 'early');
  await button(page, 'Copy the link to hand in').click();
  await page.goto(await page.getByLabel('The link', { exact: true }).inputValue());
  await expect(page.getByRole('heading', { name: 'Not solved.' })).toBeVisible();
});

test('the manual’s iframe shows an assignment', async ({ page, baseURL }) => {
  const assignmentLink = writeAssignmentLink(assignmentWith([{ challenge: 'two-leaders' }]));
  const iframe = examplesOf('hosting.md').find(({ code }) => code.includes('sandbox'))?.code ?? '';
  const link = `${baseURL}/?storage=memory${assignmentLink.ok ? assignmentLink.fragment : ''}`;
  const body = iframe.replace(/src="[^"]*"/, `src="${link}"`);
  await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/course');
  const frame = page.frameLocator('iframe');
  await frame.getByLabel('Your name').fill('Ann Lee');
  await button(frame, /^Start$/).click();
  const saving = page.waitForEvent('download');
  await button(frame, 'Save a file to hand in').click();
  expect((await saving).suggestedFilename()).toBe('Ann-Lee-week-1.loom.json');
});

interface Platform {
  API: {
    cmi: { toJSON(): object };
    loadFromJSON(data: object, at: string): void;
    on(event: string, run: () => void): void;
  };
  Scorm12API: new (settings: object) => Platform['API'];
  calls: string[];
}

const TYPES: Readonly<Record<string, string>> = {
  html: 'text/html',
  js: 'text/javascript',
  css: 'text/css',
};

test('the SCORM package starts, suspends, resumes and finishes in a third-party runtime', async ({
  page,
  browser,
  baseURL,
}) => {
  const title = '=1+1 <b> O\'Brien, "Bo" & Zoë 李';
  const tasks = [
    { challenge: 'two-leaders', points: 2 },
    { lesson: 'case-lost-write' },
    { experiment: CUSTOM_EXPERIMENT },
  ];
  const week = assignmentWith(tasks, { title, pass: 70 });
  await page.goto(fast);
  await openAudiencePage(page, 'teachers');
  await button(page, /^Assignments/).click();
  await page
    .locator('input[type=file]')
    .setInputFiles(fileOf('week.yaml', writeAssignmentText(week)));
  const files = unzipSync(await download(page, 'Save a SCORM package'));
  const manifest = await page.evaluate(
    (xml) => {
      const parsed = new DOMParser().parseFromString(xml, 'text/xml');
      return [
        parsed.querySelector('item title')?.textContent,
        parsed.querySelector('resource')?.getAttribute('href'),
      ];
    },
    strFromU8(files['imsmanifest.xml'] ?? new Uint8Array()),
  );
  expect(manifest).toEqual([title, 'index.html']);
  await page.close();

  /** Uses a new browser profile for each visit, so that any saved progress must come from the LMS. */
  async function launchInLms(cmi: object, act: (frame: FrameLocator) => Promise<void>) {
    const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
    await context.route('**/lms/**', (route) => {
      const path = new URL(route.request().url()).pathname.replace('/lms/', '');
      const file = path === 'course.html' ? strToU8('<body style="margin: 0">') : files[path];
      const contentType = TYPES[path.split('.').at(-1) ?? ''] ?? 'application/octet-stream';
      return route.fulfill(file ? { contentType, body: Buffer.from(file) } : { status: 404 });
    });
    await context.addInitScript(drawFewerFrames);
    const course = await context.newPage();
    await course.goto(`${baseURL}/lms/course.html`);
    await course.addScriptTag({ path: 'node_modules/scorm-again/dist/scorm12.min.js' });
    await course.evaluate((data) => {
      const platform = window as unknown as Platform;
      platform.API = new platform.Scorm12API({ logLevel: 5 });
      platform.API.loadFromJSON(data, 'cmi');
      platform.calls = [];
      for (const call of ['LMSInitialize', 'LMSFinish'])
        platform.API.on(call, () => platform.calls.push(call));
      document.body.innerHTML = '<iframe src="index.html" width="1400" height="860"></iframe>';
    }, cmi);
    await act(course.frameLocator('iframe'));
    await course.evaluate(() => document.querySelector('iframe')?.remove());
    const { kept, calls } = await course.evaluate(() => {
      const { API, calls: all } = window as unknown as Platform;
      return { kept: JSON.stringify(API.cmi), calls: all };
    });
    await context.close();
    expect(calls).toEqual(['LMSInitialize', 'LMSFinish']);
    return JSON.parse(kept) as { suspend_data: string; core: Record<string, unknown> };
  }

  const student = { student_id: '7', student_name: '李, Zoë <b>' };
  const left = await launchInLms({ core: { ...student, entry: 'ab-initio' } }, async (frame) => {
    await expect(frame.getByText('李, Zoë <b>')).toBeVisible();
    await solveTwoLeaders(frame);
    await expect(frame.getByText('Your score is 50%.')).toBeVisible();
    await expect(frame.getByText('Your course has your score.')).toBeVisible();
    await guessAndRun(frame);
  });
  expect(left.core).toMatchObject({
    lesson_status: 'incomplete',
    exit: 'suspend',
    score: { raw: '50' },
  });
  expect(left.suspend_data.length).toBeLessThanOrEqual(4096);
  const core = { ...student, entry: 'resume', lesson_status: 'incomplete' };
  const ended = await launchInLms({ core, suspend_data: left.suspend_data }, async (frame) => {
    await expect(button(frame, /^Two leaders at once .* Solved$/)).toBeVisible();
    await answerCase(frame, /Write to disk before you answer/);
    await button(frame, /^Who votes.* Not answered yet$/).click();
    await button(frame, '<b>All</b>').click();
    await button(frame, 'All tasks').click();
    await button(frame, 'Finish').click();
    await expect(frame.getByText('Finished.')).toBeVisible();
  });
  expect(ended.core).toMatchObject({ lesson_status: 'passed', exit: '', score: { raw: '100' } });
});

freshTest('with storage blocked, the page does not claim to save the work', async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('Access is denied.', 'SecurityError');
      },
    }),
  );
  await page.goto(fast + assignmentFragment(assignmentWith([{ challenge: 'two-leaders' }])));
  await page.getByLabel('Your name').fill('Ann');
  await button(page, /^Start$/).click();
  await expect(page.getByText('Your work is not stored.')).toBeVisible();
  await expect(page.getByText('kept in this browser')).toBeHidden();
  await button(page, 'Change the name').click();
  await expect(page.getByText('lasts only until you close')).toBeVisible();
  await page.goto(`${fast}&teachers`);
  await expect(page.getByText('New lessons and progress last only')).toBeVisible();
});
