// A teacher corrects the columns that Loom guessed for the names, and saves the roster's own table with the grades.

import { readFileSync } from 'node:fs';
import { writeAssignmentText } from '../src/grading/assignment-text.ts';
import { assignmentWith, linkOf } from '../src/testing/fixtures/class.ts';
import { chooseWith } from './support/files.ts';
import { axeFindings } from './support/screen-page.ts';
import { shootThemes, takesShots } from './support/shots.ts';
import { expect, test, type Page } from './support/test.ts';

const week = assignmentWith([{ rule: 'vote' }]);
const ROSTER = [
  'Crew,Hacker,Clan,Email,Quiz,Essay',
  ',,,Points,5,20',
  'Site Ops,Bo,Kim,s1@example.org,,',
  'Data Tools,Cy,Wu,s2@example.org,,-',
].join('\n');

const fileOf = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});

async function look(page: Page, name: string): Promise<void> {
  expect(await axeFindings(page)).toEqual([]);
  if (!takesShots) return;
  for (const [width, height] of [
    [390, 844],
    [1280, 720],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height });
    await shootThemes(page, `${name}-${width}`);
  }
}

test('the teacher chooses the columns for names and grades', async ({ page }) => {
  test.slow(takesShots);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const dialog = page.getByRole('dialog');
  await page.goto('/?teachers=gradebook&host=one&storage=memory');
  await chooseWith(page, button('Choose files'), fileOf('week.yaml', writeAssignmentText(week)));
  await button('Add the roster').click();
  await dialog.getByRole('textbox').fill(ROSTER);
  await expect(dialog).toContainText(
    'Loom guessed that the names are in “Crew”. Not counted as students: “Points”.',
  );
  await look(page, 'roster');
  for (const name of ['Crew', 'Hacker', 'Clan'])
    await dialog.getByRole('checkbox', { name }).press('Space');
  await expect(dialog.getByRole('listitem')).toHaveText(['Bo Kim', 'Cy Wu']);
  await button('Keep the roster').click();

  await page.reload();
  const link = linkOf({ assignment: week.id, by: 'Bo Kim', tasks: {} });
  await page.locator('.inbox input[type=file]').first().setInputFiles(fileOf('a.txt', link));
  await button('Save for my platform').click();
  await expect(button('Save')).toBeDisabled();
  await dialog.getByRole('combobox').selectOption('Essay');
  await expect(dialog).toContainText(
    /“Essay” gets 1 grade, with a maximum of 20\..*no work to grade: Cy Wu\./,
  );
  await look(page, 'platform');
  const download = page.waitForEvent('download');
  await button('Save').click();
  const saved = readFileSync(await (await download).path(), 'utf8');
  expect(saved.trim().split('\r\n')).toEqual(ROSTER.replace('org,,', 'org,,0').split('\n'));
});
