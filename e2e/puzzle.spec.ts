// Tests a puzzle in a real browser: solving both parts by keyboard, their layout, and the dialog for creating a puzzle.

import { openLoom } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { faultsAtEverySize } from './support/sweep.ts';
import { expect, test } from './support/test.ts';

test.use({ viewport: { width: 1366, height: 660 } });

test('a puzzle is solved by keyboard, fits every size, and passes axe', async ({ page }) => {
  test.slow();
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) {
      await page.keyboard.press(key);
      await settled(page);
    }
  };
  const headline = page.getByRole('heading', { level: 1 });
  await openLoom(page, '?storage=memory&puzzle=double-booking');
  await page.getByRole('button', { name: 'T1: Scan a…m' }).waitFor();
  await press('1', '2', '1');
  expect(await axeFindings(page)).toEqual([]);
  await press('1', '1', '2', '2', '2');
  await page.getByRole('button', { name: 'Now fix it' }).press('Enter');
  await page.getByRole('button', { name: 'Read committed', exact: true }).press('Enter');
  for (const program of await page.getByRole('group', { name: /’s program$/ }).all()) {
    await program.getByRole('button', { name: /lock as it reads room/ }).press('Enter');
    const earlier = program.getByRole('button', { name: /move “Lock and read room” earlier/ });
    await earlier.press('Enter');
    await expect(earlier).toBeFocused();
  }
  await settled(page);
  await expect(headline).toHaveText('You fixed it.');
  expect(await axeFindings(page)).toEqual([]);
  expect(await faultsAtEverySize(page, { hasCluster: false })).toEqual([]);
});

test('on a phone, solving a half brings its result and the next button into view', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await openLoom(page, '?storage=memory&puzzle=last-seat');
  await page.getByRole('button', { name: 'T1: Read seat7' }).waitFor();
  for (const key of '121122') {
    await page.keyboard.press(key);
    await settled(page);
  }
  const headline = page.getByRole('heading', { level: 1 });
  const onward = page.locator('.schedule-next > .button');
  await expect(onward).toHaveText('Now fix it');
  for (const part of [headline, onward]) await expect(part).toBeInViewport({ ratio: 1 });
  await onward.click();
  for (const lock of await page.locator('.puzzle-lock').all()) await lock.click();
  await expect(headline).toHaveText('You fixed it.');
  for (const part of [headline, onward]) await expect(part).toBeInViewport({ ratio: 1 });
});

test('the dialog for creating a puzzle passes axe', async ({ page }) => {
  await openLoom(page, '?storage=memory&schedule=lost-update&mode=none');
  await page.getByRole('button', { name: 'Make a puzzle' }).click();
  await settled(page);
  await expect(page.getByRole('dialog')).toContainText('It can be broken and fixed.');
  expect(await axeFindings(page)).toEqual([]);
});
