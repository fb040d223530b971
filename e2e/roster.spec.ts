// Tests that a teacher can correct the name columns that Loom guessed in a roster, and export the roster with grades
// added.

import { readFileSync } from 'node:fs';
import { writeAssignmentText } from '../src/grading/assignment-text.ts';
import { assignmentWith, linkOf } from '../src/testing/fixtures/class.ts';
import { chooseWith } from './support/files.ts';
import { takesShots } from './support/shots.ts';
import { expect, test, type Page } from './support/test.ts';
import { fileOf } from './support/live-page.ts';
import { checkAndShoot, axeFindingsNow } from './support/screen-page.ts';

const week = assignmentWith([{ rule: 'vote' }]);
const ROSTER = [
  'Crew,Hacker,Clan,Email,Quiz,Essay',
  ',,,Points,5,20',
  'Site Ops,Bo,Kim,s1@example.org,,',
  'Data Tools,Cy,Wu,s2@example.org,,-',
].join('\n');

test.beforeEach(async ({ page }) => {
  test.slow(takesShots);
  await page.goto('/?teachers=gradebook&host=one&storage=memory');
  const file = fileOf('week.yaml', writeAssignmentText(week));
  await chooseWith(page, page.getByRole('button', { name: 'Choose files' }), file);
  await page.getByRole('button', { name: 'Add the roster' }).click();
});

function handIn(page: Page): Promise<void> {
  const link = linkOf({ assignment: week.id, by: 'Bo Kim', tasks: {} });
  return page.locator('.inbox input[type=file]').first().setInputFiles(fileOf('a.txt', link));
}

test('the teacher chooses the columns for names and grades', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill(ROSTER);
  await expect(dialog).toContainText(
    'Loom guessed that the names are in “Crew”. Not counted as students: “Points”.',
  );
  await checkAndShoot(page, 'roster');
  for (const name of ['Crew', 'Hacker', 'Clan'])
    await dialog.getByRole('checkbox', { name }).press('Space');
  await expect(dialog.getByRole('listitem')).toHaveText(['Bo Kim', 'Cy Wu']);
  await button('Keep the roster').click();

  await page.reload();
  await handIn(page);
  await button('Save for my platform').click();
  await expect.soft(dialog).toContainText('instead: “Quiz” and “Essay”.');
  await dialog.getByRole('combobox').selectOption('Essay');
  await expect(dialog).toContainText(
    /“Essay” gets 1 grade, with a maximum of 20\..*no work to grade: Cy Wu\./,
  );
  await checkAndShoot(page, 'platform');
  const download = page.waitForEvent('download');
  await button('Save').click();
  const saved = readFileSync(await (await download).path(), 'utf8');
  expect(saved.trim().split('\r\n')).toEqual(ROSTER.replace('org,,', 'org,,0').split('\n'));

  await button('Change the roster').click();
  await dialog.getByRole('textbox').fill('Name,Essay,Quiz,Exam\nPoints,20,5,50\nBo Kim,7,4,');
  await button('Keep the roster').click();
  await page.reload();
  await handIn(page);
  await button('Save for my platform').click();
  await expect(dialog).toContainText(/“Essay” gets 0 grades.*Bo Kim keeps 7/);
  const replace = dialog.getByRole('checkbox', { name: 'Replace' });
  await replace.check();
  await expect(dialog).toContainText('Bo Kim gets 0 instead of 7.');
  await checkAndShoot(page, 'replace');
  await dialog.getByRole('combobox').selectOption('Quiz');
  await expect(replace).not.toBeChecked();
  await replace.check();
  await button('Save').click();
  await button('Save for my platform').click();
  await expect(replace).not.toBeChecked();

  await dialog.getByRole('button', { name: 'Change the roster' }).click();
  const twice = '\nYes,Bo Kim,b@x.org,,'.repeat(2);
  await dialog.getByRole('textbox').fill(`Guest,Name (as shown),Email,Grade /8,Score${twice}`);
  await expect(dialog).toContainText('counted once: Bo Kim. 1 student:');
  await checkAndShoot(page, 'repeated');
  await button('Keep the roster').click();
  await button('Save for my platform').click();
  await expect(dialog).toContainText('grades: “Grade /8”, “Score” and a new column.');
  await expect(dialog.getByRole('combobox')).toHaveValue('');
  await expect(button('Save')).toBeDisabled();
  await checkAndShoot(page, 'doubt');
  await dialog.getByRole('combobox').selectOption('Grade /8');
  await expect(dialog).toContainText('gets 1 grade, with a maximum of 8.');
});

test('the teacher can turn a list of names into a table', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill('Goes by,Clan\nBo,Kim\nCy,Wu');
  await expect(dialog).toContainText('Loom guessed that each line is one name.');
  await checkAndShoot(page, 'list');
  await dialog.getByRole('checkbox', { name: 'The first row has headings' }).check();
  await page.getByRole('button', { name: 'Keep the roster' }).click();
  await page.reload();
  await expect(page.locator('.marks tbody th')).toHaveText(['Bo Kim', 'Cy Wu']);
});

test('nothing is reported missing, scored or saved while submissions are being checked', async ({
  page,
}) => {
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill('Name\nBo Kim\nCy Wu');
  await page.getByRole('button', { name: 'Keep the roster' }).click();
  await handIn(page);
  await page.getByRole('button', { name: 'Save for my platform' }).click();
  // Block the next file read until the test releases it.
  const gate = await page.evaluateHandle(() => {
    const held = new EventTarget();
    const opened = new Promise((resolve) => held.addEventListener('open', resolve));
    File.prototype.arrayBuffer = function () {
      return opened.then(() => new Response(this).arrayBuffer());
    };
    return held;
  });
  await handIn(page);
  await expect(page.locator('progress')).toBeAttached();
  await expect.soft(page.getByRole('button', { name: /^Save/ })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.locator('.book')).not.toContainText(/missing|%|0 of/);
  expect(await axeFindingsNow(page.locator('html'))).toEqual([]);
  await page.getByRole('button', { name: 'checking' }).first().click();
  await expect(dialog).toContainText('Loom is checking the hand-ins.');
  await gate.evaluate((held) => held.dispatchEvent(new Event('open')));
  await expect(dialog).toContainText('Score: 0%');
});
