// Tests the timeline under heavy load: its numbers, and navigating from a one-second interval to its trace and into the
// past.

import { noticeBar, showView } from './support/bench.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, test } from './support/test.ts';

test.use({ hasTouch: true, viewport: { width: 1366, height: 660 } });

test('selecting a second on the load curves shows its numbers, its trace and that moment in the past @ci', async ({
  page,
}) => {
  await openStopped(page, '?host=one&storage=memory&seed=7');
  for (const line of ['wait 4s', 'load traffic 30/s', 'wait 8s', 'kill s1', 'kill s2', 'wait 3s'])
    await run(page, line);
  const deck = page.getByRole('region', { name: 'Time', exact: true });
  const seconds = deck.getByRole('slider', { name: 'Seconds of the load' });
  const done = deck.getByRole('definition').first();
  const readout = deck.locator('.curve-readout');
  await expect(done).toHaveText('0 a second');
  expect((await deck.boundingBox())?.height).toBeLessThanOrEqual(120);
  expect(await axeFindings(page, deck)).toEqual([]);

  await done.click({ force: true });
  await settled(page);
  await expect(page.getByText('You are looking at the past')).toHaveCount(0);

  await deck.getByRole('button', { name: /^Typical time/ }).tap();
  await expect(page.locator('.why-panel .trace-bar')).toBeVisible();
  await page.getByRole('button', { name: 'Close Why' }).tap();

  await seconds.press('Enter');
  await expect(noticeBar(page)).toContainText('No request was done in that second');
  for (const key of ['Home', 'ArrowRight']) await seconds.press(key);
  for (const { point, open } of [
    { point: () => seconds.press('ArrowRight'), open: () => seconds.press('Enter') },
    { point: () => seconds.tap(), open: () => seconds.tap() },
    { point: () => seconds.hover(), open: () => seconds.click() },
  ]) {
    await point();
    await expect(readout).toContainText(/30 wanted.*99th percentile \d/);
    await open();
    await expect(page.getByText('No request was done')).toHaveCount(0);
    await expect(page.locator('.trace-title')).toBeVisible();
    await showView(page, 'Cluster');
  }

  const { x = 0, y = 0, width = 0 } = (await seconds.boundingBox()) ?? {};
  await seconds.hover();
  await page.mouse.down();
  await page.mouse.move(x + width / 3, y + 20, { steps: 4 });
  await page.mouse.up();
  await settled(page);
  await expect(noticeBar(page)).toContainText('You are looking at the past');
  await expect(done).toHaveText(/^[23]\d a second/);
  await expect(page.locator('.trace-title')).toBeHidden();
});
