// Tests the ready-made teaching plans: using one from the first screen to grading, editing it, and printing its schedule.

import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { axeFindings } from './support/screen-page.ts';
import { expect, freshTest as test, type Page } from './support/test.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const CHEAP = '?host=one&storage=memory';
const RAFT = 'Raft in 90 minutes';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

const inPlan = (page: Page, plan: string, name: string) =>
  page.getByRole('group', { name: plan }).getByRole('button', { name });

const loom = (...args: string[]): string =>
  execFileSync(process.execPath, ['src/scripts/run-entry.mjs', 'src/cli/loom.ts', ...args], {
    encoding: 'utf8',
    stdio: 'pipe',
  });

async function downloadVia(page: Page, control: ReturnType<typeof button>): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), control.click()]);
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

for (const from of ['a server', 'the single file'])
  test(`three clicks create a class file whose submissions can be graded, from ${from}`, async ({
    page,
    browser,
  }, info) => {
    const single = info.outputPath('loom.html');
    if (from !== 'a server') loom('site', '--single', single);
    await page.goto((from === 'a server' ? '/' : pathToFileURL(single).href) + CHEAP);
    await button(page, /^Course$/).click();
    await button(page, 'For teachers').click();
    const file = await downloadVia(page, inPlan(page, RAFT, 'Save the class file'));

    const student = await browser.newPage({ offline: true });
    await student.goto(pathToFileURL(file).href + CHEAP);
    await student.getByLabel('Your name').fill('Li Liu');
    await student.keyboard.press('Enter');
    await button(student, /^Two leaders at once/).click();
    await expect(student.getByText('0 of 4 actions')).toBeVisible();
    await student.evaluate(async () => {
      await window.lab.run('pause s1');
      await window.lab.run('campaign s2');
      await window.lab.play('max');
    });
    await button(student, 'All tasks').click();
    const work = await downloadVia(student, button(student, 'Save a file to hand in'));
    await student.close();

    await button(page, /^Gradebook/).click();
    await page.locator('main input[type=file]').setInputFiles(work);
    await expect(page.getByRole('row', { name: /^Li Liu .* 20% 1 solved$/ })).toBeVisible();
    for (const assignment of [file, 'raft-90'])
      expect(loom('grade', assignment, work)).toMatch(/^Li Liu,Solved,.*two-leaders/m);
  });

test('editing a plan’s assignment updates its run sheet', async ({ page }) => {
  await page.goto(`/${CHEAP}&teachers`);
  await inPlan(page, RAFT, 'Edit the assignment').click();
  await expect(page.getByText('7 tasks, about 33 min')).toBeVisible();
  await page.getByRole('checkbox', { name: 'Two leaders at once' }).uncheck();
  await page.getByRole('searchbox').fill('DRILL zone');
  await expect(page.locator('legend')).toHaveText(['For operators']);
  await page.getByRole('searchbox').fill('figure-8');
  await page.getByRole('group', { name: 'The log' }).getByLabel('Is a write safe').check();
  await page.getByRole('searchbox').fill('zebra');
  await expect(page.getByText('No task matches')).toBeVisible();
  await page.getByRole('searchbox').fill('');
  await page.getByLabel('Only checked tasks').check();
  await expect(page.locator('legend')).toHaveText(['Leaders', 'The log', 'Majorities']);
  const inBlock = (number: number) =>
    page.getByRole('list', { name: `Block ${number}` }).getByRole('listitem');
  await expect(inBlock(3)).toHaveText([/^6Is a write safe/, /^7Stop all writes/]);
  // The focus follows the task into the block above, so a second key press moves the same task again.
  await button(page, /^Move “Is a write safe.* up$/).press('Enter');
  await page.keyboard.press('Enter');
  await page.getByLabel('Block of “Who can be elected?”').selectOption('Block 1');
  await expect(inBlock(2)).toHaveText([/^4What survives/, /^5Is a write safe/, /^6Lose a/]);
  await button(page, /^Move “What survives.* down$/).click();
  await expect(inBlock(2)).toHaveText([/^4Is a write safe/, /^5What survives/, /^6Lose a/]);
  await page.getByLabel('A prediction in a lesson').selectOption('Only if it is right');
  expect(await axeFindings(page)).toEqual([]);

  // Edits are kept when the teacher opens another plan and comes back.
  await page.goBack();
  await page.getByRole('combobox', { name: 'Week' }).selectOption('Week 2: The log');
  await inPlan(page, 'Six weeks', 'Edit the assignment').click();
  await expect(page.getByLabel('Title')).toHaveValue('Week 2: The log');
  await page.goBack();
  await expect(page.getByRole('combobox', { name: 'Week' })).toHaveValue('Week 2: The log');
  await inPlan(page, RAFT, 'Run sheet').click();
  await expect(page.getByRole('rowheader').last()).toHaveText('81–91 Review');
  await inPlan(page, RAFT, 'Edit the assignment').click();
  await expect(page.getByText('7 tasks, about 34 min')).toBeVisible();
  await expect(page.getByLabel('A prediction in a lesson')).toHaveValue('right');

  await button(page, 'Remove').click();
  await page.getByRole('combobox', { name: 'Assignment' }).selectOption(RAFT);
  await expect(page.getByText('7 tasks, about 33 min')).toBeVisible();
});

test('a workshop’s run sheet fits one page, and presents its lessons', async ({ page }) => {
  for (const plan of ['transactions-90', 'tikv-90', 'raft-90']) {
    await page.goto(`/${CHEAP}&teachers=run-sheet&plan=${plan}`);
    await expect(page.getByRole('rowheader').last()).toHaveText('80–90 Review');
    for (const format of ['A4', 'Letter'])
      expect((await page.pdf({ format })).toString().match(/\/Type \/Page\b/g)).toHaveLength(1);
  }
  expect(await axeFindings(page)).toEqual([]);
  await button(page, 'What happens when the leader fails?').click();
  await expect(page).toHaveURL(/slide=lesson-lose-the-leader.*&present/);
});

test('plans stored in the first revision still grade their submissions', async ({ page }) => {
  const stored = {
    'raft-90': { title: RAFT, tasks: [{ rule: 'vote' }, { lesson: 'power-cut' }] },
    'six-weeks-1': {
      title: 'Week 1: Leaders',
      tasks: [
        { lesson: 'split-vote' },
        { experiment: 'election-range' },
        { challenge: 'no-winner' },
        { challenge: 'two-leaders' },
        { rule: 'vote-again' },
      ],
    },
  };
  await page.addInitScript((plans) => {
    for (const [id, plan] of Object.entries(plans))
      localStorage.setItem(
        `loom.assignment.${id}`,
        JSON.stringify({ format: 'loom-assignment/1', id, ...plan }),
      );
  }, stored);
  await page.goto(`/${CHEAP}&teachers`);
  await expect(inPlan(page, 'Six weeks', 'Save the class file')).toBeEnabled();
  // Even an unedited plan is updated only when the teacher asks, because students may already have its old tasks.
  await expect(page.getByRole('group', { name: 'Six weeks' })).toContainText('5 tasks');
  await inPlan(page, 'Six weeks', 'Use the new plan').click();
  await expect(page.getByRole('group', { name: 'Six weeks' })).toContainText('4 tasks');
  await expect(page.getByRole('group', { name: RAFT })).toContainText('2 tasks');
  await inPlan(page, RAFT, 'Use the new plan').click();
  await expect(page.getByRole('group', { name: RAFT })).toContainText('7 tasks');
  await inPlan(page, RAFT, 'Edit the assignment').click();
  await page.getByRole('combobox', { name: 'Assignment' }).selectOption(`${RAFT} (revision 1)`);
  await expect(page.getByRole('checkbox', { name: 'Who gets a vote?' })).toBeChecked();
  await page.goBack();

  const handIn = (by: string, kept: string, head: object) => {
    const tasks = { 'lesson:power-cut': { kind: 'lesson', answers: { kept } } };
    const buffer = Buffer.from(JSON.stringify({ ...head, assignment: 'raft-90', by, tasks }));
    return { name: `${kept}.json`, mimeType: 'application/json', buffer };
  };
  await button(page, /^Gradebook/).click();
  await page
    .locator('main input[type=file]')
    .setInputFiles([
      handIn('Ann Lee', 'ann', { format: 'loom-work/1' }),
      handIn('Bo Kim', 'both', { format: 'loom-work/2', revision: 2 }),
    ]);
  await expect(page.getByRole('region', { name: 'Revision 1' })).toContainText(
    /your copy.*Ann Lee.*50%/,
  );
  await expect(page.getByRole('region', { name: 'Revision 2' })).toContainText(
    /Bo Kim.*0 of 1 right 1 credited.*7%/,
  );
  expect(await axeFindings(page)).toEqual([]);
});
