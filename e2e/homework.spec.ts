// Tests homework in the page: a student completes an assignment and hands it in, and the teacher's gradebook regrades it.

import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { writeAssignmentLink } from '../src/grading/assignment-link.ts';
import { writeAssignmentText } from '../src/grading/assignment-text.ts';
import { writeWork } from '../src/grading/work.ts';
import { assignmentWith, generateClass, linkOf, RULES } from '../src/testing/fixtures/class.ts';
import { savedTable } from './support/files.ts';
import { axeFindings } from './support/screen-page.ts';
import { shootThemes } from './support/shots.ts';
import { expect, test } from './support/test.ts';
import { openAudiencePage } from './support/road.ts';
import { playUntil } from './support/lesson.ts';
import { addFiles, fileOf } from './support/live-page.ts';

test.use({ storageState: { cookies: [], origins: [] } });

test('a student’s work survives a reload, and is graded only under that student’s name', async ({
  page,
}) => {
  const week = assignmentWith([{ challenge: 'two-leaders' }, { lesson: 'case-lost-write' }]);
  const link = writeAssignmentLink(week);
  await page.goto(`/?host=one&storage=memory${link.ok ? link.fragment : ''}`);
  await page.getByLabel('Your name').fill('<b>Zoë 李');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^Two leaders at once/ }).click();
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  await page.evaluate(async () => {
    await window.lab.run('pause s1');
    await window.lab.run('campaign s2');
    await window.lab.play('max');
  });
  await page.getByRole('button', { name: 'Next task: The case of the missing write' }).click();
  await expect(page.locator('.lesson')).toContainText('This looks like an ordinary cluster');
  await page.getByRole('button', { name: 'Assignment', exact: true }).click();
  await expect(page.getByText('1 of 2 tasks done.')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('button', { name: /^Two leaders at once .* Solved$/ })).toBeVisible();
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save a file to hand in' }).click();
  const work = readFileSync(await (await saving).path(), 'utf8');
  await expect(page.getByText(`Saved ${(await saving).suggestedFilename()}.`)).toBeVisible();

  await openAudiencePage(page, 'teachers');
  await page.getByRole('button', { name: /^Gradebook/ }).click();
  await page
    .locator('input[type=file]')
    .setInputFiles(fileOf('week.yaml', writeAssignmentText(week)));
  await expect(page.getByRole('heading', { name: 'Who is in your class?' })).toBeVisible();
  await page
    .locator('input[type=file]')
    .setInputFiles([fileOf('a.json', work), fileOf('b.json', work.replace('<b>Zoë 李', '=1+1'))]);
  await expect(page.getByRole('heading', { name: 'One thing needs a look.' })).toBeVisible();
  await expect(
    page.getByRole('row', { name: /^<b>Zoë 李 solved, 2 actions missing 50% 1 solved$/ }),
  ).toBeVisible();
  await expect(
    page.getByRole('row', { name: /^=1\+1 1 copied from <b>Zoë 李 missing 0% 0 solved$/ }),
  ).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});

test('saving warns about unmatched submissions, and a match can be undone in the student’s dialog', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const add = (name: string, text: string) =>
    page
      .locator('main input[type=file]')
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  const week = assignmentWith([{ rule: 'vote' }]);
  await page.goto('/?teachers=gradebook&host=one&storage=memory');
  await add('week.yaml', writeAssignmentText(week));
  await button('Add the roster').click();
  await page.getByRole('dialog').getByRole('textbox').fill('Ann Lee\nAnn Lee');
  await button('Keep the roster').click();
  await add('a.txt', linkOf({ assignment: week.id, by: 'Ann Lee', tasks: {} }));
  await add('week.yaml', writeAssignmentText(week));
  await expect(page.getByLabel('Who sent week.yaml?')).toBeVisible();
  expect(await savedTable(page)).toContain('waiting for a decision: a.txt.');
  await expect(page.getByText('2 hand-ins still count for nobody.')).toBeVisible();
  await shootThemes(page, 'gradebook-waiting');
  await button('This is Ann Lee (2)').click();
  await button('Ann Lee (2)').click();
  await shootThemes(page, 'gradebook-pick');
  await button('Undo my pick').click();
  await expect(button('This is Ann Lee (2)')).toBeVisible();
});

test('an answer counts even if the student leaves before the result, and a correct rule links back to the tasks', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const link = writeAssignmentLink(
    assignmentWith([{ lesson: 'case-lost-write' }, { rule: 'vote' }]),
  );
  await page.goto(`/?host=one&storage=memory${link.ok ? link.fragment : ''}`);
  await page.getByLabel('Your name').fill('Zoë');
  await page.keyboard.press('Enter');
  await button(/^The case of the missing write/).click();
  const right = button(/Write to disk before you answer/);
  await playUntil(page, right);
  // Make both clicks in one task, so that the answer cannot be graded between them.
  await right.evaluate((answer: HTMLElement) => {
    answer.click();
    document.querySelector<HTMLElement>('.learn-back')?.click();
  });
  await expect(button(/1 of 1 right$/)).toBeVisible();
  await button(/^Who gets a vote/).click();
  await page
    .getByRole('textbox')
    .first()
    .fill(RULES['vote']?.[0] ?? '');
  expect(await page.getByText(/^Rule \d+ of/).count()).toBe(0);
  await button('Test my rule').evaluate((start: HTMLElement) => {
    start.click();
    document.querySelector<HTMLElement>('.learn-back')?.click();
  });
  await expect(button(/^Who gets a vote/)).toContainText('Not solved yet');
  await button(/^Who gets a vote/).click();
  await button('Test my rule').click();
  await button('All tasks').click({ timeout: 120_000 });
  await expect(page.getByText('2 of 2 tasks done.')).toBeVisible();
});

test('identical runs are flagged in both rows, and open from the cell or the button', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const week = assignmentWith([
    { challenge: 'two-leaders', seed: 'fixed' },
    ...['who-can-win', 'write-done', 'case-lost-write'].map((lesson) => ({ lesson })),
  ]);
  const [, student] = await generateClass(week, { size: 2, every: 1 });
  const work = Buffer.from(student?.file?.bytes ?? []).toString();
  const begun = { 'lesson:who-can-win': { kind: 'lesson', answers: {} } } as const;
  await page.goto('/?teachers=gradebook&host=one&storage=memory');
  await addFiles(page, { 'week.yaml': writeAssignmentText(week) });
  await expect(page.getByRole('heading', { name: 'Who is in your class?' })).toBeVisible();
  await addFiles(page, {
    '1.json': work.replace('<b>', 'Chloe Dubois'),
    '2.json': work.replace('<b>', 'Hugo Martin'),
    '3.txt': linkOf({ assignment: week.id, by: 'Bo Sato', tasks: begun }),
  });
  await expect(button(/0 of 3 right 3 unanswered$/)).toBeVisible();
  await expect(button(/same run as Chloe$/)).toBeVisible();
  await shootThemes(page, 'same-run');
  await button(/same run as Hugo$/).click();
  await button('Open the run').click();
  await expect(page.getByRole('heading', { name: 'Solved.' })).toBeVisible();
  await button('Gradebook').click();
  await button('Open Chloe and Hugo’s run').click();
  await expect(page.getByRole('heading', { name: 'Solved.' })).toBeVisible();
});

test('a classmate’s link in a student’s folder is flagged as copied, with or without an assignment', async ({
  page,
}) => {
  const add = (name: string, bytes: Uint8Array) =>
    page
      .locator('input[type=file]')
      .setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(bytes) });
  const link = readFileSync('src/testing/testdata/820c564/hand-in-link.txt', 'utf8');
  const signed = strToU8(link.replace(/by=[^&#]*/, 'by=Ann+Lee'));
  await page.goto('/?teachers=gradebook&host=one&storage=memory');
  await add('class.zip', zipSync({ 'Bo Kim_2_assignsubmission_onlinetext/text.txt': signed }));
  await expect(page.getByRole('row', { name: /^Bo Kim .* Copied/ })).toBeVisible();
  await add('ann.zip', zipSync({ 'Ann Lee_1_assignsubmission_onlinetext/text.txt': signed }));
  await expect(page.getByText('1 of 2 runs solved')).toBeVisible();
  expect(await savedTable(page)).toMatch(/\nBo Kim,Copied,[^]*\nAnn Lee,Solved,/);
  await shootThemes(page, 'hand-ins-copied');

  const week = assignmentWith([{ challenge: 'two-leaders', seed: 'fixed' }]);
  await add('week.yaml', strToU8(writeAssignmentText(week)));
  await expect(page.getByRole('row', { name: /^Bo Kim 1 copied from Ann 0%/ })).toBeVisible();
  expect(await savedTable(page)).toContain('Bo Kim,0,0,0,Copied: from Ann,');
  await shootThemes(page, 'gradebook-copied');
});

test('one drop loads an assignment, its submissions and a standalone challenge, and loses none', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name });
  const week = assignmentWith([{ lesson: 'two-stores' }], { title: 'Week 1' });
  const tasks = { 'lesson:two-stores': { kind: 'lesson', answers: { 'one-dies': 'no' } } } as const;
  const handIns = {
    'a.txt': readFileSync('src/testing/testdata/820c564/hand-in-link.txt', 'utf8'),
    'b.json': writeWork({ assignment: week.id, by: 'Li Liu', tasks }),
    'c.json': writeWork({ assignment: 'week-9', by: 'Cy Diaz', tasks }),
  };
  await page.goto('/?teachers=hand-ins&host=one&storage=memory');
  await expect(page).toHaveTitle('Gradebook · Loom');
  await addFiles(page, { 'bad.yaml': 'format: loom-assignment/1' });
  await expect(page.getByText('bad.yaml: Line 1')).toBeVisible();
  await addFiles(page, { ...handIns, 'week.yaml': writeAssignmentText(week) });
  await expect(page.getByRole('row', { name: /^Li Liu .*100%/ })).toBeVisible();
  await expect(page.getByText('a hand-in for the assignment week-9')).toBeVisible();
  await shootThemes(page, 'gradebook-mixed');
  await button('Show 1 hand-in for “Single challenges”').click();
  await expect(page.getByText('1 of 3 runs solved')).toBeVisible();
  const table = await savedTable(page);
  await shootThemes(page, 'gradebook-single');

  // The URL preserves the teacher's selection across a reload, even though the browser now has a stored assignment.
  await page.reload();
  await addFiles(page, handIns);
  expect(await savedTable(page)).toBe(table);
  // Adding another assignment file does not replace the selected assignment.
  await addFiles(page, { 'week.yaml': writeAssignmentText({ ...week, title: 'Easier' }) });
  await expect(page.locator('.hand-in-list tbody tr')).toHaveCount(4);
  await expect(page.getByText('1 of 3 runs solved')).toBeVisible();
  await page.getByLabel('Assignment').selectOption('Week 1');
  await expect(page.getByRole('row', { name: /^Li Liu .*100%/ })).toBeVisible();
});

test('giving up on a question is announced, and correcting a name keeps the work', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const link = writeAssignmentLink(assignmentWith([{ lesson: 'two-stores' }]));
  await page.goto(`/?host=one&storage=memory${link.ok ? link.fragment : ''}`);
  await page.getByLabel('Your name').fill('Maria Garcia');
  await page.keyboard.press('Enter');
  await button(/^Why are two stores/).click();
  await playUntil(page, button('Show me the answer'));
  await expect(button('Show me the answer')).toHaveAccessibleDescription(/earns no points/);
  await page.keyboard.press('ArrowRight');
  await button(/^No/).click();
  await button('Assignment').click();
  await expect(button(/1 of 1 right$/)).toBeVisible();

  await button('Change the name').click();
  await page.getByLabel('Your name').fill('Maria Garcia 1001');
  expect(await axeFindings(page)).toEqual([]);
  await button('Correct my name').click();
  await page.reload();
  await expect(page.getByText('Maria Garcia 1001')).toBeVisible();
  await expect(page.getByText('1 of 1 task done.')).toBeVisible();

  await button('Change the name').click();
  await button('Start as another person').click();
  const known = page.getByRole('group', { name: 'Names with work in this browser' });
  await expect(known.getByRole('button')).toHaveText(['Maria Garcia 1001']);
  await known.getByRole('button').click();
  await expect(page.getByText('1 of 1 task done.')).toBeVisible();
});

test('the Assignments page warns that built-in answers are public, and keeps the teacher’s file visible', async ({
  page,
}) => {
  await page.goto('/?host=one&storage=memory&teachers=assignments');
  await page.getByRole('checkbox', { name: 'Why are two stores not enough?' }).check();
  await expect(page.getByText(/^Students can look up the answers/)).toBeInViewport({ ratio: 1 });
  await expect(page.getByText(/without (your )?solutions/)).toHaveCount(0);
  await expect(page.getByText(/^Keep your file to yourself/)).toBeInViewport({ ratio: 1 });
});
