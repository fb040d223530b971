// The ready-made plans: from the first screen to grades, editing one, and its run sheet on paper.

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

async function savedBy(page: Page, control: ReturnType<typeof button>): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), control.click()]);
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

for (const from of ['a server', 'the single file'])
  test(`three clicks give a class file whose hand-ins are graded, from ${from}`, async ({
    page,
    browser,
  }, info) => {
    const single = info.outputPath('loom.html');
    if (from !== 'a server') loom('site', '--single', single);
    await page.goto((from === 'a server' ? '/' : pathToFileURL(single).href) + CHEAP);
    await button(page, /^Course$/).click();
    await button(page, 'For teachers').click();
    const file = await savedBy(page, inPlan(page, RAFT, 'Save the class file'));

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
    const work = await savedBy(student, button(student, 'Save a file to hand in'));
    await student.close();

    await button(page, /^Gradebook/).click();
    await page.locator('main input[type=file]').setInputFiles(work);
    await expect(page.getByRole('row', { name: /^Li Liu .* 14% 1 solved$/ })).toBeVisible();
    for (const assignment of [file, 'raft-90'])
      expect(loom('grade', assignment, work)).toMatch(/^Li Liu,Solved,.*two-leaders/m);
  });

test('a plan’s assignment can be edited, and its run sheet follows', async ({ page }) => {
  await page.goto(`/${CHEAP}&teachers`);
  await inPlan(page, RAFT, 'Edit the assignment').click();
  await expect(page.getByText('7 tasks, about 42 min')).toBeVisible();
  await page.getByRole('checkbox', { name: 'Two leaders at once' }).uncheck();
  await page.getByRole('searchbox').fill('DRILL zone');
  await expect(page.locator('legend')).toHaveText(['For operators']);
  await page.getByRole('searchbox').fill('figure-8');
  await page.getByRole('group', { name: 'The log' }).getByLabel('Is a write safe').check();
  await page.getByRole('searchbox').fill('zebra');
  await expect(page.getByText('No task matches')).toBeVisible();
  await page.getByRole('searchbox').fill('');
  await page.getByLabel('Only checked tasks').check();
  await expect(page.locator('legend')).toHaveText(['The log']);
  expect(await axeFindings(page)).toEqual([]);

  // Opening another plan in between loses no edit.
  await page.goBack();
  await page.getByRole('combobox', { name: 'Week' }).selectOption('Week 2: The log');
  await inPlan(page, 'Six weeks', 'Edit the assignment').click();
  await expect(page.getByLabel('Title')).toHaveValue('Week 2: The log');
  await page.goBack();
  await inPlan(page, RAFT, 'Run sheet').click();
  await expect(page.getByRole('rowheader').last()).toHaveText('79–89 Review');
  await inPlan(page, RAFT, 'Edit the assignment').click();
  await expect(page.getByText('7 tasks, about 43 min')).toBeVisible();

  await button(page, 'Remove').click();
  await page.getByRole('combobox', { name: 'Assignment' }).selectOption(RAFT);
  await expect(page.getByText('7 tasks, about 42 min')).toBeVisible();
});

test('a workshop’s run sheet fits one page, and presents its lessons', async ({ page }) => {
  for (const plan of ['tikv-90', 'raft-90']) {
    await page.goto(`/${CHEAP}&teachers=run-sheet&plan=${plan}`);
    await expect(page.getByRole('rowheader').last()).toHaveText('80–90 Review');
    for (const format of ['A4', 'Letter'])
      expect((await page.pdf({ format })).toString().match(/\/Type \/Page\b/g)).toHaveLength(1);
  }
  expect(await axeFindings(page)).toEqual([]);
  await button(page, 'What happens when the leader fails?').click();
  await expect(page).toHaveURL(/slide=lesson-lose-the-leader.*&present/);
});
