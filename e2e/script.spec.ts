// Tests that one script is a lesson, a talk, a live figure, a demo and a task, with the journal of `loom run` in each.

import { writeAssignmentLink } from '../src/grading/assignment-link.ts';
import { assignmentFormat } from '../src/grading/assignment.ts';
import { readText } from '../src/scenes/format-text.ts';
import { LIBRARY } from '../src/lessons/library.ts';
import { Demo } from '../src/package/demo.ts';
import { recordingOfScript } from '../src/scenes/script-recording.ts';
import { playUntil, stepEnded } from './support/lesson.ts';
import { expect, freshTest as test, type Page } from './support/test.ts';

const TEXT = 'The <b>order</b> is "safe": {{$x}} [a](store:s1) # 中文';
const STORY = `title A write outlives its leader
put order 42
say ${TEXT}
kill leader
wait 300ms
hide
put secret 1
delete secret
wait 20s
show
say The other two have elected a new leader.
get order
expect client('c1').last.value == '42'
say Nothing is lost.
`;

async function hashOfRun(): Promise<string> {
  const run = await recordingOfScript(STORY);
  return run.ok ? JSON.parse(run.recording).hash : run.reason;
}

const serve = (page: Page, body = STORY) =>
  page.route('**/story.loom', (route) => route.fulfill({ body }));

const hashIn = (page: Page) => page.evaluate(() => window.lab.hash());

async function drop(page: Page, text: string): Promise<void> {
  await page.goto('/?bench&host=one&storage=memory');
  await expect(page.locator('.bench')).toBeVisible();
  const dataTransfer = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], 'story.loom'));
    return transfer;
  }, text);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
}

test('a dropped script is a lesson if it says something, and else a cluster', async ({ page }) => {
  await drop(page, STORY);
  await expect(page.locator('.lesson-head')).toHaveText('A write outlives its leader');
  await playUntil(page, page.locator('.lesson-say', { hasText: TEXT }));
  await playUntil(page, page.getByText('Nothing is lost.'));
  expect(await hashIn(page)).toBe(await hashOfRun());

  await drop(page, 'put order 42\nkill leader\n');
  await expect(page.getByText('The recording runs in its own cluster.')).toBeVisible();
});

for (const [mode, words] of [
  ['embed', '.embed-words'],
  ['present', '.present-words'],
] as const)
  test(`with ${mode}, a script plays at a viewer’s speed to the same journal`, async ({ page }) => {
    await serve(page);
    await page.goto(`/?${mode}&scene=story.loom&storage=memory`);
    const shown = page.locator(words);
    await expect(shown).toContainText('A write outlives its leader');
    await page.evaluate(() => window.lab.run('speed 2s'));
    for (const sentence of [TEXT, 'The other two have elected', 'Nothing is lost.']) {
      // The page ignores a key just after a long step, until it has settled.
      await page.evaluate(() => window.loomTest!.settled(AbortSignal.timeout(30_000)));
      await page.keyboard.press('PageDown');
      await expect(shown).toContainText(sentence, { timeout: 30_000 });
    }
    // While the last step plays, an embed shows Loom's headline, which also says that nothing is lost.
    await expect(page.locator('[data-phase=standing]')).toBeVisible();
    expect(await hashIn(page)).toBe(await hashOfRun());

    await serve(page, 'say Ready.\nexpect now < 0');
    await page.reload();
    await expect(shown).toContainText('Line 2: expect now < 0 — This is false.');
  });

test('a demo plays a script to the same journal, and fails at a false expect', async ({
  page,
  baseURL,
}) => {
  await serve(page);
  const demo = new Demo(page, baseURL ?? '', Infinity);
  await demo.open('?scene=story.loom', { exact: true });
  await demo.toTheEnd();
  await expect(demo.sentence).toContainText('Nothing is lost.');
  expect(await demo.hash()).toBe(await hashOfRun());

  await serve(page, STORY.replace("'42'", '43'));
  await demo.open('?scene=story.loom', { exact: true });
  await expect(demo.toTheEnd()).rejects.toThrow(/^Line 13: expect .* This is false/);
});

test('a script without sentences has Loom’s headlines, in the reader’s language', async ({
  page,
}) => {
  await serve(page, 'put order 42\nget order\n');
  await page.goto('/?scene=story.loom&step=3&lang=zh&storage=memory');
  await stepEnded(page);
  await expect(page.locator('.lesson-head')).toHaveText(/\p{Script=Han}.*order = 42/u);
});

test('an assigned script counts once it is played to its end', async ({ page }) => {
  const file = 'format: loom-assignment/1\nid: w\ntitle: Week\ntasks: [{ lesson: story.loom }]';
  const read = readText(
    assignmentFormat(LIBRARY, () => STORY),
    file,
  );
  const link = read.ok ? writeAssignmentLink(read.assignment) : read;
  await page.goto(`/?host=one&storage=memory${link.ok ? link.fragment : ''}`);
  await page.getByLabel('Your name').fill('Zoë');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^A write outlives .* Not played to the end/ }).click();
  await playUntil(page, page.getByText('Nothing is lost.'));
  await page.getByRole('button', { name: 'Assignment', exact: true }).first().click();
  await expect(page.getByRole('button', { name: /^A write outlives .* Done$/ })).toBeVisible();
});

test('the editor plays a script, and turns it into YAML to add a question', async ({ page }) => {
  await page.goto('/?teachers=write&storage=memory');
  const text = page.getByRole('textbox', { name: 'Lesson' });
  await text.fill(STORY.replace('kill leader', 'kill s9'));
  await expect(page.getByText('Line 4 has a mistake.')).toBeVisible();
  await text.fill(STORY);
  await expect(page.getByText('No mistakes.')).toBeVisible({ timeout: 30_000 });
  await page.getByRole('button', { name: 'Play up to the cursor' }).click();
  await expect(page.locator('.lesson-say')).toHaveText('Nothing is lost.');
  await page.getByRole('button', { name: 'Add a question' }).click();
  await page.locator('.add-question').getByRole('button', { name: /\?/ }).first().click();
  await expect(page.getByText('it is now a lesson in YAML')).toBeVisible();
  await expect(text).toContainText('ask:');
});
