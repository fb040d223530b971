// Checks that the picture of one Region, drawn from a journal, is fully visible and readable at every size, without a scrollbar.

import { expect, test } from './support/test.ts';
import { ringFixture } from '../src/testing/fixtures/ring-fixture.ts';
import { sidePanel } from './support/bench.ts';
import { fitsEverySize, showStaticPage } from './support/screen-page.ts';

const still = { records: ringFixture().records, at: 13_705_000 };

test('the picture matches the journal @ci', async ({ page }) => {
  await showStaticPage(page, still);
  const candidate = page.getByRole('gridcell', { name: /^Store 2, Region 1, candidate/ });
  await expect(page.getByRole('gridcell', { name: /^Store 1, .*on disk/ })).toContainText('down');
  await expect(candidate).toContainText('needs 1 more vote');
  await expect(candidate.locator('.role-disc')).toHaveText('term7');
  await expect(page.locator('.flight-mark[data-mark=doomed]')).toHaveAccessibleName(
    /vote request.*to s1/,
  );
  await expect(sidePanel(page)).toContainText('You killed S1');
});

test('selecting a store shows its details without moving anything', async ({ page }) => {
  await showStaticPage(page, still);
  const store = page.getByRole('button', { name: /^S3, follower/ });
  const places = () =>
    page
      .locator('.replica-card, .actor')
      .evaluateAll((cards) => cards.map((card) => JSON.stringify(card.getBoundingClientRect())));
  const before = await places();
  await store.click();
  await expect(store).toHaveAttribute('aria-pressed', 'true');
  expect(await places()).toEqual(before);
  const inspector = page.getByRole('region', { name: 'Selection' });
  await expect(inspector.getByRole('heading', { name: 'Store 3' })).toBeVisible();
  await expect(inspector.getByText('election timeout')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(inspector).toBeHidden();
});

test('the picture works with a screen reader, and fits every size', async ({ page }) => {
  await showStaticPage(page, still);
  const words = page.getByRole('region', { name: 'The cluster in words' });
  await expect(words.getByRole('list', { name: 'Stores' }).getByRole('listitem')).toHaveText([
    /^S1, down/,
    /^S2, candidate/,
    /^S3, follower/,
  ]);
  await expect(
    words.getByRole('list', { name: 'Messages in flight' }).getByRole('listitem'),
  ).toContainText(['vote request, term 7, S2 to S1']);
  await expect(words.getByRole('status', { name: 'Latest events' })).toHaveAttribute(
    'aria-live',
    'polite',
  );
  await expect(page.locator('.store-head')).toHaveCount(3);
  await fitsEverySize(page, 'one Region');
});
