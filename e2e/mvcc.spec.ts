// The first transaction, typed into the console, and the inspector of its keys: live, and as a still with ten versions, a
// lock and a rollback.

import { expect, test, type Page } from './support/test.ts';
import { mvccFixture } from '../src/testing/fixtures/mvcc-fixture.ts';
import { openLoom } from './support/live-page.ts';
import { scrolls, showStaticPage, smallTexts } from './support/screen-page.ts';
import { shoot } from './support/shots.ts';
import { fromMore, showView } from './support/bench.ts';
import { type } from './support/gestures.ts';

async function bothThemes(page: Page, take: (theme: string) => Promise<void>): Promise<void> {
  for (const theme of ['light', 'dark']) {
    await page.evaluate((t) => (document.documentElement.dataset['theme'] = t), theme);
    await take(theme);
  }
}

test('begin, put, put, commit: the inspector shows both keys', async ({ page }) => {
  await openLoom(page, '?seed=7&host=one');
  await page.evaluate(() => window.lab.until("leader('r1') != null"));
  for (const line of ['begin', 'put ann 43', 'put bob 57', 'commit']) await type(page, line);
  await page.evaluate(() => window.lab.until("count('mvcc/lock-removed') == 6"));
  await showView(page, 'Versions');
  const list = page.getByRole('region', { name: 'Transactions' });
  await expect(list).toContainText('committed at');

  await type(page, 'mvcc ann');
  await page.getByRole('button', { name: /^Close the palette/ }).click();
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: 'Key ann' })).toBeVisible();
  await expect(inspector.getByText(/^in Region 1, on its leader S\d/)).toBeVisible();
  await expect(inspector.getByRole('row', { name: /Put 43, commit \d, start \d/ })).toBeAttached();
  await expect(inspector.locator('.mvcc-sentence')).toContainText(/A read at \d finds 43\./);
  const slider = inspector.getByRole('slider', { name: 'Read at timestamp' });
  await slider.focus();
  await page.keyboard.press('Home');
  await expect(inspector.locator('.mvcc-sentence')).toContainText('finds nothing');
  await expect(slider).toHaveAttribute('aria-valuetext', /finds nothing/);
  await page.keyboard.press('End');
  await expect(inspector.locator('.mvcc-sentence')).toContainText('finds 43');
  expect(await scrolls(page)).toBe(false);
  await bothThemes(page, async (theme) => {
    await shoot(page, `mvcc-first-transaction-${theme}`);
  });

  await page.getByRole('button', { name: 'bob: 57' }).click();
  await expect(inspector.getByRole('heading', { name: 'Key bob' })).toBeVisible();
});

test('ten versions, a lock and a rollback', async ({ page }) => {
  await showStaticPage(page, { records: mvccFixture().records, at: 13_500_000 });
  await showView(page, 'Keys');
  await fromMore(page.locator('.keys-row[data-key="ann"]'), 'Details');
  const inspector = page.getByRole('region', { name: 'Inspector' });
  const says = inspector.locator('.mvcc-sentence');
  await expect(says).toHaveText(/^A read at 411 finds 50\./);
  await expect(inspector.getByText(/^Lock 412 is newer than 411/)).toBeVisible();
  await expect.poll(() => smallTexts(page)).toEqual([]);
  await bothThemes(page, async (theme) => {
    await shoot(page, `mvcc-versions-${theme}`);
  });
  const slider = inspector.getByRole('slider');
  await slider.focus();
  await page.keyboard.press('ArrowRight');
  await expect(says).toHaveText(/^A read at 412 .* lock 412 .* the primary, ann\.$/);
  await bothThemes(page, async (theme) => {
    await shoot(inspector, `mvcc-blocked-${theme}`);
  });
  await inspector.getByRole('button', { name: 'S2' }).click();
  await expect(inspector.getByText(/in Region 1, on S2, .* 5$/)).toBeVisible();
});
