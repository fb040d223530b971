// What only a page can show of Versions: the read line under hand and keys, and what a click opens. Then the comparison of
// three protocols, played by the real engine in the page.

import { expect, test } from './support/test.ts';
import {
  CHRONICLE_CLUSTER,
  CHRONICLE_SEED,
  CHRONICLE_FIXTURE,
} from '../src/testing/fixtures/chronicle-fixture.ts';
import { recorded } from '../src/testing/harness/drivers/lab-of.ts';
import { openStopped } from './support/live-page.ts';
import { axeFindings, scrolls, showStaticPage, smallTexts } from './support/screen-page.ts';
import { shootThemes } from './support/shots.ts';
import { fromMore, sidePanel, thingBar } from './support/bench.ts';
import { type } from './support/gestures.ts';

test('one line reads every key at one timestamp', async ({ page }) => {
  const records = await recorded(CHRONICLE_SEED, CHRONICLE_CLUSTER, CHRONICLE_FIXTURE);
  await showStaticPage(page, { records, at: records.at(-1)?.at ?? 0 });
  await page.keyboard.press('Alt+3');
  const line = page.getByRole('slider', { name: 'Read at timestamp' });
  const plate = (key: string) => page.locator(`[data-versions='${key}'] .keys-plate`);

  // The line has the focus at once: arrows move the read, not time.
  await expect(line).toBeFocused();
  await expect(plate('pam')).toHaveText(/ask eve$/);
  for (let i = 0; i < 8; i++) await page.keyboard.press('ArrowLeft');
  await expect(page.getByRole('heading', { name: /^A read at timestamp 25 sees/ })).toBeVisible();
  await expect(plate('pam')).toHaveText(/100$/);
  await expect(
    page.getByText('The 8 accounts that transfers connect add up to 800.').first(),
  ).toBeVisible();
  await shootThemes(page, 'chronicle');
  expect(await axeFindings(page)).toEqual([]);
  await expect.poll(() => smallTexts(page)).toEqual([]);
  expect(await scrolls(page)).toBe(false);

  // Pulled far to the left, it stops at the safe point and says why.
  const box = await line.boundingBox();
  const x = (box?.x ?? 0) + 10;
  const y = (box?.y ?? 0) + 10;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 104, y, { steps: 4 });
  await expect(line).toHaveAttribute('aria-valuenow', '21');
  await page.mouse.move(x - 700, y, { steps: 4 });
  await page.mouse.up();
  await expect(line).toHaveAttribute('aria-valuenow', '12');
  await expect(
    page.getByText('Reads before 12 are refused: those versions are gone.'),
  ).toBeVisible();

  // A bar leads to the commit that wrote it, a name to its actions, a finding to its place.
  await page.locator(`[data-versions='joe'] .keys-bar`, { hasText: '60' }).first().click();
  await expect(thingBar(page)).toHaveAccessibleName(/transaction F/i);
  await fromMore(page.getByRole('button', { name: /^joe: / }), /^Select .*, which wrote/);
  await expect(
    page.locator(`[data-versions='joe'] [data-state=committed][aria-pressed=true]`),
  ).toHaveCount(1);
  await fromMore(page.getByRole('button', { name: 'duty/amy: on' }), 'Hide this row');
  await expect(plate('duty/amy')).toHaveCount(0);
  await page.getByRole('button', { name: 'Show 1 hidden' }).click();
  await page.getByRole('button', { name: /^pam is still locked by L/ }).click();
  await expect(page.locator(`[data-versions='pam'] [data-state=locked]`)).toBeInViewport();
});

test('one transfer, three protocols, and the client dies in all of them', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  await type(page, 'compare move 30 ann bob');
  const picture = page.getByRole('region', { name: 'The same transfer, committed in three ways' });
  await expect(picture.locator('.compare-trips strong')).toHaveText(['3', '2', '2']);
  await expect(sidePanel(page)).toContainText('The same transfer takes 3 or 2 round trips.');
  await picture.getByRole('treeitem', { name: /^Commit ann and bob in one phase/ }).click();
  await expect(picture.getByRole('treeitem', { name: /^The request travels/ })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Kill c1 in all three' }).click();
  await expect(picture.getByText(/^c2 read both in/)).toHaveCount(3);
  await shootThemes(page, 'compare');
  await page.getByRole('button', { name: 'Back to the cluster' }).click();
  await expect(picture).toHaveCount(0);
});
