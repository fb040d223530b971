// Tests the teacher's tools around a lesson: links that open at a question, and checking the runs that students submit.

import { expect, test } from './support/test.ts';
import { twoLeaders } from '../src/lessons/challenges/two-leaders.ts';
import { axeFindings } from './support/screen-page.ts';
import { fromShareMenu } from './support/bench.ts';
import { openAudiencePage } from './support/road.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const fast = '?host=one&storage=memory';

test('a submitted run opens from its link, and is regraded in the gradebook', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const own = JSON.stringify({ ...twoLeaders, id: 'mine' });
  await page.route('**/mine.json', (route) => route.fulfill({ body: own }));
  await page.goto(`/${fast}&scene=mine.json`);
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  await page.evaluate(async () => {
    await window.lab.run('pause s1');
    await window.lab.run('campaign s2');
    await window.lab.play('max');
  });
  await expect(page.getByText('This is the winning moment.')).toBeVisible();
  await page.getByRole('button', { name: 'Hand in this attempt' }).click();
  await page.getByLabel('Your name').fill('Mia Park');
  await page.getByRole('button', { name: 'Copy the link to hand in' }).click();
  await expect(page.locator('.result-said')).toContainText('Copied.');
  const link = await page.evaluate(() => navigator.clipboard.readText());

  // Clear the storage, to simulate a teacher's browser that has never seen the challenge.
  await page.evaluate(() => localStorage.clear());
  // As soon as the student's name appears, `window.lab` must already hold that student's run.
  await page.addInitScript(() =>
    new MutationObserver((_, observer) => {
      if (!document.body?.textContent?.includes('Mia Park')) return;
      observer.disconnect();
      Object.assign(window, { firstHash: window.lab.hash() });
    }).observe(document, { childList: true, subtree: true }),
  );
  await page.goto(link);
  await expect(page.getByRole('heading', { name: 'Solved.' })).toBeVisible();
  expect(await page.evaluate('window.firstHash')).toBe(await page.evaluate('window.lab.hash()'));
  await expect(page.locator('.challenge')).toContainText('Mia Park');
  await expect(page.locator('.handed-lines')).toHaveText(/pause s1.*campaign s2/);

  await page.getByRole('button', { name: 'For teachers' }).click();
  await page.getByRole('button', { name: /^Gradebook/ }).click();
  await page
    .getByLabel('Links')
    .fill([link, link.replace('Mia', 'Tom'), link.slice(0, link.indexOf('&s=') - 9)].join('\n'));
  await page.getByRole('button', { name: 'Check' }).click();
  // The gradebook does not trust the challenge definition embedded in a student's link.
  await expect(page.getByText('0 of 3 runs solved')).toBeVisible();
  await page.getByLabel('Links').fill(own);
  await page.getByRole('button', { name: 'Check' }).click();
  await expect(page.getByText('2 of 3 runs solved')).toBeVisible();
  await expect(page.getByRole('row', { name: /^Tom Park .* Mia Park$/ })).toBeVisible();
  await expect(page.getByRole('row', { name: /The end of this link is missing/ })).toBeVisible();
  // A student also cannot replace the teacher's challenge by submitting a modified one.
  await page.getByLabel('Links').fill(JSON.stringify({ ...twoLeaders, id: 'mine', seed: 99 }));
  await page.getByRole('button', { name: 'Check' }).click();
  await expect(page.locator('.hand-in-list tbody tr')).toHaveCount(4);
  await expect(page.getByText('2 of 3 runs solved')).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});

test('a class link opens at its question, and a custom lesson is saved and opens in other browsers', async ({
  page,
  browser,
}) => {
  await page.goto(`/${fast}&scene=who-can-win&question=2&say=Vote+by+raising+hands.`);
  await expect(page.locator('.teacher-note')).toContainText('Vote by raising hands.');
  await expect(page.getByText(/^Step \d+ of/)).toBeVisible();
  await expect(page.getByText('Time is paused until you answer.')).toBeVisible();
  await openAudiencePage(page, 'teachers');
  await page.getByRole('button', { name: /^Class links/ }).click();
  await page.getByRole('combobox', { name: /^Lesson/ }).selectOption('elect');
  await expect(page.getByLabel('Begins')).toContainText('question 2: How many more votes does S1 ');

  await page.goto('/');
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await fromShareMenu(page, 'Save as a lesson');
  await expect(page.locator('.cm-content')).toContainText('id: my-run-1');
  await page.goBack();
  await expect(page.getByRole('button', { name: /^S\d, .*down/ })).toBeVisible();
  await page.goto('/?scene=my-run-1');
  const title = await page.locator('.learn-title strong').filter({ hasText: /./ }).innerText();
  await page.locator('.scene-next').click();
  await expect(page.getByText('Step 2 of')).toBeVisible();

  // The URL contains the whole lesson, so it also opens in other browsers.
  const address = new URL(page.url());
  expect(address.hash).toMatch(/^#s=1\./);
  const other = await browser.newPage({ baseURL: address.origin });
  await other.goto(`/${fast}&question=1${address.hash}`);
  await expect(other.locator('.learn-title')).toHaveText(title);
  await other.close();
});

test('a lesson opens from a file on the same server, or the page explains why it cannot', async ({
  page,
}) => {
  const lesson = `format: loom/1
id: mine
title: My lesson
seed: 1
cluster: { stores: 3 }
script:
  - { id: one, until: "leader('r1') != null", say: There is a leader. }`;
  await page.route('**/lessons/mine.yaml', (route) => route.fulfill({ body: lesson }));
  await page.goto(`/${fast}&scene=lessons/mine.yaml`);
  await expect(page.getByText('There is a leader.')).toBeVisible();
  await page.goto(`/${fast}&scene=lessons/none.yaml`);
  // A later notice about in-memory storage must not hide the error.
  await expect(page.getByRole('button', { name: '2 notices' })).toBeVisible();
  await expect(page.getByText('There is no lesson at /lessons/none.yaml')).toBeVisible();
});

test('a handout shows the cluster as a table, and fits one page with or without answers @ci', async ({
  page,
}) => {
  await page.goto(`/${fast}&teachers=handouts`);
  await page.getByRole('combobox', { name: 'Lesson' }).selectOption('txn-two-keys');
  const table = page.getByRole('article').getByRole('table').nth(1);
  await expect(table.getByRole('columnheader')).toHaveText(['S1', 'S2', 'S3']);
  await expect(table.getByRole('rowheader')).toHaveText([/^before bob/, /^from bob on/]);
  await expect(table).toContainText('ann = 100 → 70, locked by A, primary');
  expect(await axeFindings(page)).toEqual([]);

  await page.getByRole('combobox', { name: 'Lesson' }).selectOption('who-can-win');
  const sheet = page.getByRole('article', { name: 'Who can be elected?' });
  await expect(sheet.getByText('2. Who will be the next leader?')).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  // The printable area of an A4 page, at 96 pixels per inch.
  await page.setViewportSize({ width: 688, height: 900 });
  await page.emulateMedia({ media: 'print' });
  const height = () => sheet.evaluate((element) => element.scrollHeight);
  expect(await height()).toBeLessThan(1016);
  await expect(sheet.locator('footer')).toContainText(/http:\S+\?scene=who-can-win/);
  await page.emulateMedia({ media: 'screen' });
  await page.getByLabel('With answers').check();
  await page.emulateMedia({ media: 'print' });
  await expect(sheet.getByText('A store never votes for a log')).toBeVisible();
  expect(await height()).toBeLessThan(1016);
  await page.emulateMedia({ media: 'screen' });
  await page.getByLabel('One question per page').check();
  await expect(sheet.locator('section').nth(1)).toHaveCSS('break-before', 'page');
});

test('the lesson editor offers completions, marks an error in place, and plays the lesson', async ({
  page,
}) => {
  await page.goto(`/${fast}&teachers`);
  await page.getByRole('button', { name: 'Write a lesson' }).click();
  const editor = page.getByRole('textbox', { name: 'Lesson' });
  await editor.getByText('do: isolate s3').click();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await page.keyboard.type('highlight: [store:s3]');
  await page.keyboard.press('Enter');
  await page.keyboard.type('exp');
  await page.getByRole('option', { name: /^expect/ }).click();
  await page.keyboard.type("leeder('r1')");
  await expect(page.locator('.editor-message')).toContainText('Did you mean `leader`?');
  for (let i = 0; i < 12; i++) await page.keyboard.press('Backspace');
  await page.keyboard.type("leader('r1') == 's1'");
  await expect(page.locator('.editor-message')).toHaveCount(0);
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('heading', { name: 'Still S1.' })).toBeVisible();
  await page.getByRole('button', { name: 'Start the challenge' }).click();
  await expect(page.getByRole('heading', { name: /^Make another store/ })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});

test('the editor marks all errors at once, and warns if the correct options are always in the same position', async ({
  page,
}) => {
  const options = '[{ id: s1, text: S1 }, { id: none, text: Nobody }]';
  const lesson = `format: loom/1
id: mine
title: Who leads?
seed: 1
cluster: { stores: 1 }
script:
  - id: leads
    until: leader('r1') != null
    say: One store runs.
  - id: now
    ask: { question: Who leads?, options: ${options}, answer: s1 }
    say: S1 does.
  - id: later
    ask: { question: And later?, options: ${options}, answer: leader('r1') }
    say: S1 still does.`;
  await page.goto(`/${fast}&teachers`);
  await page.getByRole('button', { name: 'Write a lesson' }).click();
  const editor = page.getByRole('textbox', { name: 'Lesson' });
  const messages = page.locator('.editor-message');
  await editor.press('Control+a');
  await page.keyboard.insertText(
    lesson.replace('seed', 'sead').replace('One', 'Look: one').replace('answer: s1', 'answer: s2'),
  );
  await expect(messages).toHaveText([/`seed`/, /in quotes/, /^answer: .*s1, none/]);
  await expect(page.getByText('3 mistakes, from line 4 on.')).toBeVisible();
  await editor.press('Control+a');
  await page.keyboard.insertText(lesson);
  await expect(messages).toHaveText([/option 1 gets 2 of 2/, /shortest option gets 2 of 2/]);
});

test('a copy of a built-in lesson can be edited and saved without losing the earlier lesson', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const editor = page.getByRole('textbox', { name: 'Lesson' });
  const addToTitle = async (words: string): Promise<void> => {
    await editor.getByText(/^title: /).click();
    await page.keyboard.press('End');
    await page.keyboard.type(words);
  };
  await page.goto(`/${fast}`);
  await openAudiencePage(page, 'teachers');
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByRole('combobox').fill('edit lesson');
  await page.getByRole('option', { name: /^Write a lesson/ }).click();
  await addToTitle(' First');
  await button('Copy a built-in lesson').click();
  await page.getByLabel('Lesson or challenge').selectOption('two-stores');
  expect(await axeFindings(page)).toEqual([]);
  await button('Edit a copy').click();
  await expect(editor).toContainText('id: my-two-stores');
  await addToTitle(' Second');
  await button('Save').click();
  await button('Close the editor').click();
  await expect(button('Can a healthy leader lose its place? First')).toBeVisible();
  await expect(button('Why are two stores not enough? Second')).toBeVisible();

  await page.getByRole('button', { name: /^Copy a built-in lesson/ }).click();
  await page.getByLabel('Lesson or challenge').selectOption('two-stores');
  await button('Edit your copy').click();
  await expect(editor).toContainText('enough? Second');
});
