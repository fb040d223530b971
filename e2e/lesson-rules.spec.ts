// Tests navigating from a lesson's principle to the code of its rule.

import { playUntil, stepEnded } from './support/lesson.ts';
import { openLoom } from './support/live-page.ts';
import { settled } from './support/settled.ts';
import { expect, test, type Locator, type Page } from './support/test.ts';

const showRule = (page: Page): Locator =>
  page.locator('.lesson').getByRole('button', { name: 'Show the rule' });

async function openLesson(page: Page, query: string): Promise<void> {
  await openLoom(page, `?host=one&storage=memory&scene=${query}`);
  await stepEnded(page);
}

async function expectRule(page: Page, text: RegExp): Promise<void> {
  await showRule(page).click();
  await expect(page.locator('.rule-body')).toContainText(text);
  await page.keyboard.press('Escape');
  await settled(page);
}

test('a principle shows its rule’s decision after the answer, and the code that ran with the rule off', async ({
  page,
}) => {
  await openLesson(page, 'who-can-win&question=2');
  await expect(page.getByRole('heading', { name: 'Who will be the next leader?' })).toBeVisible();
  await expect(showRule(page)).toHaveCount(0);
  await playUntil(page, showRule(page));
  await expectRule(page, /index\D*8.*myIndex\D*9.*false/);
  // The principle is already the heading, so it is not repeated between the buttons and the explanation.
  await expectRule(page, /Write it yourselfEvery majority includes/);
  await page.getByRole('button', { name: /^See what happens if S3/ }).click();
  await expect(page.getByText('Switched off in this world')).toBeVisible();
  await expectRule(page, /true.*Normally.*index\d+ >= myIndex\d+\)/);
  const chip = (await page.locator('.referee').boundingBox())!;
  const title = (await page
    .locator('.learn-picture')
    .getByText(/the term$/)
    .boundingBox())!;
  expect(title.y).toBeGreaterThanOrEqual(chip.y + chip.height);

  await page.setViewportSize({ width: 390, height: 760 });
  await openLesson(page, 'txn-timestamps&step=7');
  // Dispatch the click directly, because Playwright's `click` would scroll the column first.
  await page.getByText('The principle').dispatchEvent('click');
  const gapAboveButton = async (): Promise<number> => {
    const words = (await page.locator('.lesson-rule > span').boundingBox())!;
    const next = (await page.getByRole('button', { name: 'Read bob at 7' }).boundingBox())!;
    return next.y - words.y - words.height;
  };
  await expect.poll(gapAboveButton).toBeGreaterThanOrEqual(0);
});

test('a solved story and a chapter opening show the rule that they disabled', async ({ page }) => {
  await openLesson(page, 'story-witness&question=1');
  await expect(showRule(page)).toHaveCount(0);
  await playUntil(page, page.getByText('This really happened'));
  await expectRule(page, /Normally.*electionTimeout/);
  await openLesson(page, 'log-opening');
  await expectRule(page, /Normally.*voters/);
});
