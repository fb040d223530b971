// The lesson editor as a lecturer uses it: questions without YAML, a footer that can be trusted, and a talk.

import type { Locator, Page } from 'playwright/test';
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

test('the footer waits for the lesson to play, and a question is added and undone by keyboard', async ({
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
  await expect(page.getByText('so it stays a draft')).toBeVisible();
  await button(page, 'Present').click();
  await expect(text).toBeFocused();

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
