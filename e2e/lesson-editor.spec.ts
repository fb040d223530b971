// Tests the lesson editor as a lecturer uses it: questions without YAML, an accurate footer, and presenting.

import type { Locator, Page } from 'playwright/test';
import { fromShareMenu } from './support/bench.ts';
import { openStopped, run } from './support/live-page.ts';
import { shoot } from './support/shots.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, test } from './support/test.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const QUERY = '?host=one&storage=memory';

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const textOf = (page: Page): Locator => page.getByRole('textbox', { name: 'Lesson' });
const footerOf = (page: Page): Locator => page.locator('.editor-said').getByRole('status');

const LESSON = `format: loom/1
id: mine
title: Mine
seed: 3
cluster: { stores: 3 }
script:
  - { id: calm, until: quiet(), say: All is well. }
  - { id: write, do: put ann 1, until: quiet(), say: It is written. }
  - id: kill
    do: kill {leader('r1')}
    until: quiet()
    say: The others go on.`;

test('the footer waits for the lesson to play, and a question can be added and undone by keyboard', async ({
  page,
}) => {
  const text = textOf(page);
  const footer = footerOf(page);
  await page.goto(`/${QUERY}&teachers=write`);
  await expect(page.locator('.lesson')).toContainText('all stores have ann = 100');

  // This lesson would keep its thread busy for many minutes.
  const endless = Array.from(
    { length: 50 },
    (_, i) => `\n  - { id: w${i}, do: load hot, until: 60m, say: Wait. }`,
  );
  await text.fill(LESSON + endless.join(''));
  await button(page, 'Save').click();
  await expect(page.getByText('before Loom had finished checking it')).toBeVisible();
  await expect(footer).toHaveText('Checking that the lesson plays…');

  await text.press('Control+a');
  await page.keyboard.insertText(LESSON.replace('do: kill', 'do: restart'));
  await expect(footer).toHaveText('Line 10 has a mistake.');
  await expect(page.locator('.editor-message')).toContainText('Kill it first');
  await button(page, 'Save').click();
  await expect(page.getByText('Fix it before you give it to a class')).toBeVisible();
  await button(page, 'Present').click();
  await expect(text).toBeFocused();
  await expect(page.getByText('Fix the lesson’s mistake first.')).toBeVisible();

  await text.fill(LESSON);
  await expect(footer).toContainText('No mistakes');
  await button(page, 'Add a question').press('Enter');
  await expect(button(page, /^Suppose we killed S\d\. Who will lead/)).toBeFocused();
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('ArrowUp');
  await expect(page.getByRole('tab', { selected: true })).toContainText('It is written.');
  for (const key of ['Tab', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect(page.getByRole('heading', { name: /What will ann hold/ })).toBeVisible();
  await expect(footer).toContainText('No mistakes');
  await expect(text).toBeFocused();

  await button(page, 'Present').click();
  await expect(text).toBeHidden();
  await settled(page);
  await expect(page.getByText('All is well.').first()).toBeVisible();
  await page.keyboard.press('Escape');
  await text.press('Control+z');
  await expect(text.locator('.cm-line')).toHaveText(LESSON.split('\n'));
});

test('a four-click session becomes a presented lesson with a question in at most ten more clicks', async ({
  page,
}) => {
  test.slow();
  await openStopped(page, `${QUERY}&bench&seed=5`);
  for (const action of [/^Write a key/, /^Split a Region/, /^Move money/, /^Kill a leader/]) {
    await button(page, action).first().click();
    await settled(page);
    await run(page, 'wait 5s');
  }
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  const inputs = await page.evaluateHandle(() => {
    const counts = { clicks: 0, keys: 0 };
    addEventListener('pointerdown', () => (counts.clicks += 1), true);
    addEventListener('keydown', () => (counts.keys += 1), true);
    return counts;
  });

  await fromShareMenu(page, 'Save as a lesson');
  await expect(page.locator('.with-editor .lesson')).toHaveAttribute('data-step', '1');
  await button(page, 'Add a question').click();
  const offered = page.getByRole('tabpanel').getByRole('button').first();
  const question = await offered.locator('strong').innerText();
  expect(question).toContain('Who will lead');
  await shoot(page, 'editor-questions');
  await offered.click();
  await expect(page.getByRole('heading', { name: question })).toBeVisible();
  await expect(footerOf(page)).toContainText('No mistakes');
  await shoot(page, 'editor-added');
  await button(page, 'Present').click();
  const wall = page.locator('.present-words');
  await expect(wall).toBeVisible();
  const { clicks, keys } = await inputs.jsonValue();
  expect(clicks).toBeLessThanOrEqual(10);
  expect(keys).toBe(0);

  const turn = async (): Promise<void> => {
    const standing = page.locator('.present[data-phase=standing]');
    await standing.waitFor();
    await run(page, 'speed max');
    await page.keyboard.press('PageDown');
    await standing.waitFor();
  };
  for (let i = 0; i < 20 && !(await wall.innerText()).includes('Who will lead'); i++) await turn();
  await expect(wall).toContainText(question);
  await shoot(page, 'editor-presented');
  await turn();
  await expect(wall).not.toContainText(/Who will lead|cannot go on/);
  await page.keyboard.press('Escape');
  await expect(footerOf(page)).toContainText('No mistakes');
  await page.goto(`/${QUERY}&scene=my-run-1&question=1`);
  await expect(page.getByRole('heading', { name: question })).toBeVisible();
  expect(errors).toEqual([]);
});

test('the preview shows the whole of a long question that was just added', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`/${QUERY}&teachers=write`);
  await textOf(page).fill(`${LESSON.slice(0, LESSON.indexOf('  - { id: write'))}  - id: write
    do: put ann 1
    until: quiet()
    title: It is written.
    say: A write is confirmed once a majority of the replicas have it on disk, so it outlives any one of them.
  - id: cut
    do: [put zoe 310, partition s1 | s2 s3, kill s2, kill s3]
    until: 4s
    say: Nobody is left.`);
  await expect(footerOf(page)).toContainText('No mistakes');
  await button(page, 'Add a question').click();
  await button(page, /^Suppose c1 asked to write zoe.*What reply/).click();
  await expect(page.getByRole('heading', { name: /What reply/ })).toBeVisible();
  await settled(page);
  await shoot(page, 'editor-long-question');
  const hidden = await page
    .locator('.lesson')
    .evaluate((box) => box.scrollHeight - box.clientHeight);
  expect(hidden).toBeLessThanOrEqual(1);
});
