// Tests that the page's controls respect whether a key is raw or transactional, so that a key such as `ann` is never
// duplicated.

import { fromBar, fromClusterMenu, nodeOf, story } from './support/bench.ts';
import { complete, openStopped } from './support/live-page.ts';
import { expect, test } from './support/test.ts';

test('a key is not duplicated by a split, the form or the palette', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  const run = (...lines: string[]): Promise<void> =>
    page.evaluate(async (all) => {
      for (const line of all) await window.lab.run(line);
    }, lines);
  await run('wait 3s', 'try put ann 100', 'try put bob 70', 'wait 2s', 'kill s3', 'wait 5s');
  const anns = page.locator('.key-tile[data-key=ann]');

  await fromBar(page.locator('.key-tile[data-key=bob]').first(), 'Split here');
  await expect(story(page)).toContainText(/split.* bob/);
  await run('wait 5s');
  await expect(page.locator('.column-keys')).toHaveText(['before bob', 'from bob on']);
  await expect(anns).toHaveText([/100/, /100/, /100/]);

  await nodeOf(page, 'c1').click();
  await page.getByRole('textbox', { name: 'key' }).fill('ann');
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(story(page)).toContainText(/write ann\s=\s50/);
  await run('wait 3s');
  await expect(anns).toHaveText([/50/, /50/, /100/]);
  await page.keyboard.press('Escape');
  await nodeOf(page, 'c1').click();
  await fromClusterMenu(page, 'Add a client');
  await expect(nodeOf(page, 'c2')).toBeVisible();
  await expect(page.getByRole('form')).toBeHidden();

  const type = async (line: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill(line);
  };
  await type('put ann 61');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await run('wait 3s');
  await expect(anns).toHaveText([/61/, /61/, /100/]);
  await type('put ann 7 --raw');
  await expect(page.getByRole('option').first()).toContainText('would make a second ann');
});

test('New cluster makes a RawKV cluster, chosen with the keyboard', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 560 });
  await openStopped(page, '?seed=7&host=one&storage=memory');
  await fromClusterMenu(page, 'New cluster');
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  await expect(dialog.getByRole('radio', { name: 'TxnKV' })).toBeChecked();
  await expect(dialog.getByRole('button', { name: 'Create' })).toBeInViewport({ ratio: 1 });
  await dialog.getByRole('radio', { name: 'TxnKV' }).press('ArrowRight');
  await expect(dialog.getByRole('radio', { name: 'RawKV' })).toBeChecked();
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  await complete(page, 'put ann 43');
  const read = await page.evaluate(() => window.lab.client.raw.get('ann'));
  expect(read).toEqual({ ok: true, value: '43' });
});
