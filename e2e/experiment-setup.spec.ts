// Tests that a student can turn a built-in experiment into a custom one without editing a file.

import { axeFindings } from './support/screen-page.ts';
import { shoot, shootThemes } from './support/shots.ts';
import { expect, test } from './support/test.ts';

test('the setup can vary any setting and measure any expression, and is saved in the URL', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./?experiment=distance&host=one&storage=memory');
  const change = page.getByRole('button', { name: 'Change the setup' });
  const dialog = page.getByRole('dialog', { name: 'Change the setup' });
  const use = dialog.getByRole('button', { name: 'Use this setup' });
  const status = dialog.getByRole('status');

  await page.getByRole('button', { name: 'Show the script' }).click();
  await expect(dialog.getByRole('textbox', { name: 'Script' })).toContainText('loom-experiment/1');
  await expect(dialog).not.toContainText('conclusion');
  expect(await axeFindings(page, dialog)).toEqual([]);
  await shoot(page, 'setup-script');

  await dialog.getByRole('tab', { name: 'Form' }).click();
  await dialog.getByLabel('Along the x axis').selectOption('disk.fsync');
  await dialog.getByLabel('One curve for each').selectOption('');
  await dialog.getByLabel('Values, in ms').fill('0, 100');
  await expect(status).toContainText('disk.fsync: must be at least 1.');
  await expect(use).toBeDisabled();
  await dialog.getByLabel('Values, in ms').fill('10, 100');
  await dialog.getByLabel('Start from').selectOption({ label: 'A client writes' });
  await dialog.getByLabel('Expression, evaluated').fill('op(2).at - op(2).startd');
  await expect(status).toContainText('started');
  expect(await axeFindings(page, dialog)).toEqual([]);
  await shootThemes(page, 'setup-form');

  await dialog.getByRole('button', { name: 'Examples' }).click();
  await expect(page.getByRole('heading', { name: 'Your own experiment' })).toBeInViewport();
  await page.keyboard.press('Escape');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await page.setViewportSize({ width: 390, height: 844 });
  await change.click();
  await expect(dialog.getByLabel('Values, in ms')).toHaveValue('10, 100');
  await shoot(page, 'setup-phone');
  await dialog.getByLabel('Expression, evaluated').fill('op(2).at - op(2).started');
  await dialog.getByLabel('Title of the chart').fill('<b>Wait</b>');
  await expect(status).toHaveText('This setup has 2 points and 20 runs.');
  await use.click();

  await expect(page).toHaveURL(/#e=1\./);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.reload();
  await page.getByRole('button', { name: 'Skip the guess' }).click();
  await expect(
    page.getByRole('heading', { name: /^The curve rises from 1\d(\.\d)? to 10\d\.$/ }),
  ).toBeVisible();
  await expect(page.getByRole('heading', { name: '<b>Wait</b>', exact: true })).toBeVisible();
  await shoot(page, 'setup-result');
});

test('the course links to a new experiment, whose form is fully visible', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./?course&host=one&storage=memory');
  await page.getByRole('button', { name: /^Go deeper/ }).click();
  await page.getByRole('button', { name: /^Experiments/ }).click();
  await shoot(page, 'setup-entry');
  await page.getByRole('button', { name: 'Make your own experiment' }).click();
  const dialog = page.getByRole('dialog', { name: 'Change the setup' });
  await dialog.getByLabel('Along the x axis').selectOption('raftstore.raft-election-timeout-ticks');
  await expect(dialog.getByLabel('Unit')).toBeInViewport({ ratio: 1 });
  await shoot(page, 'setup-new');
  await page.keyboard.press('Escape');
  const change = page.getByRole('button', { name: 'Change the setup' });
  await change.press('Enter');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(change).toBeFocused();
  await page.getByRole('button', { name: 'Skip the guess' }).click();
  await expect(page.getByRole('heading', { name: /^The curve rises/ })).toBeVisible();
});
