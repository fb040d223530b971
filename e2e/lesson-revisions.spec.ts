// Tests that answers saved before a lesson's question changed keep their grade, both for the student and in the
// gradebook.

import { readFileSync } from 'node:fs';
import { writeAssignmentLink } from '../src/grading/assignment-link.ts';
import { writeAssignmentText } from '../src/grading/assignment-text.ts';
import { assignmentWith } from '../src/testing/fixtures/class.ts';
import { openAudiencePage } from './support/road.ts';
import { expect, test } from './support/test.ts';
import { playUntil } from './support/lesson.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const week = assignmentWith([{ lesson: 'figure-8' }]);
const TASK = 'lesson:figure-8';

/** Saved work with an answer to a question that the lesson no longer asks. */
const OLD_SHEET = JSON.stringify({
  format: 'loom-work/1',
  assignment: week.id,
  by: 'Ann',
  tasks: { [TASK]: { kind: 'lesson', answers: { erased: 'yes' } } },
  standings: { [TASK]: [1, 1] },
});

test('an old answer keeps its grade after the question changes, and new work records its revision', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const link = writeAssignmentLink(week);
  const workOf = async (name: string, standing: RegExp) => {
    await page.goto('/?host=one&storage=memory&course');
    await page.evaluate(
      ([id, sheet]) => {
        localStorage.clear();
        localStorage.setItem(`loom.sheet.${id}.ann`, sheet);
      },
      [week.id, OLD_SHEET] as const,
    );
    await page.goto(`/?host=one&storage=memory${link.ok ? link.fragment : ''}`);
    await page.getByLabel('Your name').fill(name);
    await page.keyboard.press('Enter');
    await button(/Your first answers count/).click();
    const giveUp = button('Show me the answer');
    await playUntil(page, giveUp);
    await giveUp.click();
    await page.locator('.learn-back').click();
    await expect(button(standing)).toBeVisible();
    const saving = page.waitForEvent('download');
    await button('Save a file to hand in').click();
    const buffer = readFileSync(await (await saving).path());
    return { name: `${name}.json`, mimeType: 'text/plain', buffer };
  };
  const ann = await workOf('Ann', /1 of 1 right$/);
  const bob = await workOf('Bob', /0 of 1 right$/);
  expect(ann.buffer.toString()).toContain('{"answers":{"erased":"yes"},"kind":"lesson"}');
  expect(bob.buffer.toString()).toMatch(/"revision":"[\da-f]{8}"/);

  await openAudiencePage(page, 'teachers');
  await button(/^Gradebook/).click();
  const files = page.locator('input[type=file]');
  const buffer = Buffer.from(writeAssignmentText(week));
  await files.setInputFiles({ name: 'week.yaml', mimeType: 'text/plain', buffer });
  await expect(page.getByRole('heading', { name: 'Who is in your class?' })).toBeVisible();
  await files.setInputFiles([ann, bob]);
  await expect(page.getByRole('row', { name: /^Bob .*0 of 1 right/ })).toBeVisible();
  await button(/1 of 1 right/).click();
  await expect(page.getByRole('dialog')).toContainText(/no longer asks \(erased\)yes · Right/);
});
