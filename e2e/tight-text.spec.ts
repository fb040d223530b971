// Tests that text fits where it has the least room: on low cards, and in a phone's fields.

import { openStopped, run } from './support/live-page.ts';
import { settled } from './support/settled.ts';
import { stepButton } from './support/steps.ts';
import { expect, test, type Page } from './support/test.ts';

/** Returns the least distance from the elements that match `selector` to the bottom of their closest `around`. */
async function roomBelow(page: Page, selector: string, around: string): Promise<number> {
  await expect(page.locator(selector).first()).toBeVisible();
  await settled(page);
  const rooms = await page
    .locator(selector)
    .evaluateAll(
      (all, outer) =>
        all.map(
          (each) =>
            each.closest(outer)!.getBoundingClientRect().bottom -
            each.getBoundingClientRect().bottom,
        ),
      around,
    );
  return Math.min(...rooms);
}

test.use({ viewport: { width: 1280, height: 824 } });

test('both lines of a low log cell are inside its border', async ({ page }) => {
  await openStopped(page, '?scene=read-nearby&step=4&present=0');
  await expect(page.getByText(/S3 answered alone/).first()).toBeVisible();
  expect(await roomBelow(page, '.replica-log b span', '.log-entry')).toBeGreaterThanOrEqual(2);
});

test('the value of a low tile is inside its border', async ({ page }) => {
  await openStopped(page, '?scene=first-program&step=6&present=0');
  await expect(page.getByText(/S2 answered KvPrewrite/).first()).toBeVisible();
  expect(await roomBelow(page, '.tile-face > b', '.key-tile')).toBeGreaterThanOrEqual(1);
});

test('a note is inside its card if the tiles can spare the height', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openStopped(page, '?seed=7&host=one&storage=memory');
  const lines = ['wait 3s', 'put ann 1', 'put zoe 2', 'split m', 'wait 1s', 'requests keys 2/s'];
  for (const line of [...lines, 'wait 3s', 'kill leader', 'wait 700ms']) await run(page, line);
  const notes = '.replica-note[data-place="tag"] > span:visible';
  expect(await roomBelow(page, notes, '.replica-card')).toBeGreaterThanOrEqual(1);
});

test('on a phone, the field for another key grows with the key', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 780 });
  await openStopped(page, '?bench=transactions&seed=7&host=one&storage=memory');
  for (const line of ['wait 3s', 'try step read joe', 'wait 2s']) await run(page, line);
  await stepButton(page, 'c1', 'Write').click();
  const field = page.locator('.step-prompt input');
  await field.fill('alexandra');
  expect(await field.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});
