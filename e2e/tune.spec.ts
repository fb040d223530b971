// Tests Tune's panel with the mouse and the keyboard.

import { byPalette, fromClusterMenu, noticeBar, sidePanel, story } from './support/bench.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { expect, test } from './support/test.ts';

test('Tune shows the values in effect, changes them, and says why one cannot work', async ({
  page,
}) => {
  const panel = page.getByRole('region', { name: 'Tune' });
  const control = (name: string) => panel.getByRole('group', { name });
  const valueOf = (name: string) => control(name).getByRole('button', { pressed: true });
  const opener = page.getByRole('button', { name: 'Tune', exact: true });
  await openStopped(page, '?bench&seed=1');
  for (const line of ['wait 2s', 'tune region-size 100']) await run(page, line);
  await opener.click();
  await expect(valueOf('Region size')).toHaveText('100 rows');
  expect(await axeFindings(page)).toEqual([]);

  await control('Election timeout').getByRole('button', { name: '50 ms' }).click();
  await expect(valueOf('Election timeout')).toHaveText('50 ms');
  await run(page, 'wait 1s');
  await expect(sidePanel(page).getByRole('heading', { name: /^Leaders topple/ })).toBeVisible();
  await story(page).getByRole('button', { name: /^Undo/ }).first().click();
  await expect(valueOf('Election timeout')).toHaveText('1.0 s');

  await opener.click();
  await expect(panel).toBeHidden();
  await byPalette(page, 'Tune replicas, delay');
  await expect(valueOf('Replicas')).toBeFocused();
  for (const key of ['Tab', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(control('Network delay')).toContainText('round trips of 200 ms');

  await run(page, 'kill pd1');
  for (const key of ['Shift+Tab', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(noticeBar(page)).toContainText('is down');
  await expect(valueOf('Replicas')).toHaveText('3');
  await page.keyboard.press('Escape');
  await expect(panel).toBeHidden();
  await expect(opener).toBeFocused();
});

test('Settings leads from the election timeout to Tune', async ({ page }) => {
  await openStopped(page, '?bench&seed=1');
  await fromClusterMenu(page, 'Settings');
  const dialog = page.getByRole('dialog', { name: 'Settings of this cluster' });
  await dialog.getByRole('searchbox').fill('raft-election-timeout-ticks');
  await dialog.getByRole('button', { name: 'Change it in Tune' }).first().click();
  await expect(dialog).toBeHidden();
  await expect(page.getByRole('region', { name: 'Tune' })).toBeVisible();
});
