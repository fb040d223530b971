// Tests that a challenge shows a countdown and speeds up when the student only has to wait, and that the picture after a
// win matches its headline.

import { axeFindings } from './support/screen-page.ts';
import { expect, test, type Page } from './support/test.ts';
import { run } from './support/live-page.ts';

test.use({ storageState: { cookies: [], origins: [] } });

async function attempt(page: Page, scene: string, lines: readonly string[]): Promise<void> {
  await page.goto(`/?host=one&storage=memory&scene=${scene}`);
  await expect(page.getByText('0 of 4 actions')).toBeVisible();
  await expect(page.getByRole('timer')).toBeHidden();
  for (const line of lines) await page.evaluate((typed) => window.lab.run(typed), line);
}

const NO_MAJORITY = ['kill s1', 'kill s2', 'kill s3', 'put bob 1'];
const speedOf = (page: Page) => page.evaluate(() => window.lab.status().speed);

test('a challenge that only needs time to pass shows a countdown and speeds up automatically', async ({
  page,
}) => {
  await attempt(page, 'stop-writes', []);
  // This polls on every frame, and virtual time only advances once per frame, so it cannot miss the speedup.
  const spedUp = page.waitForFunction(() => Number(window.lab.status().speed) > 36_000);
  for (const line of NO_MAJORITY) await run(page, line);
  await expect(page.getByRole('timer')).toHaveText(/^If this lasts another \d\.\d\ss, you win\.$/);
  await spedUp;
});

test('Speed up runs until the win, even when paused, and then restores the normal speed', async ({
  page,
}) => {
  await attempt(page, 'stop-writes', [...NO_MAJORITY, 'stop']);
  await page.getByRole('button', { name: 'Speed up' }).click();
  await expect(page.getByRole('heading', { name: 'Nobody can write anymore.' })).toBeVisible();
  await expect(page.getByRole('timer')).toBeHidden();
  await expect.poll(() => speedOf(page)).toBe(36_000);
});

test('a paused leader’s card still shows it as the leader', async ({ page }) => {
  await attempt(page, 'two-leaders', ['pause s1', 'campaign s2', 'speed max']);
  await expect(page.getByRole('heading', { name: 'Two stores led at once.' })).toBeVisible();
  await expect(page.locator('.replica-card[data-mark=leader]')).toContainText(['leader', 'leader']);
  await expect(page.locator('.store-head[data-node=s1]')).toContainText('paused');
  expect(await axeFindings(page)).toEqual([]);
});
