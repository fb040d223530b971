// Tests that acting in the past forks a new history, which can be named, shared, left, reopened and deleted.

import { expect, test, type Page } from './support/test.ts';
import { openStopped, reload, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { shoot, shootThemes } from './support/shots.ts';
import { fromBar, nodeOf, noticeBar } from './support/bench.ts';

const commands = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const recording = JSON.parse(await window.lab.export()) as {
      commands: { command: { type: string; node?: string } }[];
    };
    return recording.commands.map(({ command }) => `${command.type} ${command.node ?? ''}`.trim());
  });

test('acting in the past forks a new history and keeps the old one', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  for (const line of ['wait 3s', 'kill s1', 'wait 500ms']) await run(page, line);
  const hash = await page.evaluate(() => window.lab.hash());
  const note = noticeBar(page);
  const menu = page.getByRole('button', { name: /^Histories/ });
  await expect(menu).toBeHidden();

  await page.keyboard.press('Shift+ArrowLeft');
  await expect(note).toContainText('Acting here starts a new history');
  await shoot(page, 'histories-past');
  const clock = (await page.getByTestId('clock').textContent()) ?? '';
  // API calls still apply to the present, even while the page shows the past.
  expect(await page.evaluate(() => window.lab.run('restart s2'))).toMatchObject({
    at: await page.evaluate(() => window.lab.now()),
  });
  await fromBar(nodeOf(page, 's2'), 'Kill');
  await expect(note).toContainText(/History 2 begins at .* History 1 is kept/);
  await expect(note.locator('.notice-label')).toHaveText(['Back to History 1']);
  await expect(page.getByTestId('clock')).toHaveText(clock);
  await expect(page.getByRole('button', { name: /^S2, down/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /^S1, down/ })).toBeHidden();
  expect(await commands(page)).toEqual(['kill s2']);

  await run(page, 'wait 1s');
  await page.keyboard.press('Control+z');
  await expect(note).toContainText('Undone: kill s2');
  expect(await commands(page)).toEqual([]);

  await menu.press('Enter');
  await shoot(page, 'histories-menu');
  await page.getByRole('menuitem', { name: /^Name, share/ }).press('Enter');
  await page.getByRole('button', { name: 'Rename: History 2' }).press('Enter');
  await page.keyboard.type('Calm <b>');
  await page.keyboard.press('Enter');
  const list = page.getByRole('dialog', { name: 'Histories' });
  await expect(list).toContainText('Calm <b>');
  await list.getByText('Undone (1)').click();
  await expect(list).toContainText('before you undid kill s2');
  const saving = page.waitForEvent('download');
  await list.getByRole('button', { name: 'Save: History 1' }).click();
  await saving;
  expect(await axeFindings(page)).toEqual([]);
  await shoot(page, 'histories-list');

  await reload(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(menu).toHaveAccessibleName(/Calm <b>/);
  await menu.click();
  await page.getByRole('menuitem', { name: /^History 1/ }).click();
  await expect(page.getByRole('button', { name: /^S1, down/ })).toBeVisible();
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);
  await shoot(page, 'histories-phone');
  await menu.click();
  await page.getByRole('menuitem', { name: /^Name, share/ }).click();
  await list.waitFor();
  await shootThemes(page, 'histories-phone-list');
  await list.getByRole('button', { name: 'Delete Calm <b>' }).click();
  await list.getByRole('button', { name: 'Delete for good' }).click();
  await expect(list).not.toContainText('Calm');
});
