// Tests going offline after the first visit. Lessons keep working, and so does a reload if the browser caches the page.

import { expect, freshTest as test, type Page } from './support/test.ts';
import { answers, type } from './support/gestures.ts';
import { expectPictureInHelp } from './support/help.ts';
import { run, waitForPhase } from './support/live-page.ts';
import { openCourse } from './support/road.ts';

test.use({ storageState: { cookies: [], origins: [] }, serviceWorkers: 'allow' });

/** Opens a lesson that the page has not loaded yet, and advances it to its second step. */
async function playLesson(page: Page): Promise<void> {
  await openCourse(page);
  await page.getByRole('button', { name: /^What survives a power cut/ }).click();
  await expect(page.locator('.lesson[data-phase="standing"][data-step="1"]')).toBeVisible();
  await page.evaluate(() => window.lab.play('max'));
  await expect(page.locator('.learn-title')).toContainText('What survives a power cut?');
}

async function expectInHelp(page: Page, words: RegExp): Promise<void> {
  await waitForPhase(page, 'running');
  await page.evaluate(() => window.lab.stop());
  await page.getByRole('button', { name: 'Help' }).click();
  await expect(page.getByText(words)).toBeVisible();
  await expect(page.getByText(/^Loom \d+\.\d+\.\d+, revision [0-9a-f]{16}\./)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page).not.toHaveURL(/help=/);
}

test('after one visit, lessons work offline, even after a reload', async ({ page, context }) => {
  await page.goto('/');
  await expectInHelp(page, /without a network, also when you load the page again\.$/);
  await context.setOffline(true);
  await page.reload();
  await playLesson(page);
  await expectPictureInHelp(page);
});

test('after one visit, the console explains an operation offline', async ({ page, context }) => {
  await page.goto('/');
  await expectInHelp(page, /without a network, also when you load the page again\.$/);
  await context.setOffline(true);
  await page.goto('/?bench');
  await waitForPhase(page, 'running');
  await page.evaluate(() => window.lab.stop());
  const op = await run(page, 'put ann 1');
  await run(page, 'wait 10s');
  await type(page, `why op ${op}`);
  await expect(answers(page).locator('.why-lead')).toBeVisible();
});

test('if the browser cannot cache pages, lessons work offline until a reload', async ({
  page,
  context,
}) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, 'isSecureContext', { value: false }),
  );
  await page.goto('/');
  await expectInHelp(page, /works without a network until you load the page again\./);
  await context.setOffline(true);
  await expect(page.getByText('There is no network.')).toBeVisible();
  await playLesson(page);
  await expectPictureInHelp(page);
});
