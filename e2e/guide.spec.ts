// Free play without the console: the guide, its buttons, what a tool would cost, and a partition as two sides.

import { openStopped, reload } from './support/live-page.ts';
import { expect, test } from './support/test.ts';

test('the guide keeps true times, tools say their cost, and a partition has two sides', async ({
  page,
}) => {
  const run = (line: string) =>
    page.evaluate((text) => window.lab.run(text).then(() => null), line);
  const guide = page.getByRole('complementary', { name: 'Guide' });
  const activity = page.getByRole('region', { name: 'What happened' });
  await openStopped(page, '?seed=7&host=one');
  await run("wait until {leader('r1')}");
  await run('put a 1');
  await run('wait 4s');
  const write = activity.getByRole('button', { name: /c1 wrote a = 1/ });
  await expect(write).toContainText(/^[12]\.\d{3}/);
  const line = await write.textContent();
  await reload(page);
  await expect(write).toHaveText(line ?? '');

  await run('wait 3s');
  await guide.getByRole('button', { name: 'Retire a store' }).click({ force: true });
  await expect(guide).toContainText('Add a store first');

  await page
    .getByRole('button', { name: /^Cut\b/ })
    .and(page.locator('[aria-pressed]'))
    .click();
  const s1 = page.getByRole('button', { name: /^S1, / });
  await s1.hover();
  await expect(page.getByTestId('broken')).toContainText(
    'If you cut off S1, every Region keeps a majority.',
  );
  await s1.click();
  const sides = page.getByRole('group', { name: /two sides of a partition/ });
  await expect(sides).toContainText('1 of 3 stores can only wait');
  await expect(s1).toHaveAccessibleName(/entry \d+ a = 1/);
  await expect(guide).toContainText('Region 1 has no replica to spare.');

  await page.keyboard.press('k');
  await page.getByRole('button', { name: /^S2, / }).focus();
  await expect(page.getByRole('region', { name: 'What killing S2 would cost' })).toContainText(
    'Region 1 loses its majority',
  );
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Show the ring' }).click();
  await expect(sides).toBeHidden();

  await guide.getByRole('button', { name: 'Add a store' }).click();
  await expect(activity).toContainText('You added S4.');
  await run('wait 1s');
  await guide.getByRole('button', { name: 'Retire a store' }).click();
  await page.getByRole('button', { name: /^S3, / }).click();
  await expect(page.getByTestId('console-line')).toContainText('store delete s3');
});
