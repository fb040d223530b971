// Unsafe recovery: the page names the cost, asks, and follows PD's stages.

import { expect, test } from './support/test.ts';
import { type } from './support/gestures.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { shoot } from './support/shots.ts';

const BEHIND =
  'wait 3s; split f; wait 2s; split p; wait 3s; put ann 100; put joe 30; put zoe 5; wait 1s; isolate s1; wait 4s; put ann 60; wait 1s; put kim 40; wait 2s; kill s2; kill s3; heal; wait 1s';

test('the page asks before it loses writes @slow', async ({ page }) => {
  await openStopped(page, '?seed=2&host=one&storage=memory');
  await run(page, 'config set schedule.max-merge-region-keys 0');
  for (const line of BEHIND.split('; ')) await run(page, line);
  const view = page.getByRole('dialog');
  const button = (name: string | RegExp) => view.getByRole('button', { name });

  await type(page, 'unsafe remove-failed-stores 2,3');
  await expect(view).toHaveAccessibleName(
    'S2 and S3 still have their disks. Restart them instead.',
  );
  await expect(button('Not now')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(view).toBeHidden();
  expect(await page.evaluate(async () => (await window.lab.state()).recovery.run)).toBeNull();

  for (const line of ['destroy s2', 'destroy s3']) await run(page, line);
  await page.getByRole('button', { name: 'Recover…' }).click();
  await expect(view).toHaveAccessibleName('Recovery will lose two confirmed writes.');
  await expect(view.getByRole('heading', { level: 4 })).toHaveText([
    'ann goes back to 100',
    'kim disappears',
    'Nothing is lost',
  ]);
  expect(await axeFindings(page, view)).toEqual([]);
  await shoot(page, 'recovery');

  await button('Recover and lose two writes').click();
  await expect(view).toContainText('PD asks the surviving stores');
  await run(page, 'wait 3s');
  await expect(view).toHaveAccessibleName('S1 is serving again. Two confirmed writes are lost.');
  await button('Add two stores').click();
  await expect
    .poll(() => page.evaluate(async () => 's5' in (await window.lab.state()).nodes))
    .toBe(true);
  expect(await page.evaluate(() => window.lab.status().violations)).toEqual([]);
});
