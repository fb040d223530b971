// Homework in the page: a student works on an assignment and hands in, and the teacher's gradebook judges it again.

import { readFileSync } from 'node:fs';
import { writeAssignmentLink } from '../src/scenes/course/assignment-link.ts';
import { writeAssignmentText } from '../src/scenes/course/assignment-text.ts';
import { assignmentWith } from '../src/testing/fixtures/class.ts';
import { axeFindings } from './support/screen-page.ts';
import { expect, test } from './support/test.ts';

test.use({ storageState: { cookies: [], origins: [] } });

test('a student’s work outlasts a reload, and counts in the gradebook under that name only', async ({
  page,
}) => {
  const week = assignmentWith([{ challenge: 'two-leaders' }, { lesson: 'case-lost-write' }]);
  const made = writeAssignmentLink(week);
  await page.goto(`/?host=one&storage=memory${made.ok ? made.fragment : ''}`);
  await page.getByLabel('Your name').fill('<b>Zoë 李');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^Two leaders at once/ }).click();
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  await page.evaluate(async () => {
    await window.lab.run('pause s1');
    await window.lab.run('campaign s2');
    await window.lab.play('max');
  });
  await page.getByRole('button', { name: 'All tasks' }).click();
  await expect(page.getByText('1 of 2 tasks done.')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('button', { name: /^Two leaders at once .* Solved$/ })).toBeVisible();
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save a file to hand in' }).click();
  const work = readFileSync(await (await saving).path(), 'utf8');

  await page.getByRole('button', { name: 'All lessons' }).click();
  await page.getByRole('button', { name: /^Gradebook/ }).click();
  const file = (name: string, text: string) => ({
    name,
    mimeType: 'text/plain',
    buffer: Buffer.from(text),
  });
  await page
    .locator('input[type=file]')
    .setInputFiles(file('week.yaml', writeAssignmentText(week)));
  await expect(page.getByRole('heading', { name: 'Who is in your class?' })).toBeVisible();
  await page
    .locator('input[type=file]')
    .setInputFiles([file('a.json', work), file('b.json', work.replace('<b>Zoë 李', '=1+1'))]);
  await expect(page.getByRole('heading', { name: 'One thing needs a look.' })).toBeVisible();
  await expect(
    page.getByRole('row', { name: /^<b>Zoë 李 solved, 2 actions missing 1$/ }),
  ).toBeVisible();
  await expect(
    page.getByRole('row', { name: /^=1\+1 1 copied from <b>Zoë 李 missing 0$/ }),
  ).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});
